#include "base/crypto/crypto.hpp"

#include "base/core/assert.hpp"
#include "base/core/text/text_id.hpp"

#include <absl/strings/escaping.h>
#include <openssl/core_names.h>
#include <openssl/crypto.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/params.h>
#include <openssl/pem.h>
#include <openssl/rand.h>
#include <openssl/x509.h>
#include <sodium.h>

#include <algorithm>
#include <array>
#include <ctime>
#include <span>

namespace sluice::crypto {

namespace {

const unsigned char* bytes_of(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

unsigned char* bytes_of(std::string& text) {
  return reinterpret_cast<unsigned char*>(text.data());
}

void start_sodium() {
  static const bool is_started = sodium_init() >= 0;
  SLUICE_ASSERT(is_started, "libsodium could not be initialised");
}

constexpr std::size_t nonce_size = 12;
constexpr std::size_t tag_size = 16;

} // namespace

namespace {

void draw_random(unsigned char* to, std::size_t size) {
  SLUICE_ASSERT(RAND_bytes(to, static_cast<int>(size)) == 1, "the system has no random numbers to give");
}

} // namespace

void fill_random(void* to, std::size_t size) {
  // Small values come from a buffer: each RAND_bytes call asks the kernel whether the process has forked.
  constexpr std::size_t small = 32;
  thread_local std::array<unsigned char, 1024> drawn;
  thread_local std::size_t left = 0;
  auto* bytes = static_cast<unsigned char*>(to);
  if (size > small)
    return draw_random(bytes, size);
  if (left < size) {
    draw_random(drawn.data(), drawn.size());
    left = drawn.size();
  }
  left -= size;
  std::copy_n(drawn.data() + left, size, bytes);
  OPENSSL_cleanse(drawn.data() + left, size); // never reuse bytes or leave them in memory
}

void append_base64url(std::string& out, std::string_view bytes) {
  out += base64url(bytes);
}

std::string base64url(std::string_view bytes) {
  return absl::WebSafeBase64Escape({bytes.data(), bytes.size()});
}

std::string base64(std::string_view bytes) {
  return absl::Base64Escape({bytes.data(), bytes.size()});
}

std::optional<std::string> from_base64url(std::string_view text) {
  std::string bytes;
  if (!absl::WebSafeBase64Unescape({text.data(), text.size()}, &bytes))
    return std::nullopt;
  // Abseil also accepts spaces, padding and unused bits that are set.
  auto last_group = std::string_view{bytes}.substr(bytes.size() / 3 * 3);
  if (text.size() != (bytes.size() * 4 + 2) / 3 || !text.ends_with(base64url(last_group)))
    return std::nullopt;
  return bytes;
}

std::string sha256_hex(std::string_view bytes) {
  std::array<std::uint8_t, 32> digest{};
  unsigned size = 0;
  EVP_Digest(bytes.data(), bytes.size(), digest.data(), &size, EVP_sha256(), nullptr);
  return hex(digest);
}

struct sha256_stream::state {
  EVP_MD_CTX* context = EVP_MD_CTX_new();

  ~state() { EVP_MD_CTX_free(context); }
};

sha256_stream::sha256_stream() : state_{std::make_unique<state>()} {
  EVP_DigestInit_ex(state_->context, EVP_sha256(), nullptr);
}

sha256_stream::~sha256_stream() = default;

void sha256_stream::add(std::string_view bytes) {
  EVP_DigestUpdate(state_->context, bytes.data(), bytes.size());
}

std::string sha256_stream::hex_so_far() const {
  std::array<std::uint8_t, 32> digest{};
  unsigned size = 0;
  state ending;
  EVP_MD_CTX_copy_ex(ending.context, state_->context);
  EVP_DigestFinal_ex(ending.context, digest.data(), &size);
  return hex(digest);
}

bool equal_secrets(std::string_view a, std::string_view b) {
  return a.size() == b.size() && CRYPTO_memcmp(a.data(), b.data(), a.size()) == 0;
}

// ---- HMAC ------------------------------------------------------------------------------------------------------------

struct hmac_sha256::context {
  EVP_MAC_CTX* mac = nullptr;

  ~context() { EVP_MAC_CTX_free(mac); }
};

hmac_sha256::hmac_sha256(std::string_view key) : context_{std::make_unique<context>()} {
  auto* algorithm = EVP_MAC_fetch(nullptr, "HMAC", nullptr);
  SLUICE_ASSERT(algorithm != nullptr, "OpenSSL offers no HMAC");
  context_->mac = EVP_MAC_CTX_new(algorithm);
  EVP_MAC_free(algorithm);
  char digest[] = "SHA256";
  OSSL_PARAM parameters[] = {OSSL_PARAM_construct_utf8_string(OSSL_MAC_PARAM_DIGEST, digest, 0),
                             OSSL_PARAM_construct_end()};
  SLUICE_ASSERT(EVP_MAC_init(context_->mac, bytes_of(key), key.size(), parameters) == 1, "HMAC key not accepted");
}

hmac_sha256::~hmac_sha256() = default;
hmac_sha256::hmac_sha256(hmac_sha256&&) noexcept = default;
hmac_sha256& hmac_sha256::operator=(hmac_sha256&&) noexcept = default;

std::array<char, 32> hmac_sha256::sign(std::string_view text) {
  std::array<char, 32> tag{};
  std::size_t size = 0;
  // A null key keeps the one from the constructor, which saves the expensive key set-up.
  bool ok = EVP_MAC_init(context_->mac, nullptr, 0, nullptr) == 1 &&
            EVP_MAC_update(context_->mac, bytes_of(text), text.size()) == 1 &&
            EVP_MAC_final(context_->mac, reinterpret_cast<unsigned char*>(tag.data()), &size, tag.size()) == 1;
  SLUICE_ASSERT(ok && size == tag.size(), "HMAC failed");
  return tag;
}

// ---- SipHash ---------------------------------------------------------------------------------------------------------

struct keyed_hash::context {
  std::array<unsigned char, crypto_shorthash_siphash24_KEYBYTES> key{};
};

keyed_hash::keyed_hash(std::string_view secret) : context_{std::make_unique<context>()} {
  start_sodium();
  auto digest = hmac_sha256{secret}.sign("keyed hash");
  std::copy_n(digest.begin(), context_->key.size(), context_->key.begin());
}

keyed_hash::~keyed_hash() = default;
keyed_hash::keyed_hash(keyed_hash&&) noexcept = default;
keyed_hash& keyed_hash::operator=(keyed_hash&&) noexcept = default;

std::uint64_t keyed_hash::of(std::string_view text) {
  std::uint64_t hash = 0;
  static_assert(sizeof(hash) == crypto_shorthash_siphash24_BYTES);
  crypto_shorthash_siphash24(reinterpret_cast<unsigned char*>(&hash), bytes_of(text), text.size(),
                             context_->key.data());
  return hash;
}

// ---- Ed25519 ---------------------------------------------------------------------------------------------------------

// On libsodium, which signs and verifies in half the time that OpenSSL 3.0 takes.

struct ed25519_key::pair {
  std::array<unsigned char, crypto_sign_SECRETKEYBYTES> secret{};
  std::string public_key = std::string(crypto_sign_PUBLICKEYBYTES, '\0');

  ~pair() { sodium_memzero(secret.data(), secret.size()); }
};

ed25519_key::ed25519_key(std::string_view seed) : pair_{std::make_unique<pair>()} {
  SLUICE_ASSERT(seed.size() == crypto_sign_SEEDBYTES, "Ed25519 key not accepted");
  start_sodium();
  crypto_sign_seed_keypair(bytes_of(pair_->public_key), pair_->secret.data(), bytes_of(seed));
}

ed25519_key::~ed25519_key() = default;
ed25519_key::ed25519_key(ed25519_key&&) noexcept = default;
ed25519_key& ed25519_key::operator=(ed25519_key&&) noexcept = default;

std::string ed25519_key::sign(std::string_view text) const {
  std::string signature(crypto_sign_BYTES, '\0');
  crypto_sign_detached(bytes_of(signature), nullptr, bytes_of(text), text.size(), pair_->secret.data());
  return signature;
}

bool is_signed_by(std::string_view public_key, std::string_view text, std::string_view signature) {
  start_sodium();
  return public_key.size() == crypto_sign_PUBLICKEYBYTES && signature.size() == crypto_sign_BYTES &&
         crypto_sign_verify_detached(bytes_of(signature), bytes_of(text), text.size(), bytes_of(public_key)) == 0;
}

const std::string& ed25519_key::public_key() const {
  return pair_->public_key;
}

// ---- sealing ---------------------------------------------------------------------------------------------------------

std::string seal(std::string_view key, std::string_view plain) {
  std::string sealed(nonce_size + plain.size() + tag_size, '\0');
  fill_random(sealed.data(), nonce_size);
  auto* context = EVP_CIPHER_CTX_new();
  int size = 0;
  auto* at = bytes_of(sealed) + nonce_size;
  bool ok = EVP_EncryptInit_ex(context, EVP_aes_256_gcm(), nullptr, bytes_of(key), bytes_of(sealed)) == 1 &&
            EVP_EncryptUpdate(context, at, &size, bytes_of(plain), static_cast<int>(plain.size())) == 1 &&
            EVP_EncryptFinal_ex(context, at + size, &size) == 1 &&
            EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_GCM_GET_TAG, tag_size, at + plain.size()) == 1;
  EVP_CIPHER_CTX_free(context);
  SLUICE_ASSERT(ok && key.size() == 32, "sealing failed");
  return sealed;
}

std::optional<std::string> unseal(std::string_view key, std::string_view sealed) {
  if (sealed.size() < nonce_size + tag_size || key.size() != 32)
    return std::nullopt;
  std::string plain(sealed.size() - nonce_size - tag_size, '\0');
  std::string tag{sealed.substr(sealed.size() - tag_size)};
  auto* context = EVP_CIPHER_CTX_new();
  int size = 0;
  bool ok = EVP_DecryptInit_ex(context, EVP_aes_256_gcm(), nullptr, bytes_of(key), bytes_of(sealed)) == 1 &&
            EVP_DecryptUpdate(context, bytes_of(plain), &size, bytes_of(sealed.substr(nonce_size)),
                              static_cast<int>(plain.size())) == 1 &&
            EVP_CIPHER_CTX_ctrl(context, EVP_CTRL_GCM_SET_TAG, tag_size, tag.data()) == 1 &&
            EVP_DecryptFinal_ex(context, bytes_of(plain) + size, &size) == 1;
  EVP_CIPHER_CTX_free(context);
  if (!ok)
    return std::nullopt;
  return plain;
}

} // namespace sluice::crypto
