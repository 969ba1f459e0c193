#include "services/delivery/waiting_readers.hpp"

#include "base/core/time/earliest.hpp"

#include <algorithm>
#include <utility>

namespace sluice::delivery {

void waiting_readers::park(std::uint64_t reader, std::uint64_t changes, time_point deadline) {
  readers_[reader] = {changes, deadline};
}

void waiting_readers::replied(node_id node, std::optional<std::uint64_t> version) {
  auto& s = sources_[node];
  s.is_polled = false;
  if (version && std::exchange(s.version, version) != version)
    ++changes_;
}

waiting_readers::actions waiting_readers::step(time_point now, const std::set<node_id>& leaders) {
  actions out;
  auto wake_at = wake_not_before_;
  for (auto it = readers_.begin(); it != readers_.end();) {
    const auto& [reader, p] = *it;
    bool is_outdated = p.changes != changes_;
    if (auto due = is_outdated ? std::min(p.deadline, wake_at) : p.deadline; due > now) {
      keep_earliest(out.next_step, due);
      ++it;
      continue;
    }
    if (is_outdated)
      wake_not_before_ = now + interval_min;
    out.resume.push_back(reader);
    it = readers_.erase(it);
  }
  if (readers_.empty())
    return out;
  for (auto node : leaders) {
    auto& s = sources_[node];
    if (s.is_polled)
      continue;
    if (s.not_before > now) {
      keep_earliest(out.next_step, s.not_before);
      continue;
    }
    s.is_polled = true;
    s.not_before = now + interval_min;
    out.polls.push_back({node, s.version});
  }
  return out;
}

} // namespace sluice::delivery
