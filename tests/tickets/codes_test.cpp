// Codes, short codes, booking keys and calendar files. tests/browser/ticket_stories.py reads the QR code with zbarimg.
#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/publications.hpp"
#include "formats/tickets/calendar.hpp"
#include "formats/tickets/qr_code.hpp"
#include "formats/tickets/ticket_codes.hpp"

#include <catch2/catch.hpp>

#include <algorithm>

namespace codes_test {

using namespace sluice;
using namespace sluice::tickets;
using Catch::Contains;

namespace {

ticket_ref ticket_of(std::uint32_t entry, event_number event = {3}) {
  return {make_routed_id<reservation_id>({1}, event, {9, 8, 7}, {entry}), {{300}, 49'999, 2}};
}

} // namespace

TEST_CASE("codes: a code is read from a link, in any case, and with a scanner's line end", "[tickets]") {
  ticket_signer signer{"secret"};
  auto code = signer.code_of(ticket_of(5));
  for (const auto& text : {code, qr_text("https://tickets.example/shop", code) + "\r\n", ascii_upper_case(code)})
    CHECK(signer.verify(text) == ticket_of(5));
  CHECK(qr_text("", code) == code);
  CHECK_FALSE(read_short_code(code));
}

TEST_CASE("codes: no changed character, and no other secret, gives a valid code", "[tickets]") {
  ticket_signer signer{"secret"};
  auto code = signer.code_of(ticket_of(5));
  for (std::size_t i = 0; i < code.size(); ++i)
    for (char other : {code[i] == 'a' ? 'b' : 'a', '!'})
      REQUIRE_FALSE(signer.verify(std::string{code}.replace(i, 1, 1, other)));
  for (const auto& text : {std::string{}, std::string(80, ' '), code.substr(1), code + "a"})
    CHECK_FALSE(signer.verify(text));
  CHECK_FALSE(ticket_signer{"other"}.verify(code));
}

TEST_CASE("codes: issued tickets and links stay valid in later versions", "[tickets]") {
  ticket_signer signer{"secret"};
  CHECK(signer.code_of(ticket_of(5)) == "aaaqaaaaameqqbyaaaaaaaaaaaaaaaafaaajmabq2paaaac5de3iseidugs6ihqc7btkzy2i");
  CHECK(signer.short_code_of(ticket_of(5)) == "M6EER-MCY5H");
  CHECK(signer.booking_key_of(ticket_of(5).reservation) == "bk_qvnjefhtvgyyuejte2o2ifpfu");
}

TEST_CASE("codes: a short code names its queue entry, and has no confusable character", "[tickets]") {
  ticket_signer signer{"secret"};
  for (std::uint32_t entry : {1u, 2u, 24u, 331'775u, 331'776u, 7'962'623u}) {
    auto code = signer.short_code_of(ticket_of(entry));
    INFO(code);
    CHECK(code.size() == (entry < 331'776 ? 11u : 12u));
    CHECK(code.find_first_of("0O1IL8BGSZUV") == std::string::npos);
    auto typed = ascii_lower_case(code).replace(5, 1, " ");
    std::ranges::replace(typed, '5', 's');
    REQUIRE(read_short_code(typed));
    CHECK(read_short_code(typed)->text == code);
    CHECK(read_short_code(typed)->entry.value == entry);
    CHECK(signer.short_code_of(ticket_of(entry, {10'004})) == code); // its event was applied again after a restore
  }
  CHECK(signer.short_code_of(ticket_of(0xC0FFEE00)).empty());
  for (const char* text : {"", "22222-2222", "22222-2222O", "22222-2222222", "ㄱ2222-22222"})
    CHECK_FALSE(read_short_code(text));
}

TEST_CASE("codes: a booking's key opens no other booking", "[tickets]") {
  ticket_signer signer{"secret"};
  auto key = signer.booking_key_of(ticket_of(5).reservation);
  CHECK(signer.generation_of(key, ticket_of(5).reservation) == 0u);
  CHECK_FALSE(signer.generation_of(key, ticket_of(6).reservation));
  CHECK_FALSE(signer.generation_of("bk_", ticket_of(5).reservation));
}

TEST_CASE("codes: no change to a replaced link gives the new one", "[tickets]") {
  ticket_signer signer{"secret"};
  auto id = ticket_of(5).reservation;
  auto key = signer.booking_key_of(id, 1);
  CHECK(signer.generation_of(key, id) == 1u);
  for (std::size_t i = 0; i < key.size(); ++i)
    for (char other : {key[i] == '2' ? '3' : '2', '!'})
      REQUIRE_FALSE(signer.generation_of(std::string{key}.replace(i, 1, 1, other), id));
}

TEST_CASE("codes: the newest secret signs, and older ones verify until they are retired", "[tickets]") {
  ticket_signer old{"first"};
  domain::catalogue_update catalogue;
  catalogue.ticket_secret = "first";
  catalogue.ticket_secrets = {{"second"}, GENERATE(false, true)};
  ticket_signer now{catalogue};
  auto ticket = ticket_of(5);
  bool is_kept = !catalogue.ticket_secrets.is_first_retired;
  CHECK(now.code_of(ticket) == ticket_signer{"second"}.code_of(ticket));
  CHECK(now.verify(old.code_of(ticket)).has_value() == is_kept);
  CHECK(now.has_short_code(ticket, old.short_code_of(ticket)) == is_kept);
  CHECK(now.generation_of(old.booking_key_of(ticket.reservation), ticket.reservation).has_value() == is_kept);
}

TEST_CASE("QR code: it has its quiet zone, and a text that does not fit gives none", "[tickets]") {
  CHECK_THAT(qr_svg("a"), Contains(R"(viewBox="0 0 29 29")") && Contains(R"(d="M4 4.5h7m)"));
  CHECK(qr_svg(std::string(3'000, 'x')).empty());
}

TEST_CASE("calendar: text is escaped, lines are folded between characters, and slots are in UTC", "[tickets]") {
  using namespace std::chrono;
  domain::placed_event event;
  auto& d = event.definition;
  for (int i = 0; i < 30; ++i)
    d.name += "공연";
  d.venue = "Hall, east; \\ wing\r\nEND:VEVENT";
  d.time_zone = "Europe/Berlin";
  d.starts_at = sys_days{2030y / 6 / 21} + 18h;
  auto& lab = d.areas.emplace_back();
  lab.id = "lab";
  auto start = duration_cast<minutes>((sys_days{2030y / 6 / 22} + 9h).time_since_epoch()).count();
  lab.slots = {{static_cast<std::uint32_t>(start), 90, true}, {540, 60, false}};
  event.blocks.emplace_back().id = "lab";
  event.blocks.back().area = true;
  domain::booking_tickets booked;
  booked.tickets = {{.key = {{1}, 0, 0}}};
  auto& booking = booked.booking;
  booking.state = domain::reservation_state::confirmed;
  booking.parts = {{{1}, true, {}, 1}};

  auto text = calendar_of({event, std::vector<std::string>{"en"}}, booked, "lab × 1", d.starts_at);
  for (std::size_t at = 0, end = 0; at < text.size(); at = end + 2) {
    end = text.find("\r\n", at);
    REQUIRE(end - at <= 75);
    REQUIRE(is_utf8(text.substr(at, end - at)));
  }
  for (auto fold = text.find("\r\n "); fold != std::string::npos; fold = text.find("\r\n "))
    text.erase(fold, 3);
  CHECK_THAT(text, Contains("\r\nDTSTART:20300621T180000Z\r\nSUMMARY:" + d.name + "\r\n"));
  CHECK_THAT(text, Contains("\r\nLOCATION:Hall\\, east\\; \\\\ wing\\nEND:VEVENT\r\n"));
  CHECK_THAT(text, Contains("\r\nDTSTART:20300622T070000Z\r\nDTEND:20300622T083000Z\r\nSUMMARY:lab\r\n"));
  CHECK_THAT(text, !Contains("-lab-1@"));
  CHECK_THAT(text, !Contains("STATUS:CANCELLED"));

  auto current = [&] { return calendar_of({event, std::vector<std::string>{"en"}}, booked, {}, d.starts_at); };
  auto sequence = [&] { return std::stoul(current().substr(current().find("SEQUENCE:") + 9)); };
  auto before = sequence();
  SECTION("an exchange without a refund updates the entry, and cancels that of the area") {
    booking.parts[0].block = {2};
    booked.tickets[0].status = domain::ticket_status::exchanged;
    booked.tickets.push_back({.key = {{2}, 0, 0}});
    CHECK(sequence() > before);
    CHECK_THAT(current(), Contains("STATUS:CONFIRMED") && Contains("SUMMARY:lab\r\n"));
    CHECK_THAT(current(), Catch::EndsWith("STATUS:CANCELLED\r\nEND:VEVENT\r\nEND:VCALENDAR\r\n"));
  }
  SECTION("a cancellation without a refund cancels all entries") {
    booking.state = domain::reservation_state::cancelled;
    booked.tickets[0].status = domain::ticket_status::cancelled;
    CHECK(sequence() > before);
    CHECK_THAT(current(), Contains("STATUS:CANCELLED") && !Contains("STATUS:CONFIRMED"));
  }
}

} // namespace codes_test
