#include "domain/rules/group_membership.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/payment/payment_types.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>

namespace sluice::domain {

namespace {

void add_missing(std::vector<std::string>& to, const std::vector<std::string>& groups) {
  for (const auto& group : groups)
    if (std::ranges::find(to, group) == to.end())
      to.push_back(group);
}

} // namespace

std::vector<std::string> group_membership::names() const {
  auto all = joined_;
  add_missing(all, granted_);
  return all;
}

void group_membership::on(const groups_granted& t) {
  for (const auto& group : t.revoked)
    std::erase(joined_, group);
  add_missing(joined_, t.groups);
}

void group_membership::on(const session_context& ctx, const set_group_grant& c) {
  if (!is_valid_name(c.group))
    return ctx.refuse(errc::bad_value, "group must be the id of a buyer group");
  if ((std::ranges::find(granted_, c.group) != granted_.end()) == c.is_granted)
    return ctx.respond(done{});
  if (c.is_granted && granted_.size() >= grants_max)
    return ctx.refuse(errc::action_not_allowed,
                      "staff can add one user to " + std::to_string(grants_max) + " groups; remove them from another");
  if (c.is_granted)
    granted_.push_back(c.group);
  else
    std::erase(granted_, c.group);
  ctx.record(group_grant_changed{ctx.user, c.group, c.is_granted, clipped(c.by, reason_max)});
  ctx.respond(done{});
}

void group_membership::on(const session_context& ctx, const check_join& t) const {
  ctx.tell_event(join_checked{t.wish, joined_, granted_});
}

} // namespace sluice::domain
