// Queue tokens (HS256: only nodes verify them) and admission tokens (Ed25519, so that any backend can verify them
// offline, unless the event has `internalTokens`).
#pragma once

#include "base/core/ids.hpp"
#include "base/core/result.hpp"
#include "base/core/time/time.hpp"
#include "base/crypto/crypto.hpp"
#include "platform/auth/token_rules.hpp"

#include <atomic>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::auth {

/// The cluster's signing keys: the current one of each kind signs, and it and the previous one verify. Immutable.
class key_ring {
public:
  struct queue_key {
    std::string id;
    std::string secret; // 32 bytes
  };

  struct admission_key {
    std::string id;
    crypto::ed25519_key pair;
  };

  /// A ring of new random keys as text, which `parse` reads. Seal it before it is stored.
  static std::string generate();
  static std::optional<key_ring> parse(std::string_view text);
  /// A ring, as text, with new keys in front: the admission key that `jwks` has announced, and a random queue key. The current
  /// keys become the previous ones, and those are retired.
  static std::string renewed(std::string_view text);

  const std::vector<queue_key>& queue() const { return queue_; }

  const std::vector<admission_key>& admission() const { return admission_; }

  /// The secret of receipts and raffles, which no renewal changes.
  const std::string& order_secret() const { return order_secret_; }

  /// Whether `jwks` lists a key with this id.
  bool publishes(std::string_view key_id) const;

  /// The public admission keys as a JSON Web Key Set (RFC 7517): the current one, the previous one and the next one.
  /// Retired ones stand apart, in `retiredKeys`, which verifiers of tokens ignore.
  std::string jwks() const;

private:
  /// Verifies no token, only the statements on the order of a line that it once signed.
  struct retired_key {
    std::string id;
    std::string public_key;
  };

  std::string next_id_; // of the admission key that signs after the next renewal
  std::string next_seed_;
  std::vector<queue_key> queue_;
  std::vector<admission_key> admission_;
  std::vector<retired_key> retired_;
  std::string order_secret_;
};

/// What a token or cookie was derived from, and with which it ends.
struct login_ref {
  std::uint64_t id = 0; // 0: none
  wall_time expires{};
  bool is_for_one_event = false; // the key that named the user does not reach the other dates of the series
  std::uint32_t serial = 0;      // see domain/model/catalogue/revocations.hpp
  std::uint64_t key = 0;         // `key_entry::subject` of the key that named the user
  bool is_of_provider = false;   // the user has signed in at the event's login

  explicit operator bool() const { return id != 0; }

  std::string text() const;
  /// 0 unless `text` is that of an id.
  static std::uint64_t id_from(std::string_view text);
};

/// The contents of a token. Trust them only if they come from `verify`.
struct claims {
  /// A buyer token has no queue entry: it reaches only the user's bookings, offers and saved selection.
  enum class kind : std::uint8_t { queue, admission, buyer };

  claims::kind is = kind::queue;
  std::string audience; // the event's slug
  std::string user;
  ticket_number ticket;
  event_number event; // distinguishes events that had the same slug
  std::uint32_t epoch = 0;
  admission_id id{};  // admission tokens only
  std::string intent; // queue tokens only: what to hold as soon as the turn is claimed, as JSON
  wall_time issued{};
  wall_time expires{};
  std::optional<bool> proven{}; // whether the event required proof of the user id; empty: a token of version 0.2
  bool is_internal = false;     // for `sign`: an admission token that only nodes can verify
  login_ref login = {};
  std::string address = {}; // buyer tokens only: if set, the token reaches only what has this e-mail address now
};

/// Remembers admission tokens that this node signed or verified, so that a signature is checked once per token.
/// A lossy table of seeded 64-bit hashes. Each hash may take any of `ways` places: with a single one, two tokens that
/// share it would keep evicting each other. Thread-safe; shared by all I/O threads.
class verified_tokens {
public:
  verified_tokens();
  bool contains(std::string_view token) const;
  void add(std::string_view token);

private:
  static constexpr std::size_t slots = 1 << 18;
  static constexpr std::size_t ways = 8; // one cache line

  std::uint64_t seed_;
  std::vector<std::atomic<std::uint64_t>> table_;
};

/// Signs and verifies tokens. Not thread-safe: each I/O thread has its own.
class token_office {
public:
  /// `issuer` is the cluster's id. Tokens of another cluster or another epoch are refused.
  token_office(std::shared_ptr<const key_ring> keys, std::string issuer, std::uint32_t epoch,
               std::shared_ptr<verified_tokens> verified);

  std::string sign(const claims& c);

  /// Checks signature, issuer and epoch. For the times see token_rules.hpp.
  result<claims> verify(std::string_view token);

private:
  std::string signing_input(const claims& c) const;
  result<claims> read(std::string_view payload, claims::kind kind) const;

  std::shared_ptr<const key_ring> keys_;
  std::string issuer_;
  std::uint32_t epoch_;
  std::shared_ptr<verified_tokens> verified_;
  std::vector<crypto::hmac_sha256> macs_;  // one per queue key
  std::vector<std::string> queue_headers_; // one per key, encoded; a token's header must equal one
  std::vector<std::string> buyer_headers_; // likewise
  std::vector<std::string> admission_headers_;
  std::vector<std::string> internal_headers_; // of internal admission tokens, one per queue key
};

} // namespace sluice::auth
