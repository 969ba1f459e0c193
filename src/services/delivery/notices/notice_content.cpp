#include "services/delivery/notices/notice_content.hpp"

#include "domain/model/payment/dispute_failures.hpp"
#include "domain/model/payment/refund_messages.hpp"

#include <algorithm>

namespace sluice::delivery {

namespace {

notice_cause cause_of(domain::refund_source source, std::int64_t amount) {
  if (source != domain::refund_source::buyer)
    return notice_cause::organiser;
  return amount > 0 ? notice_cause::payment : notice_cause::buyer;
}

/// The original booking of moved value tells only of the money: the buyer may still have tickets.
void word_if_forwarded(notice_content& told, const domain::refund_record& refund) {
  if (refund.forwarded_from.empty())
    return;
  bool pays = refund.amount > 0 && !told.is_from_box_office && !domain::is_settled_by_dispute(refund.failure);
  told.phrase = pays ? &notice_wording::amount_refunded : nullptr;
  told.parts = {};
}

notice_content content_of(const domain::user_called& f) {
  return {&notice_wording::called, f.user, nullptr, f.claim_before};
}

notice_content content_of(const domain::reservation_moved& f) {
  using state = domain::reservation_state;
  notice_content told{nullptr, f.user, &f.reservation, {}, f.parts, f.amount, f.currency};
  told.is_from_box_office = f.box_office.has_value();
  told.is_dependant = f.refund && f.refund->is_dependant;
  if (f.state == state::confirmed) {
    told.phrase = &notice_wording::confirmed;
    told.is_invoiced = f.box_office && f.box_office->paid_by == domain::tender::invoice && f.box_office->is_unpaid;
    told.has_tickets = true;
    told.receipt = 0;
    told.cause = f.box_office || f.is_from_selection ? notice_cause::organiser
                 : f.amount > 0                      ? notice_cause::payment
                                                     : notice_cause::buyer;
  } else if (f.state == state::failed) {
    told.is_booked = false;
    told.phrase = f.reason == "PAYMENT_TIMED_OUT"   ? &notice_wording::timed_out
                  : f.reason == "PAYMENT_ABANDONED" ? &notice_wording::abandoned
                  : f.reason == "EVENT_CANCELLED"   ? &notice_wording::event_unbooked
                                                    : &notice_wording::failed;
  } else if (f.state == state::refunded || f.state == state::cancelled) {
    const auto& refund = f.refund;
    // This refund's first record had the notice, unless an operator has paid it in another way.
    if (refund && (refund->payout ||
                   (refund->source == domain::refund_source::event && refund->state != domain::refund_state::resolved)))
      return {};
    told.amount = refund ? refund->amount : f.amount;
    told.receipt = refund ? std::optional{refund->number} : std::nullopt;
    told.cause = cause_of(refund ? refund->source : domain::refund_source::buyer, told.amount);
    told.phrase = refund && refund->rebooked_to ? &notice_wording::rebooked
                  : told.amount > 0             ? &notice_wording::refunded
                                                : &notice_wording::cancelled;
    if (refund)
      word_if_forwarded(told, *refund);
  }
  return told;
}

/// The refund of a whole cancellation is told with the reservation's last state, except when the event is cancelled or the
/// money waits at the box office.
notice_content content_of(const domain::refund_moved& f) {
  const auto& r = f.refund;
  // A booking between two moves only passes the refund on, and a lost dispute has paid it already.
  bool pays_nothing = !r.forwarded_from.empty() && (f.is_by_hand || (f.is_new && r.is_owed()));
  // The cancellation of the booking that the value had moved to has told of it.
  bool is_told = !r.forwarded_from.empty() && r.source == domain::refund_source::event && !r.is_owed();
  is_told = is_told || (r.split_from != 0 && !f.before && !r.is_waiting()); // with the whole refund
  is_told = is_told ||
            (!f.is_new && !f.before && r.assigned > 0 && r.is_owed() && !r.is_waiting()); // the rest of a failed one
  bool is_credit = f.is_new && f.due && r.credited > 0;
  if ((r.amount == 0 && r.parts.empty() && !is_credit) || pays_nothing || is_told ||
      r.state == domain::refund_state::resolved)
    return {};
  notice_content told{nullptr, f.user, &f.reservation, {}, r.parts, r.amount, f.currency, true};
  told.cause = cause_of(r.source, r.amount);
  told.is_from_box_office = f.is_by_hand;
  told.receipt = r.state == domain::refund_state::payout_due || r.is_owed() ? std::nullopt : std::optional{r.number};
  told.is_waiting = r.is_waiting();
  told.is_forwarded = r.is_forwarded;
  told.due = f.due;
  told.is_dependant = r.is_dependant && !r.parts.empty();
  if (f.is_new && r.source == domain::refund_source::event && !r.parts.empty()) {
    told.amount = r.is_owed() && !r.is_waiting() ? 0 : r.amount; // a disputed payment is not refunded
    told.phrase = r.amount > 0 && !r.is_owed() ? &notice_wording::event_refunded : &notice_wording::event_cancelled;
  } else if (r.is_waiting()) {
    told.phrase = r.parts.empty() ? &notice_wording::refund_checked
                  : f.cancels     ? &notice_wording::cancelled
                                  : &notice_wording::seats_cancelled;
  } else if (is_credit &&
             (r.parts.empty() || (f.cancels && *f.due > 0))) { // the cancellation's own notice names no amount
    told.phrase = &notice_wording::invoice_reduced;
  } else if (r.state == domain::refund_state::failed && f.before != r.state) {
    told.phrase = f.cancels ? &notice_wording::cancelled_unrefunded : &notice_wording::refund_failed;
  } else if (!f.before && r.state == domain::refund_state::payout_due && f.cancels && !r.parts.empty()) {
    told.phrase = r.rebooked_to ? &notice_wording::rebooked : &notice_wording::refunded;
  } else if (f.needs_notice && f.before != r.state && !r.payout && r.source != domain::refund_source::event &&
             r.source != domain::refund_source::provider) {
    told.phrase = r.rebooked_to  ? &notice_wording::rebooked
                  : r.amount > 0 ? &notice_wording::refunded
                                 : &notice_wording::cancelled;
    word_if_forwarded(told, r);
  } else if (!f.before && !f.cancels && r.rebooked_to) {
    told.phrase = &notice_wording::rebooked;
  } else if (!f.before && (!f.cancels || r.source == domain::refund_source::event || // a retry
                           r.state == domain::refund_state::payout_due)) {
    told.phrase = r.parts.empty() ? &notice_wording::amount_refunded
                  : r.amount > 0  ? &notice_wording::seats_refunded
                                  : &notice_wording::seats_cancelled;
  }
  return told;
}

notice_content content_of(const domain::user_rescheduled& f) {
  const auto& c = f.change;
  notice_content told{&notice_wording::rescheduled, f.user};
  told.moved = &f;
  told.reservation = f.reservation ? &*f.reservation : nullptr;
  told.has_tickets = f.reservation.has_value();
  if (c.start_moved())
    told.phrase = c.starts_at > c.starts_before ? &notice_wording::postponed : &notice_wording::brought_forward;
  else if (c.venue_moved())
    told.phrase = &notice_wording::relocated;
  else if (c.opening_moved() && f.ticket)
    told.phrase = c.opens_at > c.opens_before ? &notice_wording::sale_postponed : &notice_wording::sale_rescheduled;
  return told;
}

notice_content content_of(const domain::tickets_requested& f) {
  notice_content told{&notice_wording::resent, f.user, &f.reservation, {}, f.parts};
  told.cause = f.by.empty() ? notice_cause::buyer : notice_cause::organiser;
  told.has_tickets = true;
  told.receipt = 0;
  told.is_reissue = f.is_reissue;
  return told;
}

notice_content content_of(const domain::holder_messaged& f) {
  notice_content told{&notice_wording::message, f.user, &f.reservation};
  told.message = &f;
  return told;
}

notice_content content_of(const domain::areas_moved& f) {
  notice_content told{&notice_wording::areas_moved, f.user, &f.reservation};
  told.new_times = &f;
  return told;
}

notice_content content_of(const domain::items_exchanged& f) {
  if (!f.reservation)
    return {};
  notice_content told{&notice_wording::exchanged, f.user, &*f.reservation, {}, f.parts};
  told.cause = cause_of(f.source, 0);
  told.exchange = &f;
  told.has_tickets = true;
  return told;
}

notice_content content_of(const domain::awaited_area_changed& f) {
  return {.phrase = &notice_wording::awaited_changed, .user = f.user, .awaited = &f};
}

notice_content content_of(const domain::waiting_entry_moved& f) {
  if (f.state == domain::waiting_state::closed)
    return {.phrase = f.is_event_cancelled ? &notice_wording::awaited_event_cancelled : &notice_wording::list_closed,
            .user = f.user,
            .closed_list = &f.wish};
  bool lacks_other_place = f.skipped_for == errc::seat_not_available && !f.wish.with.empty();
  if (f.state == domain::waiting_state::waiting && (obstacle_of(f.skipped_for) != nullptr || lacks_other_place))
    return {.phrase = &notice_wording::passed_over, .user = f.user, .cause = notice_cause::buyer, .skipped = &f};
  if (f.state == domain::waiting_state::expired && f.skipped_for != errc::ok)
    return {.phrase = &notice_wording::offer_withdrawn, .user = f.user, .skipped = &f};
  if (f.state != domain::waiting_state::offered || f.skipped_for != errc::ok)
    return {};
  notice_content told{&notice_wording::offered, f.user, nullptr, f.expires, f.parts};
  told.cause = notice_cause::offer;
  return told;
}

/// What was booked has the notice of its reservation.
notice_content content_of(const domain::selection_booked& f) {
  if (std::ranges::all_of(f.areas, [](const auto& area) { return area.refusal == errc::ok; }))
    return {};
  return {.phrase = &notice_wording::selection_left, .user = f.user, .selection = &f};
}

template <class Fact>
notice_content content_of(const Fact&) {
  return {};
}

} // namespace

std::string_view notice_wording::*obstacle_of(errc why) {
  switch (why) {
  case errc::time_clash:
    return &notice_wording::for_clash;
  case errc::credits_exceeded:
    return &notice_wording::for_credits;
  case errc::limit_per_user:
    return &notice_wording::for_limit;
  case errc::not_eligible:
    return &notice_wording::for_eligibility;
  case errc::requirement_missing:
    return &notice_wording::for_requirement;
  default:
    return nullptr;
  }
}

notice_content addressed_content_of(const domain::fact& f) {
  auto told = std::visit(
      [](const auto& m) {
        auto content = content_of(m);
        if constexpr (requires { m.link_generation; })
          content.link_generation = m.link_generation;
        return content;
      },
      f);
  // An operator can send a restored booking to an address without assigning it.
  bool has_no_buyer = domain::is_restored_owner(told.user) && told.phrase != &notice_wording::resent;
  return told.user.empty() || has_no_buyer ? notice_content{} : told;
}

} // namespace sluice::delivery
