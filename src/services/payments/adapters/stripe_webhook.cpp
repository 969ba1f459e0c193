#include "services/payments/adapters/stripe_webhook.hpp"

#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "services/payments/adapters/stripe_objects.hpp"

#include <algorithm>

namespace sluice::payments::adapters::stripe {

namespace {

constexpr std::int64_t tolerance_seconds = 300;
constexpr std::size_t signatures_max = 16;

/// "t=1800000000,v1=HEX,v1=HEX". Other schemes, such as the `v0` of test mode, are ignored.
struct signature_header {
  std::string_view time; // as it was signed
  std::vector<std::string_view> signatures;
};

signature_header signature_header_from(std::string_view text) {
  signature_header header;
  while (!text.empty()) {
    auto item = text.substr(0, text.find(','));
    text.remove_prefix(std::min(text.size(), item.size() + 1));
    if (item.starts_with("t="))
      header.time = item.substr(2);
    else if (item.starts_with("v1=") && header.signatures.size() < signatures_max)
      header.signatures.push_back(item.substr(3));
  }
  return header;
}

bool is_signed_with(const std::string& secret, const signature_header& header, std::string_view signed_text) {
  auto mac = crypto::hmac_sha256{secret}.sign(signed_text);
  auto expected = hex({reinterpret_cast<const std::uint8_t*>(mac.data()), mac.size()});
  return std::any_of(header.signatures.begin(), header.signatures.end(),
                     [&](std::string_view signature) { return crypto::equal_secrets(signature, expected); });
}

/// Empty if the signature is valid.
std::string signature_problem(const webhook_request& w, const std::vector<std::string>& secrets) {
  if (secrets.empty())
    return "the account has no webhook secret; set webhook-secret-file";
  auto header = signature_header_from(w.signature);
  auto signed_at = number_in(header.time);
  if (!signed_at || header.signatures.empty())
    return "the Stripe-Signature header is missing, or has no timestamp or no v1 signature";
  auto signed_text = std::string{header.time}.append(".").append(w.body);
  if (std::none_of(secrets.begin(), secrets.end(), [&](const std::string& secret) {
        return !secret.empty() && is_signed_with(secret, header, signed_text);
      }))
    return "the signature matches no webhook secret; check webhook-secret-file, and that no proxy changes the body";
  auto now = to_ms(w.now) / 1'000;
  if (*signed_at < now - tolerance_seconds || *signed_at > now + tolerance_seconds)
    return "the signature's timestamp is more than 300 seconds from this node's time; check the clock";
  return {};
}

} // namespace

result<std::optional<reservation_id>> read_signed_event(const webhook_request& w, const account_settings& account) {
  if (auto problem = signature_problem(w, account.webhook_secrets); !problem.empty())
    return error{errc::signature_invalid, std::move(problem)};
  auto document = parsed(w.body);
  json_view event{document};
  if (!event.is_object())
    return error{errc::bad_json, "the body is not a JSON object"};
  auto type = event["type"].text();
  bool ends_checkout = type == "checkout.session.completed" || type == "checkout.session.expired" ||
                       type == "payment_intent.amount_capturable_updated";
  auto reservation = ends_checkout ? reservation_in(event["data"]["object"]) : std::nullopt;
  auto mode = mode_in(event);
  if (reservation && mode != account.mode && mode != domain::account_mode::unknown &&
      account.mode != domain::account_mode::unknown)
    return error{errc::bad_value, "the event is in " + std::string{domain::word_of(mode)} +
                                      " mode, but the account's key is a " +
                                      std::string{domain::word_of(account.mode)} + " key; check webhook-secret-file"};
  return reservation;
}

} // namespace sluice::payments::adapters::stripe
