#include "base/core/hash/sha256.hpp"

#include "base/core/assert.hpp"
#include "base/core/text/text_id.hpp"

#include <openssl/evp.h>

#include <memory>

namespace sluice {

namespace {

/// To look the algorithm up takes longer than to hash a line.
struct hasher {
  std::unique_ptr<EVP_MD, decltype(&EVP_MD_free)> algorithm{EVP_MD_fetch(nullptr, "SHA256", nullptr), EVP_MD_free};
  std::unique_ptr<EVP_MD_CTX, decltype(&EVP_MD_CTX_free)> context{EVP_MD_CTX_new(), EVP_MD_CTX_free};
};

} // namespace

sha256_digest sha256(std::string_view bytes) {
  thread_local hasher own;
  sha256_digest digest{};
  auto* context = own.context.get();
  bool done = EVP_DigestInit_ex2(context, own.algorithm.get(), nullptr) == 1 &&
              EVP_DigestUpdate(context, bytes.data(), bytes.size()) == 1 &&
              EVP_DigestFinal_ex(context, digest.data(), nullptr) == 1;
  SLUICE_ASSERT(done, "SHA-256 failed");
  return digest;
}

std::string hex_of(const sha256_digest& digest) {
  return hex(digest);
}

} // namespace sluice
