#include "formats/tickets/ticket_sheet.hpp"

#include "domain/model/billing/booking_number.hpp"
#include "domain/model/tickets/entrance.hpp"
#include "formats/tickets/pdf_writer.hpp"

#include <algorithm>

namespace sluice::tickets {

using i18n::msg;

namespace {

constexpr std::size_t tickets_per_page = 3;
constexpr double sheet_margin = 36;
constexpr double ticket_height = 244;
constexpr double qr_size = 150;
constexpr std::string_view ticket_grey = "#444444";

std::string tariff_of(const document_words& words, const domain::reservation_reply& booking,
                      const std::vector<domain::line_item>& items, const domain::issued_ticket& ticket) {
  auto is_its_item = [&](const domain::line_item& item) {
    return item.block == ticket.key.block && item.seat == ticket.key.seat && item.type == ticket.ticket_type;
  };
  auto item = std::ranges::find_if(items, is_its_item);
  if (item == items.end())
    return words.ticket_type(ticket.ticket_type);
  // Places of an area that were paid at different prices are interchangeable, so no ticket has a price of its own.
  bool has_price = item->price > 0 && std::ranges::count_if(items, is_its_item) == 1;
  auto category = words.category(item->category);
  return joined_texts({category == words.place(item->block, 0) ? "" : category, words.ticket_type(item->type),
                       has_price ? words.money(item->price, booking.currency) : ""});
}

void draw_ticket(pdf_writer& pdf, double top, const document_words& words, const logo_image& logo,
                 const std::string& holder, const printed_ticket& ticket) {
  const auto& event = words.definition();
  constexpr double full_width = pdf_writer::page_width - 2 * sheet_margin;
  constexpr double width = full_width - qr_size - 10;
  constexpr double left = sheet_margin;
  pdf.box(left, top, full_width, 4, words.colour());
  auto logo_width = pdf.image(left, top + 10, 110, 24, logo.bytes);
  auto indent = logo_width > 0 ? logo_width + 8 : 0;
  pdf.text(left + indent, top + 14, width - indent, event.organiser.name,
           {.size = 11, .is_bold = true, .lines_max = 1});
  auto y = top + (logo_width > 0 || !event.organiser.name.empty() ? 38 : 14);
  y += pdf.text(left, y, width, words.name(event.name),
                {.size = words.name(event.name).size() > 70 ? 11.0 : 15.0, .is_bold = true, .lines_max = 2});
  y += pdf.text(left, y, width, words.start_time(event.starts_at), {.size = 10, .lines_max = 2});
  y += pdf.text(left, y, width, words.name(event.venue), {.size = 10, .lines_max = 1}) + 6;
  // Never cut: the seat is at its end.
  y += pdf.text(left, y, width, ticket.place, {.size = ticket.place.size() > 90 ? 9.0 : 13.0, .is_bold = true});
  y += pdf.text(left, y, width, ticket.tariff, {.size = 10, .lines_max = 1});
  pdf.text(left, y, width, holder, {.size = 10, .lines_max = 2});
  constexpr double qr_left = left + full_width - qr_size;
  pdf.qr_code(qr_left, top + 10, qr_size, ticket.qr_text);
  pdf.text(qr_left, top + 8 + qr_size, qr_size, ticket.short_code,
           {.size = 13, .is_bold = true, .aligned = alignment::centre});
  pdf.text(left, top + ticket_height - 28, full_width, words.contact(),
           {.size = 8, .colour = ticket_grey, .lines_max = 1});
  pdf.dashed_line(left, top + ticket_height - 10, full_width);
}

} // namespace

std::vector<printed_ticket> printed_tickets(const document_words& words, const domain::booking_tickets& booked,
                                            ticket_signer& signer, std::string_view public_url, std::size_t count,
                                            std::size_t skipped) {
  std::vector<printed_ticket> printed;
  auto items = domain::items_of(booked.booking.parts);
  for (const auto& ticket : booked.tickets) {
    if (!words.definition().tickets || printed.size() == count)
      break;
    if (ticket.status != domain::ticket_status::valid)
      continue;
    if (skipped > 0) {
      --skipped;
      continue;
    }
    ticket_ref ref{booked.booking.reservation, ticket.key};
    auto tariff = tariff_of(words, booked.booking, items, ticket);
    if (domain::why_wrong_entrance(words.event(), ticket.key.block, {}))
      tariff = joined_texts({tariff, words(msg("Not an admission ticket"))}, " · ");
    if (booked.booking.account.mode == domain::account_mode::test)
      tariff = joined_texts({words(msg("Test booking")), tariff}, " · ");
    printed.push_back({words.place(ticket.key.block, ticket.key.seat), std::move(tariff),
                       qr_text(public_url, signer.code_of(ref)), signer.short_code_of(ref)});
  }
  return printed;
}

std::string tickets_pdf(const document_words& words, const domain::booking_tickets& booked,
                        const std::vector<printed_ticket>& tickets) {
  auto logo = logo_of(words.definition());
  // Unicode's isolates keep the direction of a name from reordering what follows it.
  auto name = booked.contact.name.empty() ? "" : "\xE2\x81\xA8" + booked.contact.name + "\xE2\x81\xA9";
  auto holder =
      joined_texts({name, words(msg("Booking number")) + " " + domain::booking_number_of(booked.booking.reservation)});
  pdf_writer pdf{words.labelled(words(msg("Tickets")), words.name(words.definition().name)), words.language_tag()};
  for (std::size_t i = 0; i < tickets.size(); ++i) {
    if (i > 0 && i % tickets_per_page == 0)
      pdf.new_page();
    draw_ticket(pdf, sheet_margin + static_cast<double>(i % tickets_per_page) * ticket_height, words, logo, holder,
                tickets[i]);
  }
  return pdf.finish();
}

} // namespace sluice::tickets
