// The words of notices, in one language and in the `wording` of an event.
#pragma once

#include "formats/tickets/document_words.hpp"

#include <string>
#include <string_view>

namespace sluice::delivery {

struct notice_phrase {
  std::string_view subject;
  std::string_view text;
};

struct notice_wording {
  notice_phrase called, confirmed, failed, timed_out, abandoned, refunded, cancelled;
  notice_phrase refunded_by_hand, amount_refunded, seats_refunded, seats_cancelled, refund_failed, cancelled_unrefunded;
  notice_phrase refund_checked, invoice_reduced;
  notice_phrase event_cancelled, event_refunded, event_unbooked;
  notice_phrase postponed, brought_forward, rescheduled, relocated, sale_postponed, sale_rescheduled;
  notice_phrase resent, exchanged, rebooked, offered, area_cancelled, area_refunded, areas_moved, message;
  notice_phrase credits_changed, awaited_changed, awaited_cancelled, list_closed, awaited_event_cancelled;
  notice_phrase passed_over, offer_withdrawn, selection_left;
  std::string_view others_valid, dependant, reason, for_clash, for_credits, for_limit, for_eligibility, for_requirement,
      for_demand, for_other_cause;
  std::string_view exchange_paused, times, credits, previous_credits, list_link;
  std::string_view refund_waits, due, invoiced, reissued, booking_link, tickets_link, offer_link, accept_before;
  std::string_view booking_stays, place_stays, admitted_again, stays_checked_in, previous_start, previous_venue,
      sale_opens;
  std::string_view begins, was_planned, enter_before, seats, cancelled_seats, items, cancelled_items, amount, refund,
      booking, fee;
  std::string_view new_times, previous_times, no_times, clash, clash_advice, took, gave;
  tickets::document_words format;

  /// "Mon 09:00-10:15".
  std::string slot(const domain::time_slot& slot) const;
};

// The event must outlive these.
notice_wording wording_in(const domain::placed_event& event, const std::string& language);
tickets::document_words mail_words(const domain::placed_event& event, const std::vector<std::string>& languages);

} // namespace sluice::delivery
