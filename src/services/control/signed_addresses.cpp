#include "services/control/signed_addresses.hpp"

#include "base/crypto/crypto.hpp"
#include "sluice/peer.pb.h"

namespace sluice::control {

namespace {

/// Uses a derived key, since `cluster_key` itself encrypts the signing keys.
std::string address_signature(const std::string& claims, std::string_view cluster_key) {
  auto key = crypto::hmac_sha256{cluster_key}.sign("sluice peer addresses");
  auto signature = crypto::hmac_sha256{std::string_view{key.data(), key.size()}}.sign(claims);
  return {signature.data(), signature.size()};
}

} // namespace

std::string sign_addresses(const std::vector<address_claim>& claims, std::string_view cluster_key) {
  proto::AddressClaims all;
  for (const auto& claim : claims) {
    auto& out = *all.add_claims();
    out.set_node(claim.node.value);
    out.set_disk(claim.disk);
    out.set_version(claim.version);
    out.set_address(claim.address);
  }
  proto::SignedAddresses message;
  message.set_claims(all.SerializeAsString());
  message.set_signature(address_signature(message.claims(), cluster_key));
  return message.SerializeAsString();
}

std::optional<std::vector<address_claim>> verify_addresses(const std::string& bytes, std::string_view cluster_key) {
  proto::SignedAddresses message;
  proto::AddressClaims all;
  if (!message.ParseFromString(bytes) ||
      !crypto::equal_secrets(message.signature(), address_signature(message.claims(), cluster_key)) ||
      !all.ParseFromString(message.claims()))
    return std::nullopt;
  std::vector<address_claim> claims;
  claims.reserve(static_cast<std::size_t>(all.claims_size()));
  for (const auto& claim : all.claims())
    claims.push_back({{claim.node()}, claim.disk(), claim.version(), claim.address()});
  return claims;
}

} // namespace sluice::control
