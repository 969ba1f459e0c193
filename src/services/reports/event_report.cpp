#include "services/reports/event_report.hpp"

#include "base/core/text/comma_list.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "domain/model/billing/booking_number.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/seating/places.hpp"
#include "domain/model/session/reservation.hpp"
#include "domain/model/stock/stock_layout.hpp"
#include "platform/views/json/claims_view.hpp"

#include <algorithm>
#include <charconv>

namespace sluice::reports {

namespace {

/// Where a list goes on: a booking, or one of its seats, and which of its rows there.
struct list_position {
  booked_place place;
  std::uint64_t nth = 0;
};

std::string cursor_at(const list_position& at) {
  return std::to_string(at.place.block.value) + '.' + std::to_string(at.place.seat) + '.' +
         std::to_string(at.place.booking) + '.' + std::to_string(at.nth);
}

void read_numbers(std::string_view text, auto&... numbers) {
  auto read = [&text](auto& number) {
    auto end = std::min(text.find('.'), text.size());
    std::from_chars(text.data(), text.data() + end, number);
    text.remove_prefix(std::min(end + 1, text.size()));
  };
  (read(numbers), ...);
}

error bad_cursor() {
  return {errc::bad_value, "after must be the `next` of an earlier page of this report"};
}

std::optional<list_position> position_in(std::string_view cursor) {
  list_position at;
  if (cursor.empty())
    return at;
  read_numbers(cursor, at.place.block.value, at.place.seat, at.place.booking, at.nth);
  return cursor_at(at) == cursor ? std::optional{at} : std::nullopt;
}

/// The words for an event's times, categories, ticket types and people.
class event_names {
public:
  explicit event_names(const domain::placed_event& event) : event_{event}, starts_{time(event.definition.starts_at)} {}

  const domain::placed_event& placed() const { return event_; }

  const std::string& id() const { return event_.definition.id; }

  const std::string& starts() const { return starts_; }

  std::string time(wall_time at) const {
    return json::zoned_text(std::chrono::floor<std::chrono::seconds>(at), event_.definition.time_zone);
  }

  std::string category_id(std::uint32_t number) const {
    return number < event_.categories.size() ? event_.categories[number] : std::string{};
  }

  std::string category(std::uint32_t number) const {
    return name_in(event_.definition.categories, category_id(number));
  }

  std::string ticket_type(const std::string& id) const { return name_in(event_.definition.ticket_types, id); }

  /// The ids of the blocks, with commas.
  std::string place_ids(const std::vector<domain::priced_part>& parts) const {
    std::string ids;
    for (const auto& part : parts)
      if (part.block.value <= event_.blocks.size())
        append_to_list(ids, event_.blocks[part.block.value - 1].id);
    return ids;
  }

  /// What the event file no longer has comes last.
  template <class Defined>
  static std::int64_t rank_in(const std::vector<Defined>& all, const std::string& id) {
    return std::ranges::find(all, id, &Defined::id) - all.begin();
  }

private:
  template <class Defined>
  static std::string name_in(const std::vector<Defined>& all, const std::string& id) {
    const auto* found = domain::find_by_id(all, id);
    return found == nullptr || found->name.empty() ? id : found->name;
  }

  const domain::placed_event& event_;
  std::string starts_;
};

std::string user_of(const booking_history& h) {
  return domain::is_restored_owner(h.booking().user) ? std::string{} : h.booking().user;
}

/// `name`, `email`, `userId`, `reservationId` and `orderId`.
void add_buyer(row& to, const booking_history& h) {
  const auto& b = h.booking();
  to.cells.insert(to.cells.end(),
                  {views::shown_name(h.contact()), h.contact().email, user_of(h), to_text(b.reservation), b.order_id});
}

// ---- sales ----------------------------------------------------------------------------------------------------------

/// The start of the local day, hour or minute. An hour that the clocks repeat is two periods, with different offsets.
void add_period(row& to, dimension d, wall_time at, const event_names& names) {
  constexpr std::size_t date_size = 10;
  constexpr std::size_t minutes_at = 14;
  constexpr std::size_t seconds_at = 17;
  auto text = names.time(at);
  if (d == dimension::day)
    text.replace(date_size, std::string::npos, "T00:00:00Z");
  else if (d == dimension::hour)
    text.replace(minutes_at, 5, "00:00");
  else
    text.replace(seconds_at, 2, "00");
  to.order.push_back(to_ms(json::time_from(text, "UTC").value_or(at)));
  to.cells.emplace_back(d == dimension::day ? text.substr(0, date_size) : text);
}

void add_group(row& to, dimension d, const movement& m, const booking_history& h, const event_names& names) {
  const auto& definition = names.placed().definition;
  const auto& [category, type] = m.of;
  switch (d) {
  case dimension::day:
  case dimension::hour:
  case dimension::minute:
    return add_period(to, d, m.at, names);
  case dimension::category:
    to.cells.insert(to.cells.end(), {names.category_id(category), names.category(category)});
    return to.order.push_back(event_names::rank_in(definition.categories, names.category_id(category)));
  case dimension::ticket_type:
    to.cells.insert(to.cells.end(), {type, names.ticket_type(type)});
    return to.order.push_back(event_names::rank_in(definition.ticket_types, type));
  case dimension::payment:
    to.cells.emplace_back(std::string{h.payment()});
    return to.order.push_back(0);
  case dimension::event:
    to.cells.insert(to.cells.end(), {names.id(), names.starts()});
    return to.order.push_back(to_ms(definition.starts_at));
  }
}

result<page> sales_page(const booking_source& bookings, const event_names& names, const report_query& query) {
  std::map<std::vector<cell>, std::pair<std::vector<std::int64_t>, sales_figures>> groups;
  bookings.each(0, [&](std::uint64_t, const booking_history& h) {
    if (!query.is_test && h.booking().account.mode == domain::account_mode::test)
      return true;
    for (const auto& m : h.movements()) {
      row labels;
      for (auto d : query.by)
        add_group(labels, d, m, h, names);
      labels.cells.emplace_back(h.booking().currency);
      groups.try_emplace(std::move(labels.cells), std::move(labels.order), sales_figures{}).first->second.second +=
          m.figures;
    }
    return groups.size() <= rows_max;
  });
  if (groups.size() > rows_max)
    return too_many_sales_rows();
  page made;
  for (const auto& [labels, group] : groups) {
    const auto& [order, f] = group;
    auto& cells = made.rows.emplace_back(row{labels, order}).cells;
    cells.insert(cells.end(),
                 {f.sold, f.returned, f.exchanged, f.tickets(), f.gross, f.refunded, f.moved, f.revenue(), f.disputed});
  }
  return made;
}

// ---- refunds --------------------------------------------------------------------------------------------------------

row refund_row(const booking_history& h, const domain::refund_record& refund, const event_names& names) {
  const auto& b = h.booking();
  bool is_replaced = refund.replaced_by != 0; // its amount is in the row of that refund
  row made{{names.id(), domain::refund_id(b.reservation, refund), names.time(refund.created),
            std::string{word_of(refund.state)}, std::string{word_of(refund.source)}, std::string{h.payment()},
            std::int64_t{domain::count_of(refund.parts)}, b.currency,
            is_replaced || refund.is_taken_over() ? 0 : refund.amount, refund.reason, refund.by,
            is_replaced ? domain::replacement_id(b.reservation, refund) : std::string{}}};
  add_buyer(made, h);
  return made;
}

/// A list in the order of the bookings. `rows_of` makes those of one booking.
page list_page(const booking_source& bookings, const list_position& from, std::size_t count,
               const std::function<std::vector<row>(const booking_history&)>& rows_of) {
  page made;
  bookings.each(from.place.booking, [&](std::uint64_t number, const booking_history& h) {
    auto rows = rows_of(h);
    for (auto nth = number == from.place.booking ? from.nth : 0; nth < rows.size(); ++nth) {
      if (made.rows.size() == count) {
        made.next = cursor_at({{{}, 0, number}, nth});
        return false;
      }
      made.rows.push_back(std::move(rows[nth]));
    }
    return true;
  });
  return made;
}

page refunds_page(const booking_source& bookings, const event_names& names, bool with_items, const list_position& from,
                  std::size_t count) {
  return list_page(bookings, from, count, [&](const booking_history& h) {
    std::vector<row> rows;
    for (const auto& refund : h.refunds()) {
      rows.push_back(refund_row(h, refund, names));
      if (with_items)
        rows.back().cells.emplace_back(names.place_ids(refund.parts));
    }
    return rows;
  });
}

// ---- drops ----------------------------------------------------------------------------------------------------------

page drops_page(const booking_source& bookings, const event_names& names, const std::string& area,
                const list_position& from, std::size_t count) {
  const auto& event = names.placed();
  auto wanted = domain::blocks_named(event, area);
  return list_page(bookings, from, count, [&](const booking_history& h) {
    std::vector<row> rows;
    for (const auto& drop : h.drops())
      for (const auto& part : drop.parts) {
        if (part.block.value > event.blocks.size() ||
            (!area.empty() && !std::ranges::binary_search(wanted, part.block)))
          continue;
        const auto& block = event.blocks[part.block.value - 1];
        add_buyer(rows.emplace_back(row{{names.id(), names.time(drop.at), block.id, domain::place_name(event, block),
                                         std::int64_t{part.count()}, std::string{drop.cause},
                                         names.place_ids(drop.replacement), drop.reason, drop.by}}),
                  h);
      }
    return rows;
  });
}

// ---- open money -----------------------------------------------------------------------------------------------------

row open_row(const booking_history& h, const domain::open_item& item, const event_names& names) {
  const auto& b = h.booking();
  const auto* refund = item.refund != 0 ? &h.refunds().at(item.refund - 1) : nullptr;
  auto since = refund != nullptr                          ? refund->created
               : item.kind == domain::open_kind::disputed ? h.disputed_at()
                                                          : h.booked_at();
  return {{names.id(), domain::booking_number_of(b.reservation), std::string{word_of(item.kind)}, b.currency,
           item.amount, std::string{word_of(item.next)}, names.time(since),
           refund != nullptr ? domain::refund_id(b.reservation, *refund) : std::string{},
           refund != nullptr ? refund->failure : std::string{}, std::string{h.payment()}, to_text(b.reservation),
           b.order_id}};
}

page open_page(const booking_source& bookings, const event_names& names, const list_position& from, std::size_t count,
               const bookings::event_filter& needs_payments) {
  return list_page(bookings, from, count, [&](const booking_history& h) {
    std::vector<row> rows;
    for (const auto& item : h.open_items(needs_payments))
      rows.push_back(open_row(h, item, names));
    return rows;
  });
}

// ---- ledger ---------------------------------------------------------------------------------------------------------

row ledger_row(const booking_history& h, const domain::ledger_line& line, const event_names& names,
               const report_query& query) {
  const auto& b = h.booking();
  auto by_rate = line.amount.gross_by_rate();
  auto taxes = line.amount.taxes;
  row made{{names.time(line.at), std::string{line.kind}, domain::booking_number_of(b.reservation), line.receipt,
            std::string{line.payment}, b.currency, line.amount.gross(), line.amount.gross() - line.amount.tax(),
            line.amount.tax(), by_rate[0]}};
  for (auto rate : query.tax_rates)
    made.cells.insert(made.cells.end(), {by_rate[rate], taxes[rate]});
  auto account = domain::is_paid_outside(b.method) || (line.payment != h.payment() && line.payment != "disputed") ? ""
                 : b.account.name.empty() ? "default"
                                          : b.account.name;
  std::string note = b.account.mode == domain::account_mode::test || (query.is_test && !b.restored) ? "test"
                     : b.restored                                                                   ? "reconstructed"
                                                                                                    : "";
  made.cells.insert(made.cells.end(), {line.amount.fees(), names.id(), names.starts(), std::move(account),
                                       line.provider_id, to_text(b.reservation), b.order_id, std::move(note)});
  return made;
}

bool is_wanted(const domain::ledger_line& line, const event_names& names, const report_query& query) {
  if (!query.payment.empty() && line.payment != query.payment)
    return false;
  if (query.from.empty() && query.until.empty())
    return true;
  auto day = json::local_date(line.at, names.placed().definition.time_zone);
  return day >= query.from && (query.until.empty() || day <= query.until);
}

/// Reads all bookings, and keeps the earliest lines from the cursor on.
result<page> ledger_page_by_time(const booking_source& bookings, const event_names& names, const report_query& query,
                                 std::string_view cursor, std::size_t count) {
  using position = std::vector<std::int64_t>; // the time, the event, the booking, and which of its lines
  position from(4);
  read_numbers(cursor, from[0], from[1], from[2], from[3]);
  if (!cursor.empty() && cursor_of({{}, from}) != cursor)
    return bad_cursor();
  std::map<position, std::vector<cell>> earliest; // one more than the page has
  bookings.each(0, [&](std::uint64_t number, const booking_history& h) {
    std::int64_t nth = 0;
    for (const auto& line : h.ledger(query.with_disputes)) {
      position at{to_ms(line.at), names.placed().number.value, static_cast<std::int64_t>(number), nth++};
      if (at < from || (earliest.size() > count && at > earliest.rbegin()->first) || !is_wanted(line, names, query))
        continue;
      earliest.emplace(std::move(at), ledger_row(h, line, names, query).cells).first->second.emplace_back(line.by);
      if (earliest.size() > count + 1)
        earliest.erase(std::prev(earliest.end()));
    }
    return true;
  });
  page made;
  for (auto& [at, cells] : earliest)
    if (made.rows.size() < count)
      made.rows.push_back({std::move(cells), at});
    else
      made.next = cursor_of({{}, at});
  return made;
}

page ledger_page(const booking_source& bookings, const event_names& names, const report_query& query,
                 const list_position& from, std::size_t count) {
  page made;
  bookings.each(from.place.booking, [&](std::uint64_t number, const booking_history& h) {
    auto lines = h.ledger();
    for (auto nth = number == from.place.booking ? from.nth : 0; nth < lines.size(); ++nth) {
      if (!is_wanted(lines[nth], names, query))
        continue;
      if (made.rows.size() == count) {
        made.next = cursor_at({{{}, 0, number}, nth});
        return false;
      }
      made.rows.push_back(ledger_row(h, lines[nth], names, query));
    }
    return true;
  });
  return made;
}

// ---- attendees ------------------------------------------------------------------------------------------------------

class attendee_list {
public:
  attendee_list(const booking_source& bookings, const event_names& names, const report_query& query,
                const list_position& from, std::size_t count)
      : bookings_{bookings}, names_{names}, query_{query}, from_{from}, count_{count} {}

  /// Call it for blocks in ascending order.
  void add_block(const domain::placed_block& block) {
    constexpr std::size_t batch_size = 256;
    place_ = domain::place_name(names_.placed(), block);
    for (auto first = std::max(from_.place, booked_place{block.number}); made.next.empty(); ++first.booking) {
      auto batch = bookings_.places(first, batch_size);
      for (const auto& place : batch)
        if (place.block != block.number || !add_place(block, place))
          return;
      if (batch.size() < batch_size)
        return;
      first = batch.back();
    }
  }

  page made;

private:
  /// False: the page is full.
  bool add_place(const domain::placed_block& block, const booked_place& place) {
    if (!history_ || booking_ != place.booking) {
      booking_ = place.booking;
      history_ = bookings_.history(place.booking);
      tickets_ = history_->valid_tickets();
      std::ranges::sort(tickets_, {}, &domain::issued_ticket::key);
    }
    auto serial = place == from_.place ? static_cast<std::uint32_t>(from_.nth) : 0;
    auto next = std::ranges::lower_bound(tickets_, domain::ticket_key{place.block, place.seat, serial}, {},
                                         &domain::issued_ticket::key);
    for (; next != tickets_.end() && next->key.block == place.block && next->key.seat == place.seat; ++next) {
      if (made.rows.size() == count_) {
        made.next = cursor_at({place, next->key.serial});
        return false;
      }
      made.rows.push_back(query_.form == attendee_form::tickets ? ticket_row(block, *history_, *next)
                                                                : student_row(block, *history_));
    }
    return true;
  }

  void add_claims(row& to, const booking_history& h) const {
    for (const auto& claim : query_.claims)
      to.cells.emplace_back(views::value_of_claim(h.contact().claims, claim));
  }

  row student_row(const domain::placed_block& block, const booking_history& h) const {
    row r;
    if (query_.form == attendee_form::class_list_of_series)
      r.cells.emplace_back(names_.id());
    r.cells.insert(r.cells.end(), {block.id, place_, user_of(h), views::shown_name(h.contact())});
    add_claims(r, h);
    r.cells.insert(r.cells.end(), {h.contact().email, names_.time(h.booked_at())});
    return r;
  }

  row ticket_row(const domain::placed_block& block, const booking_history& h,
                 const domain::issued_ticket& ticket) const {
    static const domain::placed_seat no_seat;
    const auto& seat = ticket.key.seat < block.seats.size() ? block.seats[ticket.key.seat] : no_seat;
    auto item = std::ranges::find_if(h.items(), [&](const domain::line_item& i) {
      return i.block == block.number && i.seat == ticket.key.seat && i.type == ticket.ticket_type;
    });
    row r{{names_.id(), names_.starts(), block.id, place_, seat.row, seat.number, seat.id,
           item == h.items().end() ? std::string{} : names_.category(item->category),
           names_.ticket_type(ticket.ticket_type)}};
    add_buyer(r, h);
    r.cells.insert(r.cells.end(),
                   {std::string{h.payment()}, names_.time(h.booked_at()), std::int64_t{ticket.used ? 1 : 0},
                    ticket.used ? names_.time(ticket.used->at) : std::string{}});
    add_claims(r, h);
    return r;
  }

  const booking_source& bookings_;
  const event_names& names_;
  const report_query& query_;
  list_position from_;
  std::size_t count_;
  std::string place_; // of the current block
  // The booking that was read last, since its seats are mostly side by side.
  std::uint64_t booking_ = 0;
  std::optional<booking_history> history_;
  std::vector<domain::issued_ticket> tickets_;
};

} // namespace

result<page> event_report(const booking_source& bookings, const domain::placed_event& event, const report_query& query,
                          std::string_view cursor, std::size_t count, const bookings::event_filter& needs_payments) {
  event_names names{event};
  if (query.kind == report_kind::sales)
    return sales_page(bookings, names, query);
  if (query.kind == report_kind::ledger && !std::ranges::includes(query.tax_rates, event.tax_rates))
    return error{errc::node_not_ready, "the event has a tax rate that this node does not know yet; try again"};
  count = std::min(count, rows_max);
  if (query.is_by_time)
    return ledger_page_by_time(bookings, names, query, cursor, count);
  auto from = position_in(cursor);
  if (!from)
    return bad_cursor();
  if (query.kind == report_kind::refunds)
    return refunds_page(bookings, names, query.with_items, *from, count);
  if (query.kind == report_kind::drops)
    return drops_page(bookings, names, query.area, *from, count);
  if (query.kind == report_kind::open)
    return open_page(bookings, names, *from, count, needs_payments);
  if (query.kind == report_kind::ledger)
    return ledger_page(bookings, names, query, *from, count);
  attendee_list list{bookings, names, query, *from, count};
  auto wanted = domain::blocks_named(event, query.area);
  domain::stock_layout layout{event};
  for (const auto& block : event.blocks)
    if (block.number >= from->place.block &&
        (query.area.empty() ? !layout.is_extra(block.number) : std::ranges::binary_search(wanted, block.number)))
      list.add_block(block);
  return std::move(list.made);
}

} // namespace sluice::reports
