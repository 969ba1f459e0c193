// Cryptographic primitives for tokens and keys, on OpenSSL's EVP interfaces and libsodium.
#pragma once

#include "base/core/time/time.hpp"

#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::crypto {

/// Fills `to` from OpenSSL's random generator. Thread-safe; stops the process if the generator fails.
void fill_random(void* to, std::size_t size);

template <std::size_t Size>
std::array<std::uint8_t, Size> random_bytes() {
  std::array<std::uint8_t, Size> bytes;
  fill_random(bytes.data(), bytes.size());
  return bytes;
}

/// RFC 4648 base64 with the standard alphabet and padding.
std::string base64(std::string_view bytes);

std::string base64url(std::string_view bytes);
void append_base64url(std::string& out, std::string_view bytes);
/// Accepts only unpadded base64url with unused bits zero, so that each value has exactly one text. Empty otherwise.
std::optional<std::string> from_base64url(std::string_view text);

std::string sha256_hex(std::string_view bytes);

/// SHA-256 of data that arrives in pieces.
class sha256_stream {
public:
  sha256_stream();
  ~sha256_stream();
  sha256_stream(const sha256_stream&) = delete;
  sha256_stream& operator=(const sha256_stream&) = delete;

  void add(std::string_view bytes);
  /// The digest of everything added so far; more may be added afterwards.
  std::string hex_so_far() const;

private:
  struct state;
  std::unique_ptr<state> state_;
};

/// Compares in constant time for texts of equal length.
bool equal_secrets(std::string_view a, std::string_view b);

/// HMAC-SHA256 with a key that is set up once, which makes each `sign` several times faster. Not thread-safe.
class hmac_sha256 {
public:
  explicit hmac_sha256(std::string_view key);
  ~hmac_sha256();
  hmac_sha256(hmac_sha256&&) noexcept;
  hmac_sha256& operator=(hmac_sha256&&) noexcept;

  std::array<char, 32> sign(std::string_view text);

private:
  struct context;
  std::unique_ptr<context> context_;
};

/// SipHash-2-4: as quick as a hash for tables needs to be, and nobody without the key can find two texts that meet. Not thread-safe.
class keyed_hash {
public:
  /// Of any length.
  explicit keyed_hash(std::string_view secret);
  ~keyed_hash();
  keyed_hash(keyed_hash&&) noexcept;
  keyed_hash& operator=(keyed_hash&&) noexcept;

  std::uint64_t of(std::string_view text);

private:
  struct context;
  std::unique_ptr<context> context_;
};

/// An Ed25519 key pair from its 32-byte seed. Thread-safe.
class ed25519_key {
public:
  explicit ed25519_key(std::string_view seed);
  ~ed25519_key();
  ed25519_key(ed25519_key&&) noexcept;
  ed25519_key& operator=(ed25519_key&&) noexcept;

  std::string sign(std::string_view text) const; // 64 bytes; deterministic
  const std::string& public_key() const;         // 32 bytes

private:
  struct pair;
  std::unique_ptr<pair> pair_;
};

/// Verifies with the public key, 32 bytes.
bool is_signed_by(std::string_view public_key, std::string_view text, std::string_view signature);

/// Encrypts with AES-256-GCM and a 32-byte key. The result is a random nonce, the ciphertext and the tag.
std::string seal(std::string_view key, std::string_view plain);
/// Empty if the key is wrong or the bytes were changed.
std::optional<std::string> unseal(std::string_view key, std::string_view sealed);

} // namespace sluice::crypto
