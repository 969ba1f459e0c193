// Admin routes that find a customer, show or export their history, and sign them out. They are POST, so that addresses and user ids stay out
// of URLs and access logs.
#include "api/http/admin/admin_calls.hpp"
#include "api/http/admin/customer_access.hpp"
#include "api/http/feed_calls.hpp"
#include "base/core/text/edited_text.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "platform/rpc/customers.hpp"
#include "platform/views/issuers.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

/// A deleted event can be named as long as no other has its id.
event_number event_ever_called(const domain::catalogue_update& catalogue, std::string_view id) {
  if (auto live = std::ranges::find(catalogue.events, id, &domain::catalogue_entry::slug);
      live != catalogue.events.end())
    return live->number;
  event_number latest;
  for (const auto& former : catalogue.former_events)
    if (former.slug == id)
      latest = std::max(latest, former.number);
  return latest;
}

std::string read_search_text(json::object_reader& r) {
  constexpr std::size_t bytes_max = 512; // a booking's link must fit
  const auto* given = r.take("query", json::document::kind::string, true);
  if (given == nullptr)
    return {};
  auto text = trimmed(given->text, " \t\r\n");
  if (text.empty() || text.size() > bytes_max || control_in(text))
    r.fail("query", "must be 1 to 512 bytes without control characters: a user id, e-mail address, reservation id, "
                    "short code, order id or seat");
  return text;
}

/// Empty: the call was answered.
std::optional<rpc::customer_request>
customer_request_in(bridge& b, const call_ptr& c, std::string (*read_text)(json::object_reader&), bool has_scope) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return reject(b, c, body.why());
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  rpc::customer_request request{read_text(r)};
  std::string event;
  if (has_scope)
    r.read("event", event).read("thorough", request.is_thorough);
  if (read_text == read_search_text)
    r.read("partial", request.is_partial);
  else
    r.read("issuer", request.issuer);
  r.finish();
  if (!b.accept(c, mistakes))
    return std::nullopt;
  request.event = event.empty() ? event_number{} : event_ever_called(*b.services().models.catalogue(), event);
  if (!event.empty() && !request.event)
    return reject(b, c, {errc::event_unknown, "there is no such event; see `sluicectl event list`"});
  if (!c->scope.is_limited())
    return request;
  request.only.emplace();
  auto catalogue = b.services().models.catalogue();
  for (const auto& entry : catalogue->events)
    if (c->scope.has_event(entry.slug, entry.series))
      request.only->insert(entry.number);
  if (request.event && !request.only->contains(request.event))
    return reject(b, c, {errc::forbidden, "this key is limited to other events or series"});
  return request;
}

void search_customers(bridge& b, const call_ptr& c) {
  if (auto request = customer_request_in(b, c, read_search_text, true))
    b.services().node.customers->search(*request, answer_from_elsewhere(b, c));
}

void show_customer_history(bridge& b, const call_ptr& c) {
  if (auto request = customer_request_in(b, c, read_customer_id, true))
    b.services().node.customers->history(*request, answer_from_elsewhere(b, c));
}

void export_customer(bridge& b, const call_ptr& c) {
  auto request = customer_request_in(b, c, read_customer_id, false);
  if (!request)
    return;
  auto& customers = *b.services().node.customers;
  auto audit_and_answer = [&b, c, reference = customers.reference_of(request->text)](std::string& json) {
    note(b, c, "customer exported", reference, {}, [&b, c, json = std::move(json)] { b.answer_json(c, 200, json); });
  };
  customers.export_all(*request, or_fail<std::string>(b, c, std::move(audit_and_answer)));
}

/// Tells the events in which something could still be booked for the customer, and then answers.
void note_sign_out(bridge& b, const call_ptr& c, const std::string& user, std::vector<event_number> events,
                   const std::string& answer) {
  if (events.empty())
    return b.answer_json(c, 200, answer);
  auto event = entity_ref::of_event(events.back());
  events.pop_back();
  b.partitions().propose(event, domain::note_identity{.user = user, .has_claims = true, .is_signed_out = true},
                         [&b, c, user, events, answer](const domain::reply& reply, log_index) {
                           const auto* why = std::get_if<domain::refusal>(&reply);
                           why != nullptr && why->why != errc::event_unknown
                               ? b.fail(c, *why)
                               : note_sign_out(b, c, user, events, answer);
                         });
}

void sign_out_customer(bridge& b, const call_ptr& c) {
  auto request = customer_request_in(b, c, read_customer_id, false);
  if (!request)
    return;
  find_named_customer(b, c, request->text, request->issuer, [&b, c, user = request->text](const named_customer& found) {
    if (found.issuer.empty())
      return b.fail(
          c, errc::not_found,
          "no booking or waiting list has this user id; check it with `sluicectl find`. To sign it out anyway, give its `issuer` (--issuer): a login, or none");
    std::string text;
    json::json_writer{text}.begin_object().field("userId", user).field("issuer", found.issuer).end_object();
    std::vector<event_number> events;
    for (const auto& own : found.holdings)
      if (!own.entries.empty() || !own.selection.empty())
        events.push_back(own.event);
    revoke_customer(b, c, user, found.issuer, [&b, c, user, events, text] { note_sign_out(b, c, user, events, text); });
  });
}

} // namespace

std::vector<route> customer_routes() {
  using enum boost::beast::http::verb;
  constexpr auto clerk = domain::key_role::clerk;
  constexpr auto operator_ = domain::key_role::operator_;
  return {
      {post, "/admin/v1/customers/search", body_kind::json, clerk, search_customers, within_scope},
      {post, "/admin/v1/customers/history", body_kind::json, clerk, show_customer_history, within_scope},
      {post, "/admin/v1/customers/export", body_kind::json, operator_, export_customer},
      {post, "/admin/v1/customers/sign-out", body_kind::json, clerk, sign_out_customer},
  };
}

} // namespace sluice::http::routes
