#include "payments/provider_protocol.hpp"

#include "codec/document.hpp"
#include "core/text_id.hpp"
#include "payments/token_protocol.hpp"

#include <algorithm>
#include <charconv>
#include <ctime>

namespace sluice::http {

namespace {

std::string_view verb_of(domain::charge_step step) {
  switch (step) {
  case domain::charge_step::authorise:
    return "authorise";
  case domain::charge_step::capture:
    return "capture";
  case domain::charge_step::cancel:
    return "void";
  case domain::charge_step::refund:
    break;
  }
  return "refund";
}

/// Reads Retry-After (RFC 9110): seconds, or a date like "Wed, 21 Oct 2026 07:28:00 GMT". At most 24 h; 0 if invalid.
milliseconds wait_from(std::string_view text, wall_time now) {
  constexpr milliseconds longest{std::chrono::hours{24}};
  std::uint32_t seconds = 0;
  auto end = text.data() + text.size();
  auto parsed = std::from_chars(text.data(), end, seconds);
  if (parsed.ec == std::errc{} && parsed.ptr == end)
    return std::min<milliseconds>(std::chrono::seconds{seconds}, longest);
  std::tm date{};
  const auto* rest = ::strptime(std::string{text}.c_str(), "%a, %d %b %Y %H:%M:%S GMT", &date);
  if (rest == nullptr)
    return {};
  auto at = wall_time{std::chrono::seconds{::timegm(&date)}};
  return std::clamp<milliseconds>(at - now, milliseconds{}, longest);
}

} // namespace

std::string provider_request_text(const actors::provider_request& r, std::string_view host) {
  if (r.makes_token)
    return token_request_text(r.card, host);
  auto reference = to_text(r.reservation);
  std::string text = r.inquire ? "GET /v1/payments/" : "POST /v1/payments/";
  text += reference;
  if (!r.inquire) {
    text += '/';
    text += verb_of(r.step);
  }
  text += " HTTP/1.1\r\nHost: ";
  text += host;
  text += "\r\nAccept: application/json\r\n";
  if (r.inquire)
    return text += "\r\n";
  std::string body;
  codec::json_writer w{body};
  w.begin_object().field("amount", r.amount).field("currency", r.currency);
  if (r.step == domain::charge_step::authorise)
    w.field("card", r.card);
  w.end_object();
  if (!r.metadata
           .empty()) // not in the body, which a provider may read strictly, or compare with that of an earlier try
    text += "Sluice-Metadata: " + r.metadata + "\r\n";
  text += "Content-Type: application/json\r\nIdempotency-Key: " + reference + "-";
  text += verb_of(r.step);
  text += "\r\nContent-Length: " + std::to_string(body.size()) + "\r\n\r\n" + body;
  return text;
}

domain::provider_answer read_provider_answer(const actors::provider_request& r, const provider_response& response,
                                             wall_time now) {
  constexpr unsigned not_found = 404;
  constexpr unsigned too_many_requests = 429;
  constexpr unsigned unavailable = 503;
  domain::provider_answer answer;
  answer.status = response.status;
  if (r.makes_token) {
    answer.token = read_token(response.status, response.body);
    return answer;
  }
  auto parsed = codec::parse_json(response.body);
  auto text_of = [&](std::string_view name) -> std::string_view {
    const auto* field = parsed ? parsed->find(name) : nullptr;
    return field != nullptr && field->is == codec::document::kind::string ? std::string_view{field->text} : "";
  };
  if (auto code = text_of("code"); is_valid_name(code))
    answer.reason = code;
  auto about = text_of("reference");
  if (about.empty() || about == to_text(r.reservation))
    answer.payment = domain::payment_state_from(text_of("state"));
  if (response.status == not_found && text_of("code") == "UNKNOWN_PAYMENT" && text_of("state").empty())
    answer.payment = domain::payment_state::none;
  if (response.status == too_many_requests || response.status == unavailable) {
    answer.payment.reset(); // the provider did not process the request
    answer.come_back = wait_from(response.retry_after, now);
    if (response.status == too_many_requests)
      answer.come_back = std::max(answer.come_back, milliseconds{500});
  }
  return answer;
}

} // namespace sluice::http
