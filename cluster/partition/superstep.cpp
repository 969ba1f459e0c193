#include "cluster/partition/superstep.hpp"

#include <algorithm>
#include <bit>
#include <set>
#include <utility>

namespace sluice::partition {

bool superstep::accept(delivered d) {
  if (d.index != index_ || d.step != step_ || d.position >= results_.size() || results_[d.position])
    return false;
  auto position = d.position;
  results_[position] = std::move(d);
  --missing_;
  return true;
}

std::vector<delivery> superstep::next() {
  struct routed {
    std::uint32_t ordinal;
    delivered::tell* tell;
  };

  std::vector<routed> tells;
  tells.reserve(2 * results_.size());
  for (std::uint32_t i = 0; i < results_.size(); ++i)
    completed_.emplace_back(std::move(addressed_[i]), std::move(*results_[i]));
  auto first = completed_.size() - results_.size();
  for (auto i = first; i < completed_.size(); ++i)
    for (auto& t : completed_[i].second.tells)
      tells.push_back({t.ordinal, &t});
  expect_messages(tells.size() + deferred_.size());
  // Stable: messages caused by one command stay in the order of the deliveries and of each entity's own sequence.
  if (!std::ranges::is_sorted(tells, {}, &routed::ordinal))
    std::ranges::stable_sort(tells, {}, &routed::ordinal);
  ++step_;
  for (auto& t : tells)
    if (t.tell->is_deferred)
      deferred_.push_back(std::move(*t.tell));
    else
      add_message(std::move(t.tell->to), {t.ordinal, {}, std::move(t.tell->body)});
  if (!deferred_.empty())
    release_deferred();
  return take_deliveries();
}

void superstep::release_deferred() {
  std::set<event_number> busy;
  for (const auto& d : gathering_)
    busy.insert(d.to.event);
  std::ranges::stable_sort(deferred_, {}, &delivered::tell::ordinal);
  for (auto& t : std::exchange(deferred_, {}))
    if (busy.contains(t.to.event))
      deferred_.push_back(std::move(t));
    else
      add_message(t.to, {t.ordinal, {}, std::move(t.body)});
}

std::vector<std::pair<entity_ref, delivered>> superstep::finish() {
  index_ = 0;
  entry_ = {};
  results_.clear();
  return std::move(completed_);
}

void superstep::start(log_index index, log_entry entry) {
  index_ = index;
  entry_ = std::move(entry);
  step_ = 1;
  completed_.clear();
  completed_.reserve(2 * entry_.commands.size());
  expect_messages(entry_.commands.size());
}

void superstep::expect_messages(std::size_t count) {
  position_of_.assign(std::bit_ceil(2 * count), 0);
  gathering_.reserve(std::min<std::size_t>(count, 64)); // many messages may be for one entity
}

void superstep::add_message(entity_ref to, inbound message) {
  auto mask = position_of_.size() - 1;
  auto at = std::hash<entity_ref>{}(to)&mask;
  while (position_of_[at] != 0 && gathering_[position_of_[at] - 1].to != to)
    at = (at + 1) & mask;
  if (position_of_[at] == 0) {
    auto& d = gathering_.emplace_back();
    position_of_[at] = static_cast<std::uint32_t>(gathering_.size());
    d.to = std::move(to);
    d.index = index_;
    d.step = step_;
    d.position = position_of_[at] - 1;
    d.now = entry_.now;
    d.owner = entry_.owner;
  }
  gathering_[position_of_[at] - 1].messages.push_back(std::move(message));
}

std::vector<delivery> superstep::take_deliveries() {
  auto deliveries = std::move(gathering_);
  gathering_.clear();
  addressed_.clear();
  for (const auto& d : deliveries)
    addressed_.push_back(d.to);
  results_.clear();
  results_.resize(deliveries.size());
  missing_ = deliveries.size();
  return deliveries;
}

} // namespace sluice::partition
