#include "services/delivery/notices/notice_wording.hpp"

#include "base/i18n/language.hpp"

namespace sluice::delivery {

using i18n::msg;

tickets::document_words mail_words(const domain::placed_event& event, const std::vector<std::string>& languages) {
  return {event, languages, event.definition.wording == domain::wording_style::courses ? "courses" : ""};
}

notice_wording wording_in(const domain::placed_event& event, const std::string& language) {
  auto format = mail_words(event, {language});
  auto t = [&format](const i18n::message& m) { return format.first().text(m); };
  return {
      .called = {t(msg("mail", "It is your turn")),
                 t(msg("It is your turn. Go back to the page on which you waited."))},
      .confirmed = {t(msg("mail", "Your booking is confirmed")),
                    t(msg("Thank you for your booking. Here are the details."))},
      .failed =
          {t(msg("Your payment did not go through")),
           t(msg(
               "This payment did not go through, and booked nothing. If your bank shows the amount, you will get it back."))},
      .timed_out =
          {t(msg("Your time to pay has run out")),
           t(msg(
               "The payment was not completed in time, so nothing was booked. If your bank shows the amount, you will get it back."))},
      .abandoned =
          {t(msg("Your payment was cancelled")),
           t(msg(
               "This payment was cancelled, and booked nothing. If your bank shows the amount, you will get it back."))},
      .refunded = {t(msg("Your booking is refunded")),
                   t(msg("Your booking is cancelled and refunded. Your bank may take a few days to show the money."))},
      .cancelled = {t(msg("mail", "Your booking is cancelled")), t(msg("mail", "Your booking is cancelled."))},
      .refunded_by_hand = {t(msg("You are getting a refund")),
                           t(msg("The organiser returns the amount below; contact them if you have not received it."))},
      .amount_refunded = {t(msg("mail", "You are getting a refund")),
                          t(msg(
                              "The amount below is being refunded. Your bank may take a few days to show the money."))},
      .seats_refunded =
          {t(msg("Part of your booking is refunded")),
           t(msg(
               "The tickets below are cancelled and are being refunded. Your bank may take a few days to show the money."))},
      .seats_cancelled = {t(msg("Part of your booking is cancelled")), t(msg("The tickets below are cancelled."))},
      .refund_failed =
          {t(msg("Your refund did not go through")),
           t(msg(
               "The refund below did not go through. The money is still owed to you: please contact the organiser with your booking number."))},
      .cancelled_unrefunded =
          {t(msg("Your refund did not go through")),
           t(msg(
               "Your booking is cancelled, but the refund did not go through. The money is still owed to you: please contact the organiser with your booking number."))},
      .refund_checked = {t(msg("Your refund is being checked")), t(msg("You are due the refund below."))},
      .invoice_reduced = {t(msg("Your invoice is reduced")), t(msg("The amount of your invoice has been reduced."))},
      .event_cancelled = {t(msg("The event is cancelled")),
                          t(msg("We are sorry: the event is cancelled, and your tickets are no longer valid."))},
      .event_refunded =
          {t(msg("The event is cancelled")),
           t(msg(
               "We are sorry: the event is cancelled, and your tickets are no longer valid. The amount below is being refunded. Your bank may take a few days to show the money."))},
      .event_unbooked =
          {t(msg("The event is cancelled")),
           t(msg(
               "We are sorry: the event is cancelled, so this payment booked nothing. If your bank shows the amount, you will get it back."))},
      .postponed = {t(msg("The event is postponed")),
                    t(msg("The event is postponed. The new date and time are below."))},
      .brought_forward = {t(msg("The event starts earlier")),
                          t(msg("The event starts earlier than announced. The new date and time are below."))},
      .rescheduled = {t(msg("The schedule has changed")),
                      t(msg("The schedule has changed. The current date and time are below."))},
      .relocated = {t(msg("The venue has changed")),
                    t(msg("The event takes place at another venue. The new one is below."))},
      .sale_postponed = {t(msg("The ticket sale is postponed")),
                         t(msg("The ticket sale is postponed. The new opening time is below."))},
      .sale_rescheduled = {t(msg("The ticket sale's opening has changed")),
                           t(msg("The opening time of the ticket sale has changed."))},
      .resent = {t(msg("Your booking")), t(msg("Here is your booking again."))},
      .exchanged =
          {t(msg("Your booking has changed")),
           t(msg(
               "Your tickets were exchanged. The tickets below are yours now; those that you gave back are no longer valid."))},
      .rebooked =
          {t(msg("Your earlier tickets are cancelled")),
           t(msg(
               "Your new booking has replaced the tickets below, so they are no longer valid. Any amount below is being refunded."))},
      .offered =
          {t(msg("Tickets from the waiting list")),
           t(msg(
               "The tickets below are held for you. To accept them, open the page. On another device, sign in there first, or ask it for a link by mail."))},
      .area_cancelled =
          {t(msg("Part of the event is cancelled")),
           t(msg(
               "We are sorry: the part of the event below is cancelled, and your tickets for it are no longer valid."))},
      .area_refunded =
          {t(msg("Part of the event is cancelled")),
           t(msg(
               "We are sorry: the part of the event below is cancelled, and your tickets for it are no longer valid. The amount below is being refunded. Your bank may take a few days to show the money."))},
      .areas_moved = {t(msg("The times have changed")),
                      t(msg("Part of your booking takes place at other times. Your booking stays valid."))},
      .message = {},
      .credits_changed = {t(msg("The credits have changed")),
                          t(msg("What you have below now counts for a different number of credits. You keep it."))},
      .awaited_changed =
          {t(msg("What you are waiting for has changed")),
           t(msg(
               "The item below has new times or credits. You keep your position on its waiting list, or your offer."))},
      .awaited_cancelled =
          {t(msg("What you were waiting for is cancelled")),
           t(msg("We are sorry: the item below is cancelled. Its waiting list and any offer from it have ended."))},
      .list_closed = {t(msg("A waiting list has ended")),
                      t(msg("The waiting list below has ended, and will make no more offers."))},
      .awaited_event_cancelled =
          {t(msg("mail", "The event is cancelled")),
           t(msg("We are sorry: the event below is cancelled. Its waiting list and any offer from it have ended."))},
      .passed_over =
          {t(msg("A waiting list has passed you over")),
           t(msg(
               "A place was free, but you could not be given it. You keep your position. To get the next one, open the page and remove the obstacle."))},
      .offer_withdrawn = {t(msg("Your offer has ended early")),
                          t(msg("The place that you were offered is no longer held for you."))},
      .selection_left =
          {t(msg("Not all of your selection was booked")),
           t(msg("The items below were not booked in advance. They stay in your selection for your turn."))},
      .others_valid = t(msg("Your other tickets stay valid.")),
      .dependant = t(msg("The items below required something that you no longer have.")),
      .reason = t(msg("Reason")),
      .for_clash = t(msg("the times clash with something that you have")),
      .for_credits = t(msg("over your limit of credits")),
      .for_limit = t(msg("over your limit")),
      .for_eligibility = t(msg("mail", "not open to you")),
      .for_requirement = t(msg("something that it requires is missing or full")),
      .for_demand = t(msg("more people want it than there are places")),
      .for_other_cause = t(msg("it has changed, or cannot be booked in advance")),
      .exchange_paused = t(msg("Your automatic swap is paused. To resume it, open the page and confirm the change.")),
      .times = t(msg("Times")),
      .credits = t(msg("Credits")),
      .previous_credits = t(msg("Previous credits")),
      .list_link = t(msg("mail", "Your waiting lists")),
      .refund_waits = t(msg(
          "The organiser has already refunded money for this booking, and is checking whether that includes the amount below. Anything that is still due will follow.")),
      .due = t(msg("Still to pay")),
      .invoiced = t(msg("Please pay the amount as the organiser's invoice says.")),
      .reissued = t(msg("Earlier links and tickets of this booking are no longer valid.")),
      .booking_link = t(msg("mail", "Your booking")),
      .tickets_link = t(msg("mail", "Booking and tickets")),
      .offer_link = t(msg("Your offer")),
      .accept_before = t(msg("Accept before")),
      .booking_stays = t(msg("Your booking stays valid.")),
      .place_stays = t(msg("You keep your position in line.")),
      .admitted_again = t(msg("Tickets that were already scanned admit you again.")),
      .stays_checked_in =
          t(msg("Tickets that were already scanned stay checked in; if you have left, ask the staff at the door.")),
      .previous_start = t(msg("Previously")),
      .previous_venue = t(msg("Previous venue")),
      .sale_opens = t(msg("Sale opens")),
      .begins = t(msg("mail", "Begins")),
      .was_planned = t(msg("Was planned for")),
      .enter_before = t(msg("mail", "Enter before")),
      .seats = t(msg("mail", "Tickets")),
      .cancelled_seats = t(msg("mail: seats", "Cancelled tickets")),
      .items = t(msg("mail: items", "Tickets")),
      .cancelled_items = t(msg("mail", "Cancelled tickets")),
      .amount = t(msg("Amount")),
      .refund = t(msg("Refund")),
      .booking = t(msg("Booking number")),
      .fee = t(msg("booking fee")),
      .new_times = t(msg("New times")),
      .previous_times = t(msg("Previous times")),
      .no_times = t(msg("none")),
      .clash = t(msg("Clash")),
      .clash_advice = t(msg(
          "The new times clash with something else that you have booked. Exchange or return one of the two, or contact the organiser.")),
      .took = t(msg("Added")),
      .gave = t(msg("Dropped")),
      .format = format};
}

std::string notice_wording::slot(const domain::time_slot& slot) const {
  if (slot.dated)
    return text_of(slot);
  auto hours = text_of(domain::time_slot{slot.start, slot.minutes});
  hours.replace(0, hours.find(' '), i18n::weekday_name(format.language_tag(), slot.weekday()));
  if (!slot.has_date_range())
    return hours;
  auto range = slot.last_day == 0    ? msg("{times} from {first}")
               : slot.first_day == 0 ? msg("{times} until {last}")
                                     : msg("{times} from {first} until {last}");
  return format(
      range,
      {{"times", hours}, {"first", domain::date_text(slot.first_day)}, {"last", domain::date_text(slot.last_day)}});
}

} // namespace sluice::delivery
