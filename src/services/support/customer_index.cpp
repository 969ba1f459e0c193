#include "services/support/customer_index.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/hash/sha256.hpp"
#include "base/core/text/ascii.hpp"
#include "services/bookings/sale_book.hpp"
#include "services/support/search_terms.hpp"

#include <algorithm>

namespace sluice::support {

namespace {

// Every value begins with a pointer: event (4) index (8).
//   "T" hash of the term (8) event (4) subject (4)  → pointer
//   "P" event (4) block (4) seat (4) subject (4)    → pointer
//   "R" queue entry (4) rest of the id (16) change  → pointer, then block (4) seat (4) count (4) of each new ticket
// `subject` tells apart the people or reservations that share a term. `change` is empty for the booking itself, and the
// log index for an exchange, a reissue, a new owner or a failure.

using index_entries = std::map<std::string, std::string>;
using storage::append_be;
using storage::read_be;

constexpr std::size_t pointer_size = 12;
constexpr std::size_t tickets_size = 12;
constexpr std::size_t entry_size = 4; // at the end of a reservation's id
constexpr std::size_t id_rest_size = 16;

/// A cryptographic hash, so that nobody can choose an id that hides another customer.
std::string term_prefix(std::string_view text) {
  auto digest = sha256(ascii_lower_case(text));
  return std::string{"T"}.append(digest.begin(), digest.begin() + 8);
}

std::string seat_prefix(event_number event, rpc::seat_ref seat) {
  std::string key{"P"};
  for (auto number : {event.value, seat.block.value, seat.seat})
    append_be(key, number);
  return key;
}

std::string entry_prefix(ticket_number entry) {
  std::string key{"R"};
  append_be(key, entry.value);
  return key;
}

std::string reservation_key(const reservation_id& id) {
  return entry_prefix(id.queue_entry()).append(id.bytes.begin(), id.bytes.end() - entry_size);
}

std::string with_subject(std::string key, std::string_view subject) {
  append_be(key, static_cast<std::uint32_t>(hash_of(subject)));
  return key;
}

std::string_view bytes_of(const reservation_id& id) {
  return {reinterpret_cast<const char*>(id.bytes.data()), id.bytes.size()};
}

std::string pointer_to(const indexing::feed_item& item) {
  std::string value;
  append_be(value, item.event.value);
  append_be(value, item.index);
  return value;
}

record_pointer pointer_in(std::string_view value) {
  return {{read_be<std::uint32_t>(value)}, read_be<std::uint64_t>(value.substr(4))};
}

void add_terms(const indexing::feed_item& item, index_entries& entries) {
  const auto* reservation = bookings::reservation_in(item.what);
  for (const auto& term : terms_of(item.what)) {
    auto key = term_prefix(term.text);
    append_be(key, item.event.value);
    std::string_view subject = term.is_personal ? std::string_view{*user_in(item.what)} : bytes_of(*reservation);
    entries[with_subject(std::move(key), subject)] = pointer_to(item);
  }
}

/// The reservation gets these seats and places.
void add_parts(const indexing::feed_item& item, const reservation_id& id, std::string key,
               const std::vector<domain::priced_part>& parts, index_entries& entries) {
  auto value = pointer_to(item);
  auto add_tickets = [&](rpc::seat_ref seat, std::uint32_t count) {
    for (auto number : {seat.block.value, seat.seat, count})
      append_be(value, number);
  };
  for (const auto& part : parts) {
    if (part.area)
      add_tickets({part.block, 0}, part.quantity);
    for (const auto& held : part.seats) {
      add_tickets({part.block, held.seat}, 1);
      entries[with_subject(seat_prefix(item.event, {part.block, held.seat}), bytes_of(id))] = pointer_to(item);
    }
  }
  // One log entry can change a reservation twice.
  auto& stored = entries[std::move(key)];
  stored = value + stored.substr(std::min(stored.size(), pointer_size));
}

/// Empty: the fact changes neither the reservation's owner nor its tickets.
std::string key_for_change(const indexing::feed_item& item, const reservation_id& id) {
  using state = domain::reservation_state;
  const auto* moved = std::get_if<domain::reservation_moved>(&item.what);
  const auto* noted = std::get_if<domain::payment_noted>(&item.what);
  if (moved != nullptr && (moved->state == state::paying || moved->state == state::confirmed))
    return reservation_key(id);
  const auto* resent = std::get_if<domain::tickets_requested>(&item.what);
  bool has_failed = moved != nullptr && moved->state == state::failed; // the first state of some restored payments
  if (has_failed || (resent != nullptr && resent->is_reissue) || (noted != nullptr && noted->what == "assigned") ||
      std::holds_alternative<domain::items_exchanged>(item.what))
    return storage::with_number(reservation_key(id), item.index);
  return {};
}

index_entries entries_of(std::span<const indexing::feed_item> items) {
  index_entries entries;
  for (std::size_t at = 0; at < items.size(); ++at) {
    const auto& item = items[at];
    add_terms(item, entries);
    if (const auto* id = bookings::reservation_in(item.what))
      if (auto key = key_for_change(item, *id); !key.empty())
        add_parts(item, *id, std::move(key), parts_given(items, at), entries);
  }
  return entries;
}

void visit_pointers(const indexing::section& index, const std::string& prefix, const pointer_visitor& visit) {
  index.scan(prefix, {}, [&](std::string_view, std::string_view value) { return visit(pointer_in(value)); });
}

std::vector<indexed_reservation> reservations_under(const indexing::section& index, const std::string& prefix) {
  std::vector<indexed_reservation> found;
  index.scan(prefix, {}, [&](std::string_view rest, std::string_view value) {
    auto key = std::string{prefix}.append(rest);
    reservation_id id;
    std::copy_n(key.begin() + 1 + entry_size, id_rest_size, id.bytes.begin());
    std::copy_n(key.begin() + 1, entry_size, id.bytes.begin() + id_rest_size);
    if (found.empty() || found.back().id != id)
      found.push_back({id, {}});
    auto& r = found.back();
    auto pointer = pointer_in(value);
    if (pointer.index > r.latest.index)
      r.latest = pointer;
    for (value.remove_prefix(pointer_size); value.size() >= tickets_size; value.remove_prefix(tickets_size))
      r.tickets[{{read_be<std::uint32_t>(value)}, read_be<std::uint32_t>(value.substr(4))}] +=
          read_be<std::uint32_t>(value.substr(8));
    return true;
  });
  return found;
}

} // namespace

bool customer_index::wants(std::uint32_t wire_number) const {
  switch (wire_number) {
  case domain::stock_moved::wire_number:
  case domain::reservation_moved::wire_number:
  case domain::refund_moved::wire_number:
  case domain::payment_noted::wire_number:
  case domain::items_exchanged::wire_number:
  case domain::waiting_entry_moved::wire_number:
  case domain::contact_noted::wire_number:
  case domain::group_grant_changed::wire_number:
  case domain::tickets_requested::wire_number:
    return true;
  default:
    return false;
  }
}

void customer_index::apply(partition_id, std::span<const indexing::feed_item> items, indexing::batch& out) {
  for (auto& [key, value] : entries_of(items))
    out.put(key, std::move(value));
}

/// A key that points to a later record stays: an erased customer may have come back.
void customer_index::rewritten(partition_id, std::span<const indexing::feed_item> before,
                               std::span<const indexing::feed_item> after, indexing::batch& out) {
  auto added = entries_of(after);
  for (const auto& [key, value] : entries_of(before))
    if (added.erase(key) == 0 && out.stored().get(key) == value)
      out.remove(key);
  for (auto& [key, value] : added)
    out.put(key, std::move(value));
}

std::vector<domain::priced_part> parts_given(std::span<const indexing::feed_item> items, std::size_t at) {
  const auto& fact = items[at].what;
  if (const auto* exchanged = std::get_if<domain::items_exchanged>(&fact);
      exchanged != nullptr && exchanged->reservation)
    return exchanged->took;
  if (const auto* resent = std::get_if<domain::tickets_requested>(&fact); resent != nullptr && resent->is_reissue)
    return resent->parts;
  const auto* moved = std::get_if<domain::reservation_moved>(&fact);
  if (moved == nullptr)
    return {};
  if (!moved->parts.empty())
    return moved->state == domain::reservation_state::confirmed ? moved->parts : std::vector<domain::priced_part>{};
  // Below feature level 4 a reservation's records name no seats, but its hold is pinned in the entry of the first one.
  std::vector<domain::priced_part> pinned;
  for (auto i = at; i > 0 && items[i - 1].index == items[at].index; --i)
    if (const auto* stock = std::get_if<domain::stock_moved>(&items[i - 1].what);
        stock != nullptr && stock->hold == moved->hold && stock->move == domain::stock_move::pinned)
      pinned.push_back(part_moved_by(*stock));
  return pinned;
}

void find_term(const indexing::section& index, std::string_view text, event_number event,
               const pointer_visitor& visit) {
  auto prefix = term_prefix(text);
  if (event)
    append_be(prefix, event.value);
  visit_pointers(index, prefix, visit);
}

void find_seat(const indexing::section& index, event_number event, rpc::seat_ref seat, const pointer_visitor& visit) {
  visit_pointers(index, seat_prefix(event, seat), visit);
}

std::optional<indexed_reservation> find_reservation(const indexing::section& index, const reservation_id& id) {
  auto found = reservations_under(index, reservation_key(id));
  return found.empty() ? std::nullopt : std::optional{std::move(found.front())};
}

std::vector<indexed_reservation> find_by_queue_entry(const indexing::section& index, ticket_number entry) {
  return reservations_under(index, entry_prefix(entry));
}

} // namespace sluice::support
