// What proves the order of a line to people outside: receipts, what stands for a ticket in public, and signed statements.
#pragma once

#include "platform/auth/tokens.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sluice::domain {
struct user_joined;
} // namespace sluice::domain

namespace sluice::auth {

/// What somebody gets when they join, as text: "17.NONCE.USER".
struct receipt {
  ticket_number ticket;
  std::string nonce; // nobody else has it, so nobody can try out who a ticket's owner is
  std::string user;

  std::string text() const;
  static std::optional<receipt> from(std::string_view text);

  /// What stands for the ticket in public: HMAC-SHA256 of "EVENT/TICKET/USER", with the nonce as the key. 32 bytes.
  std::string mark(std::string_view event) const;
};

/// Made of the cluster's secret, so that every node gives the same. Not thread-safe.
class order_secrets {
public:
  explicit order_secrets(const key_ring& keys);

  receipt receipt_for(event_number event, ticket_number ticket, const std::string& user);

  /// What stands for a join in the public log. A record keeps its mark when its user is erased.
  std::string mark_of(event_number event, std::string_view event_id, const domain::user_joined& joined);

  /// What the draw of a raffle follows from, beside what nobody knows before: 64 digits. Its SHA-256 is public from the beginning.
  std::string raffle_secret(event_number event, const std::string& phase_id);

private:
  crypto::hmac_sha256 mac_;
};

/// The seed of a draw: SHA-256 of "SECRET:ROOT:VALUE".
std::string raffle_seed(const std::string& secret, const std::string& root, const std::string& value);

/// A JSON Web Signature that anybody can check with /.well-known/jwks.json.
std::string signed_statement(const key_ring& keys, std::string_view json);
/// What it says, unchecked; empty if it is none.
std::string text_of_statement(std::string_view statement);

/// An error if another cluster signed it. This one then lacks the secret of that queue's receipts, and would publish wrong marks.
std::optional<error> refuse_inherited(const key_ring& keys, std::string_view statement);

} // namespace sluice::auth
