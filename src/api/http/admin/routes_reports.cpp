// Admin routes that report on a sale: statistics, verification, fairness and the audit logs.
#include "api/http/admin/admin_calls.hpp"
#include "base/json/times.hpp"
#include "domain/model/definition/lookups.hpp"
#include "platform/views/estimates/limiting_factor.hpp"
#include "platform/views/event_stock.hpp"
#include "platform/views/json/viewer_redaction.hpp"
#include "platform/views/json/views.hpp"

namespace sluice::http::routes {

namespace {

void write_visits(json::json_writer& w, const views::visit_activity& visits, const domain::board_update& figures) {
  w.begin_object().field("inUse", std::min(visits.active, figures.active)).field("measured", visits.measured);
  w.field("ttlSeconds", figures.admission.active_ttl_seconds);
  if (visits.advised_ttl_seconds)
    w.field("advisedTtlSeconds", *visits.advised_ttl_seconds);
  w.end_object();
}

void event_stats(bridge& b, const call_ptr& c) {
  auto sale = views::sale_state::of(*c->event, *c->plan);
  auto limit =
      views::limiting_factor_of(sale, b.services().node.analytics->is_provider_away(c->plan->definition().payment));
  auto visits = c->event->activity_of_visits();
  auto extras = views::extras_sold(*c->event, *c->plan);
  std::string text;
  json::json_writer w{text};
  c->event->with_board([&](const views::serving_board& board) {
    const auto& f = board.figures();
    w.begin_object().field("id", c->plan->definition().id).field("phase", word_of(f.phase));
    if (!f.phase_id.empty())
      w.field("currentPhase", f.phase_id);
    w.field("waitingUsers", f.waiting).field("awayUsers", board.away()).field("slowedUsers", board.slowed());
    w.field("activeUsers", f.active).field("nowServing", f.now_serving.value);
    w.field("lastTicket", f.last_ticket.value).field("admittedTotal", f.admitted_total);
    w.field("admittedLastMinute", board.admitted_last_minute()).field("completedTotal", f.completed_total);
    w.field("usersPerMinute", f.admission.users_per_minute).field("maxActiveUsers", f.admission.max_active_users);
    w.field("configuredUsersPerMinute", sale.configured_rate);
    views::write_limiting_factor(w.key("limitedBy"), sale, limit);
    if (c->plan->definition().gate != domain::gate_mode::off)
      write_visits(w.key("visits"), visits.value_or(views::visit_activity{}), f);
    if (!f.text.empty())
      w.field("message", f.text);
    views::write_counts(w, sale.stock);
    if (!c->plan->layout().extras().empty())
      w.field("extrasSold", extras);
    w.field("sold", f.sold - std::min(f.sold, extras))
        .field("revenue", f.shown_revenue(b.services().node.is_test))
        .field("currency", c->plan->definition().currency);
    w.field("unsettledPayments", f.charges_open)
        .field("stuckPayments", f.payments_stuck)
        .field("mismatches", f.found.count)
        .field("eventNumber", c->event->number().value);
    views::write_payment_figures(w, f);
    if (f.list_offered > 0 || domain::has_waiting_lists(c->plan->definition()))
      w.key("waitingList")
          .begin_object()
          .field("waiting", f.list_waiting)
          .field("offered", f.list_offered)
          .end_object();
    if (c->plan->definition().tickets)
      w.field("checkedIn", f.checked_in);
    if (f.warm.at != wall_time{})
      w.field("warmUp", f.warm.has_passed() ? "passed" : "failed: " + f.warm.failure);
    if (b.services().node.health->is_leaderless(c->event->number()))
      w.field("standsStill", true);
    if (c->event->is_stale())
      w.field("stale", true);
    w.field("asOf", json::to_text(board.as_of())).field("version", board.version()).end_object();
  });
  b.answer_json(c, 200, std::move(text));
}

/// The optional query parameter `seal`: a digest from an earlier response.
result<std::optional<facts_seal>> seal_parameter(const net::request& r) {
  auto text = r.parameter("seal");
  auto older = text ? facts_seal_from(*text) : std::nullopt;
  if (text && !older)
    return error{errc::bad_value,
                 "seal must be a digest printed by verify or audit: a record count, '-', and 64 hexadecimal digits"};
  return older;
}

void verify_event(bridge& b, const call_ptr& c) {
  auto older = seal_parameter(c->req);
  if (!older)
    return b.fail(c, older.why());
  b.services().node.reports->verify(c->event->number(), *older, answer_from_leader(b, c));
}

void fairness(bridge& b, const call_ptr& c) {
  b.services().node.reports->fairness(c->event->number(), answer_from_leader(b, c));
}

rpc::on_text answer_audit(bridge& b, const call_ptr& c) {
  return [send = answer_from_leader(b, c), redacts = is_viewer(c)](result<std::string> json) {
    if (json && redacts)
      *json = views::redacted_audit(*json);
    send(std::move(json));
  };
}

void audit_event(bridge& b, const call_ptr& c) {
  auto older = seal_parameter(c->req);
  if (!older)
    return b.fail(c, older.why());
  b.services().node.reports->audit(c->event->number(), *older, answer_audit(b, c));
}

void audit_cluster(bridge& b, const call_ptr& c) {
  auto older = seal_parameter(c->req);
  if (!older)
    return b.fail(c, older.why());
  b.services().node.reports->audit({}, *older, answer_audit(b, c)); // event 0: the catalogue's facts have no event
}

} // namespace

std::vector<route> report_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto viewer = domain::key_role::viewer;
  return {
      {get, "/admin/v1/events/{event}/stats", kind::none, viewer, event_stats, an_event},
      {get, "/admin/v1/events/{event}/verify", kind::none, viewer, verify_event, an_event},
      {get, "/admin/v1/events/{event}/fairness", kind::none, viewer, fairness, an_event},
      {get, "/admin/v1/events/{event}/audit", kind::none, viewer, audit_event, an_event},
      {get, "/admin/v1/cluster/audit", kind::none, viewer, audit_cluster},
  };
}

} // namespace sluice::http::routes
