#include "formats/tickets/calendar.hpp"

#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "domain/model/definition/lookups.hpp"

#include <algorithm>
#include <set>

namespace sluice::tickets {

namespace {

/// Folds the line after 75 bytes, between characters.
void append_content_line(std::string& out, std::string_view line) {
  for (std::size_t room = 75; line.size() > room; room = 74) {
    auto size = room;
    while (size > 1 && (static_cast<unsigned char>(line[size]) & 0xC0) == 0x80)
      --size;
    out.append(line.substr(0, size)).append("\r\n ");
    line.remove_prefix(size);
  }
  out.append(line).append("\r\n");
}

std::string calendar_text(std::string_view text) {
  std::string escaped;
  for (char c : text)
    if (c == '\n')
      escaped += "\\n";
    else if (c == '\\' || c == ';' || c == ',')
      (escaped += '\\') += c;
    else if (static_cast<unsigned char>(c) >= ' ' && c != 0x7F)
      escaped += c;
  return escaped;
}

/// "20301224T183000Z"
std::string calendar_time(wall_time t) {
  auto text = json::to_text(t).substr(0, std::string_view{"2030-12-24T18:30:00"}.size());
  std::erase_if(text, [](char c) { return c == '-' || c == ':'; });
  return text + 'Z';
}

std::optional<wall_time> start_of(const domain::time_slot& slot, const std::string& time_zone) {
  auto local = json::to_text(wall_time{std::chrono::minutes{slot.start}});
  return json::time_from(local.substr(0, std::string_view{"2030-12-24T18:30"}.size()), time_zone);
}

/// Calendars ignore an update unless its SEQUENCE has risen. Every change of a booking's items issues or voids a ticket.
std::size_t sequence_of(const domain::placed_event& event, const domain::booking_tickets& booked) {
  auto is_void = [](const domain::issued_ticket& t) { return t.status != domain::ticket_status::valid; };
  return event.revision + booked.booking.refunds.size() + booked.tickets.size() +
         static_cast<std::size_t>(std::ranges::count_if(booked.tickets, is_void));
}

} // namespace

std::string calendar_of(const document_words& words, const domain::booking_tickets& booked, const std::string& seats,
                        wall_time now) {
  const auto& event = words.event();
  const auto& d = event.definition;
  const auto& booking = booked.booking;
  bool is_confirmed = booking.state == domain::reservation_state::confirmed;
  auto sequence = std::to_string(sequence_of(event, booked));
  auto id = to_text(booking.reservation);
  std::string out;
  auto line = [&](std::string_view name, const std::string& value) {
    if (!value.empty())
      append_content_line(out, std::string{name}.append(":").append(value));
  };
  auto entry = [&](const std::string& uid, const std::string& title, wall_time start, std::uint32_t minutes,
                   bool is_booked) {
    line("BEGIN", "VEVENT");
    line("UID", calendar_text(uid) + "@sluice");
    line("DTSTAMP", calendar_time(now));
    line("SEQUENCE", sequence);
    line("DTSTART", calendar_time(start));
    line("DTEND", minutes > 0 ? calendar_time(start + std::chrono::minutes{minutes}) : "");
    line("SUMMARY", calendar_text(words.name(title)));
    line("LOCATION", calendar_text(words.name(d.venue)));
    line("DESCRIPTION", calendar_text(seats));
    line("STATUS", is_booked ? "CONFIRMED" : "CANCELLED");
    line("END", "VEVENT");
  };
  line("BEGIN", "VCALENDAR");
  line("VERSION", "2.0");
  line("PRODID", "-//Sluice//Tickets//EN");
  entry(id, d.name, d.starts_at, 0, is_confirmed);
  std::set<block_number> blocks; // that the booking has or had
  for (const auto& ticket : booked.tickets)
    blocks.insert(ticket.key.block);
  for (auto block : blocks) {
    bool is_known = block && block.value <= event.blocks.size() && event.blocks[block.value - 1].area;
    const auto* area = is_known ? domain::find_by_id(d.areas, event.blocks[block.value - 1].id) : nullptr;
    bool is_booked = is_confirmed && std::ranges::count(booking.parts, block, &domain::priced_part::block) > 0;
    for (std::size_t i = 0; area != nullptr && i < area->slots.size(); ++i)
      if (auto start = area->slots[i].dated ? start_of(area->slots[i], d.time_zone) : std::nullopt)
        entry(id + '-' + area->id + '-' + std::to_string(i), area->name.empty() ? area->id : area->name, *start,
              area->slots[i].minutes, is_booked);
  }
  line("END", "VCALENDAR");
  return out;
}

} // namespace sluice::tickets
