#include "services/delivery/delivery_policy.hpp"

#include "platform/views/json/fact_view.hpp"
#include "services/delivery/mail_message.hpp"

#include <algorithm>

namespace sluice::delivery {

namespace {

constexpr std::uint32_t notice_concurrency = 256;
/// Mail servers limit the connections of one client; Postfix allows 50 by default.
constexpr std::uint32_t mail_concurrency = 10;

bool is_notice_type(const std::string& word) {
  return word == views::notice_type;
}

bool takes_only_notices(const domain::consumer_terms& terms) {
  return terms.is_mail() ||
         (!terms.types.empty() && std::all_of(terms.types.begin(), terms.types.end(), is_notice_type));
}

bool is_selected_by_type(const feed_line& line, const domain::consumer_terms& terms) {
  return terms.types.empty() || std::any_of(terms.types.begin(), terms.types.end(),
                                            [&](const auto& word) { return views::names_type(word, line.type); });
}

} // namespace

disposition disposition_of_user_id(const notice& n) {
  if (!n.is_vouched)
    return {handling::unaddressed,
            "mail needs an address from the checkout, or an event with identity keyed or signed"};
  if (n.user.find('@') == std::string::npos)
    return {handling::unaddressed, "the user's id is not an e-mail address"};
  if (!is_mail_address(n.user))
    return {handling::undeliverable, "the user's id is not an ASCII e-mail address; notify the user another way"};
  return {};
}

std::uint32_t concurrency_of(const domain::consumer_terms& terms) {
  if (terms.concurrency != 0)
    return std::min(terms.concurrency, concurrency_max);
  if (terms.is_mail())
    return mail_concurrency;
  return takes_only_notices(terms) ? notice_concurrency : 1;
}

bool is_ordered_by_buyer(const domain::consumer_terms& terms) {
  return takes_only_notices(terms) || terms.concurrency > 1;
}

disposition disposition_of(const feed_line& line, const domain::consumer_terms& terms, wall_time now,
                           bool has_turn_ended) {
  bool is_selected = is_selected_by_type(line, terms);
  // A receiver that asked for the record itself gets it however late. An unreadable one may have been of any type.
  if (!terms.is_mail() && (is_selected || !terms.takes_notices() || line.type == views::unreadable_type))
    return {line.json.empty() ? handling::ignore : handling::send};
  bool is_wanted = is_selected || std::any_of(terms.types.begin(), terms.types.end(), is_notice_type);
  if (!is_wanted || !(line.for_customer || line.has_lost_notice))
    return {handling::ignore};
  if (line.turn && (has_turn_ended || line.has_lost_notice || now >= line.claim_before))
    return {handling::outdated, "the turn ended before the notice could be sent"};
  if (line.offer_ends && now >= *line.offer_ends)
    return {handling::outdated, "the offer ended before the notice could be sent"};
  constexpr std::chrono::days news_for{7};
  if (terms.is_mail() && line.placed && line.placed->definition.starts_at < now && line.at + news_for < now)
    return {handling::outdated, "the notice is more than a week old, and its event has begun"};
  if (const auto& n = line.for_customer)
    return terms.is_mail() && !n->asks_contact ? disposition_of_user_id(*n) : disposition{};
  bool has_no_address = terms.is_mail() && line.user.find('@') == std::string::npos;
  return {has_no_address ? handling::unaddressed : handling::orphaned,
          "the event was deleted before the notice was sent; notify the user another way"};
}

bool mails_for(const domain::consumer_terms& terms, const std::string& event) {
  return terms.is_mail() && terms.covers(event);
}

bool is_urgent(const feed_line& line, const domain::consumer_terms& terms) {
  return terms.is_mail() && line.for_customer && (line.turn || line.offer_ends);
}

} // namespace sluice::delivery
