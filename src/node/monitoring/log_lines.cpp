#include "node/monitoring/log_lines.hpp"

#include "actors/request_scope.hpp"
#include "base/core/text/letters.hpp"
#include "node/monitoring/json_log.hpp"

#include <spdlog/pattern_formatter.h>
#include <spdlog/sinks/stdout_color_sinks.h>
#include <spdlog/spdlog.h>

#include <string_view>

namespace sluice::node {

namespace {

class safe_message final : public spdlog::custom_flag_formatter {
public:
  void format(const spdlog::details::log_msg& message, const std::tm&, spdlog::memory_buf_t& out) override {
    auto line = on_one_line({message.payload.data(), message.payload.size()});
    out.append(line.data(), line.data() + line.size());
  }

  std::unique_ptr<custom_flag_formatter> clone() const override { return std::make_unique<safe_message>(); }
};

/// Runs on the thread that logs, and so knows that thread's request.
class json_lines final : public spdlog::formatter {
public:
  explicit json_lines(std::string node_name) : node_name_{std::move(node_name)} {}

  void format(const spdlog::details::log_msg& message, spdlog::memory_buf_t& out) override {
    auto level = spdlog::level::to_string_view(message.level);
    auto line = json_log_line({std::chrono::floor<milliseconds>(message.time),
                               {level.data(), level.size()},
                               node_name_,
                               {message.payload.data(), message.payload.size()},
                               actors::request_scope::id()}) +
                '\n';
    out.append(line.data(), line.data() + line.size());
  }

  std::unique_ptr<formatter> clone() const override { return std::make_unique<json_lines>(node_name_); }

private:
  std::string node_name_;
};

} // namespace

std::unique_ptr<spdlog::formatter> log_lines(const std::string& node_name) {
  std::string name;
  for (char c : on_one_line(node_name))
    name += c == '%' ? "%%" : std::string{c};
  auto made = std::make_unique<spdlog::pattern_formatter>(spdlog::pattern_time_type::utc);
  made->add_flag<safe_message>('*').set_pattern("%Y-%m-%dT%H:%M:%S.%eZ %^%l%$ " + name + " %*");
  return made;
}

void log_to_stderr(const std::string& node_name, const std::string& level, bool as_json) {
  spdlog::set_default_logger(spdlog::stderr_color_mt("sluiced"));
  spdlog::set_level(spdlog::level::from_str(level));
  spdlog::set_formatter(as_json ? std::make_unique<json_lines>(node_name) : log_lines(node_name));
}

} // namespace sluice::node
