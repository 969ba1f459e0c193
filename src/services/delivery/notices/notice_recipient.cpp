#include "services/delivery/notices/notice_recipient.hpp"

#include "base/json/document.hpp"
#include "services/delivery/delivery_policy.hpp"
#include "services/delivery/feed_text.hpp"
#include "services/delivery/mail_message.hpp"

#include <algorithm>

namespace sluice::delivery {

namespace {

/// Empty: the address gets this mail.
std::string_view why_not_mailed(const domain::buyer_contact& contact, const feed_line& line, mail_budget& budget,
                                host_time now) {
  const auto& n = *line.for_customer;
  if (!is_mail_address(contact.email))
    return "the buyer gave no e-mail address";
  if (n.is_vouched && (n.user == contact.email || n.cause == notice_cause::offer))
    return {};
  if (contact.muted)
    return "the buyer's client had asked for too many mails";
  if (!budget.take(now, contact.email, n.cause, fact_text(line.id)))
    return "the address has had too many mails within 24 hours";
  return {};
}

void translate(feed_line& line, const std::string& language) {
  auto translated = line.notice_in && !language.empty() ? line.notice_in(language) : std::nullopt;
  if (!translated)
    return;
  line.for_customer = std::move(translated);
  constexpr std::string_view member = R"(,"notice":)"; // the record's last
  if (auto at = line.json.rfind(member); at != std::string::npos) {
    line.json.resize(at + member.size());
    json::json_writer w{line.json};
    write_notice(w, *line.for_customer);
    line.json += '}';
  }
}

} // namespace

bool needs_contact(const feed_line& line, const domain::consumer_terms& terms) {
  return line.for_customer && line.for_customer->asks_contact && terms.takes_notices();
}

std::variant<feed_line, attempt> address_notice(feed_line line, bool is_mail, const domain::reply& contact,
                                                mail_budget& budget, host_time now) {
  const auto* known = std::get_if<domain::contact_reply>(&contact);
  if (known == nullptr)
    return attempt{attempt_status::postponed, "the event's leader did not say which address the buyer gave"};
  translate(line, known->contact.language);
  auto why_not = why_not_mailed(known->contact, line, budget, now);
  if (is_mail && why_not.empty()) {
    line.for_customer->user = known->contact.email;
  } else if (is_mail && disposition_of_user_id(*line.for_customer).what != handling::send) {
    return attempt{attempt_status::skipped, std::string{why_not}};
  } else if (why_not.empty() && line.json.ends_with("}}")) { // the notice is the record's last member
    std::string member = ",";
    json::json_writer{member}.field("email", known->contact.email);
    line.json.insert(line.json.size() - 2, member);
  }
  return line;
}

std::optional<domain::booking_tickets> booking_in(const domain::reply& tickets) {
  const auto* found = std::get_if<domain::tickets_reply>(&tickets);
  return found == nullptr || found->bookings.empty() ? std::nullopt : std::optional{found->bookings.front()};
}

domain::reply contact_in(const domain::reply& tickets, const notice& what) {
  const auto* why = std::get_if<domain::refusal>(&tickets);
  if (why != nullptr && why->why != errc::reservation_unknown) // an erasure or an assignment may have moved it
    return tickets;
  auto booked = what.asks_contact ? booking_in(tickets) : std::nullopt;
  return domain::contact_reply{booked ? booked->contact : domain::buyer_contact{}};
}

bool awaits_receipt(const domain::reply& tickets, const notice& what, wall_time now) {
  constexpr std::chrono::seconds wait_max{5};
  auto booked = what.receipt > 0U ? booking_in(tickets) : std::nullopt;
  return booked && std::ranges::any_of(booked->booking.refunds, [&](const domain::refund_record& refund) {
           return refund.number == what.receipt && refund.state == domain::refund_state::pending &&
                  refund.provider_id.empty() && std::chrono::abs(now - refund.created) < wait_max;
         });
}

} // namespace sluice::delivery
