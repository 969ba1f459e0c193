#include "domain/session/session_holds.hpp"

#include "domain/model/session/reservation.hpp"
#include "domain/session/rebooking/pin_rules.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>
#include <utility>

namespace sluice::domain {

namespace {

void push_bounded(std::vector<hold_id>& latest, const hold_id& id, std::size_t size_max) {
  latest.push_back(id);
  if (latest.size() > size_max)
    latest.erase(latest.begin());
}

} // namespace

std::uint32_t session_hold::count() const {
  return count_of(parts);
}

const session_hold* session_holds::find(const hold_id& id) const {
  auto found = holds_.find(id);
  return found == holds_.end() ? nullptr : &found->second;
}

void session_holds::add(const hold_id& id, session_hold hold) {
  no_lapse_before_ = std::min(no_lapse_before_, hold.deadline);
  holds_.emplace(id, std::move(hold));
}

session_hold session_holds::take(const hold_id& id) {
  return std::move(holds_.extract(id).mapped());
}

void session_holds::extend(const session_context& ctx, const hold_id& id, log_time deadline,
                           const std::string& request_id) {
  auto& h = holds_.at(id);
  h.deadline = deadline;
  no_lapse_before_ = std::min(no_lapse_before_, deadline);
  h.expires = ctx.now.wall + (deadline - ctx.now.log);
  h.extended_by.push_back(request_id);
  for (const auto& part : h.parts)
    ctx.tell_stock(part, extend_hold_part{id, deadline});
}

void session_holds::set_parts(const hold_id& id, const std::vector<priced_part>& parts) {
  auto& h = holds_.at(id);
  h.parts = parts;
  h.amount = price_of(parts);
}

void session_holds::drop(const session_context& ctx, const hold_id& id) {
  auto found = holds_.find(id);
  for (const auto& part : found->second.parts)
    ctx.tell_stock(part, release_hold_part{id, 0});
  if (const auto& old = found->second.replaces)
    unpin_items(ctx, *old);
  holds_.erase(found);
}

void session_holds::lapse(const session_context& ctx, const hold_id& id) {
  remember_lapsed(id);
  drop(ctx, id);
}

void session_holds::release(const session_context& ctx, const hold_id& id) {
  push_bounded(released_, id, released_max);
  drop(ctx, id);
}

bool session_holds::lapse_due(const session_context& ctx) {
  if (ctx.now.log < no_lapse_before_)
    return false;
  std::vector<hold_id> due;
  no_lapse_before_ = log_time::max();
  for (const auto& [id, h] : holds_)
    if (h.deadline <= ctx.now.log)
      due.push_back(id);
    else
      no_lapse_before_ = std::min(no_lapse_before_, h.deadline);
  for (const auto& id : due)
    lapse(ctx, id);
  return !due.empty();
}

void session_holds::remember_lapsed(const hold_id& id) {
  push_bounded(lapsed_, id, lapsed_max);
}

bool session_holds::has_lapsed(const hold_id& id) const {
  return std::find(lapsed_.begin(), lapsed_.end(), id) != lapsed_.end();
}

bool session_holds::was_released(const hold_id& id) const {
  return std::find(released_.begin(), released_.end(), id) != released_.end();
}

void session_holds::remember_revoked(const hold_id& id) {
  push_bounded(revoked_, id, released_max);
}

bool session_holds::was_revoked(const hold_id& id) const {
  return std::ranges::count(revoked_, id) > 0;
}

void session_holds::forget_ended() {
  revoked_.clear();
  lapsed_.clear();
  released_.clear();
}

bool session_holds::operator==(const session_holds& other) const {
  return holds_ == other.holds_ && detached_ == other.detached_ && lapsed_ == other.lapsed_ &&
         released_ == other.released_ && revoked_ == other.revoked_;
}

} // namespace sluice::domain
