// Which notices ask for a buyer's address, and how much mail an address gets.
#include "services/delivery/delivery_policy.hpp"
#include "services/delivery/notices/notice_recipient.hpp"

#include <catch2/catch.hpp>

namespace notice_recipient_test {

using namespace sluice;
using namespace sluice::delivery;
using namespace std::chrono_literals;
using Catch::Contains;
using delivery::notice_cause;

namespace {

delivery::feed_line line_for(const std::string& user, bool is_vouched = false) {
  delivery::feed_line line;
  line.json = R"({"notice":{"text":"t"}})";
  line.for_customer = delivery::notice{user, is_vouched, "s", "t", true, std::nullopt, notice_cause::buyer};
  return line;
}

/// The address, or why there is none.
std::string recipient_of(const delivery::feed_line& line, const domain::buyer_contact& contact) {
  mail_budget budget;
  auto addressed = address_notice(line, true, domain::contact_reply{contact}, budget, {});
  const auto* sent = std::get_if<delivery::feed_line>(&addressed);
  return sent != nullptr ? sent->for_customer->user : std::get<attempt>(addressed).reason;
}

/// Has the area "lab", and asks for addresses.
domain::placed_event course() {
  domain::placed_event event;
  auto& d = event.definition;
  d.id = "term";
  d.notices = domain::notice_languages::english;
  d.contact = domain::contact_policy::optional;
  d.areas.emplace_back().id = "lab";
  d.ticket_types.emplace_back().id = "child";
  event.blocks.emplace_back().id = "lab";
  return event;
}

delivery::notice told(const domain::fact& f, const domain::placed_event& event = course()) {
  return delivery::notice_of(f, event,
                             {"https://t.example", [](const reservation_id&, std::uint32_t) { return "LINK"; }})
      .value();
}

std::vector<domain::priced_part> lab() {
  return domain::parts_of({{{1}, true, 0, 2, 0, "child"}});
}

} // namespace

TEST_CASE("mail: it is written in the language that the booking remembers, also for a webhook", "[delivery]") {
  auto event = course();
  event.definition.name = "Term";
  event.definition.languages = {{"en"}, {"ko", {{"Term", "학기"}}}};
  domain::holder_messaged message;
  message.user = "ann";
  message.subject = "[en] Doors [ko] 입장";
  message.text = "[en] At six. [ko] 6시입니다.";
  auto line = line_for("ann");
  line.json = R"({"id":"1","notice":{"text":"t"}})";
  line.notice_in = [&](std::string_view language) { return notice_of(message, event, {}, language); };
  CHECK(line.notice_in({}).value().subject == "Doors: Term");
  mail_budget budget;
  auto addressed =
      address_notice(line, false, domain::contact_reply{{.email = "ann@example.org", .language = "ko"}}, budget, {});
  auto notice = *json::parse_json(std::get<feed_line>(addressed).json)->find("notice");
  CHECK(notice.text_of("subject") == "입장: 학기");
  CHECK_THAT(std::string{notice.text_of("text")},
             Contains("6시입니다.") && Contains("예매 번호") && !Contains("At six"));
  CHECK(notice.text_of("email") == "ann@example.org");
}

TEST_CASE("mail: it goes to the checkout's address, or else to a user id that the organiser vouches for",
          "[delivery]") {
  CHECK(recipient_of(line_for("ann"), {"ann@example.org"}) == "ann@example.org");
  CHECK(recipient_of(line_for("id@example.org", true), {"ann@example.org"}) == "ann@example.org");
  CHECK(recipient_of(line_for("id@example.org", true), {}) == "id@example.org");
  CHECK(recipient_of(line_for("id@example.org", true), {"ann@example.org", true}) == "id@example.org");
  CHECK_THAT(recipient_of(line_for("id@example.org"), {}), Contains("no e-mail address"));
  CHECK_THAT(recipient_of(line_for("ann"), {"ann@example.org", true}), Contains("too many"));
  CHECK_THAT(recipient_of(line_for("ann"), {"a@example.org\r\nBcc: b@example.org"}), Contains("no e-mail address"));
}

TEST_CASE("mail: a notice waits while its address cannot be looked up", "[delivery]") {
  mail_budget budget;
  auto addressed = address_notice(line_for("ann"), true, domain::refusal{errc::timed_out, {}, {}}, budget, {});
  CHECK(std::get<attempt>(addressed).status == attempt_status::postponed);
}

TEST_CASE("mail: a webhook for notices gets the address, unless that may get no mail", "[delivery]") {
  mail_budget budget;
  auto body_for = [&](const domain::buyer_contact& contact) {
    return std::get<delivery::feed_line>(
               address_notice(line_for("ann"), false, domain::contact_reply{contact}, budget, {}))
        .json;
  };
  CHECK(body_for({"a@example.org"}) == R"({"notice":{"text":"t","email":"a@example.org"}})");
  CHECK(body_for({"a@example.org", true}) == line_for("ann").json);
  domain::consumer_terms everything;
  CHECK_FALSE(needs_contact(line_for("ann"), everything));
}

TEST_CASE("mail: one mailbox gets 20 free mails a day, however its address is spelt", "[delivery]") {
  mail_budget budget;
  host_time start{};
  for (int i = 0; i < 20; ++i)
    REQUIRE(budget.take(start + i * 1min, "A.nn+" + std::to_string(i) + "@Example.org", notice_cause::buyer,
                        std::to_string(i)));
  CHECK_FALSE(budget.take(start + 23h, "ann@example.org", notice_cause::buyer, "new"));
  CHECK(budget.take(start + 23h, "ann@example.org", notice_cause::buyer, "7")); // a retry
  CHECK(budget.take(start + 23h, "ann@example.org", notice_cause::payment, "paid"));
  CHECK(budget.take(start + 23h, "bob@example.org", notice_cause::buyer, "other"));
  CHECK(budget.take(start + 24h, "ann@example.org", notice_cause::buyer, "new"));
  CHECK_FALSE(budget.take(start + 24h, "ann@example.org", notice_cause::buyer, "newer"));
}

TEST_CASE("mail: offers have a limit of their own, and none for a user who is vouched for", "[delivery]") {
  mail_budget budget;
  std::uint32_t records = 0;
  auto mails_of = [&](notice_cause cause, bool is_vouched, bool is_muted) {
    int sent = 0;
    for (int i = 0; i < 30; ++i) {
      auto line = line_for("ann", is_vouched);
      line.id.index = ++records;
      line.for_customer->cause = cause;
      auto addressed = address_notice(line, true, domain::contact_reply{{"ann@example.org", is_muted}}, budget, {});
      sent += std::holds_alternative<delivery::feed_line>(addressed) ? 1 : 0;
    }
    return sent;
  };
  CHECK(mails_of(notice_cause::offer, true, true) == 30);
  CHECK(mails_of(notice_cause::buyer, true, false) == 20);
  CHECK(mails_of(notice_cause::offer, false, true) == 0);
  CHECK(mails_of(notice_cause::offer, false, false) == 20);
}

TEST_CASE("notices: only those about a booking or an offer ask for an address, and have a link", "[delivery]") {
  domain::reservation_moved booked{{}, {}, "<ann>", domain::reservation_state::confirmed, 2, 0, {}, "EUR", lab()};
  CHECK(told(booked).asks_contact);
  CHECK(told(booked).cause == notice_cause::buyer);
  CHECK_THAT(told(booked).text, Contains("lab × 2 (child)") && Contains("Your booking: LINK\n") && !Contains("<ann>"));
  auto plain = course();
  plain.definition.contact = domain::contact_policy::off;
  CHECK_FALSE(told(booked, plain).asks_contact);
  CHECK_THAT(told(booked, plain).text, !Contains("LINK"));
  booked.state = domain::reservation_state::failed;
  CHECK_FALSE(told(booked).asks_contact);
  CHECK_THAT(told(booked).text, !Contains("LINK"));
  CHECK_FALSE(told(domain::user_called{{1}, "ann"}).asks_contact);

  domain::waiting_entry_moved entry{};
  entry.user = "ann";
  CHECK_FALSE(delivery::has_notice(entry));
  entry.state = domain::waiting_state::offered;
  entry.parts = lab();
  CHECK(told(entry).asks_contact);
  CHECK(told(entry).cause == notice_cause::offer);
  CHECK_THAT(told(entry).text, Contains("Accept before") && Contains("https://t.example/#/waiting/term"));
  entry.state = domain::waiting_state::expired;
  CHECK_FALSE(delivery::has_notice(entry));
  entry.skipped_for = errc::requirement_missing;
  CHECK_THAT(told(entry).text, Contains("no longer held for you") && Contains("something that it requires"));
  CHECK_THAT(told(domain::items_exchanged{reservation_id{}, {}, "ann", {}, {}, lab()}).text,
             Contains("exchanged") && Contains("lab × 2") && Contains("LINK"));
}

TEST_CASE("notices: a cancelled area is not announced as a cancelled event", "[delivery]") {
  domain::refund_moved refund{{}, "ann", "EUR", {}, true, std::nullopt, true};
  refund.refund.source = domain::refund_source::event;
  refund.refund.parts = lab();
  auto event = course();
  CHECK_THAT(told(refund, event).subject, Catch::StartsWith("The event is cancelled"));
  event.definition.areas[0].cancelled = true;
  CHECK_THAT(told(refund, event).subject, Catch::StartsWith("Part of the event is cancelled"));
}

TEST_CASE("notices: an offer that has ended is not announced", "[delivery]") {
  domain::consumer_terms mail;
  mail.sender = "box@example.org";
  auto line = line_for("ann");
  line.offer_ends = wall_time{10s};
  CHECK(disposition_of(line, mail, wall_time{9s}, false).what == handling::send);
  CHECK(disposition_of(line, mail, wall_time{10s}, false).what == handling::outdated);
}

} // namespace notice_recipient_test
