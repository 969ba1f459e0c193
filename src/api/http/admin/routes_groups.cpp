// The admin route that adds a user to a buyer group, or removes them. It is POST, so that user ids stay out of URLs.
#include "api/http/admin/admin_calls.hpp"
#include "api/http/routes.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/privacy/alias.hpp"
#include "domain/model/privacy/retention.hpp"

namespace sluice::http::routes {

namespace {

void change_group_grant(bridge& b, const call_ptr& c) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  domain::set_group_grant command{{}, true, c->key_name};
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  auto user = read_customer_id(r);
  r.read("group", command.group, true).read("granted", command.is_granted);
  if (domain::is_alias(user))
    r.fail("userId", "is that of an erased user");
  // A group that the file no longer has can still be revoked.
  if (mistakes.empty() && command.is_granted &&
      domain::find_by_id(c->plan->definition().buyer_groups, command.group) == nullptr)
    r.fail("group", "must be the id of one of the event's `buyerGroups`");
  r.finish();
  if (!b.accept(c, mistakes))
    return;
  // Only a new queue entry or sale makes the retention period run again.
  if (auto ends = domain::retention_ends(c->plan->definition());
      command.is_granted && ends && *ends <= b.clock().wall())
    return b.fail(c, errc::action_not_allowed, "the event's retention period has ended, so it takes no new user ids");
  b.partitions().propose(entity_ref::of_session(c->event->number(), user), command,
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

} // namespace

std::vector<route> group_routes() {
  return {{boost::beast::http::verb::post, "/admin/v1/events/{event}/group-grants", body_kind::json,
           domain::key_role::operator_, change_group_grant, an_event}};
}

} // namespace sluice::http::routes
