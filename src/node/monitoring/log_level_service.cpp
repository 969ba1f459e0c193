#include "node/monitoring/log_level_service.hpp"

#include "base/json/document.hpp"
#include "base/logging/logging.hpp"
#include "platform/rpc/monitoring_calls.hpp"
#include "services/control/cluster_observer.hpp"

#include <spdlog/spdlog.h>

#include <map>

namespace sluice::node {

namespace {

/// Collects the answers of all nodes.
class level_survey {
public:
  level_survey(std::size_t nodes, std::vector<std::string> unreached, rpc::on_text done)
      : open_{nodes}, unreached_{std::move(unreached)}, done_{std::move(done)} {}

  void add(const std::string& node, const result<rpc::calls::document>& answer) {
    std::lock_guard lock{lock_};
    if (answer)
      answers_[node] = answer->text;
    else
      unreached_.push_back(node);
    if (--open_ > 0)
      return;
    std::string text;
    json::json_writer w{text};
    w.begin_object().key("nodes").begin_array();
    for (const auto& [name, json] : answers_)
      w.raw(json);
    w.end_array().key("unreached").begin_array();
    for (const auto& name : unreached_)
      w.string(name);
    w.end_array().end_object();
    done_(std::move(text));
  }

private:
  std::mutex lock_;
  std::size_t open_;
  std::map<std::string, std::string> answers_;
  std::vector<std::string> unreached_;
  rpc::on_text done_;
};

} // namespace

log_level_service::log_level_service(parts p) : parts_{std::move(p)}, level_{parts_.configured_level} {
  parts_.calls.answer_with<rpc::calls::log_level>(
      [this](const rpc::calls::log_level& q, const auto& done) { done(rpc::calls::document{apply(q.body)}); });
  parts_.jobs.every(std::chrono::seconds{1}, "log level", [this](auto now) {
    std::lock_guard lock{lock_};
    if (!until_ || now < *until_)
      return;
    until_.reset();
    switch_to(parts_.configured_level, {});
  });
}

void log_level_service::set(const std::string& level, std::chrono::seconds duration, const std::string& by,
                            rpc::on_text done) {
  rpc::calls::log_level q;
  q.body.set_level(level);
  q.body.set_by(by);
  q.body.set_seconds(static_cast<std::uint32_t>(duration.count()));
  auto view = parts_.peers.observer().view();
  std::map<node_id, std::string> asked{{parts_.who.self, parts_.who.name}};
  std::vector<std::string> unreached;
  for (const auto& n : view.catalogue->nodes) {
    if (n.id == parts_.who.self || n.state == domain::node_state::removed)
      continue;
    if (control::is_responsive(view, n.id))
      asked[n.id] = n.name;
    else
      unreached.push_back(n.name);
  }
  auto survey = std::make_shared<level_survey>(asked.size(), std::move(unreached), std::move(done));
  for (const auto& node : asked)
    parts_.calls.ask(node.first, q, [survey, name = node.second](const auto& answer) { survey->add(name, answer); });
}

std::string log_level_service::apply(const proto::LogLevel& change) {
  auto now = std::chrono::steady_clock::now();
  std::lock_guard lock{lock_};
  if (rpc::is_log_level(change.level())) {
    until_ = change.seconds() > 0 ? std::optional{now + std::chrono::seconds{change.seconds()}} : std::nullopt;
    switch_to(change.level(), change.by());
  }
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("name", parts_.who.name).field("level", level_);
  w.field("configuredLevel", parts_.configured_level);
  if (until_)
    w.field("remainingSeconds", std::chrono::ceil<std::chrono::seconds>(std::max(*until_, now) - now).count());
  w.end_object();
  return text;
}

/// The change is logged at either level, so that a gap in the log has its explanation.
void log_level_service::switch_to(const std::string& level, const std::string& by) {
  spdlog::set_level(spdlog::level::info);
  logging::info("log.level-changed from={} to={}{}", level_, level, by.empty() ? "" : " key=" + by);
  spdlog::set_level(spdlog::level::from_str(level));
  level_ = level;
}

} // namespace sluice::node
