// What a webhook's terms mean for its records: how many go out at a time, in which order, and which are not sent.
#pragma once

#include "domain/model/catalogue/consumers_messages.hpp"
#include "services/delivery/feed_port.hpp"

#include <cstdint>
#include <string_view>

namespace sluice::delivery {

constexpr std::uint32_t concurrency_max = 512;

/// Requests or mails in progress at a time.
std::uint32_t concurrency_of(const domain::consumer_terms& terms);
/// True: each buyer's records are in order, also across retries. False: first attempts are in feed order.
bool is_ordered_by_buyer(const domain::consumer_terms& terms);
/// Whether it is a mail webhook for this event.
bool mails_for(const domain::consumer_terms& terms, const std::string& event);
/// Mail about a turn or an offer has a deadline, and overtakes all other mail.
bool is_urgent(const feed_line& line, const domain::consumer_terms& terms);

enum class handling : std::uint8_t {
  send,
  ignore,        // the record is not for this webhook
  outdated,      // a notice that has lost its meaning
  unaddressed,   // a notice for a user who gets no mail
  orphaned,      // a notice that cannot be written, since its event is deleted
  undeliverable, // a notice for an address that Sluice cannot send to
};

struct disposition {
  handling what = handling::send;
  std::string_view reason = {}; // why it is not sent; static text
};

/// Whether mail can go to the user's id.
disposition disposition_of_user_id(const notice& n);

/// `has_turn_ended`: the feed has shown the end of the turn that the line announces.
disposition disposition_of(const feed_line& line, const domain::consumer_terms& terms, wall_time now,
                           bool has_turn_ended);

} // namespace sluice::delivery
