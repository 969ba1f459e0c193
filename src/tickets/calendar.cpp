#include "tickets/calendar.hpp"

#include "codec/times.hpp"
#include "core/text_id.hpp"
#include "domain/definition/lookups.hpp"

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
  auto text = codec::to_text(t).substr(0, std::string_view{"2030-12-24T18:30:00"}.size());
  std::erase_if(text, [](char c) { return c == '-' || c == ':'; });
  return text + 'Z';
}

std::optional<wall_time> start_of(const domain::time_slot& slot, const std::string& time_zone) {
  auto local = codec::to_text(wall_time{std::chrono::minutes{slot.start}});
  return codec::time_from(local.substr(0, std::string_view{"2030-12-24T18:30"}.size()), time_zone);
}

} // namespace

std::string calendar_of(const domain::placed_event& event, const domain::reservation_reply& booking,
                        const std::string& seats, wall_time now) {
  const auto& d = event.definition;
  auto id = to_text(booking.reservation);
  std::string out;
  auto line = [&](std::string_view name, const std::string& value) {
    if (!value.empty())
      append_content_line(out, std::string{name}.append(":").append(value));
  };
  auto entry = [&](const std::string& uid, const std::string& title, wall_time start, std::uint32_t minutes) {
    line("BEGIN", "VEVENT");
    line("UID", calendar_text(uid) + "@sluice");
    line("DTSTAMP", calendar_time(now));
    line("SEQUENCE", std::to_string(event.revision + booking.refunds.size()));
    line("DTSTART", calendar_time(start));
    line("DTEND", minutes > 0 ? calendar_time(start + std::chrono::minutes{minutes}) : "");
    line("SUMMARY", calendar_text(title));
    line("LOCATION", calendar_text(d.venue));
    line("DESCRIPTION", calendar_text(seats));
    line("STATUS", booking.state == domain::reservation_state::confirmed ? "CONFIRMED" : "CANCELLED");
    line("END", "VEVENT");
  };
  line("BEGIN", "VCALENDAR");
  line("VERSION", "2.0");
  line("PRODID", "-//Sluice//Tickets//EN");
  entry(id, d.name, d.starts_at, 0);
  for (const auto& part : booking.parts) {
    bool is_known = part.area && part.block && part.block.value <= event.blocks.size();
    const auto* area = is_known ? domain::find_by_id(d.areas, event.blocks[part.block.value - 1].id) : nullptr;
    for (std::size_t i = 0; area != nullptr && i < area->slots.size(); ++i)
      if (auto start = area->slots[i].dated ? start_of(area->slots[i], d.time_zone) : std::nullopt)
        entry(id + '-' + area->id + '-' + std::to_string(i), area->name.empty() ? area->id : area->name, *start,
              area->slots[i].minutes);
  }
  line("END", "VCALENDAR");
  return out;
}

} // namespace sluice::tickets
