#include "platform/diagnosis/finding_tracker.hpp"

#include <algorithm>

namespace sluice::diagnosis {

namespace {

milliseconds delay_of(const finding& f) {
  const auto* info = find_code(f.code);
  return info != nullptr ? info->delay : milliseconds{0};
}

} // namespace

finding_tracker::changes finding_tracker::step(const findings& present, milliseconds elapsed) {
  std::map<key, const finding*> seen;
  for (const auto& f : present)
    if (!is_from_peer(f))
      seen.try_emplace(key_of(f), &f);
  changes out;
  for (auto at = all_.begin(); at != all_.end();) {
    auto& t = at->second;
    t.is_present = seen.contains(at->first);
    t.present_for += elapsed;
    t.absent_for = t.is_present ? milliseconds{0} : t.absent_for + elapsed;
    bool has_ended = t.has_started && t.absent_for >= end_after;
    if (has_ended)
      out.ended.push_back(t.latest);
    at = has_ended || (!t.is_present && !t.has_started) ? all_.erase(at) : std::next(at);
  }
  for (const auto& [id, f] : seen) {
    auto& t = all_[id];
    t.latest = *f;
    if (!t.has_started && t.present_for >= std::max(start_after, delay_of(*f))) {
      t.has_started = true;
      out.started.push_back(*f);
    }
  }
  return out;
}

findings finding_tracker::lasting() const {
  findings out;
  for (const auto& [id, t] : all_)
    if (t.has_started && t.is_present)
      out.push_back(t.latest);
  return out;
}

findings finding_tracker::for_operators(findings present) const {
  std::erase_if(present,
                [this](const finding& f) { return !is_from_peer(f) && delay_of(f).count() > 0 && !has_started(f); });
  return present;
}

findings finding_tracker::for_public(findings present) const {
  auto shown = for_operators(std::move(present));
  std::erase_if(shown, [this](const finding& f) {
    bool is_elsewhere = f.scope == scope::cluster && f.node != self_;
    return f.severity == severity::notice || is_from_peer(f) || (is_elsewhere && !has_started(f));
  });
  for (auto& f : shown)
    f.detail.clear();
  return shown;
}

bool finding_tracker::has_started(const finding& f) const {
  auto found = all_.find(key_of(f));
  return found != all_.end() && found->second.has_started;
}

} // namespace sluice::diagnosis
