#include "platform/auth/request_seal.hpp"

#include "base/core/assert.hpp"
#include "base/core/hash/hash.hpp"

#include <array>
#include <cstring>

namespace sluice::auth {

namespace {

domain::idempotency sealed_with(std::uint32_t number, crypto::hmac_sha256& secret, const std::string& key,
                                std::string_view request) {
  auto mac = secret.sign(request);
  domain::idempotency once{key, {}, number};
  static_assert(sizeof(once.request) <= sizeof(mac));
  std::memcpy(once.request.data(), mac.data(), sizeof(once.request));
  return once;
}

} // namespace

request_seal::request_seal(const std::vector<std::string>& cluster_keys) {
  SLUICE_ASSERT(!cluster_keys.empty(), "requests are to be sealed without a secret");
  for (const auto& from : cluster_keys) {
    crypto::hmac_sha256 derive{from};
    auto key = derive.sign("sluice: fingerprints of requests");
    auto name = derive.sign("sluice: number of that secret");
    std::uint32_t number = 0;
    std::memcpy(&number, name.data(), sizeof(number));
    secrets_.push_back({number | 1, crypto::hmac_sha256{{key.data(), key.size()}}}); // never 0, which means no secret
  }
}

domain::idempotency request_seal::seal(const std::string& key, std::string_view request) {
  return sealed_with(secrets_.front().number, secrets_.front().key, key, request);
}

std::vector<domain::idempotency> request_seal::all_forms(const std::string& key, std::string_view request) {
  std::vector<domain::idempotency> all{plain_fingerprint(key, request)};
  for (auto& s : secrets_)
    all.push_back(sealed_with(s.number, s.key, key, request));
  return all;
}

domain::idempotency plain_fingerprint(const std::string& key, std::string_view request) {
  return {key, {hash_of(request, 1), hash_of(request, 2)}, 0};
}

} // namespace sluice::auth
