#include "domain/session/rules/group_membership.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/payment/payment_types.hpp"
#include "domain/session/session_context.hpp"

#include <algorithm>
#include <set>

namespace sluice::domain {

namespace {

void add_missing(std::vector<std::string>& to, const std::vector<std::string>& groups) {
  if (groups.empty())
    return;
  std::set<std::string> known{to.begin(), to.end()};
  for (const auto& group : groups)
    if (known.insert(group).second)
      to.push_back(group);
}

} // namespace

std::vector<std::string> group_membership::names() const {
  auto all = joined_;
  add_missing(all, granted_);
  return all;
}

void group_membership::on(const session_context& ctx, const groups_granted& t) {
  if (t.ends_holds && !joined_.empty())
    ctx.tell_event(check_loss{.user = ctx.user, .groups = joined_});
  std::set<std::string_view> revoked{t.revoked.begin(), t.revoked.end()};
  std::erase_if(joined_, [&revoked](const std::string& group) { return revoked.contains(group); });
  add_missing(joined_, t.groups);
}

void group_membership::on(const session_context& ctx, const set_group_grant& c) {
  if (!is_valid_name(c.group))
    return ctx.refuse(errc::bad_value, "group must be the id of a buyer group");
  if ((std::ranges::find(granted_, c.group) != granted_.end()) == c.is_granted)
    return ctx.respond(done{});
  constexpr std::size_t earlier_grants_max = 100;
  auto most = ctx.now.level >= eligibility_level ? grants_max : earlier_grants_max;
  if (c.is_granted && granted_.size() >= most)
    return ctx.refuse(errc::action_not_allowed,
                      "staff can add one user to " + std::to_string(most) + " groups; remove them from another");
  if (c.is_granted)
    granted_.push_back(c.group);
  else
    std::erase(granted_, c.group);
  if (!c.is_granted && ctx.now.level >= eligibility_level)
    ctx.tell_event(check_loss{.user = ctx.user, .groups = {c.group}});
  ctx.record(group_grant_changed{ctx.user, c.group, c.is_granted, clipped(c.by, reason_max)});
  ctx.respond(done{});
}

void group_membership::on(const session_context& ctx, const check_join& t) const {
  ctx.tell_event(join_checked{t.wish, joined_, granted_});
}

} // namespace sluice::domain
