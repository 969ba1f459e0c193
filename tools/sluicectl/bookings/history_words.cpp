#include "sluicectl/bookings/history_words.hpp"

#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cli/output.hpp"

#include <algorithm>
#include <span>

namespace sluice::ctl {

namespace {

using code_words = std::pair<std::string_view, std::string_view>;

constexpr code_words history_sentences[] = {
    {"queue.joined", "joined the queue as number {number}{party}"},
    {"queue.drawn", "got number {number} in the draw"},
    {"queue.away", "was away, and kept their position"},
    {"queue.back", "came back to the queue"},
    {"queue.admitted", "was admitted"},
    {"queue.called", "was told to claim their turn before {until}"},
    {"queue.claimed", "claimed their turn"},
    {"queue.completed", "finished their visit"},
    {"queue.left", "left the queue or ended their visit"},
    {"queue.expired", "lost their place, because they were away or had waited too long"},
    {"queue.turn_missed", "lost their turn, because they did not claim it in time"},
    {"queue.visit_expired", "ran out of time for their visit"},
    {"queue.phase_ended", "their place in the queue or their visit ended with the phase of the sale"},
    {"hold.made", "held {items}"},
    {"hold.released", "the hold of {items} was released"},
    {"hold.lapsed", "the hold of {items} expired"},
    {"hold.exchanged", "changed their hold from {gave} to {items}"},
    {"payment.started", "began to pay {amount} for {items}"},
    {"payment.redirected", "was sent to the payment provider's page"},
    {"payment.failed", "the payment failed"},
    {"payment.stuck", "the payment is stuck, because the provider does not answer"},
    {"payment.rejected", "a payment was rejected, because it did not match the order"},
    {"payment.received", "their payment was recorded"},
    {"payment.reversed", "the recorded payment was reversed, so the invoice is unpaid"},
    {"payment.disputed", "disputed the payment with their bank"},
    {"payment.dispute_inquiry", "their bank opened an inquiry about the payment"},
    {"payment.inquiry_closed", "their bank closed the inquiry without a dispute"},
    {"payment.dispute_reopened", "the dispute is open again, after an appeal or a second dispute"},
    {"payment.dispute_won", "the dispute was decided for the organiser"},
    {"payment.dispute_lost", "the dispute was decided for the customer"},
    {"reservation.confirmed", "booked {items} for {amount}"},
    {"reservation.exchanged", "exchanged {gave} for {items}"},
    {"reservation.returned", "returned {items}"},
    {"reservation.cancelled", "the booking was cancelled"},
    {"reservation.assigned", "a restored booking was assigned to them"},
    {"reservation.resent", "the booking's mail was requested again"},
    {"reservation.reissued", "the booking's link and tickets were replaced"},
    {"reservation.rebooked", "the new booking has replaced their earlier tickets"},
    {"reservation.rebooking_failed", "their earlier tickets could not be returned, so both bookings stand"},
    {"reservation.rebooking_resolved", "the failed rebooking was resolved"},
    {"refund.owed", "is owed {amount} at the box office"},
    {"refund.pending", "a refund of {amount} was started"},
    {"refund.succeeded", "was refunded {amount}"},
    {"refund.failed", "a refund of {amount} failed, so the money is owed"},
    {"refund.waiting", "a refund of {amount} waits, because a refund at the provider may be the same money"},
    {"refund.assigned", "{amount} that was refunded at the provider was assigned"},
    {"refund.uncertain", "a refund of {amount} may not have been paid; check with the provider"},
    {"refund.resolved", "a refund of {amount} was settled by an operator"},
    {"refund.forwarded", "a refund of {amount} was sent to the original booking, which shows whether it is paid"},
    {"refund.charged_back", "a refund of {amount} is no longer owed, because their bank returned the payment"},
    {"checkin.admitted", "checked in: {items}"},
    {"checkin.undone", "a check-in was undone: {items}"},
    {"contact.noted", "contact details were saved: {contact}"},
    {"group.granted", "was added to the buyer group {group}"},
    {"group.revoked", "was removed from the buyer group {group}"},
    {"waitlist.joined", "joined the waiting list for {list}"},
    {"waitlist.edited", "changed the entry on the waiting list for {list}"},
    {"waitlist.skipped", "was passed over on the waiting list for {list}"},
    {"waitlist.changed", "was told of a change while waiting for {items}"},
    {"waitlist.offered", "was offered {items} until {until}"},
    {"waitlist.accepted", "accepted the offer from the waiting list for {list}"},
    {"waitlist.exchanged", "got {items} in exchange, from the waiting list"},
    {"waitlist.declined", "declined the offer from the waiting list for {list}"},
    {"waitlist.expired", "did not take the offer from the waiting list for {list} in time"},
    {"waitlist.left", "left the waiting list for {list}"},
    {"waitlist.removed", "was removed from the waiting list for {list}"},
    {"waitlist.closed", "the waiting list for {list} was closed"},
    {"event.rescheduled", "was told of a new schedule; the event starts at {until}"},
    {"event.moved", "was told of new times or credits for {items}"},
    {"event.closed", "the sale was closed"},
    {"event.cancelled", "the event was cancelled"},
};

constexpr code_words failure_reasons[] = {
    {"INSUFFICIENT_FUNDS", "there was not enough money on the card"},
    {"PAYMENT_DECLINED", "the card was declined"},
    {"CAPTURE_DECLINED", "the bank approved the payment and then refused it"},
    {"CAPTURE_REFUSED", "the bank approved the payment and then refused it"},
    {"PROVIDER_UNREACHABLE", "the payment provider did not answer"},
    {"CARD_NEEDED_AGAIN", "the card number did not reach the bank"},
    {"PAYMENT_TIMED_OUT", "it was not completed in time"},
    {"PAYMENT_UNAVAILABLE", "payments could not be taken at the time"},
    {"PAYMENT_ABANDONED", "the checkout was ended without a payment"},
    {"PAYMENT_MISMATCH", "it did not match the order"},
    {"EVENT_CANCELLED", "the event was cancelled"},
    {"RESTORED", "it was interrupted by a restore from a backup"},
};

std::string words_for(std::span<const code_words> known, const std::string& code) {
  auto found = std::ranges::find(known, code, &code_words::first);
  return found == known.end() ? code : std::string{found->second};
}

std::string contact_in_words(const json::document& entry) {
  std::string text;
  auto add = [&text](const std::string& part) { text.append(text.empty() || part.empty() ? "" : ", ").append(part); };
  add(text_in(entry, "name"));
  add(text_in(entry, "email"));
  if (const auto* claims = entry.find("claims"))
    for (const auto& claim : claims->fields)
      add(claim.value.text == text_in(entry, "name") ? "" : claim.name + ": " + claim.value.text);
  return text.empty() ? "(erased)" : text;
}

std::string history_value(const json::document& entry, std::string_view name, const std::string& time_zone) {
  if (name == "number")
    return figure_in(entry, "ticketNumber");
  if (name == "party")
    return entry.find("partySize") != nullptr ? ", in a party of " + figure_in(entry, "partySize") : "";
  if (name == "until")
    return local_time_in(entry, name, time_zone);
  if (name == "amount")
    return money(number_in(entry, name), text_in(entry, "currency"));
  if (name == "list")
    return entry.find("waitingList") != nullptr ? text_in(*entry.find("waitingList"), "name") : "";
  if (name == "group")
    return list_in(entry, "buyerGroups").empty() ? "" : list_in(entry, "buyerGroups").front().text;
  if (name == "contact")
    return contact_in_words(entry);
  return items_in_words(entry, name);
}

} // namespace

std::string items_in_words(const json::document& holder, std::string_view name) {
  std::string text;
  std::int64_t unnamed = 0; // of a deleted event
  for (const auto& item : list_in(holder, name)) {
    if (item.find("name") == nullptr) {
      unnamed += number_in(item, "quantity");
      continue;
    }
    text += text.empty() ? "" : "; ";
    if (item.find("seat") != nullptr)
      text += text_in(item, "name") + ", row " + text_in(item, "row") + ", seat " + text_in(item, "number");
    else
      text += figure_in(item, "quantity") + " × " + text_in(item, "name");
    if (auto type = text_in(item, "ticketTypeName"); !type.empty())
      text += " (" + type + ")";
  }
  if (unnamed > 0 || text.empty())
    text += (text.empty() ? "" : "; ") + std::to_string(unnamed) + (unnamed == 1 ? " ticket" : " tickets");
  return text;
}

std::string history_in_words(const json::document& entry, const std::string& time_zone) {
  auto pattern = words_for(history_sentences, text_in(entry, "code"));
  std::string text;
  std::string_view rest{pattern};
  for (auto end = rest.find('}'); end != std::string_view::npos; end = rest.find('}')) {
    auto begin = std::min(rest.find('{'), end);
    text.append(rest.substr(0, begin)) += history_value(entry, rest.substr(begin + 1, end - begin - 1), time_zone);
    rest.remove_prefix(end + 1);
  }
  text += rest;
  if (auto reason = text_in(entry, "reason"); !reason.empty())
    text += ": " + words_for(failure_reasons, reason);
  if (auto by = text_in(entry, "by"); !by.empty())
    text += " (by " + by + ")";
  return text;
}

} // namespace sluice::ctl
