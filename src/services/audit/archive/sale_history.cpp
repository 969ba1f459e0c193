#include "services/audit/archive/sale_history.hpp"

#include "base/core/overloaded.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "domain/model/billing/booking_number.hpp"
#include "domain/model/queue/lot_table.hpp"
#include "domain/model/seating/places.hpp"
#include "platform/views/json/claims_view.hpp"
#include "platform/views/json/fact_view.hpp"
#include "platform/views/json/item_view.hpp"
#include "platform/views/json/open_money_view.hpp"
#include "services/audit/archive/moment_finder.hpp"
#include "services/audit/archive/refund_list.hpp"
#include "services/bookings/sale_book.hpp"

#include <algorithm>

#include <strings.h>

namespace sluice::audit {

namespace {

/// A seat or an area. Ids that were made from names in other scripts tell people nothing, so either finds it.
struct named_place {
  const std::string& place;
  const domain::placed_block& block;
  const domain::placed_seat* seat = nullptr;

  const std::string& id() const { return seat != nullptr ? seat->id : block.id; }

  std::string name() const { return seat != nullptr ? place + '-' + seat->row + '-' + seat->number : place; }

  bool is(const std::string& word) const {
    return seat != nullptr ? domain::is_called(word, place, block, *seat) : domain::is_called(word, place, block);
  }
};

std::vector<named_place> places_of(const bookings::booking& b, const views::plan_view& plan) {
  std::vector<named_place> all;
  for (const auto& part : b.last.parts) {
    if (!plan.has(part.block))
      continue;
    const auto& block = plan.block(part.block);
    if (part.area)
      all.push_back({plan.place_name(part.block), block});
    for (const auto& seat : part.seats)
      if (seat.seat < block.seats.size())
        all.push_back({plan.place_name(part.block), block, &block.seats[seat.seat]});
  }
  return all;
}

/// An id goes before a name.
result<const domain::placed_block*> block_called(const views::plan_view& plan, const std::string& word) {
  std::map<std::string, const domain::placed_block*> by_id; // the newest of each
  for (const auto& block : plan.placed().blocks)
    if (domain::is_called(word, plan.place_name(block.number), block))
      by_id[block.id] = &block;
  if (by_id.empty())
    return error{errc::block_unknown, "the event never had a block or area with this id or name"};
  if (by_id.contains(word))
    return by_id[word];
  if (by_id.size() == 1)
    return by_id.begin()->second;
  std::string ids;
  for (const auto& [id, block] : by_id)
    (ids += ids.empty() ? "" : ", ") += id;
  return error{errc::bad_value, "several blocks have this name; take one of their ids: " + ids};
}

domain::contact_noted contact_of(const archive& all, std::uint64_t number) {
  domain::contact_noted latest;
  all.each_record_of(number, [&](std::uint64_t, wall_time, const domain::fact& f) {
    if (const auto* noted = std::get_if<domain::contact_noted>(&f))
      latest = *noted;
    return true;
  });
  return latest;
}

void write_booking(json::json_writer& w, const bookings::booking& b, const views::plan_view& plan,
                   const domain::contact_noted& contact = {}) {
  const auto& r = b.last;
  w.begin_object().field("reservationId", to_text(r.reservation)).field("event", plan.definition().id);
  w.field("bookingNumber", domain::booking_number_of(r.reservation));
  if (auto name = views::shown_name(contact); !name.empty())
    w.field("name", name);
  if (!contact.email.empty())
    w.field("email", contact.email);
  if (!contact.phone.empty())
    w.field("phone", contact.phone);
  w.field("userId", views::buyer_of(r.user))
      .field("state", word_of(r.state))
      .field("count", r.seats)
      .key("places")
      .begin_array();
  auto places = places_of(b, plan);
  for (const auto& p : places)
    w.string(p.id());
  w.end_array().key("placeNames").begin_array();
  for (const auto& p : places)
    w.string(p.name());
  w.end_array();
  bool is_named = std::ranges::all_of(r.parts, [&](const auto& part) { return plan.has(part.block); });
  if (is_named && views::needs_items(plan, r.parts))
    views::write_items(w, plan, r.parts);
  w.field("amount", r.amount).field("currency", r.currency.empty() ? plan.definition().currency : r.currency);
  if (!r.reason.empty())
    w.field("reason", r.reason);
  if (!b.refunds.empty())
    w.field("refundedAmount", b.split().refunded);
  views::write_open_items(w, r.reservation, b.refunds, b.open_items());
  if (r.box_office && r.box_office->is_unpaid && r.box_office->paid_by == domain::tender::invoice)
    w.field("dueAmount", b.split().revenue());
  if (b.dispute != domain::dispute_state::none)
    w.field("dispute", word_of(b.dispute));
  views::write_payment_fields(w, r);
  if (b.step)
    w.field("step", views::step_word(b.step->step)).field("attempts", b.step->attempt);
  w.field("createdAt", json::to_text(b.created)).field("updatedAt", json::to_text(b.changed)).end_object();
}

bool is_word_for(const std::string& word, domain::reservation_state state) {
  return is_known(state) && ::strcasecmp(word.c_str(), std::string{word_of(state)}.c_str()) == 0;
}

bool has_state(const bookings::booking& b, const std::string& word) {
  if (::strcasecmp(word.c_str(), "UNPAID") == 0)
    return std::ranges::count(b.open_items(), domain::open_kind::unpaid, &domain::open_item::kind) > 0;
  return word.empty() || is_word_for(word, b.last.state);
}

bool matches(const bookings::booking& b, const rpc::sale_request& asked) {
  return (asked.user.empty() || asked.user == b.last.user) && has_state(b, asked.state) && b.created >= asked.from &&
         (asked.until == wall_time{} || b.created < asked.until);
}

/// The index also has those who gave the place back, but a list of confirmed reservations is a list of its owners.
bool has_left_place(const bookings::booking& b, const views::plan_view& plan, const rpc::sale_request& asked) {
  return !asked.place.empty() && is_word_for(asked.state, domain::reservation_state::confirmed) &&
         std::ranges::none_of(places_of(b, plan), [&](const named_place& place) { return place.is(asked.place); });
}

/// In whichever blocks the event's files have put it. Empty: in none.
std::optional<archive::numbers> with_place(const archive& all, const views::plan_view& plan, const std::string& word) {
  archive::numbers found;
  bool is_known = false;
  auto add = [&](block_number block, seat_index seat) {
    is_known = true;
    found.merge(all.of_seat(block, seat));
  };
  for (const auto& block : plan.placed().blocks) {
    if (block.area && domain::is_called(word, plan.place_name(block.number), block))
      add(block.number, 0);
    for (seat_index i = 0; i < block.seats.size(); ++i)
      if (domain::is_called(word, plan.place_name(block.number), block, block.seats[i]))
        add(block.number, i);
  }
  return is_known ? std::optional{std::move(found)} : std::nullopt;
}

archive::numbers with_reference(const archive& all, const std::string& word) {
  auto found = all.of_reference(word);
  if (auto id = reservation_id_from(word))
    if (auto number = all.number_of(*id))
      found.insert(*number);
  return found;
}

std::vector<entity_ref> entities_meant(const domain::placed_block* block, const rpc::sale_request& asked) {
  std::vector<entity_ref> all;
  if (block != nullptr)
    all.push_back(entity_ref::of_stock(asked.event, block->number, block->area));
  if (!asked.user.empty())
    all.push_back(entity_ref::of_session(asked.event, asked.user));
  if (all.empty())
    all.push_back(entity_ref::of_event(asked.event));
  return all;
}

/// Line and stock after the facts that it was given.
struct sale_moment {
  struct stock {
    domain::stock_defined defined;
    std::map<hold_id, domain::stock_moved> taken; // the last move of each hold that has something

    /// A booking may return some of its seats or places.
    void take_back(const domain::stock_moved& returned) {
      auto& left = taken[returned.hold];
      left.quantity -= std::min(left.quantity, returned.quantity);
      for (auto seat : returned.seats)
        std::erase(left.seats, seat);
      if (left.quantity == 0 && left.seats.empty())
        taken.erase(returned.hold);
    }
  };

  std::string user; // whose ticket is followed
  ticket_number ticket = {};
  std::vector<domain::ticket_state> tickets = {};
  std::map<block_number, stock> blocks = {};
  domain::event_changed change = {};

  void set(ticket_number t, domain::ticket_state state) {
    tickets.resize(std::max<std::size_t>(tickets.size(), t.value));
    tickets.at(t.value - 1) = state;
  }

  void take(const domain::fact& f) {
    using state = domain::ticket_state;
    using move = domain::stock_move;
    std::visit(overloaded{
                   [&](const domain::event_changed& m) { change = m; },
                   [&](const domain::user_joined& m) {
                     set(m.ticket, state::waiting);
                     ticket = m.user == user ? m.ticket : ticket;
                   },
                   [&](const domain::users_admitted& m) {
                     for (auto t : m.tickets)
                       set(t, state::admitted);
                   },
                   [&](const domain::places_drawn& m) {
                     for (auto former : order_of(m)) {
                       set(former, state::drawn);
                       tickets.push_back(state::waiting);
                       ticket = former == ticket ? ticket_number{static_cast<std::uint32_t>(tickets.size())} : ticket;
                     }
                   },
                   [&](const domain::turn_claimed& m) { set(m.ticket, state::active); },
                   [&](const domain::ticket_ended& m) { set(m.ticket, m.state); },
                   [&](const domain::stock_defined& m) { blocks[m.block].defined = m; },
                   [&](const domain::stock_moved& m) {
                     if (m.move == move::returned)
                       blocks[m.block].take_back(m);
                     else if (m.move == move::released || m.move == move::lapsed)
                       blocks[m.block].taken.erase(m.hold);
                     else
                       blocks[m.block].taken[m.hold] = m;
                   },
                   [](const auto&) {},
               },
               f);
  }

  std::int64_t count(domain::ticket_state state) const { return std::count(tickets.begin(), tickets.end(), state); }
};

void write_stock(json::json_writer& w, const sale_moment::stock& s, const domain::placed_block& block,
                 bool with_holds) {
  std::int64_t held = 0;
  std::int64_t confirmed = 0;
  for (const auto& [hold, m] : s.taken)
    (m.move == domain::stock_move::confirmed ? confirmed : held) += m.quantity + std::ssize(m.seats);
  w.begin_object().field("id", block.id).field("available", s.defined.capacity - held - confirmed - s.defined.blocked);
  w.field("held", held).field("confirmed", confirmed).field("blocked", s.defined.blocked);
  if (with_holds) {
    w.key("holds").begin_array();
    for (const auto& [hold, m] : s.taken) {
      w.begin_object()
          .field("holdId", to_text(hold))
          .field("status", m.move == domain::stock_move::confirmed ? "CONFIRMED" : "HELD");
      w.field("quantity", m.quantity + m.seats.size()).key("seatIds").begin_array();
      for (auto seat : m.seats)
        w.string(block.seats.at(seat).id);
      w.end_array().end_object();
    }
    w.end_array();
  }
  w.end_object();
}

void write_user(json::json_writer& w, const sale_moment& then, const bookings::sale_book& book,
                const views::plan_view& plan) {
  w.key("user").begin_object().field("userId", then.user);
  if (then.ticket)
    w.field("ticketNumber", then.ticket.value).field("state", word_of(then.tickets[then.ticket.value - 1]));
  w.key("reservations").begin_array();
  for (const auto& b : book.all())
    if (b.last.user == then.user)
      write_booking(w, b, plan);
  w.end_array().end_object();
}

} // namespace

result<std::string> search_reservations(const archive& all, const views::plan_view& plan,
                                        const rpc::sale_request& asked) {
  if (asked.lists_refunds)
    return list_refunds(all, plan, asked);
  bool is_a_state = asked.state.empty() || ::strcasecmp(asked.state.c_str(), "UNPAID") == 0;
  for (auto n = static_cast<int>(domain::reservation_state::refund_failed); n > 0; --n)
    is_a_state = is_a_state || is_word_for(asked.state, static_cast<domain::reservation_state>(n));
  if (!is_a_state)
    return error{
        errc::bad_value,
        "state must be PAYING, CONFIRMED, FAILED, CANCELLED, REFUND_PENDING, REFUNDED, REFUND_FAILED or STUCK, or UNPAID for open invoices"};
  std::optional<archive::numbers> among;
  if (!asked.place.empty())
    among = with_place(all, plan, asked.place);
  else if (!asked.user.empty())
    among = all.of_user(asked.user);
  if (!asked.place.empty() && !among)
    return error{errc::seat_unknown,
                 "the event never had a seat or area with this id or name; a seat's name is BLOCK-ROW-NUMBER"};
  if (!asked.reference.empty()) {
    auto named = with_reference(all, asked.reference);
    std::erase_if(named, [&](auto number) { return among && !among->contains(number); });
    among = std::move(named);
  }
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("timeZone", plan.definition().time_zone).key("reservations").begin_array();
  std::vector<std::pair<std::uint64_t, bookings::booking>> page;
  std::optional<std::uint64_t> next;
  all.each(asked.after, among, [&](std::uint64_t number, const bookings::booking& b) {
    if (!matches(b, asked) || has_left_place(b, plan, asked))
      return true;
    if (page.size() == asked.count)
      next = number;
    else
      page.emplace_back(number, b);
    return !next;
  });
  for (const auto& [number, b] : page)
    write_booking(w, b, plan, contact_of(all, number));
  w.end_array();
  if (next)
    w.field("next", *next);
  w.end_object();
  return text;
}

result<std::string> replay_sale(const indexing::event_feed& feed, history_watch& history, const views::plan_view& plan,
                                const rpc::sale_request& asked) {
  const domain::placed_block* block = nullptr;
  if (!asked.place.empty()) {
    auto called = block_called(plan, asked.place);
    if (!called)
      return called.why();
    block = *called;
  }
  sale_moment then{asked.user};
  bookings::sale_book book;
  std::optional<wall_time> earliest;
  log_index version = 0;
  moment_finder moment{asked.until};
  feed.each([&](const indexing::told_fact& f) {
    earliest = std::min(earliest.value_or(f.at), f.at);
    moment.take(f.index, f.at);
  });
  auto last = moment.found();
  feed.each_after(0, [&](const indexing::told_fact& f) {
    if (f.index <= last && f.what) {
      version = f.index;
      then.take(*f.what);
      book.take(f.at, *f.what);
    }
    return f.index <= last;
  });
  auto first = json::to_text(earliest.value_or(asked.until));
  if (version == 0)
    return error{errc::bad_value,
                 "the event did not exist yet at " + json::to_text(asked.until) + "; its earliest moment is " + first};
  auto past = asked.with_state ? history.entities_at(plan, entities_meant(block, asked), asked.until) : past_entities{};
  if (!past)
    return past.why();
  using state = domain::ticket_state;
  std::string text;
  json::json_writer w{text};
  w.begin_object()
      .field("event", plan.definition().id)
      .field("at", json::to_text(asked.until))
      .field("timeZone", plan.definition().time_zone)
      .field("earliest", json::to_text(std::max(*earliest, past->earliest)));
  w.field("version", version)
      .field("lastChange", then.change.what)
      .field("usersPerMinute", then.change.users_per_minute);
  w.field("lastTicket", then.tickets.size()).field("waitingUsers", then.count(state::waiting));
  w.field("activeUsers", then.count(state::admitted) + then.count(state::active));
  w.field("sold", book.sold)
      .field("revenue", book.revenue)
      .field("currency", plan.definition().currency)
      .key("blocks")
      .begin_array();
  for (const auto& [number, stock] : then.blocks)
    if (block == nullptr || plan.block(number).id == block->id)
      write_stock(w, stock, plan.block(number), !asked.place.empty());
  w.end_array();
  if (!asked.user.empty())
    write_user(w, then, book, plan);
  if (asked.with_state) {
    w.key("entities").begin_object();
    for (const auto& [of, json] : past->states)
      w.key(name_of(of.kind)).raw(json);
    w.end_object();
  }
  w.end_object();
  return text;
}

} // namespace sluice::audit
