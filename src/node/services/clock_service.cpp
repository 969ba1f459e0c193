#include "node/services/clock_service.hpp"

#include "base/core/time/wall_clock.hpp"
#include "base/logging/logging.hpp"
#include "platform/rpc/clock_calls.hpp"

#include <utility>

namespace sluice::node {

namespace {

/// Until a member has answered once, this node does not ask for its vote.
constexpr milliseconds first_comparison_retry{25};

/// A reading that was interrupted would look like a jump, so it is repeated.
control::clock_reading read_machine_clocks() {
  constexpr std::chrono::microseconds apart_max{100};
  constexpr int tries_max = 20;
  for (int tries = 1;; ++tries) {
    auto before = boot_now();
    auto wall = std::chrono::floor<std::chrono::microseconds>(std::chrono::system_clock::now());
    auto took = boot_now() - before;
    if (took <= apart_max || tries == tries_max)
      return {before + took / 2, wall};
  }
}

rpc::calls::clock_time::answer clock_answer_from(const control::clock_report& r) {
  return {r.machine.time_since_epoch().count(), r.used.time_since_epoch().count(), r.is_confirmed ? 1U : 0U,
          r.is_member ? 1U : 0U};
}

control::clock_report clock_report_from(const rpc::calls::clock_time::answer& a) {
  return {control::precise_wall_time{std::chrono::microseconds{a.machine_us}},
          control::precise_wall_time{std::chrono::microseconds{a.used_us}}, a.is_confirmed != 0, a.is_member != 0};
}

void log_clock_changes(const control::clock_status& before, const control::clock_status& now) {
  auto is_set = [](milliseconds difference) { return difference.count() != 0; };
  if (is_set(now.held_jump) && !is_set(before.held_jump))
    logging::warn(
        "clock.held ahead-ms={}: this machine's clock differs from the time that the node uses; the node keeps "
        "its time until the change is confirmed",
        now.held_jump.count());
  if (is_set(now.error) && !is_set(before.error))
    logging::warn("clock.wrong ahead-ms={}: this machine's clock disagrees with the other members; the node uses their "
                  "time, gives up leadership and is not ready. Synchronise the clock with NTP",
                  now.error.count());
  if ((is_set(before.error) || is_set(before.held_jump)) && !is_set(now.error) && !is_set(now.held_jump))
    logging::info("clock.right: this machine's clock agrees with the time that the node uses");
  if (now.disputed_with && !before.disputed_with)
    logging::warn("clock.disputed node={} ahead-ms={}: this machine's clock differs from that node's, and no majority "
                  "shows which is right. Synchronise both with NTP",
                  now.disputed_with.value, now.dispute.count());
  if (before.disputed_with && !now.disputed_with)
    logging::info("clock.dispute-ended node={}", before.disputed_with.value);
}

} // namespace

clock_service::clock_service(const parts& p)
    : parts_{p}, agreement_{read_machine_clocks(), !p.is_bridge, other_members()},
      published_offset_{agreement_.offset()}, is_confirmed_{agreement_.status().is_confirmed} {
  set_wall_offset(published_offset_);
  p.calls.answer_with<rpc::calls::clock_time>([this](const auto&, const auto& done) {
    std::unique_lock lock{lock_};
    auto report = agreement_.report(read_machine_clocks());
    lock.unlock();
    done(clock_answer_from(report));
  });
  p.jobs.add("clocks", [this](auto) { return std::optional{step()}; });
  p.metrics.add([this](metrics::scrape& out) {
    out.gauge("sluice_clock_error_seconds",
              "how far this machine's clock is ahead of the other members'; 0: they agree",
              std::chrono::duration<double>{status().error}.count());
  });
}

clock_service::~clock_service() {
  set_wall_offset(std::nullopt);
}

control::clock_status clock_service::status() const {
  std::lock_guard lock{lock_};
  return agreement_.status();
}

bool clock_service::has_compared_with(node_id peer) const {
  std::lock_guard lock{lock_};
  return agreement_.has_compared_with(peer);
}

/// The stored peers stand in until the catalogue arrives. They include bridges, which say so in their reports.
std::vector<node_id> clock_service::other_members() const {
  std::vector<node_id> members;
  auto catalogue = parts_.models.catalogue();
  if (catalogue->nodes.empty())
    for (const auto& peer : parts_.who.peers)
      members.push_back(peer.node);
  for (const auto& n : catalogue->nodes)
    if (n.role == domain::node_role::member && n.state != domain::node_state::removed)
      members.push_back(n.id);
  std::erase(members, parts_.who.self);
  return members;
}

milliseconds clock_service::step() {
  auto members = other_members();
  {
    std::lock_guard lock{lock_};
    agreement_.set_members(members);
    agreement_.step(read_machine_clocks());
    publish();
  }
  auto now = boot_now();
  bool is_round = now >= next_round_;
  if (is_round)
    next_round_ = now + control::clock_agreement::interval - first_comparison_retry; // timers are not exact
  bool has_compared_all = true;
  for (auto member : members) {
    bool has_compared = has_compared_with(member);
    has_compared_all = has_compared_all && has_compared;
    if ((is_round || !has_compared) && parts_.links.is_open(member))
      ask(member);
  }
  return has_compared_all ? control::clock_agreement::interval : first_comparison_retry;
}

void clock_service::ask(node_id peer) {
  auto on_answer = [this, peer, asked = boot_now()](const result<rpc::calls::clock_time::answer>& answer) {
    if (!answer)
      return;
    std::lock_guard lock{lock_};
    agreement_.on_answer(read_machine_clocks(), peer, asked, clock_report_from(*answer));
    publish();
  };
  parts_.calls.ask(peer, rpc::calls::clock_time{}, on_answer);
}

void clock_service::publish() {
  auto change = agreement_.offset() - published_offset_;
  if (change.count() != 0) {
    published_offset_ = agreement_.offset();
    set_wall_offset(published_offset_);
  }
  is_confirmed_ = agreement_.status().is_confirmed;
  if (std::chrono::abs(change) > control::clock_agreement::tolerance)
    logging::warn("clock.stepped by-ms={}: the time that this node uses has changed",
                  std::chrono::round<milliseconds>(change).count());
  log_clock_changes(std::exchange(published_status_, agreement_.status()), agreement_.status());
}

} // namespace sluice::node
