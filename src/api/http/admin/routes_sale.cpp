// Admin routes that the event's leader answers from its facts, or by checking it: search, replay, certificate, reconciliation,
// warm-up, rehearsal, and the deletion of a finished event.
#include "api/http/admin/admin_calls.hpp"
#include "api/http/feed_calls.hpp"
#include "api/http/requests/change_request.hpp"
#include "base/core/hash/facts_seal.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "platform/rpc/request_id.hpp"
#include "platform/views/json/change_view.hpp"

namespace sluice::http::routes {

namespace {

/// Empty: the call was answered.
std::optional<rpc::sale_request> request_for(bridge& b, const call_ptr& c, rpc::sale_task task) {
  if (!b.find_event(c) || !b.has_secrets(c))
    return std::nullopt;
  rpc::sale_request r;
  r.event = c->event->number();
  r.task = task;
  r.by = c->key_name;
  return r;
}

void pass_to_leader(bridge& b, const call_ptr& c, const rpc::sale_request& r) {
  b.services().node.reports->run(
      r, or_fail<std::string>(b, c, [&b, c](std::string& json) { b.answer_json(c, 200, std::move(json)); }));
}

/// In the event's time zone, unless it names an offset. False: the call was answered.
bool read_moment(bridge& b, const call_ptr& c, std::string_view name, wall_time& to, bool is_required = false) {
  auto text = c->req.parameter(name);
  auto at = text ? moment_from(*text, c->plan->definition().time_zone) : std::nullopt;
  if (!at && (text || is_required)) {
    b.fail(c, errc::bad_value,
           std::string{name} + " must be a day or a time, such as 2030-06-21 or 2030-06-21T10:00:05");
    return false;
  }
  to = at.value_or(wall_time{});
  return true;
}

/// Reads the parameters that all lists have.
void pass_page_to_leader(bridge& b, const call_ptr& c, rpc::sale_request& r) {
  auto after = query_number(c->req, "after", 0);
  if (!after)
    return b.fail(c, after.why());
  auto limit = query_number(c->req, "limit", 100);
  if (!limit)
    return b.fail(c, limit.why());
  r.after = *after;
  r.count = std::clamp<std::uint64_t>(*limit, 1, 10'000);
  r.state = c->req.parameter("state").value_or("");
  pass_to_leader(b, c, r);
}

void search_reservations(bridge& b, const call_ptr& c) {
  auto r = request_for(b, c, rpc::sale_task::search);
  if (!r || !has_only(b, c, {"user", "seat", "ref", "state", "from", "before", "after", "limit"}) ||
      !read_moment(b, c, "from", r->from) || !read_moment(b, c, "before", r->until))
    return;
  r->user = c->req.parameter("user").value_or("");
  r->place = c->req.parameter("seat").value_or("");
  r->reference = c->req.parameter("ref").value_or("");
  pass_page_to_leader(b, c, *r);
}

void search_refunds(bridge& b, const call_ptr& c) {
  auto r = request_for(b, c, rpc::sale_task::search);
  if (!r || !has_only(b, c, {"state", "after", "limit"}))
    return;
  r->lists_refunds = true;
  pass_page_to_leader(b, c, *r);
}

void replay(bridge& b, const call_ptr& c) {
  auto r = request_for(b, c, rpc::sale_task::replay);
  if (!r || !has_only(b, c, {"at", "block", "user", "state"}) || !read_moment(b, c, "at", r->until, true) ||
      !has_passed(b, c, "at", r->until, c->plan->definition().time_zone))
    return;
  r->user = c->req.parameter("user").value_or("");
  r->place = c->req.parameter("block").value_or("");
  if (!r->user.empty() && !is_valid_user(r->user))
    return b.fail(c, errc::bad_value,
                  "user must be a user's id: at most 128 bytes of UTF-8, without control characters");
  auto state = c->req.parameter("state").value_or("false");
  if (state != "true" && state != "false")
    return b.fail(c, errc::bad_value, "state must be true or false");
  r->with_state = state == "true";
  pass_to_leader(b, c, *r);
}

void certificate(bridge& b, const call_ptr& c) {
  c->read_by = nullptr; // each try compares the whole sale with the provider's ledger: too costly to repeat
  if (auto r = request_for(b, c, rpc::sale_task::certificate))
    pass_to_leader(b, c, *r);
}

/// Force would also end the checks of abandoned payments. It is used only if the sold seats are the sole obstacle, which the
/// event checks last.
void remove_checked_event(bridge& b, const call_ptr& c, bool force) {
  domain::control_event command{domain::event_action::remove, {}, force, c->key_name, rpc::new_request_id()};
  b.partitions().propose(event_of(c), command, [&b, c, force](const domain::reply& reply, log_index) {
    const auto* why = std::get_if<domain::refusal>(&reply);
    if (why != nullptr && !force && why->cause == error_cause::seats_owned)
      return remove_checked_event(b, c, true);
    bool is_gone = why != nullptr && why->why == errc::event_unknown; // the command was repeated after a leader change
    answer_done(b, c, is_gone ? domain::reply{domain::done{}} : reply);
  });
}

void delete_finished(bridge& b, const call_ptr& c) {
  auto request = request_for(b, c, rpc::sale_task::deletion_check);
  if (!request)
    return;
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  bool is_dry_run = false;
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  r.read("dryRun", is_dry_run).read("seal", request->reference);
  if (mistakes.empty() && (!is_dry_run || !request->reference.empty()) && !facts_seal_from(request->reference))
    r.fail("seal", "must be the `seal` that the route `verify` returned before the export");
  r.finish();
  if (!b.accept(c, mistakes))
    return;
  b.services().node.reports->run(*request, or_fail<std::string>(b, c, [&b, c, is_dry_run](const std::string&) {
    is_dry_run ? answer_done(b, c, domain::done{}) : remove_checked_event(b, c, false);
  }));
}

void book_selections(bridge& b, const call_ptr& c) {
  auto request =
      request_for(b, c, is_preview(c) ? rpc::sale_task::preview_selections : rpc::sale_task::book_selections);
  if (!request)
    return;
  auto body = optional_json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  if (auto expected = read_expectation(r, c))
    request->reference = views::expectation_text(*expected);
  r.finish();
  if (!b.accept(c, mistakes))
    return;
  if (is_preview(c))
    return pass_to_leader(b, c, *request);
  note(b, c, "selections booked", c->plan->definition().id, {}, [&b, c, request] { pass_to_leader(b, c, *request); });
}

template <rpc::sale_task Task>
void check_sale(bridge& b, const call_ptr& c) {
  auto request = request_for(b, c, Task);
  if (!request)
    return;
  auto body = optional_json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  if (Task == rpc::sale_task::rehearse) {
    request->count = 1'000;
    r.read("people", request->count, 1, 100'000);
  } else if (Task == rpc::sale_task::reconcile) {
    read_texts(r, "accept", request->accepted, 1'000);
    r.read("repair", request->repairs).read("reason", request->reason);
    if (request->reason.size() > 500 || control_in(request->reason) ||
        (request->reason.empty() && !request->accepted.empty()))
      r.fail("reason", "must give the reason for accepting a mismatch, for the audit log, in at most 500 bytes");
  }
  r.finish();
  if (Task == rpc::sale_task::reconcile && request->accepted.empty()) // each run starts from what it finds
    c->read_by = c->matched;
  if (b.accept(c, mistakes))
    pass_to_leader(b, c, *request);
}

} // namespace

std::vector<route> sale_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto clerk = domain::key_role::clerk;
  constexpr auto operator_ = domain::key_role::operator_;
  return {
      {get, "/admin/v1/events/{event}/reservations", kind::none, clerk, search_reservations},
      {get, "/admin/v1/events/{event}/refunds", kind::none, clerk, search_refunds},
      {get, "/admin/v1/events/{event}/replay", kind::none, operator_, replay},
      {get, "/admin/v1/events/{event}/certificate", kind::none, domain::key_role::viewer, certificate},
      {post, "/admin/v1/events/{event}/actions/reconcile", kind::optional_json, operator_,
       check_sale<rpc::sale_task::reconcile>},
      {post, "/admin/v1/events/{event}/actions/warm-up", kind::optional_json, operator_,
       check_sale<rpc::sale_task::warm_up>},
      {post, "/admin/v1/events/{event}/actions/rehearse", kind::optional_json, operator_,
       check_sale<rpc::sale_task::rehearse>},
      {post, "/admin/v1/events/{event}/actions/book-selections", kind::optional_json, operator_, book_selections},
      {post, "/admin/v1/events/{event}/actions/book-selections/preview", kind::optional_json, operator_,
       book_selections},
      {post, "/admin/v1/events/{event}/actions/delete-finished", kind::json, domain::key_role::admin, delete_finished},
  };
}

} // namespace sluice::http::routes
