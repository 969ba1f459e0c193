#include "fuzz/payment_targets.hpp"

#include "base/core/assert.hpp"
#include "base/crypto/crypto.hpp"
#include "payments/adapter_fixture.hpp"

#include <array>

namespace sluice::fuzz {

namespace {

namespace fixture = test::adapter_fixture;

/// Stripe's comes first.
const std::array<std::unique_ptr<payments::adapter>, 3>& all_adapters() {
  static const auto all = [] {
    auto make = [](payments::provider_kind provider) {
      auto account = fixture::account_of(provider, "https://provider.example", "secret");
      account.webhook_secrets = {"whsec_1"};
      return payments::make_adapter(account);
    };
    return std::array{make(payments::provider_kind::stripe), make(payments::provider_kind::toss),
                      make(payments::provider_kind::sluice)};
  }();
  return all;
}

std::string signature_of_empty_event() {
  auto mac = crypto::hmac_sha256{"whsec_1"}.sign("1800000000.{}");
  return "v1=" + hex({reinterpret_cast<const std::uint8_t*>(mac.data()), mac.size()});
}

void check_text(std::string_view text, std::size_t size_max, char lowest) {
  bool is_plain = std::all_of(text.begin(), text.end(), [lowest](char c) { return c >= lowest && c <= '~'; });
  SLUICE_ASSERT(is_plain && text.size() <= size_max, "a provider's text is passed on unchecked");
}

void check_report(const domain::payment_report& report) {
  for (const auto& id : {report.ref.checkout, report.ref.payment}) {
    check_text(id, 255, '-');
    SLUICE_ASSERT(id.find_first_of("./?") == std::string::npos, "an id could change a URL");
  }
  check_text(report.currency, 3, 'A');
  check_text(report.redirect_url, 2'048, '!');
  SLUICE_ASSERT(report.redirect_url.empty() || report.redirect_url.starts_with("https://"), "a link is not https");
  SLUICE_ASSERT(report.amount.value_or(0) >= 0 && report.refunded.value_or(0) >= 0, "an amount is negative");
  for (const auto& refund : report.refunds) {
    check_text(refund.provider_id, 255, '-');
    check_text(refund.failure, 64, '-');
    SLUICE_ASSERT(refund.amount >= 0, "a refund is negative");
  }
}

void check_answer(const domain::provider_answer& a) {
  check_report(a.report);
  check_text(a.reason, 64, '-');
  check_text(a.state_text, 64, '-');
  check_text(a.detail, 400, ' ');
  check_text(a.metadata, 8'192, ' ');
}

void check_page(const domain::list_page& page) {
  check_text(page.failure, 400, ' ');
  for (const auto& p : page.payments) {
    check_report(p.report);
    check_text(p.state_text, 64, '-');
    check_text(p.metadata, 8'192, ' ');
    SLUICE_ASSERT(p.reservation || !p.report.ref.payment.empty(), "a listed payment cannot be identified");
  }
}

} // namespace

void check_webhook_signature(std::string_view input) {
  static const auto signature = "," + signature_of_empty_event() + ",";
  auto items = std::string{","}.append(input).append(",");
  bool is_signed = items.find(",t=1800000000,") != std::string::npos && items.find(signature) != std::string::npos;
  auto read = all_adapters().front()->read_webhook({"{}", input, fixture::now});
  SLUICE_ASSERT(read ? is_signed : read.why().code == errc::signature_invalid, "a forged webhook is accepted");
}

std::vector<std::string> webhook_signature_samples() {
  return {"t=1800000000," + signature_of_empty_event(), "v1=00," + signature_of_empty_event() + ",v0=ff,t=1800000000"};
}

void check_provider_answer(std::string_view input) {
  using step = domain::charge_step;
  using listing = domain::list_query::kind;
  payments::http_reply reply;
  for (char digit : input.substr(0, 3))
    reply.status = reply.status * 10 + static_cast<unsigned>(digit & 15);
  reply.body = input.substr(std::min<std::size_t>(input.size(), 3));
  reply.headers["retry-after"] = reply.body.substr(0, 32);
  for (const auto& adapter : all_adapters()) {
    for (const auto& r :
         {fixture::act(step::open), fixture::act(step::capture), fixture::as_read(fixture::act(step::cancel)),
          fixture::as_partial(fixture::act(step::refund), 1, 100)})
      check_answer(adapter->answer(r, reply, fixture::now));
    for (auto what : {listing::all, listing::changes})
      check_page(adapter->answer(domain::list_query{what, "show", {}, {}}, reply, fixture::now));
    if (auto read = adapter->read_webhook({reply.body, {}, fixture::now}); !read)
      check_text(read.why().detail, 400, ' ');
  }
}

std::vector<std::string> provider_answer_samples() {
  std::string refund = "{'id':'re_1','object':'refund','amount':100,'status':'failed','failure_reason':'declined',"
                       "'metadata':{'sluice_reservation':'$R','sluice_refund':'1'}}";
  std::string session = "{'id':'cs_1','object':'checkout.session','status':'open','amount_total':500,'currency':'isk',"
                        "'url':'https://pay.example/1','metadata':{'sluice_reservation':'$R','sluice_1':'sale=show'}}";
  std::vector<std::string> samples{
      "200" + session,
      "200" + refund,
      "200{'has_more':true,'data':[" + session + "]}",
      "200{'id':'pi_1','object':'payment_intent','status':'succeeded','amount':500,'currency':'mga',"
      "'metadata':{'sluice_reservation':'$R'},'latest_charge':{'refunds':{'has_more':false,'data':[" +
          refund + "]}}}",
      "200{'has_more':false,'data':[{'type':'charge.dispute.closed','data':{'object':{'payment_intent':'pi_1'}}}]}",
      "400{'error':{'code':'amount_too_small','message':'Too small'},'code':'PROVIDER_ERROR'}",
      ("200{'paymentKey':'k','orderId':'$R','status':'READY','totalAmount':500,'balanceAmount':400,'currency':'KRW',"
       "'checkout':{'url':'https://pay.example/k'},'cancels':[{'cancelAmount':100,'cancelReason':'예매 환불 (Sluice #1)'}]}"),
      "200[{'transactionKey':'t','paymentKey':'k','orderId':'$R','status':'DONE'}]",
      "402{'state':'CAPTURED','code':'NO','amount':500,'refunded':1,'refunds':[{'number':1,'id':'r','amount':1}]}",
      "200{'payments':[{'reference':'$R','state':'CAPTURED','amount':5,'metadata':'sale=show; area=a'}],'next':1}",
      "429Fri, 15 Jan 2027 08:00:30 GMT"};
  for (auto& sample : samples)
    sample = fixture::json_text(sample);
  return samples;
}

} // namespace sluice::fuzz
