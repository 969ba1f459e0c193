// The records of an event's checkpoint that differ from its state in memory.
#pragma once

#include "domain/event/event.hpp"
#include "formats/codec/reply.hpp"

#include <map>

namespace sluice::codec {

/// As EventHead has it: the state of the event's components, and its waiting room's counters.
template <class Head, class Counters>
struct written_head {
  Head head;
  Counters count;

  static void fields(auto& m, auto& f) {
    auto& h = m.head;
    auto& schedule = h.schedule;
    auto& sales = h.sales;
    auto& payments = h.payments;
    auto& terms = h.blocks.terms;
    f.fixed(2, h.placement.index_seed)(3, schedule.opened_by_hand)(4, schedule.closed_by_hand)(5, schedule.paused);
    f(6, h.blocks.is_open)(7, schedule.text)(8, h.stock.blocks)(9, sales.sold)
        .zigzag(10, sales.revenue)(11, sales.last_sale);
    f(12, h.ranking.sequence)(13, h.ranking.acknowledged)(14, h.ranking.is_changed).zigzag(15, payments.charges_open);
    f.unless(domain::request_memory{}, 16, h.requests)(17, schedule.draining);
    f(18, terms.currency)(19, terms.limit_per_user);
    domain::waiting_room::counters::fields(m.count, f);
    f(33, sales.purchases)(34, sales.purchased);
    domain::raffle_state::fields(h.raffle.progress, f, 35);
    f(41, h.queue.order_statement)(42, m.count.turns)(43, m.count.cap);
    f(44, m.count.suspended.waiting)(45, m.count.suspended.visits)(46, m.count.restarted);
    f.zigzag(60, payments.charges_resting)(61, payments.payments_stuck)(62, sales.opened)(63, sales.sold_out);
    f.unless(domain::mismatches{}, 64, h.guard.found).unless(domain::warmth{}, 65, h.guard.warm);
    f(66, terms.payment)(67, terms.cancelled)(68, payments.checkouts_open)(69, payments.checkouts_total);
    f(70, payments.refunds_failed)(71, payments.money_owed)(72, h.cancellation)(73, h.owners.restored);
    f(74, h.queue.counts_seekers)(75, h.raffle.was_closed)(76, h.announcement);
    f(100, terms.routed)(101, h.routing);
    f.unless(domain::waiting_lists{}, 120, h.waitlists.lists)(121, h.waitlists.seats_counted_in);
    f(122, h.cancelled_areas);
    f(140, h.seats.is_tracking)(141, h.seats.free);
    f(160, sales.checked_in);
    f(225, h.retention).unless(domain::owner_index{}, 240, h.owners.index);
    f.unless(domain::holder_messenger::stored{}, 241, h.messages);
    f(242, payments.payouts_due)(243, payments.payout_amount)(244, payments.rebookings_failed);
    f(245, schedule.phase_id)(246, schedule.is_clearing)(247, h.raffle.past)(248, h.raffle.last_before_phase);
    f(249, h.stock.reserved)(250, h.waitlists.last_share_end)(251, h.waitlists.next_share_end);
    f.unless(domain::client_table::stored{}, 252, h.clients)(253, m.count.overflow_admitted);
    f.unless(domain::open_money{}, 254, payments.open)(255, h.queue.draw)(256, h.raffle.lots);
    f.unless(domain::booking_recount::stored{}, 257, h.recount)(258, sales.test_revenue);
    f.unless(domain::spare_stock::stored{}, 259, h.queue.spare);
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
