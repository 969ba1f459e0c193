#include "platform/configuration/bundle.hpp"

#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/document.hpp"

namespace sluice::configuration {

namespace {

constexpr std::size_t signature_bytes = 8;

std::string signature_of(std::string_view token, std::string_view key) {
  auto signature = crypto::hmac_sha256{key}.sign("join token " + std::string{token});
  return hex(std::span{reinterpret_cast<const std::uint8_t*>(signature.data()), signature_bytes});
}

} // namespace

std::string signed_token(const std::string& token, std::string_view key, const bundle& b) {
  return token + signature_of(token, key) + '_' + crypto::fingerprint_of(b.signer().certificate);
}

bool is_signed_token(std::string_view token, std::string_view key) {
  token = token.substr(0, token.rfind('_'));
  auto split = token.size() - std::min(token.size(), 2 * signature_bytes);
  return crypto::equal_secrets(token.substr(split), signature_of(token.substr(0, split), key));
}

std::string bundle::trusted() const {
  std::string all;
  for (const auto& a : authorities)
    all += a.certificate;
  return all;
}

std::string new_bundle_id() {
  return hex(crypto::random_bytes<6>());
}

bundle with_next_authority(bundle b, wall_time now) {
  if (b.authorities.size() == 1)
    b.authorities.push_back(crypto::new_authority(now));
  else if (!b.is_new_signing)
    b.is_new_signing = true;
  else
    return {new_bundle_id(), b.values, {b.signer()}};
  return b;
}

std::string to_text(const bundle& b) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("id", b.id).field("isNewSigning", b.is_new_signing).key("values").begin_array();
  for (const auto& [name, value] : b.values)
    w.begin_object().field("name", name).field("value", value).end_object();
  w.end_array().key("authorities").begin_array();
  for (const auto& a : b.authorities)
    w.begin_object().field("certificate", a.certificate).field("key", a.key).end_object();
  w.end_array().end_object();
  return text;
}

std::optional<bundle> bundle_from(std::string_view text) {
  auto parsed = json::parse_json(text);
  if (!parsed)
    return std::nullopt;
  const auto* signing = parsed->find("isNewSigning");
  const auto* all = parsed->find("values");
  const auto* authorities = parsed->find("authorities");
  bundle b{std::string{parsed->text_of("id")}};
  if (signing == nullptr || all == nullptr || authorities == nullptr || authorities->items.empty() || !from_hex(b.id))
    return std::nullopt;
  b.is_new_signing = signing->boolean;
  for (const auto& v : all->items)
    if (std::string name{v.text_of("name")}; is_shared(name))
      b.values[name] = v.text_of("value");
  for (const auto& a : authorities->items)
    b.authorities.push_back({std::string{a.text_of("certificate")}, std::string{a.text_of("key")}});
  return b;
}

std::optional<bundle> unseal_bundle(std::string_view key, std::string_view sealed) {
  auto text = crypto::unseal(key, sealed);
  return text ? bundle_from(*text) : std::nullopt;
}

} // namespace sluice::configuration
