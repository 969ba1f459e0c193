#include "services/delivery/webhook.hpp"

#include "base/crypto/crypto.hpp"

#include <algorithm>

namespace sluice::delivery {

namespace {

constexpr std::string_view secret_prefix = "whsec_";

} // namespace

std::string new_webhook_secret() {
  auto bytes = crypto::random_bytes<32>();
  return std::string{secret_prefix} + crypto::base64(std::string{bytes.begin(), bytes.end()});
}

std::optional<std::string> webhook_key(std::string_view secret) {
  if (!secret.starts_with(secret_prefix))
    return std::nullopt;
  secret.remove_prefix(secret_prefix.size());
  std::string text{secret.substr(0, secret.find('='))};
  std::replace(text.begin(), text.end(), '+', '-');
  std::replace(text.begin(), text.end(), '/', '_');
  auto key = crypto::from_base64url(text);
  return key && key->size() >= 24 && key->size() <= 64 && crypto::base64(*key) == secret ? key : std::nullopt;
}

std::vector<std::string> webhook_fields(const std::vector<std::string>& keys, const std::string& id, wall_time now,
                                        const std::string& body) {
  auto seconds = std::to_string(to_ms(now) / 1'000);
  auto content = id + '.' + seconds + '.' + body;
  std::string signatures = "webhook-signature:";
  for (const auto& key : keys) {
    auto signature = crypto::hmac_sha256{key}.sign(content);
    signatures.append(" v1,").append(crypto::base64({signature.data(), signature.size()}));
  }
  return {"webhook-id: " + id, "webhook-timestamp: " + seconds, std::move(signatures)};
}

} // namespace sluice::delivery
