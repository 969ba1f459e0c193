// The texts that prove a ticket or open a booking. None contains a user id.
#pragma once

#include "base/crypto/crypto.hpp"
#include "domain/tickets/ticket_ledger.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sluice::tickets {

constexpr std::string_view booking_key_prefix = "bk_";

struct ticket_ref {
  reservation_id reservation;
  domain::ticket_key key;

  friend bool operator==(const ticket_ref&, const ticket_ref&) = default;
};

/// A short code as somebody typed it. Nothing about it is verified.
struct short_code {
  std::string text; // as `ticket_signer::short_code_of` writes it
  ticket_number entry;
};

/// Ignores case, spaces and hyphens, and reads letters that codes never have as the digits that they look like.
std::optional<short_code> read_short_code(std::string_view typed);

/// Not thread-safe.
class ticket_signer {
public:
  explicit ticket_signer(std::string_view secret) : mac_{secret} {}

  /// 72 letters and digits, in which case does not matter.
  std::string code_of(const ticket_ref& ticket);
  /// The ticket whose code ends the text, which may be a link. Empty if there is none, or its signature is wrong.
  std::optional<ticket_ref> verify(std::string_view scanned);

  /// Such as "7KQ4M-XD2HC". Empty if the reservation's id names no queue entry, as before feature level 5.
  std::string short_code_of(const ticket_ref& ticket);

  /// Lets its holder read the booking and its tickets.
  std::string booking_key_of(const reservation_id& reservation);
  bool opens(std::string_view booking_key, const reservation_id& reservation);

private:
  crypto::hmac_sha256 mac_;
};

/// What the QR code says: a link to the door page, or the code alone if there is no public URL.
std::string qr_text(std::string_view public_url, std::string_view code);
/// The booking's page, without the node's address.
std::string booking_path(const reservation_id& reservation, std::string_view booking_key);
/// Empty if there is no public URL.
std::string booking_link(std::string_view public_url, const reservation_id& reservation, std::string_view booking_key);

} // namespace sluice::tickets
