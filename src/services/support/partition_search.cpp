#include "services/support/partition_search.hpp"

#include "base/core/text/ascii.hpp"
#include "domain/model/billing/booking_number.hpp"
#include "formats/tickets/ticket_codes.hpp"
#include "platform/indexing/feed_records.hpp"
#include "platform/views/json/claims_view.hpp"
#include "platform/views/json/fact_view.hpp"
#include "services/bookings/sale_book.hpp"
#include "services/support/search_terms.hpp"

#include <algorithm>
#include <cstring>
#include <set>

namespace sluice::support {

namespace {

bool has_seat(const std::vector<domain::priced_part>& parts, rpc::seat_ref seat) {
  return std::ranges::any_of(parts, [&](const auto& part) {
    return part.block == seat.block &&
           std::ranges::find(part.seats, seat.seat, &domain::held_seat::seat) != part.seats.end();
  });
}

bool has_short_code(const indexed_reservation& r, const std::string& code, tickets::ticket_signer& signer) {
  for (const auto& [seat, count] : r.tickets)
    for (std::uint32_t serial = 0; serial < count; ++serial)
      if (signer.has_short_code({r.id, {seat.block, seat.seat, serial}}, code))
        return true;
  return false;
}

/// One query against the index. Each hit is confirmed by its record, so a stale or colliding hash finds nobody.
class index_lookup {
public:
  index_lookup(storage::log_store& feeds, const customer_index& index, indexing::section keys,
               const rpc::partition_query& query)
      : feeds_{feeds}, index_{index}, keys_{std::move(keys)}, query_{query} {}

  void by_term() {
    auto wanted = ascii_lower_case(query_.text);
    find_term(keys_, wanted, query_.event, [&](const record_pointer& pointer) {
      for (const auto& item : facts_at(pointer))
        for (const auto& term : terms_of(item.what))
          if (query_.is_user ? term.kind == "userId" && term.text == query_.text
                             : ascii_lower_case(term.text) == wanted)
            add(item, term.kind, term.is_personal ? nullptr : bookings::reservation_in(item.what));
      return !found.is_truncated;
    });
  }

  void by_part(const indexing::section& contacts) {
    contact_query wanted{query_.text};
    record_pointer last;
    wanted.find(contacts, query_.event, [&](const record_pointer& pointer) {
      if (std::exchange(last, pointer) == pointer)
        return true;
      auto items = facts_at(pointer, domain::contact_noted::wire_number);
      std::ranges::reverse(items); // a booking's later record has its claims
      for (const auto& item : items)
        if (wanted.matches(std::get<domain::contact_noted>(item.what)))
          add(item, "part", nullptr);
      return !found.is_truncated;
    });
  }

  void by_seat(rpc::seat_ref seat) {
    find_seat(keys_, query_.event, seat, [&](const record_pointer& pointer) {
      auto items = facts_at(pointer);
      for (std::size_t at = 0; at < items.size(); ++at)
        if (has_seat(parts_given(items, at), seat))
          add(items[at], "seat", bookings::reservation_in(items[at].what));
      return !found.is_truncated;
    });
  }

  void by_reservation(const indexed_reservation& r, std::string_view kind) {
    if (query_.event && r.latest.event != query_.event)
      return;
    if (auto item = latest_fact(r))
      add(*item, kind, &r.id);
  }

  rpc::partition_matches found;

private:
  /// `only`: the wire number of the facts; 0: all that the index has.
  std::vector<indexing::feed_item> facts_at(const record_pointer& pointer, std::uint32_t only = 0) {
    std::vector<indexing::feed_item> items;
    auto is_wanted = [&](auto event, auto wire_number) {
      return event == pointer.event && (only != 0 ? wire_number == only : index_.wants(wire_number));
    };
    if (record_.open_stored(feeds_, query_.partition, pointer.index))
      record_.decode(is_wanted, items);
    return items;
  }

  std::optional<indexing::feed_item> latest_fact(const indexed_reservation& r) {
    auto items = facts_at(r.latest);
    auto last = std::find_if(items.rbegin(), items.rend(), [&](const auto& item) {
      const auto* id = bookings::reservation_in(item.what);
      return id != nullptr && *id == r.id;
    });
    return last == items.rend() ? std::nullopt : std::optional{std::move(*last)};
  }

  /// A reservation may have been assigned to somebody else since `item`.
  std::string owner_of(const indexing::feed_item& item, const reservation_id* reservation) {
    auto indexed = reservation != nullptr ? find_reservation(keys_, *reservation) : std::nullopt;
    auto later = indexed && indexed->latest.index > item.index ? latest_fact(*indexed) : std::nullopt;
    return views::buyer_of(*user_in(later ? later->what : item.what));
  }

  void add(const indexing::feed_item& item, std::string_view kind, const reservation_id* reservation) {
    rpc::customer_match match{owner_of(item, reservation), item.event, std::string{kind},
                              reservation != nullptr ? std::optional{*reservation} : std::nullopt, item.at};
    if (const auto* contact = std::get_if<domain::contact_noted>(&item.what); contact != nullptr && query_.is_partial) {
      match.reservation = contact->reservation;
      match.name = views::shown_name(*contact);
      match.email = contact->email;
    }
    if (!added_.emplace(match.user, match.event, match.reservation).second)
      return;
    auto most = query_.is_user ? partition_search::user_events_max : partition_search::matches_max;
    found.is_truncated = found.matches.size() == most;
    if (!found.is_truncated)
      found.matches.push_back(std::move(match));
  }

  storage::log_store& feeds_;
  const customer_index& index_;
  indexing::section keys_;
  const rpc::partition_query& query_;
  indexing::record_reader record_;
  std::set<std::tuple<std::string, event_number, std::optional<reservation_id>>> added_;
};

} // namespace

rpc::partition_matches partition_search::find(const rpc::partition_query& query,
                                              const domain::catalogue_update& catalogue) {
  bool is_indexed = indexes_.catch_up(query.partition);
  auto keys = indexes_.section_of(index_, query.partition);
  index_lookup lookup{feeds_, index_, keys, query};
  lookup.found.is_indexing = !is_indexed;
  lookup.by_term();
  if (query.is_user)
    return std::move(lookup.found);
  for (auto seat : query.seats)
    lookup.by_seat(seat);
  if (auto id = reservation_named_by(query.text))
    if (auto indexed = find_reservation(keys, *id))
      lookup.by_reservation(*indexed, "reservationId");
  if (auto number = domain::read_booking_number(query.text))
    for (const auto& indexed : find_by_queue_entry(keys, number->entry))
      if (domain::booking_number_of(indexed.id) == number->text)
        lookup.by_reservation(indexed, "bookingNumber");
  if (auto code = tickets::read_short_code(query.text); code && !catalogue.ticket_secret.empty()) {
    tickets::ticket_signer signer{catalogue};
    for (const auto& indexed : find_by_queue_entry(keys, code->entry))
      if (has_short_code(indexed, code->text, signer))
        lookup.by_reservation(indexed, "shortCode");
  }
  if (query.is_partial && !lookup.found.is_truncated)
    lookup.by_part(indexes_.section_of(contacts_, query.partition));
  return std::move(lookup.found);
}

rpc::partition_matches partition_search::scan(const rpc::partition_query& query, const std::atomic<bool>& stopping) {
  rpc::partition_matches found;
  std::set<event_number> events;
  auto needle = encoded_user(query.text);
  indexing::record_reader record;
  auto visit = [&](log_index index, std::string_view bytes) {
    if (::memmem(bytes.data(), bytes.size(), needle.data(), needle.size()) != nullptr) {
      std::vector<indexing::feed_item> items;
      record.open(index, bytes);
      record.decode([&](auto event, auto) { return (!query.event || event == query.event) && !events.contains(event); },
                    items);
      for (const auto& item : items)
        if (names_user(item.what, query.text) && events.insert(item.event).second)
          found.matches.push_back({query.text, item.event, "userId", std::nullopt, item.at});
    }
    found.is_truncated = stopping || events.size() > user_events_max;
    return !found.is_truncated;
  };
  indexes_.scan_event(query.partition, query.event, 0, visit);
  return found;
}

} // namespace sluice::support
