// A booking as iCalendar (RFC 5545).
#pragma once

#include "domain/model/publications.hpp"
#include "domain/model/replies.hpp"
#include "formats/tickets/document_words.hpp"

#include <string>

namespace sluice::tickets {

/// One entry at the event's start, and one for each dated time slot of a booked area. Importing the file again updates them,
/// and cancels those of areas that were given back. It contains no code or link, because calendars are often shared.
/// `seats`: the booking's seats in words.
std::string calendar_of(const document_words& words, const domain::booking_tickets& booked, const std::string& seats,
                        wall_time now);

} // namespace sluice::tickets
