#include "node/monitoring/alert_service.hpp"

#include "base/core/text/letters.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "node/monitoring/health_observation.hpp"
#include "services/control/cluster_observer.hpp"

#include <algorithm>
#include <array>
#include <fstream>
#include <iterator>

#include <unistd.h>

namespace sluice::node {

namespace {

alerts::alert_settings alert_settings_of(const alert_service::parts& p) {
  auto settings = p.settings.alerting;
  std::array<char, 256> host_name{};
  if (settings.runbook_url.empty())
    settings.runbook_url = alerts::own_runbook_url(
        p.http_address, !p.settings.tls_certificate.empty(),
        ::gethostname(host_name.data(), host_name.size() - 1) == 0 ? host_name.data() : "localhost");
  return settings;
}

std::vector<alerts::destination_id> destination_ids(const alerts::alert_settings& settings) {
  std::vector<alerts::destination_id> ids;
  ids.reserve(settings.destinations.size());
  for (const auto& d : settings.destinations)
    ids.push_back(alerts::id_of(d));
  return ids;
}

std::vector<alerts::open_alert> read_open_alerts(const std::filesystem::path& file) {
  std::ifstream in{file};
  return alerts::decode_open_alerts(std::string{std::istreambuf_iterator<char>{in}, {}});
}

/// "webhook-1", "mail-2": anybody may read this in /readyz and /metrics.
std::string destination_name(const alerts::alert_settings& settings, std::size_t index) {
  return (settings.destinations[index].is_mail() ? "mail-" : "webhook-") + std::to_string(index + 1);
}

void write_destination(json::json_writer& w, const alerts::alert_settings& settings, std::size_t index) {
  const auto& d = settings.destinations[index];
  w.field("name", destination_name(settings, index)).field("kind", d.is_mail() ? "MAIL" : "WEBHOOK");
  w.field("target", d.is_mail() ? d.recipient : alerts::public_part(d.url));
}

std::string test_result(const std::string& node, const alerts::alert_settings& settings,
                        const std::vector<std::string>& errors) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("node", node).key("destinations").begin_array();
  for (std::size_t i = 0; i < errors.size(); ++i) {
    write_destination(w.begin_object(), settings, i);
    w.field("delivered", errors[i].empty());
    if (!errors[i].empty())
      w.field("error", on_one_line(errors[i]));
    w.end_object();
  }
  w.end_array().end_object();
  return text;
}

} // namespace

alert_service::alert_service(const parts& p)
    : parts_{p}, settings_{alert_settings_of(p)}, file_{p.settings.data / "alerts.json"},
      machine_{p.who.name, settings_.policy, destination_ids(settings_), read_open_alerts(file_)},
      outcomes_(settings_.destinations.size()) {
  saved_ = alerts::encode_open_alerts(machine_.open_alerts());
  if (!settings_.destinations.empty() || !settings_.heartbeat_url.empty())
    sender_.emplace(settings_, outbound_of(p.settings));
  p.jobs.every(milliseconds{500}, "alerts", [this](auto now) { step(now); });
  p.metrics.add([this](metrics::scrape& out) { write_metrics(out); });
}

void alert_service::stop() {
  if (sender_)
    sender_->stop();
  disk_.stop();
}

alerts::origin alert_service::origin() const {
  return {parts_.who.name, parts_.peers.stored_founding().cluster};
}

// ---- the job --------------------------------------------------------------------------------------------------------

void alert_service::step(actors::job_scheduler::time_point now) {
  // Time in which this process did not run says nothing about how long a condition has lasted.
  auto elapsed =
      std::min(std::chrono::duration_cast<milliseconds>(now - stepped_at_.value_or(now)), milliseconds{1'000});
  stepped_at_ = now;
  alerts::alert_machine::input in{elapsed, wall_now(), parts_.findings(), peer_reports()};
  std::unique_lock lock{lock_};
  auto out = machine_.step(in);
  auto open = machine_.open_alerts();
  lock.unlock();

  for (const auto& a : out.changed)
    logging::write(a.is_firing ? logging::level::warn : logging::level::info, "alert.{} code={} node={} subject=\"{}\"",
                   a.is_firing ? "firing" : "resolved", a.finding.code, a.finding.node, a.finding.subject);
  for (const auto& n : out.notifications)
    sender_->send(settings_.destinations[n.destination], n.alerts, origin(),
                  [this, index = n.destination](const std::string& error) {
                    std::lock_guard guard{lock_};
                    machine_.on_result(index, error.empty(), wall_now());
                    note(outcomes_[index], destination_name(settings_, index), error);
                  });
  // Messages contain figures that change all the time; the file need not follow those.
  auto identities = open;
  for (auto& [a, sent] : identities)
    a.finding.message = a.finding.detail = {};
  if (auto text = alerts::encode_open_alerts(identities); text != saved_) {
    saved_ = std::move(text);
    save(alerts::encode_open_alerts(open));
  }
  step_heartbeat(elapsed);
}

/// No heartbeat is sent while all destinations fail, so that the outside monitor reports that too.
void alert_service::step_heartbeat(milliseconds elapsed) {
  if (settings_.heartbeat_url.empty() || (heartbeat_in_ -= elapsed).count() > 0)
    return;
  if (!outcomes_.empty() && failing_destinations().size() == outcomes_.size())
    return;
  {
    std::lock_guard lock{lock_};
    if (std::exchange(is_heartbeat_in_flight_, true))
      return;
  }
  heartbeat_in_ = settings_.heartbeat_every;
  sender_->send_heartbeat([this](const std::string& error) {
    std::lock_guard lock{lock_};
    is_heartbeat_in_flight_ = false;
    note(heartbeat_, "heartbeat", error);
  });
}

/// Without a sync, and without a retry: if the file is lost, a destination only misses the end of an alert.
void alert_service::save(std::string text) {
  disk_.run([file = file_, text = std::move(text)] {
    auto draft = file.string() + ".new";
    std::ofstream out{draft};
    out << text << '\n';
    out.close();
    std::error_code failed;
    if (out)
      std::filesystem::rename(draft, file, failed);
    if (!out || failed)
      logging::warn("alert.not-saved file={}: alerts that end during a restart will not be reported as resolved",
                    file.string());
  });
}

void alert_service::note(outcomes& o, const std::string& name, const std::string& error) {
  if (!error.empty() && error != o.error)
    logging::warn("alert.not-delivered destination={}: {}", name, error);
  ++(error.empty() ? o.delivered : o.failed);
  if (error.empty())
    o.last_delivered = wall_now();
  o.error = error;
}

// ---- other nodes ----------------------------------------------------------------------------------------------------

std::vector<alerts::peer_report> alert_service::peer_reports() const {
  std::vector<alerts::peer_report> all;
  for (const auto& [id, status] : parts_.peers.observer().fresh_statuses()) {
    if (id == parts_.who.self)
      continue;
    auto& peer = all.emplace_back(alerts::peer_report{.has_lower_id = id < parts_.who.self});
    peer.findings = reported_findings(status->sale_findings(), diagnosis::scope::sale, {});
    for (const auto& d : status->alert_destinations()) {
      auto& out = peer.destinations.emplace_back(alerts::destination_report{.id = d.id()});
      for (const auto& a : d.alerts())
        out.items.push_back({a.key(), a.is_firing(), {a.stamp(), a.sent_as_firing()}});
    }
  }
  return all;
}

void alert_service::report(proto::NodeStatus& status) const {
  std::lock_guard lock{lock_};
  for (const auto& d : machine_.report()) {
    auto& out = *status.add_alert_destinations();
    out.set_id(d.id);
    for (const auto& item : d.items) {
      auto& a = *out.add_alerts();
      a.set_key(item.key);
      a.set_is_firing(item.is_firing);
      a.set_stamp(item.sent.stamp);
      a.set_sent_as_firing(item.sent.as_firing);
    }
  }
}

// ---- operators ------------------------------------------------------------------------------------------------------

std::vector<diagnosis::failing_destination> alert_service::failing_destinations() const {
  std::vector<diagnosis::failing_destination> all;
  std::lock_guard lock{lock_};
  for (std::size_t i = 0; i < outcomes_.size(); ++i)
    if (machine_.is_failing(i))
      all.push_back({destination_name(settings_, i), outcomes_[i].error});
  return all;
}

void alert_service::write_outcomes(json::json_writer& w, const outcomes& o) {
  w.field("delivered", o.delivered).field("failed", o.failed);
  if (o.last_delivered)
    w.field("lastDeliveredAt", json::to_text(*o.last_delivered));
  if (!o.error.empty())
    w.field("error", on_one_line(o.error));
}

std::string alert_service::describe() const {
  std::string text;
  json::json_writer w{text};
  std::lock_guard lock{lock_};
  w.begin_object().field("node", parts_.who.name).key("alerts");
  alerts::write_alerts(w, machine_.alerts(), settings_);
  w.key("destinations").begin_array();
  for (std::size_t i = 0; i < outcomes_.size(); ++i) {
    write_destination(w.begin_object(), settings_, i);
    write_outcomes(w, outcomes_[i]);
    w.end_object();
  }
  if (!settings_.heartbeat_url.empty()) {
    w.begin_object().field("name", "heartbeat").field("kind", "HEARTBEAT");
    write_outcomes(w.field("target", alerts::public_part(settings_.heartbeat_url)), heartbeat_);
    w.end_object();
  }
  w.end_array().end_object();
  return text;
}

void alert_service::send_test(const std::string& by, rpc::on_text done) {
  auto count = settings_.destinations.size();
  if (count == 0)
    return done(error{errc::action_not_allowed, "node " + parts_.who.name +
                                                    " has no destination for alerts; set "
                                                    "alert-webhook or alert-mail-to in its configuration file"});
  {
    std::lock_guard lock{lock_};
    if (std::exchange(is_testing_, true))
      return done(error{errc::overloaded, "this node is already sending a test alert; try again when it is done"});
  }
  alerts::alert test{.is_firing = true, .started_at = wall_now()};
  test.finding = {.code = std::string{alerts::test_code},
                  .severity = diagnosis::severity::warning,
                  .node = parts_.who.name,
                  .message = "the API key " + by + " has sent this test"};

  struct run {
    std::vector<std::string> errors;
    std::size_t open;
    rpc::on_text done;
  };

  auto shared = std::make_shared<run>(run{std::vector<std::string>(count), count, std::move(done)});
  for (std::size_t i = 0; i < count; ++i)
    sender_->send(settings_.destinations[i], {test}, origin(), [this, shared, i](const std::string& failure) {
      std::unique_lock lock{lock_};
      note(outcomes_[i], destination_name(settings_, i), failure);
      shared->errors[i] = failure;
      if (--shared->open > 0)
        return;
      is_testing_ = false;
      lock.unlock();
      shared->done(test_result(parts_.who.name, settings_, shared->errors));
    });
}

void alert_service::write_metrics(metrics::scrape& out) const {
  auto write = [&out](const std::string& name, const outcomes& o) {
    for (const auto& [outcome, count] : {std::pair{"delivered", o.delivered}, std::pair{"failed", o.failed}})
      out.counter("sluice_alert_notifications_total", "attempts to send alerts or a heartbeat", count,
                  {{"destination", name}, {"outcome", outcome}});
  };
  std::lock_guard lock{lock_};
  auto all = machine_.alerts();
  out.gauge("sluice_alerts_firing", "alerts that fire, as this node sees them",
            std::count_if(all.begin(), all.end(), [](const auto& a) { return a.is_firing; }));
  for (std::size_t i = 0; i < outcomes_.size(); ++i)
    write(destination_name(settings_, i), outcomes_[i]);
  if (!settings_.heartbeat_url.empty())
    write("heartbeat", heartbeat_);
}

} // namespace sluice::node
