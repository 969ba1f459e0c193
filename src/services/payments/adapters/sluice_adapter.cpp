// Sluice's own provider protocol; see docs/reference/provider-protocol.md. The `state` in an answer decides, whatever the HTTP status.
#include "base/core/text/text_id.hpp"
#include "services/payments/adapters/adapters.hpp"
#include "services/payments/adapters/answer_reading.hpp"
#include "services/payments/adapters/request_writing.hpp"

#include <algorithm>

namespace sluice::payments::adapters {

namespace sluice_protocol {

namespace {

using domain::charge_step;
using domain::payment_state;

/// The protocol has no page for the buyer, so it has neither OPEN nor EXPIRED.
std::optional<payment_state> state_in(json_view payment) {
  auto state = domain::payment_state_from(payment["state"].text());
  return state && *state <= payment_state::refunded ? state : std::nullopt;
}

domain::payment_report report_in(json_view payment) {
  domain::payment_report report;
  report.amount = payment["amount"].amount();
  report.currency = payment["currency"].currency();
  report.refunded = payment["refunded"].amount();
  for (const auto& item : payment["refunds"].items()) {
    json_view refund{item};
    auto amount = refund["amount"].amount();
    if (!amount || report.refunds.size() == refunds_read_max)
      continue;
    auto word = refund["state"].text();
    auto state = word == "SUCCEEDED" ? domain::refund_state::succeeded
                 : word == "FAILED"  ? domain::refund_state::failed
                                     : domain::refund_state::pending;
    report.refunds.push_back(
        {refund["id"].id(), refund_number_of(refund["number"].integer()), *amount, state, refund["code"].code()});
  }
  auto dispute = payment["dispute"].text();
  report.dispute = dispute == "OPEN"   ? domain::dispute_state::open
                   : dispute == "WON"  ? domain::dispute_state::won
                   : dispute == "LOST" ? domain::dispute_state::lost
                                       : domain::dispute_state::none;
  return report;
}

/// Adds what the status says to an answer that has the body's state, if there was one.
void read_status(domain::provider_answer& a, const http_reply& reply, wall_time now) {
  if (reply.status == 429 || reply.status == 503) {
    a.payment.reset(); // the provider did not process the request
    a.come_back = std::max(retry_after(reply, now), milliseconds{reply.status == 429 ? 500 : 0});
  }
  domain::classify_by_status(a);
  if (a.payment || reply.status == 0)
    return;
  a.detail = unusable(reply, a.fault == domain::call_fault::key_refused ? "the provider refuses the credential"
                             : a.fault == domain::call_fault::busy      ? "the provider's rate limit is exceeded"
                                                                        : "the answer has no known state")
                 .detail;
}

std::string_view verb_of(charge_step step) {
  return step == charge_step::authorise ? "authorise"
         : step == charge_step::capture ? "capture"
         : step == charge_step::cancel  ? "void"
                                        : "refund";
}

class translator final : public adapter {
public:
  explicit translator(const account_settings& account)
      : credential_{account.secret.empty() ? "" : "Authorization: Bearer " + account.secret} {}

  result<http_call> request(const actors::provider_request& r) const override {
    std::string body;
    json::json_writer w{body};
    if (r.makes_token) {
      w.begin_object().field("card", r.card).end_object();
      auto call = begin("POST", "/v1/tokens", "tokens");
      call.headers.emplace_back("Content-Type: application/json");
      call.body = std::move(body);
      return call;
    }
    auto reference = to_text(r.reservation);
    if (r.inquire)
      return begin("GET", "/v1/payments/" + reference, "read");
    if (r.step == charge_step::open || r.step == charge_step::check)
      return error{errc::method_not_accepted, "this account takes cards and has no payment page"};
    // Nothing under /v1/payments/ is ever asked for a part: an adapter that ignores the amount would refund everything.
    if (r.is_partial) {
      w.begin_object().field("reference", reference).field("number", r.details.refund_number);
      w.field("amount", r.amount).field("currency", r.currency).end_object();
      return finish(begin("POST", "/v1/partial-refunds", "refund"), idempotency_key(r, "partial-refund"),
                    std::move(body));
    }
    w.begin_object().field("amount", r.amount).field("currency", r.currency);
    if (r.step == charge_step::authorise)
      w.field("card", r.card);
    w.end_object();
    auto verb = verb_of(r.step);
    auto call = begin("POST", ("/v1/payments/" + reference + "/").append(verb), verb);
    if (!r.metadata.empty()) // not in the body, which a provider may read strictly, or compare with an earlier one
      call.headers.push_back("Sluice-Metadata: " + r.metadata);
    bool is_first_refund = r.step == charge_step::refund && r.details.refund_number == 1; // has the key of level 4
    return finish(std::move(call), is_first_refund ? reference + "-refund" : idempotency_key(r, verb), std::move(body));
  }

  domain::provider_answer answer(const actors::provider_request& r, const http_reply& reply,
                                 wall_time now) const override {
    auto document = parsed(reply.body);
    json_view body{document};
    domain::provider_answer a;
    a.status = reply.status;
    if (r.makes_token) {
      if (is_success(reply))
        a.token = body["token"].text();
      return a;
    }
    a.reason = body["code"].code();
    auto about = body["reference"].text();
    if (about.empty() || about == to_text(r.reservation)) {
      a.payment = state_in(body);
      if (!a.payment && r.inquire && is_success(reply) && !body["state"].text().empty())
        a.state_text = state_text_of(body["state"]);
    }
    if (reply.status == 404 && a.reason == "UNKNOWN_PAYMENT" && body["state"].text().empty())
      a.payment = payment_state::none;
    read_status(a, reply, now);
    if ((a.payment || !a.state_text.empty()) && (r.inquire || r.step == charge_step::refund)) {
      a.report = report_in(body);
      if (a.report.amount == 0 && !a.report.refunded) // an unset field, which must not read as "nothing is left"
        a.report.amount.reset();
      a.whole_refunds_only = !body["refunds"].is_array();
      a.metadata = printable(body["metadata"].text(), metadata_size_max);
    }
    return a;
  }

  http_call request(const domain::list_query& q) const override {
    form query;
    query.add("sale", q.sale);
    if (!q.cursor.empty())
      query.add("after", q.cursor);
    return begin("GET", "/v1/payments?" + query.text(), "list");
  }

  domain::list_page answer(const domain::list_query& q, const http_reply& reply, wall_time now) const override {
    constexpr std::size_t cursor_max = 4'096;
    auto document = parsed(reply.body);
    json_view body{document};
    // Some encoders write an empty list as null.
    if (!is_success(reply) || (!body["payments"].is_array() && !body["payments"].is(json::document::kind::null)))
      return page_without_list(q, reply, now);
    domain::list_page page;
    page.is = domain::list_page::outcome::listed;
    auto number = body["next"].integer();
    page.next = number ? std::to_string(*number) : std::string{body["next"].text()};
    if (page.next.size() > cursor_max || (!page.next.empty() && page.next == q.cursor))
      return failed_page(unusable(reply, "the list does not end: its cursor repeats or is too long"));
    auto prefix = "sale=" + q.sale + ";";
    for (const auto& item : body["payments"].items()) {
      json_view entry{item};
      domain::listed_payment p;
      p.reservation = reservation_id_from(entry["reference"].text());
      p.metadata = printable(entry["metadata"].text(), metadata_size_max);
      if (!p.reservation || !(p.metadata + ";").starts_with(prefix)) // a provider may list more than it was asked for
        continue;
      p.state = state_in(entry);
      p.state_text = state_text_of(entry["state"]);
      p.report = report_in(entry);
      page.payments.push_back(std::move(p));
    }
    return page;
  }

  /// Asks about the reservation id of all zeros, which no payment has.
  http_call probe() const override { return begin("GET", "/v1/payments/" + to_text(reservation_id{}), "read"); }

  domain::provider_answer probe_answer(const http_reply& reply, wall_time now) const override {
    actors::provider_request asked;
    asked.inquire = true;
    auto a = answer(asked, reply, now);
    if (header_of(reply, "sluice-mode") == "test")
      a.report.mode = domain::account_mode::test;
    return a;
  }

  result<std::optional<reservation_id>> read_webhook(const webhook_request&) const override {
    return std::optional<reservation_id>{};
  }

  buyer_return read_return(const query_reader&) const override { return {}; }

  std::string doubt_about(std::int64_t, std::string_view) const override { return {}; }

private:
  http_call begin(std::string method, std::string target, std::string_view endpoint) const {
    http_call call{std::move(method), std::move(target), {}};
    call.endpoint = endpoint;
    call.headers.reserve(5);
    call.headers.emplace_back("Accept: application/json");
    if (!credential_.empty())
      call.headers.push_back(credential_);
    return call;
  }

  static http_call finish(http_call call, const std::string& key, std::string body) {
    call.headers.emplace_back("Content-Type: application/json");
    call.headers.push_back("Idempotency-Key: " + key);
    call.body = std::move(body);
    return call;
  }

  /// Only "there is no such resource or operation", on the first page, means that the provider has no list.
  static domain::list_page page_without_list(const domain::list_query& q, const http_reply& reply, wall_time now) {
    domain::provider_answer a;
    a.status = reply.status;
    read_status(a, reply, now);
    if (a.fault != domain::call_fault::key_refused && a.fault != domain::call_fault::busy)
      a.detail = unusable(reply, "answered without a list").detail;
    auto page = failed_page(a);
    if (q.cursor.empty() && (reply.status == 404 || reply.status == 405 || reply.status == 501))
      page.is = domain::list_page::outcome::not_offered;
    return page;
  }

  std::string credential_; // the whole header; empty: none
};

} // namespace

} // namespace sluice_protocol

std::unique_ptr<adapter> make_sluice_adapter(const account_settings& account) {
  return std::make_unique<sluice_protocol::translator>(account);
}

} // namespace sluice::payments::adapters
