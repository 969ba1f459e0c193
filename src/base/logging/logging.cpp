#include "base/logging/logging.hpp"

#include <spdlog/spdlog.h>

namespace sluice::logging {
namespace {

spdlog::level::level_enum spdlog_level(level at) {
  switch (at) {
  case level::debug:
    return spdlog::level::debug;
  case level::info:
    return spdlog::level::info;
  case level::warn:
    return spdlog::level::warn;
  case level::error:
    return spdlog::level::err;
  case level::critical:
    break;
  }
  return spdlog::level::critical;
}

} // namespace

bool is_enabled(level at) {
  return spdlog::should_log(spdlog_level(at));
}

void write_formatted(level at, fmt::string_view format, fmt::format_args args) {
  if (!is_enabled(at))
    return;
  const auto line = fmt::vformat(format, args);
  spdlog::default_logger_raw()->log(spdlog_level(at), spdlog::string_view_t{line});
}

} // namespace sluice::logging
