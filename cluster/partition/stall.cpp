#include "cluster/partition/stall.hpp"

#include <algorithm>

namespace sluice::partition {

namespace {

constexpr milliseconds report_interval{100};
/// By then every replica that runs has reported.
constexpr std::chrono::seconds report_timeout{3};

} // namespace

void stall::hear(node_id from, const fault_report& report) {
  if (report.fault.index != own().fault.index || from == self_)
    return;
  reports_[from] = report;
  if (report.stage >= fault_stage::completed)
    completed_by_ = std::min(completed_by_.value_or(report.commit), report.commit);
}

bool stall::take_turn(host_time now) {
  if (now < next_turn_)
    return false;
  next_turn_ = now + report_interval;
  return true;
}

std::optional<fault_stage> stall::stage_of(node_id node) const {
  auto found = reports_.find(node);
  return found == reports_.end() ? std::nullopt : std::optional{found->second.stage};
}

std::vector<entry_fault> stall::decision(const std::set<node_id>& voters, host_time now) const {
  std::vector<entry_fault> faults;
  bool is_forced = false;
  for (const auto& heard : reports_) {
    const auto& report = heard.second;
    if (report.stage != fault_stage::promised && report.stage != fault_stage::forced)
      return {};
    is_forced = is_forced || (report.stage == fault_stage::forced && now >= began_ + report_timeout);
    if (std::ranges::none_of(faults, [&](const entry_fault& f) { return f.is_same(report.fault); }))
      faults.push_back(report.fault);
  }
  bool has_all = std::ranges::all_of(voters, [this](node_id voter) { return reports_.contains(voter); });
  return !completed_by_ && (has_all || is_forced) ? faults : std::vector<entry_fault>{};
}

void stall::give_up() {
  has_given_up_ = true;
  reports_.at(self_).stage = fault_stage::stalled;
}

bool stall::can_be_replaced(const std::set<node_id>& voters) const {
  auto ready = std::ranges::count_if(voters, [this](node_id v) { return stage_of(v) == fault_stage::checkpointed; });
  return has_given_up_ && 2 * static_cast<std::size_t>(ready) > voters.size();
}

std::optional<node_id> stall::take_successor(const std::set<node_id>& voters, host_time now) {
  std::vector<node_id> candidates;
  for (auto voter : voters)
    if (auto stage = stage_of(voter); stage ? *stage >= fault_stage::completed : now >= transferred_ + report_timeout)
      candidates.push_back(voter);
  if (candidates.empty() || (transfers_ > 0 && now < transferred_ + std::chrono::seconds{1}))
    return std::nullopt;
  transferred_ = now;
  return candidates[transfers_++ % candidates.size()];
}

} // namespace sluice::partition
