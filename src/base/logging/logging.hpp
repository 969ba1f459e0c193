// Writes to the process's log. The formatting is compiled once, in logging.cpp, instead of in every caller.
#pragma once

#include <fmt/core.h>

namespace sluice::logging {

enum class level { debug, info, warn, error, critical };

bool is_enabled(level);

void write_formatted(level, fmt::string_view format, fmt::format_args);

template <class... Args>
void write(level at, fmt::format_string<const Args&...> format, const Args&... args) {
  write_formatted(at, format, fmt::make_format_args(args...));
}

template <class... Args>
void debug(fmt::format_string<const Args&...> format, const Args&... args) {
  write(level::debug, format, args...);
}

template <class... Args>
void info(fmt::format_string<const Args&...> format, const Args&... args) {
  write(level::info, format, args...);
}

template <class... Args>
void warn(fmt::format_string<const Args&...> format, const Args&... args) {
  write(level::warn, format, args...);
}

template <class... Args>
void error(fmt::format_string<const Args&...> format, const Args&... args) {
  write(level::error, format, args...);
}

template <class... Args>
void critical(fmt::format_string<const Args&...> format, const Args&... args) {
  write(level::critical, format, args...);
}

} // namespace sluice::logging
