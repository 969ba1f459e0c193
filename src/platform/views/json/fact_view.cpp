#include "platform/views/json/fact_view.hpp"

#include "base/core/overloaded.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "domain/model/definition/credits.hpp"
#include "domain/model/payment/refund_messages.hpp"
#include "domain/model/queue/lot_table.hpp"
#include "platform/views/json/exchange_view.hpp"
#include "platform/views/json/item_view.hpp"
#include "platform/views/json/ticket_names.hpp"
#include "platform/views/json/views.hpp"

#include <algorithm>

namespace sluice::views {

namespace {

constexpr std::string_view fact_types[] = {"event.changed",
                                           "event.rescheduled",
                                           "event.message",
                                           "event.moved",
                                           "cluster.changed",
                                           "ticket.joined",
                                           "ticket.admitted",
                                           "ticket.called",
                                           "ticket.claimed",
                                           "ticket.ended",
                                           "ticket.presence",
                                           "ticket.kept",
                                           "ticket.renewed",
                                           "order.drawn",
                                           "order.stated",
                                           "stock.defined",
                                           "stock.named",
                                           "stock.withheld",
                                           "stock.released",
                                           "rules.defined",
                                           "hold.made",
                                           "hold.itemized",
                                           "hold.released",
                                           "hold.lapsed",
                                           "hold.pinned",
                                           "hold.confirmed",
                                           "hold.returned",
                                           "hold.unpinned",
                                           "payment.step",
                                           "reservation.paying",
                                           "reservation.confirmed",
                                           "reservation.failed",
                                           "reservation.cancelled",
                                           "reservation.refund_pending",
                                           "reservation.refunded",
                                           "reservation.stuck",
                                           "reservation.refund_failed",
                                           "reservation.assigned",
                                           "reservation.rebooked",
                                           "reservation.rebooking_failed",
                                           "reservation.rebooking_resolved",
                                           "reservation.resent",
                                           "checkin.admitted",
                                           "checkin.undone",
                                           "group.granted",
                                           "group.revoked",
                                           "selection.booked",
                                           "reservation.exchanged",
                                           "hold.exchanged",
                                           "waitlist.joined",
                                           "waitlist.skipped",
                                           "waitlist.edited",
                                           "waitlist.changed",
                                           "waitlist.offered",
                                           "waitlist.accepted",
                                           "waitlist.exchanged",
                                           "waitlist.declined",
                                           "waitlist.expired",
                                           "waitlist.left",
                                           "waitlist.removed",
                                           "waitlist.closed",
                                           "payment.redirected",
                                           "payment.rejected",
                                           "payment.received",
                                           "payment.reversed",
                                           "payment.adjusted",
                                           "payment.disputed",
                                           "payment.dispute_inquiry",
                                           "payment.dispute_won",
                                           "payment.dispute_lost",
                                           "refund.pending",
                                           "refund.succeeded",
                                           "refund.failed",
                                           "refund.uncertain",
                                           "refund.resolved",
                                           "refund.owed",
                                           "check.warmed_up",
                                           "check.warm_up_failed",
                                           "check.mismatch",
                                           "check.agreed",
                                           "check.accepted",
                                           "check.repaired",
                                           unreadable_type,
                                           notice_type};

/// For enums that count from 1.
template <class Enum, std::size_t Size>
std::string_view nth_word(Enum value, const std::string_view (&words)[Size]) {
  return words[static_cast<std::size_t>(value) - 1];
}

bool has_seat(const plan_view& plan, block_number block, seat_index seat) {
  return plan.has(block) && seat < plan.block(block).seats.size();
}

void write_provider_ids(json::json_writer& w, const domain::provider_ref& ref) {
  if (!ref.checkout.empty())
    w.field("providerCheckoutId", ref.checkout);
  if (!ref.payment.empty())
    w.field("providerPaymentId", ref.payment);
}

struct data_writer {
  json::json_writer& w;
  const plan_view* plan;

  void optional(std::string_view name, const std::string& text) const {
    if (!text.empty())
      w.field(name, text);
  }

  void tickets(std::string_view name, const std::vector<ticket_number>& all) const {
    w.key(name).begin_array();
    for (auto t : all)
      w.number(t.value);
    w.end_array();
  }

  void block(block_number number) const {
    w.field("blockNumber", number.value);
    if (plan != nullptr && plan->has(number))
      w.field("block", plan->block(number).id);
  }

  void operator()(const domain::event_changed& f) const {
    w.field("what", f.what).field("usersPerMinute", f.users_per_minute).field("maxActiveUsers", f.max_active_users);
    optional("by", f.by);
    optional("detail", f.detail);
  }

  void operator()(const domain::cluster_changed& f) const {
    w.field("what", f.what);
    optional("subject", f.subject);
    optional("by", f.by);
    optional("detail", f.detail);
  }

  void operator()(const domain::user_joined& f) const {
    w.field("ticketNumber", f.ticket.value).field("userId", f.user).field("lane", f.lane);
    if (!f.groups.empty())
      write_buyer_groups(w, f.groups);
    if (f.party.empty())
      return;
    w.key("party").begin_array();
    for (const auto& other : f.party)
      w.string(other);
    w.end_array();
  }

  void operator()(const domain::users_admitted& f) const { tickets("ticketNumbers", f.tickets); }

  void operator()(const domain::visits_renewed& f) const { tickets("ticketNumbers", f.tickets); }

  void operator()(const domain::turn_claimed& f) const { w.field("ticketNumber", f.ticket.value); }

  void operator()(const domain::order_stated& f) const { w.field("statement", f.statement); }

  void operator()(const domain::user_called& f) const {
    w.field("ticketNumber", f.ticket.value).field("userId", f.user).field("claimBefore", json::to_text(f.claim_before));
  }

  void operator()(const domain::user_rescheduled& f) const {
    const auto& c = f.change;
    w.field("userId", f.user).field("startsAt", json::to_text(c.starts_at));
    w.field("previousStartsAt", json::to_text(c.starts_before));
    if (c.opens_at)
      w.field("opensAt", json::to_text(*c.opens_at));
    if (c.opens_before)
      w.field("previousOpensAt", json::to_text(*c.opens_before));
    optional("venue", c.venue);
    optional("previousVenue", c.venue_before);
    if (f.ticket)
      w.field("ticketNumber", f.ticket.value);
    if (f.reservation)
      w.field("reservationId", to_text(*f.reservation));
  }

  void operator()(const domain::holder_messaged& f) const {
    w.field("userId", buyer_of(f.user)).field("reservationId", to_text(f.reservation)).field("number", f.number);
    w.field("subject", f.subject).field("text", f.text);
  }

  void operator()(const domain::areas_moved& f) const {
    w.field("userId", buyer_of(f.user)).field("reservationId", to_text(f.reservation)).key("areas").begin_array();
    for (const auto& move : f.moves) {
      w.begin_object();
      block(move.block);
      if (move.credits_before)
        w.key("creditsBefore").raw(domain::credits_text(*move.credits_before, domain::credit_decimals_max));
      w.key("slotsBefore").begin_array();
      for (const auto& slot : move.before)
        w.string(text_of(slot));
      w.end_array().end_object();
    }
    w.end_array();
  }

  void operator()(const domain::awaited_area_changed& f) const {
    w.field("entryId", f.entry.value).field("userId", f.user).field("exchangePaused", f.pauses_exchange);
    if (plan != nullptr && plan->has(f.area))
      w.field("area", plan->block(f.area).id);
  }

  void operator()(const domain::group_grant_changed& f) const {
    w.field("userId", f.user).field("by", f.by);
    write_buyer_groups(w, {f.group});
  }

  void operator()(const domain::ticket_ended& f) const {
    w.field("ticketNumber", f.ticket.value).field("state", word_of(f.state));
  }

  void operator()(const domain::presence_changed& f) const {
    tickets("away", f.away);
    tickets("back", f.back);
  }

  void operator()(const domain::turns_kept& f) const {
    tickets("missed", f.missed);
    tickets("back", f.back);
    tickets("readmitted", f.readmitted);
  }

  void operator()(const domain::places_drawn& f) const {
    w.field("seed", f.seed).field("root", f.root).field("value", f.value).field("entrants", f.entrants.value);
    if (!f.phase_id.empty())
      w.field("salePhase", f.phase_id);
    tickets("ticketNumbers", order_of(f));
  }

  void operator()(const domain::stock_defined& f) const {
    block(f.block);
    w.field("capacity", f.capacity).field("blocked", f.blocked);
  }

  void operator()(const domain::seats_named& f) const {
    w.field("blockNumber", f.block.value).field("block", f.id).key("names").begin_array();
    for (const auto& s : f.seats)
      w.begin_object()
          .field("index", s.seat)
          .field("id", s.id)
          .field("row", s.row)
          .field("number", s.number)
          .end_object();
    w.end_array();
  }

  void operator()(const domain::off_sale_changed& f) const {
    w.key("seatIds").begin_array();
    for (const auto& seat : f.seats)
      w.string(seat);
    w.end_array();
    if (!f.places.empty()) {
      w.key("places").begin_array();
      for (const auto& [area, quantity] : f.places)
        w.begin_object().field("area", area).field("quantity", quantity).end_object();
      w.end_array();
    }
    optional("by", f.by);
  }

  void operator()(const domain::stock_moved& f) const {
    w.field("holdId", to_text(f.hold));
    block(f.block);
    w.field("quantity", f.quantity + f.seats.size()).key("seatIndexes").begin_array();
    for (auto seat : f.seats)
      w.number(seat);
    w.end_array();
    if (plan == nullptr)
      return;
    w.key("seatIds").begin_array();
    for (auto seat : f.seats)
      if (has_seat(*plan, f.block, seat))
        w.string(plan->block(f.block).seats[seat].id);
    w.end_array();
  }

  void operator()(const domain::items_held& f) const { write_items_held(w, plan, f); }

  void operator()(const domain::rules_defined& f) const { write_rule_set(w, f.rules); }

  void operator()(const domain::reservation_moved& f) const {
    w.field("reservationId", to_text(f.reservation)).field("holdId", to_text(f.hold));
    w.field("userId", buyer_of(f.user));
    w.field("state", word_of(f.state)).field("count", f.seats).field("amount", f.amount);
    optional("currency", f.currency.empty() && plan != nullptr ? plan->definition().currency : f.currency);
    optional("reason", f.reason);
    if (plan != nullptr && !f.parts.empty())
      write_parts(w, *plan, f.parts);
    write_payment_fields(w, f);
  }

  void operator()(const domain::refund_moved& f) const {
    const auto& r = f.refund;
    w.field("refundId", domain::refund_id(f.reservation, r)).field("reservationId", to_text(f.reservation));
    w.field("userId", buyer_of(f.user)).field("state", word_of(r.state));
    w.field("source", word_of(r.source)).field("amount", r.amount).field("currency", f.currency);
    std::uint32_t count = 0;
    for (const auto& part : r.parts)
      count += part.count();
    w.field("count", count).field("new", f.is_new).field("reservationCancelled", f.cancels);
    if (r.replaced_by != 0)
      w.field("replacedBy", domain::replacement_id(f.reservation, r));
    if (r.rebooked_to)
      w.field("rebookedTo", to_text(*r.rebooked_to));
    write_other_amounts(w, r);
    optional("reason", r.reason);
    optional("by", r.by);
    optional("failure", r.failure);
    optional("providerId", r.provider_id);
    optional("resolvedBy", f.by);
    optional("resolution", f.note);
    if (plan != nullptr && !r.parts.empty())
      write_parts(w, *plan, r.parts);
  }

  void operator()(const domain::items_exchanged& f) const { write_exchange_fields(w, plan, f); }

  void operator()(const domain::waiting_entry_moved& f) const { write_entry_fields(w, plan, f); }

  void operator()(const domain::payment_noted& f) const {
    w.field("reservationId", to_text(f.reservation)).field("userId", buyer_of(f.user));
    optional("detail", f.detail);
    optional("by", f.by);
    if (f.amount != 0)
      w.field("amount", f.amount);
    if (f.received_as)
      w.field("paidBy", word_of(*f.received_as));
    if (f.paid_at != wall_time{})
      w.field("paidAt", json::to_text(f.paid_at));
    if (f.replaces)
      w.field("replaces", to_text(*f.replaces));
    write_provider_ids(w, f.ref);
  }

  void operator()(const domain::payment_stepped& f) const {
    w.field("reservationId", to_text(f.reservation)).field("step", step_word(f.step)).field("attempt", f.attempt);
    w.field("outcome", nth_word(f.outcome, {"DONE", "REFUSED", "UNKNOWN"}));
    optional("reason", f.reason);
  }

  void operator()(const domain::ticket_scanned& f) const {
    w.field("reservationId", to_text(f.reservation)).field("userId", buyer_of(f.user));
    write_ticket_names(w, plan, f.reservation, f.ticket, f.ticket_type);
    w.field("scanId", f.scan_id).field("by", f.by);
  }

  void operator()(const domain::tickets_requested& f) const {
    w.field("reservationId", to_text(f.reservation)).field("userId", buyer_of(f.user));
    optional("by", f.by);
    if (f.is_reissue)
      w.field("reissued", true);
  }

  void operator()(const domain::contact_noted&) const {} // never shown

  void operator()(const domain::selection_saved&) const {} // likewise

  void operator()(const domain::identity_noted&) const {} // likewise

  void operator()(const domain::selection_booked& f) const {
    w.field("userId", f.user).field("by", f.by);
    if (f.reservation)
      w.field("reservationId", to_text(*f.reservation));
    w.key("areas").begin_array();
    for (const auto& area : f.areas) {
      w.begin_object().field("area", area.id).field("booked", area.refusal == errc::ok);
      if (area.refusal != errc::ok)
        w.field("reason", code_of(area.refusal));
      w.end_object();
    }
    w.end_array();
  }

  void operator()(const domain::users_erased&) const {} // likewise

  void operator()(const domain::sale_checked& f) const {
    optional("mismatch", f.mismatch);
    optional("detail", f.detail);
    optional("by", f.by);
    if (f.stopped.empty() || plan == nullptr)
      return;
    w.key("stopped").begin_array();
    for (auto number : f.stopped)
      if (plan->has(number))
        w.string(plan->block(number).id);
    w.end_array();
  }
};

} // namespace

std::string_view step_word(domain::charge_step step) {
  return nth_word(step, {"authorise", "capture", "void", "refund", "open", "check"});
}

std::string buyer_of(const std::string& owner) {
  return domain::is_restored_owner(owner) ? std::string{} : owner;
}

void write_payment_fields(json::json_writer& w, const domain::reservation_moved& r) {
  using method = domain::payment_method;
  if (r.method != method::free)
    w.field("method", word_of(r.method));
  if (r.box_office)
    write_box_office(w, *r.box_office, detail_level::operators);
  if (r.method == method::card || r.method == method::redirect)
    w.field("account", r.account.name.empty() ? "default" : r.account.name);
  if (r.account.mode != domain::account_mode::unknown)
    w.field("mode", word_of(r.account.mode));
  write_provider_ids(w, r.ref);
  if (!r.order_id.empty())
    w.field("orderId", r.order_id);
  if (r.restored || r.reason == "RESTORED") // below feature level 5, only the reason says so
    w.field("restored", true);
}

std::string type_of(const domain::fact& f) {
  return std::visit<std::string>(
      overloaded{
          [](const domain::event_changed&) { return "event.changed"; },
          [](const domain::cluster_changed&) { return "cluster.changed"; },
          [](const domain::user_joined&) { return "ticket.joined"; },
          [](const domain::users_admitted&) { return "ticket.admitted"; },
          [](const domain::user_called&) { return "ticket.called"; },
          [](const domain::user_rescheduled&) { return "event.rescheduled"; },
          [](const domain::holder_messaged&) { return "event.message"; },
          [](const domain::areas_moved&) { return "event.moved"; },
          [](const domain::awaited_area_changed&) { return "waitlist.changed"; },
          [](const domain::turn_claimed&) { return "ticket.claimed"; },
          [](const domain::ticket_ended&) { return "ticket.ended"; },
          [](const domain::presence_changed&) { return "ticket.presence"; },
          [](const domain::turns_kept&) { return "ticket.kept"; },
          [](const domain::visits_renewed&) { return "ticket.renewed"; },
          [](const domain::places_drawn&) { return "order.drawn"; },
          [](const domain::order_stated&) { return "order.stated"; },
          [](const domain::stock_defined&) { return "stock.defined"; },
          [](const domain::seats_named&) { return "stock.named"; },
          [](const domain::off_sale_changed& m) { return m.off_sale ? "stock.withheld" : "stock.released"; },
          [](const domain::items_held&) { return "hold.itemized"; },
          [](const domain::rules_defined&) { return "rules.defined"; },
          [](const domain::items_exchanged& m) { return m.reservation ? "reservation.exchanged" : "hold.exchanged"; },
          [](const domain::waiting_entry_moved& m) { return record_type_of(m); },
          [](const domain::payment_stepped&) { return "payment.step"; },
          [](const domain::refund_moved& m) { return "refund." + ascii_lower_case(word_of(m.refund.state)); },
          [](const domain::payment_noted& m) { return m.type(); },
          [](const domain::ticket_scanned& m) { return m.undone ? "checkin.undone" : "checkin.admitted"; },
          [](const domain::tickets_requested&) { return "reservation.resent"; },
          [](const domain::contact_noted&) { return "contact.noted"; },
          [](const domain::selection_saved&) { return "selection.saved"; },
          [](const domain::selection_booked&) { return "selection.booked"; },
          [](const domain::identity_noted&) { return "identity.noted"; },
          [](const domain::group_grant_changed& m) { return m.is_granted ? "group.granted" : "group.revoked"; },
          [](const domain::users_erased&) { return "users.erased"; },
          [](const domain::sale_checked& m) { return "check." + m.what; },
          [](const domain::reservation_moved& m) { return "reservation." + ascii_lower_case(word_of(m.state)); },
          [](const domain::stock_moved& m) {
            return "hold." + std::string{nth_word(m.move, {"made", "released", "lapsed", "pinned", "confirmed",
                                                           "returned", "unpinned"})};
          },
      },
      f);
}

bool names_type(std::string_view word, std::string_view type) {
  return word == type || word == type.substr(0, type.find('.'));
}

std::string complaint_about_types(const std::vector<std::string>& words) {
  for (const auto& word : words) {
    if (std::any_of(std::begin(fact_types), std::end(fact_types), [&](auto type) { return names_type(word, type); }))
      continue;
    std::string text = "is not a record type; these exist, and their first word selects a group:";
    for (auto type : fact_types)
      (text += ' ') += type;
    return text;
  }
  return {};
}

bool can_name(const plan_view& plan, const domain::fact& f) {
  if (const auto* defined = std::get_if<domain::stock_defined>(&f))
    return plan.has(defined->block);
  const auto* moved = std::get_if<domain::stock_moved>(&f); // a reservation comes behind its hold
  return moved == nullptr ||
         (plan.has(moved->block) && std::all_of(moved->seats.begin(), moved->seats.end(),
                                                [&](auto s) { return has_seat(plan, moved->block, s); }));
}

void write_fact_data(json::json_writer& w, const domain::fact& f, const plan_view* plan) {
  std::visit(data_writer{w, plan}, f);
}

} // namespace sluice::views
