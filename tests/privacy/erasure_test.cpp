#include "base/core/text/text_id.hpp"
#include "base/core/wire/wire_format.hpp"
#include "domain/catalogue/catalogue.hpp"
#include "domain/catalogue/consumers.hpp"
#include "domain/model/privacy/erasure_progress.hpp"
#include "domain/model/privacy/free_text.hpp"
#include "domain/model/privacy/personal_fields.hpp"
#include "domain/model/privacy/retention.hpp"
#include "formats/codec/event.hpp"
#include "formats/codec/reply.hpp"
#include "formats/codec/session.hpp"
#include "reconciliation/sale_world.hpp"
#include "support/paid_sale.hpp"
#include "support/queue_sale.hpp"

#include <random>

namespace erasure_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;
using test::group;

namespace {

const auto the_event = entity_ref::of_event(group::number);

std::string alias(const std::string& user) {
  return alias_for("salt", group::number, user);
}

entity_ref session_of(const std::string& user) {
  return entity_ref::of_session(group::number, user);
}

erase_users erasing(const std::vector<std::string>& users, bool is_retention = false) {
  erase_users command{{}, 1, "root", is_retention};
  for (const auto& user : users)
    command.users.push_back({user, alias(user)});
  return command;
}

/// False: something is open.
bool erases(group& g, const std::string& user) {
  return g.get<erasure_reply>(the_event, erasing({user})).blocked.empty();
}

/// The checkpoint of the event and of these sessions.
std::string saved(group& g, const std::vector<std::string>& sessions) {
  std::string bytes;
  auto add = [&](const record_pieces& pieces) {
    for (const auto& piece : pieces)
      bytes += piece.bytes ? piece.bytes() : std::string{};
  };
  add(codec::save_all(g.the_event()));
  for (const auto& user : sessions)
    add(codec::save_all(g.of(user)));
  return bytes;
}

obstacles_reply open_of(group& g, const std::string& user) {
  return std::get<obstacles_reply>(g.of(user).ask(g.now, ask_obstacles{}));
}

std::optional<wall_time> due_of(group& g) {
  return std::get<retention_reply>(g.the_event().ask(g.now, ask_retention{})).due;
}

struct listing {
  catalogue machine;
  moment at{{log_time_from_ms(1), wall_time_from_ms(1'800'000'000'000), erasure_level}, 1};
  std::vector<fact> facts;

  listing() {
    catalogue_state state;
    state.feature_level = erasure_level;
    for (node_id id{1}; id.value <= 3; ++id.value)
      state.nodes[id].id = id;
    state.nodes[{3}].role = node_role::bridge;
    state.bans["user:alice"] = {"user:alice", at.now.wall + 1h, "resells", "root"};
    machine = catalogue{state};
  }

  reply run(const catalogue_message& m) {
    effects out;
    machine.apply(at, m, out);
    reply said;
    for (auto& e : out)
      if (auto* f = std::get_if<fact>(&e))
        facts.push_back(*f);
      else if (auto* a = std::get_if<answer>(&e))
        said = a->body;
    return said;
  }

  const erasure_ledger& ledger() const { return machine.state().erasures; }
};

request_erasure request(const std::string& id, const std::string& user) {
  return {id, erasure_kind::customer, user, {}, {}, std::string(32, 's'), "root"};
}

} // namespace

TEST_CASE("erasure: an alias is valid as a user id, and differs by salt and event", "[domain][erasure]") {
  CHECK(is_alias(alias("alice")));
  CHECK(is_valid_user(alias("alice")));
  CHECK_FALSE(is_alias("erased-alice"));
  CHECK(alias("alice") != alias_for("other", group::number, "alice"));
  CHECK(alias("alice") != alias_for("salt", {2}, "alice"));
}

TEST_CASE("erasure: a booking outlives its buyer's name", "[domain][erasure]") {
  test::paid_sale g;
  g.buy();
  g.get<done>(g.alice, send_tickets{g.first, buyer_contact{"alice@example.org"}, "", "resend"});
  auto booking = g.look();
  booking.continue_url.clear();
  REQUIRE(saved(g, {"alice"}).find("alice@example.org") != std::string::npos);

  REQUIRE(erases(g, "alice"));
  CHECK(g.longest_entry == removal_steps + 3);
  CHECK(saved(g, {"alice", alias("alice")}).find("alice") == std::string::npos);
  CHECK(g.of("alice").state() == session_state{});
  CHECK(g.of(alias("alice")).state().keys.empty());
  CHECK(g.look(g.first, alias("alice")) == booking);
  CHECK(g.head().sales.sold == 4);
  REQUIRE(g.all<users_erased>().size() == 1);
  CHECK(g.all<users_erased>()[0].users == erasing({"alice"}).users);

  SECTION("it can be refunded, and the event's cancellation finds it") {
    g.get<done>(the_event, cancel_event{"storm", "root"});
    g.wait(1s);
    g.accept_refund(refund_state::succeeded, alias("alice"));
    CHECK(g.look(g.first, alias("alice")).state == reservation_state::refunded);
    CHECK(g.head().sales.revenue == 0);
  }
  SECTION("it takes no new address") {
    send_tickets again{g.first, buyer_contact{"alice@example.org"}, "again", "root"};
    CHECK(g.refused(session_of(alias("alice")), again) == errc::action_not_allowed);
    CHECK(g.all<contact_noted>().size() == 1);
  }
  SECTION("a repeat leaves somebody alone who has come back") {
    g.admit("alice");
    auto records = g.facts.size();
    CHECK(erases(g, "alice"));
    CHECK(g.facts.size() == records);
    CHECK(g.of("alice").state().visit);
    CHECK(g.of(alias("alice")).state().reservations.size() == 1);
  }
}

TEST_CASE("erasure: an exchange loses its key, and a repeat of it still changes nothing", "[domain][erasure]") {
  test::paid_sale g;
  g.buy();
  exchange_items exchange{.key = "key-of-alice",
                          .hold = group::hold_named(9),
                          .reservation = g.first,
                          .give = {group::seats(1, {0})},
                          .take = {group::seats(1, {4})},
                          .source = refund_source::admin};
  g.get<reservation_reply>(g.alice, exchange);
  REQUIRE(erases(g, "alice"));
  CHECK(saved(g, {alias("alice")}).find("alice") == std::string::npos);
  g.get<reservation_reply>(session_of(alias("alice")), exchange);
  CHECK(g.all<items_exchanged>().size() == 1);
}

TEST_CASE("erasure: the reconciler uses the alias while the feed still has the name", "[privacy]") {
  test::sale_world w{"stripe"};
  auto id = w.buy("alice", 0);
  w.pass(5min, 1s);
  REQUIRE(erases(w.cluster, "alice"));
  w.session_calls.clear();
  auto& report = w.change(id).report;
  report.refunded = 10;
  report.refunds = {{"re_1", 0, 10, refund_state::succeeded}};
  w.pass(5min, 1s);
  CHECK(w.booking_of(id).refunds.size() == 1);
  for (const auto& call : w.session_calls)
    CHECK(call.user == alias("alice"));
}

TEST_CASE("erasure: what is open blocks it, and changes nothing", "[domain][erasure]") {
  test::paid_sale g;
  auto blocked_by = [&](bool obstacles_reply::*what) {
    auto before = g.of("alice").state();
    CHECK(open_of(g, "alice").*what);
    CHECK_FALSE(erases(g, "alice"));
    CHECK(g.of("alice").state() == before);
    CHECK(g.all<users_erased>().empty());
  };
  blocked_by(&obstacles_reply::hold);
  g.redirect();
  blocked_by(&obstacles_reply::payment);
  g.hint(payment_approval{"pi_1", test::paid_sale::price});
  g.report(charge_step::capture, payment_state::captured);
  CHECK(open_of(g, "alice") == obstacles_reply{.tickets = 4});
  g.get<reservation_reply>(g.alice, cancel_reservation{g.first, true});
  blocked_by(&obstacles_reply::refund);
  g.accept_refund();
  CHECK(erases(g, "alice"));
}

TEST_CASE("erasure: it comes last in its entry", "[domain][erasure]") {
  test::paid_sale g;
  g.buy();
  SECTION("a refund that begins behind it blocks it") {
    auto answers = g.run_entry({{the_event, erasing({"alice"})}, {g.alice, cancel_reservation{g.first, false}}});
    CHECK(std::get<erasure_reply>(*answers[0]).blocked == std::vector{alias("alice")});
    CHECK(g.awaits(charge_step::refund));
  }
  SECTION("a visit that begins behind it moves to the alias") {
    auto ticket = g.get<ticket_reply>(the_event, join{"alice"}).ticket;
    g.run_together(the_event, {claim_turn{"alice", ticket, admission_id{{9}}}, erasing({"alice"})});
    CHECK(g.of("alice").state() == session_state{});
    CHECK(g.of(alias("alice")).state().visit);
  }
  SECTION("two copies erase once") {
    auto answers = g.run_together(the_event, {erasing({"alice"}), erasing({"alice"})});
    CHECK(std::holds_alternative<erasure_reply>(*answers[0]));
    CHECK(std::get<refusal>(*answers[1]).why == errc::node_not_ready);
    CHECK(g.all<users_erased>().size() == 1);
    CHECK(g.of(alias("alice")).state().reservations.size() == 1);
  }
}

TEST_CASE("erasure: parties keep their limits, and an erased id starts from nothing", "[domain][erasure]") {
  test::queue_sale g;
  g.apply();
  g.enters("alice", {"bob"});
  REQUIRE(g.books("alice", 4) == errc::ok);
  const std::vector<std::string> everybody{"alice", "bob", alias("alice"), alias("bob")};
  SECTION("the leader") {
    REQUIRE(erases(g, "alice"));
    CHECK(saved(g, everybody).find("alice") == std::string::npos);
    g.enters("bob");
    CHECK(g.holds("bob", 1) == errc::limit_per_user);
    g.enters("alice");
    CHECK(g.books("alice", 2) == errc::ok);
    g.get<reservation_reply>(session_of(alias("alice")), cancel_reservation{group::reservation_named(1), true});
    CHECK(g.holds("bob", 2) == errc::ok);
  }
  SECTION("a member") {
    REQUIRE(erases(g, "bob"));
    CHECK(saved(g, everybody).find("bob") == std::string::npos);
    g.get<reservation_reply>(session_of("alice"), cancel_reservation{group::reservation_named(1), true});
    CHECK(g.of(alias("bob")).state().empty());
    CHECK(g.of("bob").state().empty());
  }
  SECTION("both at once") {
    g.get<erasure_reply>(the_event, erasing({"alice", "bob"}));
    CHECK(saved(g, everybody).find("alice") == std::string::npos);
    CHECK(saved(g, everybody).find("bob") == std::string::npos);
    CHECK(g.of(alias("bob")).state().limit.shares().charged() == 2);
  }
}

TEST_CASE("erasure: a leader does not keep the name of a member whose share was returned", "[domain][erasure]") {
  test::queue_sale g;
  g.apply();
  g.enters("alice", {"bob", "carol"});
  REQUIRE(g.books("alice", 6) == errc::ok);
  g.get<reservation_reply>(session_of("alice"),
                           refund_reservation{group::reservation_named(1), "key", {group::places(1, 5)}});
  REQUIRE(g.of("bob").state().limit.shares().empty());
  REQUIRE(erases(g, "bob"));
  CHECK(saved(g, {"alice", "carol"}).find("bob") == std::string::npos);
}

TEST_CASE("erasure: who waits leaves the queue, unless the sale is over", "[domain][erasure]") {
  test::queue_sale g;
  g.file.admission.max_active_users = 1;
  g.apply();
  g.enters("first");
  g.joins("alice");
  g.joins("carol", {"bob"});
  REQUIRE(erases(g, "alice"));
  CHECK(g.state(alias("alice")) == ticket_state::left);
  REQUIRE(erases(g, "bob"));
  CHECK(g.state("carol") == ticket_state::waiting);
  CHECK(g.the_event().room().together().members_of(g.ticket_of("carol")) == std::vector{alias("bob")});
  g.control(event_action::close);
  REQUIRE(erases(g, "carol"));
  CHECK(g.state(alias("carol")) == ticket_state::waiting);
}

TEST_CASE("erasure: the queue table agrees with a naive one, also when it is loaded again", "[domain][erasure]") {
  std::mt19937 dice{7};
  ticket_book book{42};
  std::vector<std::string> rows;
  auto some_user = [&] { return "user" + std::to_string(dice() % 4'000); };
  for (int round = 0; round < 12; ++round) {
    for (int i = 0; i < 800; ++i) {
      rows.push_back(i % 50 == 49 ? rows[dice() % rows.size()] : some_user()); // a draw appends aliases too
      book.append(rows.back(), {});
    }
    alias_table aliases;
    for (int i = 0; i < 100; ++i) {
      auto user = some_user();
      aliases[user] = alias_for(std::to_string(round), {1}, user);
    }
    book.rename(aliases);
    for (auto& row : rows)
      replace_by_alias(row, aliases);
    CHECK(std::ranges::none_of(aliases, [&](const auto& erased) { return bool{book.find(erased.first)}; }));
  }
  ticket_book loaded{42};
  for (const auto& chunk : book.chunks())
    loaded.restore(chunk);
  std::map<std::string, ticket_number> latest;
  std::size_t wrong = 0;
  for (ticket_number t{1}; t.value <= rows.size(); ++t.value) {
    wrong += book.user_of(t) == rows[t.value - 1] ? 0 : 1;
    latest[rows[t.value - 1]] = t;
  }
  for (const auto& [user, t] : latest)
    wrong += book.find(user) == t && loaded.find(user) == t ? 0 : 1;
  CHECK(wrong == 0);
}

TEST_CASE("retention: its text", "[domain][erasure]") {
  CHECK(retention_from("90d") == 90 * 86'400);
  CHECK(retention_from("1 day") == 86'400);
  CHECK(retention_text(*retention_from("48h")) == "2d");
  for (const char* wrong : {"", "90", "0d", "6m", "d", "-1d", "3661d", "99999999999d", "90d before"})
    CHECK_FALSE(retention_from(wrong));
}

TEST_CASE("retention: it runs from the start or the last sale, and again for those who come later",
          "[domain][erasure]") {
  test::queue_sale g;
  g.file.starts_at = g.now.wall - 1'000h; // a wrong year must not erase the buyers of a running sale
  g.apply();
  CHECK_FALSE(due_of(g));
  CHECK(g.refused(the_event, erasing({"alice"}, true)) == errc::action_not_allowed);
  g.file.retention_seconds = 86'400;
  g.apply();
  g.enters("alice");
  REQUIRE(g.books("alice", 1) == errc::ok);
  CHECK(due_of(g) == g.now.wall + 24h);
  CHECK(g.refused(the_event, erasing({"alice"}, true)) == errc::action_not_allowed);

  g.wait(24h);
  g.joins("bob");
  CHECK(g.get<erasure_reply>(the_event, erasing({"alice", "bob"}, true)).blocked == std::vector{alias("bob")});
  CHECK(g.state("bob") == ticket_state::admitted);
  g.get<done>(the_event, note_retention{{2}});
  CHECK_FALSE(due_of(g));
  g.joins("carol");
  CHECK(due_of(g) == g.now.wall + 24h);

  g.now.level = erasing_deletion_level;
  g.get<done>(the_event, control_event{event_action::remove, {}, true, "root"});
  auto summaries = g.notes;
  std::erase_if(summaries, [](const note& n) { return !std::holds_alternative<event_summary>(n.body); });
  CHECK(std::get<event_summary>(summaries.back().body).retention_due == wall_time{}); // at once
}

TEST_CASE("erasure: the catalogue keeps the name only until the erasure is applied", "[domain][erasure]") {
  listing c;
  auto first = std::get<erasure_listed>(c.run(request("one", "alice")));
  CHECK(first.entry.request.user.empty());
  CHECK(c.run(request("one", "alice")) == reply{first});
  CHECK(c.run(request("two", "alice")) == reply{first});
  CHECK(std::get<refusal>(c.run(request("three", ""))).why == errc::bad_value);

  c.run(settle_erasure{"one", 1});
  c.run(begin_purge{{"one"}, "r1"});
  CHECK(c.ledger().all.at(0).round == 0);
  for (int copy = 0; copy < 2; ++copy) {
    c.run(settle_erasure{"one", 0});
    c.run(begin_purge{{"one"}, "r2"});
  }
  CHECK(c.ledger().round == 2);
  CHECK(wire::write(c.machine.state()).find("alice") == std::string::npos);
  REQUIRE(c.facts.size() == 2);
  CHECK(wire::write(std::get<cluster_changed>(c.facts[0])).find("alice") == std::string::npos);
  CHECK(std::get<users_erased>(c.facts[1]).users.at(0).user == "alice");

  c.run(note_purged{{1}, 2});
  c.run(note_purged{{2}, 1});
  c.run(note_purged{{2}, 3});
  CHECK_FALSE(c.ledger().all.at(0).is_finished());
  c.run(note_purged{{2}, 2});
  c.run(note_purged{{2}, 2});
  CHECK(c.ledger().all.at(0).is_finished());
  CHECK(c.facts.size() == 3);
}

TEST_CASE("erasure: dead letters lose addresses and the user id", "[domain][erasure]") {
  consumer c;
  c.last_failure = "550 5.1.1 <ann@example.org>: no such user";
  c.letters.emplace_back().last.reason = "ann is unknown; planned for joanna, not ann";
  c.last_skipped.emplace_back().last.reason = "bob@example.org";
  anonymise(c, "ann");
  CHECK(c.last_failure == "550 5.1.1 <(erased)>: no such user");
  CHECK(c.letters[0].last.reason == "(erased) is unknown; planned for joanna, not (erased)");
  CHECK(c.last_skipped[0].last.reason == "(erased)");
}

TEST_CASE("erasure: from level 6 a booking loses the reasons of its refunds", "[domain][erasure]") {
  test::paid_sale g;
  g.now.level = GENERATE(erasure_level, free_text_level);
  g.buy();
  g.get<reservation_reply>(
      g.alice, refund_reservation{.reservation = g.first, .key = "k", .amount = 1, .reason = "Mrs Lee called"});
  g.accept_refund();
  REQUIRE(erases(g, "alice"));
  CHECK(g.look(g.first, alias("alice")).refunds.at(0).reason ==
        (g.now.level == free_text_level ? "(erased)" : "Mrs Lee called"));
}

TEST_CASE("erasure: of a mail server's reply only the codes stay", "[domain][erasure]") {
  auto [before, after] = GENERATE(table<std::string, std::string>({
      {"the server refuses the recipient: 550 5.1.1 Ann Lee has left",
       "the server refuses the recipient: 550 5.1.1 (erased)"},
      {"the server refuses the mail: 552-010.1234.5678 is full", "the server refuses the mail: 552 (erased)"},
      {"the server refuses the mail: 451", "the server refuses the mail: 451 (erased)"},
      {"timed out; the server said: ann; the server said: 250 lee", "timed out; the server said: (erased)"},
      {"answered 503", "answered 503"},
  }));
  CHECK(without_server_reply(before) == after);
  CHECK(without_server_reply(after) == after);
}

TEST_CASE("erasure: from level 6 letters lose all text of consumers and mail servers", "[domain][erasure]") {
  consumers_state state;
  state.all["shop"].letters.emplace_back().last.reason = "no customer Ann Lee";
  auto& mail = state.all["mail"];
  mail.terms.url = "smtp://mail.example";
  mail.last_failure = mail.last_skipped.emplace_back().last.reason = "the server refuses the mail: 552 Ann Lee is full";
  mail.letters.emplace_back().last.reason = "waits for an earlier record of the same user";
  consumers machine{state};
  auto level = GENERATE(erasure_level, free_text_level);
  effects out;
  machine.apply({{{}, {}, level}, 1}, redact_letters{}, out);
  CHECK((wire::write(machine.state()).find("Lee") == std::string::npos) == (level == free_text_level));
  CHECK(machine.state().all.at("mail").letters == mail.letters);
}

TEST_CASE("erasure: its deadline, and the purge version, follow its progress", "[domain][erasure]") {
  listing c;
  auto requested = c.at.now.wall;
  c.run(request("one", "alice"));
  const auto& e = c.ledger().all.at(0);
  CHECK(deadline_of(e) == requested + 1h);
  CHECK(is_erasing(c.ledger()));
  c.run(settle_erasure{"one", 1});
  CHECK(deadline_of(e) == requested + 8 * 24h);
  CHECK_FALSE(is_erasing(c.ledger()));
  c.at.now.wall += 5h;
  c.run(settle_erasure{"one", 0});
  c.run(begin_purge{{"one"}});
  CHECK(deadline_of(e) == requested + 6h);
  for (node_id node{1}; node.value <= 2; ++node.value) {
    CHECK(is_erasing(c.ledger()));
    auto before = purge_version(c.ledger());
    c.run(note_purged{node, 1});
    CHECK(purge_version(c.ledger()) != before);
  }
  CHECK_FALSE(is_erasing(c.ledger()));
}

} // namespace erasure_test
