#include "cluster/link/refusal_log.hpp"

namespace sluice::link {

bool refusal_log::refuse(const refused_node& attempt, time_point now) {
  std::pair key{attempt.node, attempt.why};
  if (entries_.size() >= entries_max && !entries_.contains(key))
    return false;
  auto& e = entries_.try_emplace(std::move(key), entry{attempt, now, now, false}).first->second;
  e.last = now;
  return now - e.first >= lasting && !std::exchange(e.is_reported, true);
}

template <class Predicate>
std::vector<refused_node> refusal_log::end_if(const Predicate& has_ended) {
  std::vector<refused_node> ended;
  for (auto at = entries_.begin(); at != entries_.end();) {
    if (!has_ended(at->second)) {
      ++at;
      continue;
    }
    if (at->second.is_reported)
      ended.push_back(at->second.who);
    at = entries_.erase(at);
  }
  return ended;
}

std::vector<refused_node> refusal_log::admit(std::uint32_t node) {
  return end_if([node](const entry& e) { return e.who.node == node; });
}

std::vector<refused_node> refusal_log::expire(time_point now) {
  return end_if([now](const entry& e) { return now - e.last >= quiet; });
}

std::vector<refused_node> refusal_log::current() const {
  std::vector<refused_node> all;
  for (const auto& [key, e] : entries_)
    if (e.is_reported)
      all.push_back(e.who);
  return all;
}

} // namespace sluice::link
