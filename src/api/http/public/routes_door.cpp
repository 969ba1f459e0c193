// Check-in. These routes are all that a key with the role `door` can call, and they show no buyer's id or address.
#include "api/http/public/guest_search.hpp"
#include "api/http/public/ticket_lookup.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/definition/past_date.hpp"
#include "domain/model/tickets/entrance.hpp"
#include "platform/views/event_stock.hpp"
#include "platform/views/json/ticket_names.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

struct scan_request {
  std::string code;
  std::string scan_id;
  std::string redeem; // a group of extras; empty: admissions are scanned
};

/// Empty: the call was answered.
std::optional<scan_request> read_scan(bridge& b, const call_ptr& c) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return reject(b, c, body.why());
  scan_request scan;
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  r.read("code", scan.code, true).read("scanId", scan.scan_id, true).read("redeem", scan.redeem);
  if (const auto* group = domain::find_by_id(c->plan->definition().groups, scan.redeem);
      !scan.redeem.empty() && (group == nullptr || !group->is_extra))
    r.fail("redeem", "must be the id of one of the event's groups with `extra: true`");
  if (mistakes.empty() && !is_valid_name(scan.scan_id))
    r.fail("scanId", "must be 1 to 64 characters of A-Z a-z 0-9 . _ ~ -, and new for each scan");
  r.finish();
  if (!b.accept(c, mistakes))
    return std::nullopt;
  if (!c->plan->definition().tickets)
    return reject(b, c, {errc::action_not_allowed, "the event has no tickets; set `tickets: true` in its file"});
  return scan;
}

std::string scan_refusal_text(const domain::scan_reply& scan, const domain::event_definition& event) {
  const auto& used = scan.ticket.used;
  switch (scan.why) {
  case errc::already_checked_in:
    return "the ticket was checked in" +
           (used ? " by " + used->by + " on " + json::local_text(used->at, event.time_zone) + ", with the scan id " +
                       used->scan_id
                 : std::string{});
  case errc::ticket_refunded:
    return "the ticket was returned or refunded";
  case errc::ticket_exchanged:
    return "the ticket was exchanged; ask for the new one";
  case errc::ticket_reissued:
    return "the ticket was replaced; ask for the new one";
  case errc::ticket_being_rebooked:
    return "the ticket is being rebooked; it is valid again when the buyer releases the new seats, or their hold expires";
  case errc::scan_undone:
    return "this scan was undone; scan again with a new scanId";
  case errc::not_checked_in:
    return "the ticket is not checked in, so there is nothing to undo";
  default:
    return "the booking was cancelled";
  }
}

template <class Command>
void propose_scan(bridge& b, const call_ptr& c, const found_ticket& found, const std::string& scan_id,
                  const char* result, const auto&... more) {
  auto id = found.ticket.reservation;
  auto on_reply = [&b, c, id, scan_id, result](const domain::reply& reply, log_index) {
    const auto* scan = std::get_if<domain::scan_reply>(&reply);
    if (scan == nullptr)
      return answer_done(b, c, reply);
    std::string ticket;
    json::json_writer about{ticket};
    views::write_ticket_fields(about.begin_object(), *c->plan, id, scan->ticket, true);
    if (scan->is_test || b.services().node.is_test)
      about.field("test", true);
    about.field("reservationId", to_text(id)).end_object();
    if (scan->why != errc::ok)
      return b.fail(c, scan->why, scan_refusal_text(*scan, c->plan->definition()), ",\"ticket\":" + ticket);
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("result", result).field("scanId", scan_id).field("repeated", scan->repeated);
    w.key("ticket").raw(ticket).end_object();
    b.answer_json(c, 200, std::move(text));
  };
  b.partitions().propose(entity_ref::of_session(c->event->number(), found.owner),
                         Command{id, found.ticket.key, scan_id, c->key_name, more...}, std::move(on_reply));
}

/// Bookings learn of a cancellation one after another, as fast as the provider refunds them.
bool is_called_off(const call& c, block_number block) {
  const auto* area = c.plan->has(block) && c.plan->block(block).area
                         ? domain::find_by_id(c.plan->definition().areas, c.plan->block(block).id)
                         : nullptr;
  return (area != nullptr && area->cancelled) || c.event->with_board([](const views::serving_board& board) {
    return board.figures().cancellation.has_value();
  });
}

void scan_ticket(bridge& b, const call_ptr& c) {
  if (auto scan = read_scan(b, c))
    find_ticket(b, c, scan->code, [&b, c, scan = *scan](const found_ticket& found) {
      if (is_called_off(*c, found.ticket.key.block))
        return b.fail(c, errc::ticket_cancelled, "the event, or this part of it, is cancelled");
      if (c->req.parameter("unlessOver") == "true" && domain::is_past_date(c->plan->definition(), b.clock().wall()))
        return b.fail(c, errc::event_closed, "this date is over; choose the current one");
      if (auto why = domain::why_wrong_entrance(c->plan->placed(), found.ticket.key.block, scan.redeem))
        return b.fail(c, *why);
      propose_scan<domain::check_in_ticket>(b, c, found, scan.scan_id, scan.redeem.empty() ? "ADMITTED" : "REDEEMED",
                                            !scan.redeem.empty());
    });
}

void undo_ticket_scan(bridge& b, const call_ptr& c) {
  if (auto scan = read_scan(b, c))
    find_ticket(b, c, scan->code, [&b, c, scan_id = scan->scan_id](const found_ticket& found) {
      propose_scan<domain::undo_check_in>(b, c, found, scan_id, "UNDONE");
    });
}

void write_door_event(json::json_writer& w, const call& c, const views::event_view& event, const views::plan_view& plan,
                      wall_time now) {
  write_door_event_fields(w.begin_object(), plan.definition());
  if (domain::is_past_date(plan.definition(), now))
    w.field("over", true);
  auto extras = views::extras_sold(event, plan);
  event.with_board([&](const views::serving_board& board) {
    const auto& f = board.figures();
    w.field("sold", f.sold - std::min(f.sold, extras)).field("checkedIn", f.checked_in);
    if (f.cancellation)
      w.field("cancelled", true);
  });
  if (c.finds_guests)
    w.field("findsGuests", true);
  if (!plan.layout().extras().empty()) {
    w.key("extras").begin_array();
    for (const auto& group : plan.definition().groups)
      if (group.is_extra)
        w.begin_object().field("id", group.id).field("name", group.name.empty() ? group.id : group.name).end_object();
    w.end_array();
  }
  w.end_object();
}

void list_door_events(bridge& b, const call_ptr& c) {
  std::vector<std::pair<std::shared_ptr<views::event_view>, std::shared_ptr<const views::plan_view>>> events;
  for (const auto& event : b.services().models.all())
    if (auto plan = event->summary();
        plan && plan->definition().tickets && c->scope.has_event(plan->definition().id, plan->definition().series.id))
      events.emplace_back(event, std::move(plan));
  std::ranges::stable_sort(events, {}, [](const auto& one) { return one.second->definition().starts_at; });
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("keyName", c->key_name).key("events").begin_array();
  for (const auto& [event, plan] : events)
    write_door_event(w, *c, *event, *plan, b.clock().wall());
  w.end_array().end_object();
  b.answer_json(c, 200, std::move(text));
}

void show_door_event(bridge& b, const call_ptr& c) {
  std::string text;
  json::json_writer w{text};
  write_door_event(w, *c, *c->event, *c->plan, b.clock().wall());
  b.answer_json(c, 200, std::move(text));
}

} // namespace

std::vector<route> door_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto door = domain::key_role::door;
  constexpr auto clerk = domain::key_role::clerk;
  return {
      {get, "/api/v1/door/events", kind::none, door, list_door_events, within_scope},
      {get, "/api/v1/door/events/{event}", kind::none, door, show_door_event, an_event},
      {post, "/api/v1/door/events/{event}/check-ins", kind::json, door, scan_ticket, an_event},
      {post, "/api/v1/door/events/{event}/check-ins/undo", kind::json, door, undo_ticket_scan, an_event},
      {post, "/api/v1/door/events/{event}/guests", kind::json, door, find_guests, an_event},
      // For the console, whose session counts only below /admin/v1.
      {post, "/admin/v1/events/{event}/check-ins", kind::json, clerk, scan_ticket, an_event},
      {post, "/admin/v1/events/{event}/check-ins/undo", kind::json, clerk, undo_ticket_scan, an_event},
  };
}

} // namespace sluice::http::routes
