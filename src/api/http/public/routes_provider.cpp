// What comes from a payment provider: the buyer's browser on its way back, and webhooks. Anybody can call these routes, so
// they only make the session read the payment, and never cancel it. No rate limit or bot rule of an event applies to them.
#include "api/http/public/payment_request.hpp"
#include "api/http/public/plain_page.hpp"
#include "api/http/routes.hpp"
#include "api/http/session_lookup.hpp"
#include "base/core/hash/hash.hpp"
#include "base/core/text/text_id.hpp"
#include "services/payments/account_directory.hpp"

#include <functional>
#include <utility>

namespace sluice::http::routes {

using i18n::msg;

namespace {

/// Each hint is a log entry. Returns and webhooks count apart, so that forged webhooks cannot keep an approval out.
constexpr abuse::spending::terms hints_per_reservation{10, 10, domain::limit_method::bucket};
/// Each costs two queries.
constexpr abuse::spending::terms webhooks_per_account{500, 1, domain::limit_method::bucket};

bool fits_limit(bridge& b, const std::string& name, const abuse::spending::terms& limit) {
  return b.services().abuse.spent.take(hash_of(name) | 1, limit, b.clock().steady().time_since_epoch()).fits;
}

/// The account in the path; null if this node has none of that name.
std::shared_ptr<const payments::account> account_in_path(bridge& b, const call& c) {
  const auto* accounts = b.services().node.accounts;
  const auto& label = c.parameters.front();
  return accounts != nullptr && is_valid_name(label) ? accounts->find(payments::account_labelled(label)) : nullptr;
}

bool is_transient(const domain::reply& reply) {
  const auto* why = std::get_if<domain::refusal>(&reply);
  return why != nullptr && net::status_of(why->why) == 503;
}

/// Null unless the reply is a reservation that is paid on the page of this account's provider.
const domain::reservation_reply* paid_through(const domain::reply& reply, const std::string& account) {
  const auto* r = std::get_if<domain::reservation_reply>(&reply);
  return r != nullptr && r->method == domain::payment_method::redirect && r->account.name == account ? r : nullptr;
}

bool is_being_paid(const domain::reservation_reply& r) {
  return r.state == domain::reservation_state::paying;
}

// ---- the buyer's return ----------------------------------------------------------------------------------------------

/// The page loads the same URL again, so that an approval in its query reaches the session once the cluster can take it.
void ask_to_wait(bridge& b, const call_ptr& c) {
  constexpr unsigned retry_seconds = 2;
  plain_page page{c};
  page.omit_language_switch();
  page.paragraph(page.say(
      msg("This takes longer than usual. Keep this page open: it continues by itself. Please do not pay again.")));
  page.link("", page.say(msg("Try again now")));
  net::response r;
  r.status = 503;
  r.close = true; // behind a TCP load balancer, only a new connection can reach another node
  r.field("Retry-After", std::to_string(retry_seconds)).field("X-Request-ID", c->request_id);
  page.answer(b, page.say(msg("We are checking your payment")), retry_seconds, std::move(r));
}

void tell_of_unknown_payment(bridge& b, const call_ptr& c) {
  plain_page page{c};
  page.omit_language_switch();
  page.paragraph(page.say(msg(
      "This link belongs to no payment that we know. Look for your booking where you chose your places. If you were charged and have no booking, contact the organiser.")));
  page.link(root_for(*c), page.say(msg("All events")));
  net::response r;
  r.status = 404;
  r.field("X-Request-ID", c->request_id);
  page.answer(b, page.say(msg("This payment cannot be found")), 0, std::move(r));
}

/// The target was checked and logged when the payment began. Nothing of this request goes into it.
void send_buyer_on(bridge& b, const call_ptr& c, const domain::reservation_reply& r, bool gave_up) {
  net::response out;
  out.status = 303;
  out.content_type = "text/plain";
  out.field("Location", with_parameters(r.continue_url, "reservation=" + to_text(r.reservation) +
                                                            (gave_up ? "&result=cancel" : "&result=success")));
  out.field("Referrer-Policy", "no-referrer");
  b.answer(c, std::move(out));
}

void pass_on_return(bridge& b, const call_ptr& c, const std::string& user, const domain::reservation_reply& r,
                    const payments::buyer_return& said) {
  if (!is_being_paid(r))
    return send_buyer_on(b, c, r, said.gave_up);
  if (!fits_limit(b, "return " + to_text(r.reservation), hints_per_reservation))
    return said.approval ? ask_to_wait(b, c) : send_buyer_on(b, c, r, said.gave_up);
  b.partitions().propose(entity_ref::of_session(r.reservation.event(), user),
                         domain::payment_hint{r.reservation, r.account.name, said.approval},
                         [&b, c, r, gave_up = said.gave_up](const domain::reply& reply, log_index) {
                           is_transient(reply) ? ask_to_wait(b, c) : send_buyer_on(b, c, r, gave_up);
                         });
}

void buyer_returns(bridge& b, const call_ptr& c) {
  auto id = reservation_id_from(c->parameters[1]);
  if (!id)
    return tell_of_unknown_payment(b, c);
  if (!b.services().models.exists(id->event()))
    return b.services().node.health->not_ready().empty() ? tell_of_unknown_payment(b, c) : ask_to_wait(b, c);
  read_without_token(b, id->event(), *id, [&b, c](const std::string& user, const domain::reply& reply) {
    if (is_transient(reply))
      return ask_to_wait(b, c);
    const auto* r = paid_through(reply, payments::account_labelled(c->parameters.front()));
    if (r == nullptr || r->continue_url.empty())
      return tell_of_unknown_payment(b, c);
    auto account = account_in_path(b, *c);
    if (!account) // another node may have it, and only its adapter can read an approval
      return is_being_paid(*r) ? ask_to_wait(b, c) : send_buyer_on(b, c, *r, false);
    pass_on_return(b, c, user, *r,
                   account->dialect->read_return([&c](std::string_view name) { return c->req.parameter(name); }));
  });
}

// ---- webhooks --------------------------------------------------------------------------------------------------------

/// A hint that gets lost only delays the payment: the session and reconciliation also read it by themselves.
void pass_on_webhook(bridge& b, const reservation_id& id, const std::string& account) {
  read_without_token(b, id.event(), id, [&b, id, account](const std::string& user, const domain::reply& reply) {
    const auto* r = paid_through(reply, account);
    if (r != nullptr && is_being_paid(*r) && fits_limit(b, "webhook " + to_text(id), hints_per_reservation))
      b.partitions().propose(entity_ref::of_session(id.event(), user), domain::payment_hint{id, account},
                             [](const domain::reply&, log_index) {});
  });
}

void receive_webhook(bridge& b, const call_ptr& c) {
  auto account = account_in_path(b, *c);
  if (!account)
    return b.fail(c, errc::not_found,
                  "this node has no payment account of this name; check the webhook's URL at the provider");
  const auto& name = account->settings.name;
  auto named = account->dialect->read_webhook({c->req.body, c->req.provider_signature, b.clock().wall()});
  b.services().node.accounts->note_webhook(name, named ? std::string{} : named.why().detail);
  if (!named)
    return b.fail(c, named.why());
  const auto& id = *named;
  c->event = id ? b.services().models.find(id->event()) : nullptr;
  // After a 503 or a 429, the provider sends the webhook again.
  if (id && !c->event && b.is_loading(c, b.services().models.exists(id->event())))
    return;
  if (c->event) {
    if (!b.is_current(c))
      return;
    if (!fits_limit(b, "webhooks of " + name, webhooks_per_account))
      return b.fail(c, errc::too_many_requests, "this account gets too many webhooks; send this one again later");
    pass_on_webhook(b, *id, name);
  }
  b.answer_json(c, 200, R"({"received":true})");
}

} // namespace

std::vector<route> provider_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  return {
      {get, "/api/v1/payments/{account}/return/{reservation}", kind::none, {}, buyer_returns},
      {post, "/api/v1/payments/{account}/webhook", kind::webhook, {}, receive_webhook},
  };
}

} // namespace sluice::http::routes
