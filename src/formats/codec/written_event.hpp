// The records of an event's checkpoint that differ from its state in memory.
#pragma once

#include "domain/event/event.hpp"
#include "formats/codec/reply.hpp"

#include <map>

namespace sluice::codec {

/// As EventHead has it: the event's own state and its waiting room's counters.
template <class Head, class Counters>
struct written_head {
  Head head;
  Counters count;

  static void fields(auto& m, auto& f) {
    auto& h = m.head;
    f.fixed(2, h.index_seed)(3, h.opened_by_hand)(4, h.closed_by_hand)(5, h.paused)(6, h.window_told_open)(7, h.text);
    f(8, h.stock)(9, h.sold).zigzag(10, h.revenue)(11, h.last_sale)(12, h.count_sequence)(13, h.count_received);
    f(14, h.count_changed).zigzag(15, h.charges_open).unless(domain::request_memory{}, 16, h.requests)(17, h.draining);
    f(18, h.terms_told.currency)(19, h.terms_told.limit_per_user);
    domain::waiting_room::counters::fields(m.count, f);
    f(33, h.purchases)(34, h.purchased);
    domain::raffle_state::fields(h.raffle, f, 35);
    f(41, h.order_statement)(42, m.count.turns)(43, m.count.cap);
    f(44, m.count.suspended.waiting)(45, m.count.suspended.visits)(46, m.count.restarted);
    f.zigzag(60, h.charges_resting)(61, h.payments_stuck)(62, h.opened)(63, h.sold_out);
    f.unless(domain::mismatches{}, 64, h.found).unless(domain::warmth{}, 65, h.warm);
    f(66, h.terms_told.payment)(67, h.terms_told.cancelled)(68, h.checkouts_open)(69, h.checkouts_total);
    f(70, h.refunds_failed)(71, h.money_owed)(72, h.cancellation)(73, h.restored);
    f(74, h.counts_seekers)(75, h.raffle_was_closed)(76, h.announcement);
    f(100, h.terms_told.routed)(101, h.types_taken);
    f.unless(domain::waiting_lists{}, 120, h.lists)(121, h.seats_counted_in)(122, h.area_cancellation);
    f(140, h.tracks_seats)(141, h.free_seats);
    f(160, h.checked_in);
    f(225, h.retention).unless(domain::owner_index{}, 240, h.owners);
  }
};

struct written_visits {
  std::map<ticket_number, domain::visit> visits;
  std::map<ticket_number, domain::absences::absence> absent;
  std::map<ticket_number, domain::parties::party> parties;
  std::map<ticket_number, domain::lanes::place> lanes;

  static void fields(auto& m, auto& f) { f(1, m.visits)(2, m.absent)(3, m.parties)(4, m.lanes); }

  bool empty() const { return visits.empty() && absent.empty() && parties.empty() && lanes.empty(); }
};

} // namespace sluice::codec
