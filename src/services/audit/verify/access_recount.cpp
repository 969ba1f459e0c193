#include "services/audit/verify/access_recount.hpp"

#include <algorithm>

namespace sluice::audit {

namespace {

bool have_a_group_in_common(const std::vector<std::string>& a, const std::vector<std::string>& b) {
  return std::ranges::find_first_of(a, b) != a.end();
}

} // namespace

void access_recount::take(wall_time at, const domain::fact& f) {
  std::visit(
      [this, at](const auto& m) {
        if constexpr (requires { this->on(at, m); })
          on(at, m);
      },
      f);
}

void access_recount::on(wall_time, const domain::rules_defined& m) {
  phases_ = m.phases;
  shares_.clear();
  grown_.clear();
  for (const auto& [block, share] : m.reserved)
    if (const auto* area = m.rules.area(block))
      shares_[block].push_back({share, area->own.id});
}

void access_recount::on(wall_time at, const domain::user_joined& m) {
  auto phase = std::ranges::find_if(phases_, [at](const auto& p) { return !p.closes_at || at < *p.closes_at; });
  if (phase != phases_.end() && !phase->eligible.empty() && !have_a_group_in_common(phase->eligible, m.groups) &&
      !have_a_group_in_common(phase->eligible, m.earlier_groups))
    found_.emplace_back(domain::rule_kind::phase, phase->id);
}

void access_recount::on(wall_time at, const domain::items_held& m) {
  if (m.ignores_limits || shares_.empty())
    return;
  for (const auto& part : domain::net_parts(m.parts, m.replaces)) {
    auto& shares = shares_[part.block];
    for (std::size_t i = 0; i < shares.size(); ++i) {
      auto& share = shares[i];
      if ((share.terms.until && *share.terms.until <= at) || have_a_group_in_common(share.terms.groups, m.groups))
        continue;
      share.outsiders[m.hold] += part.quantity;
      share.taken += part.quantity;
      // A member of another share may take its places however few are left, and staff may exceed the capacity.
      auto is_member = [&](const watched_share& other) { return have_a_group_in_common(other.terms.groups, m.groups); };
      if (m.purpose != domain::hold_purpose::booking && std::ranges::none_of(shares, is_member))
        grown_.emplace_back(part.block, i);
    }
  }
}

void access_recount::on(wall_time, const domain::stock_moved& m) {
  using enum domain::stock_move;
  auto found = shares_.find(m.block);
  if (found == shares_.end() || (m.move != released && m.move != lapsed && m.move != returned))
    return;
  for (auto& share : found->second)
    if (auto hold = share.outsiders.find(m.hold); hold != share.outsiders.end()) {
      auto freed = std::min(hold->second, m.quantity);
      share.taken -= freed;
      if ((hold->second -= freed) == 0)
        share.outsiders.erase(hold);
    }
}

void access_recount::on(wall_time, const domain::stock_defined& m) {
  capacities_[m.block] = std::max(capacities_[m.block], m.capacity);
}

std::vector<access_recount::breach> access_recount::end_entry() {
  for (auto [block, index] : std::exchange(grown_, {}))
    if (const auto& share = shares_[block][index];
        capacities_.contains(block) && share.taken + share.terms.places > capacities_[block])
      found_.emplace_back(domain::rule_kind::area, share.area);
  return std::exchange(found_, {});
}

} // namespace sluice::audit
