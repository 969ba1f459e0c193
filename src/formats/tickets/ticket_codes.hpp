// The texts that prove a ticket or open a booking. None contains a user id.
#pragma once

#include "base/crypto/crypto.hpp"
#include "domain/model/tickets/ticket_ledger.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {
struct catalogue_update;
} // namespace sluice::domain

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

/// The newest secret signs, and all verify. Not thread-safe.
class ticket_signer {
public:
  explicit ticket_signer(std::string_view secret) { secrets_.emplace_back(secret); }

  /// With all the cluster's secrets that are not retired.
  explicit ticket_signer(const domain::catalogue_update& catalogue);

  /// 72 letters and digits, in which case does not matter.
  std::string code_of(const ticket_ref& ticket);
  /// The ticket whose code ends the text, which may be a link. Empty if there is none, or its signature is wrong.
  std::optional<ticket_ref> verify(std::string_view scanned);

  /// Such as "7KQ4M-XD2HC". Empty if the reservation's id names no queue entry, as before feature level 5.
  std::string short_code_of(const ticket_ref& ticket);
  /// `text` is that of a `short_code`.
  bool has_short_code(const ticket_ref& ticket, std::string_view text);

  /// Lets its holder read the booking and its tickets, while the booking has this `link_generation`.
  std::string booking_key_of(const reservation_id& reservation, std::uint32_t generation = 0);
  /// The generation of the key; empty: it is not one of this booking.
  std::optional<std::uint32_t> generation_of(std::string_view booking_key, const reservation_id& reservation);

private:
  std::vector<crypto::hmac_sha256> secrets_; // the newest first
};

/// What the QR code says: a link to the door page, or the code alone if there is no public URL.
std::string qr_text(std::string_view public_url, std::string_view code);
/// The booking's page, without the node's address.
std::string booking_path(const reservation_id& reservation, std::string_view booking_key);
/// Empty if there is no public URL.
std::string booking_link(std::string_view public_url, const reservation_id& reservation, std::string_view booking_key);

} // namespace sluice::tickets
