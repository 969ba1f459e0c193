// Groups, their leases and commits; webhooks, their retries and rests.
#include "domain/catalogue/consumers.hpp"
#include "domain/model/going_live/mail_backlog.hpp"

#include <catch2/catch.hpp>

namespace consumers_test {

using namespace sluice;
using namespace sluice::domain;
using namespace std::chrono_literals;

namespace {

feed_position upto(log_index index, std::uint32_t items = 0) {
  return {index, items, wall_time_from_ms(static_cast<std::int64_t>(index))};
}

fact_outcome failed(const std::string& fact, milliseconds wait = {}) {
  return {fact, {1}, "show", "hold.made", "answered 500", wait};
}

struct readers {
  explicit readers(bool is_webhook) {
    consumer_terms terms;
    terms.lease_seconds = 30;
    terms.url = is_webhook ? "https://shop.example/" : "";
    terms.retry_seconds = is_webhook ? 3 * 86'400 : 0;
    REQUIRE(run(add_consumer{"c", terms, {}, "first"}) == errc::ok);
  }

  errc run(const consumers_message& m) {
    effects out;
    machine.begin({now, 1}, out);
    machine.apply({now, 1}, m, out);
    said = out.empty() ? reply{} : std::get<answer>(out.back()).body;
    return std::holds_alternative<refusal>(said) ? std::get<refusal>(said).why : errc::ok;
  }

  void pass(milliseconds time) { now = {now.log + time, now.wall + time, 4}; }

  const consumer& it() const { return machine.state().all.at("c"); }

  errc commit(const std::string& member, feed_offset to, std::vector<fact_outcome> outcomes = {}) {
    pass(1s);
    return run(commit_offset{"c", member, it().generation, std::move(to), std::move(outcomes)});
  }

  void report(std::vector<fact_outcome> outcomes, std::uint32_t delivered = 0) {
    REQUIRE(run(report_sent{"c", it().generation, {}, std::move(outcomes), delivered}) == errc::ok);
  }

  std::size_t due() const {
    return std::get<consumers_reply>(machine.ask(now, ask_consumers{"c"})).consumers.at(0).letters.size();
  }

  consumers machine;
  entry_time now{log_time_from_ms(1'000), wall_time_from_ms(1'800'000'000'000), 4};
  reply said;
};

} // namespace

TEST_CASE("consumers: members share the partitions", "[domain][consumers]") {
  readers r{false};
  r.run(change_member{"c", "a"});
  auto alone = r.it().generation;
  r.run(change_member{"c", "b"});
  auto both = r.it().generation;
  SECTION("and move only their own, and only forwards") {
    CHECK(r.commit("a", {{{0}, upto(5)}, {{1}, upto(9)}}) == errc::ok);
    CHECK(r.commit("a", {{{0}, upto(5, 2)}}) == errc::ok);
    CHECK(r.it().offset == feed_offset{{{0}, upto(5)}});
  }
  SECTION("an older generation and a stranger commit nothing") {
    CHECK(r.run(commit_offset{"c", "a", alone, {{{0}, upto(5)}}}) == errc::generation_over);
    CHECK(r.commit("z", {{{0}, upto(5)}}) == errc::generation_over);
    CHECK(r.it().offset.empty());
  }
  SECTION("once a second; the same request again is no second commit") {
    commit_offset c{"c", "b", both, {}, {failed("f")}, "r1"};
    CHECK(r.run(c) == errc::ok);
    CHECK(r.run(c) == errc::ok);
    CHECK(r.it().letters.at(0).attempts == 1);
    c.request_id = "r2";
    r.pass(899ms);
    CHECK(r.run(c) == errc::too_many_requests);
    r.pass(1ms);
    CHECK(r.run(c) == errc::ok);
  }
  SECTION("a silent one loses its share with its lease") {
    CHECK(r.machine.next_deadline(r.now) == r.now.log + 30s);
    r.pass(29'999ms);
    r.run(change_member{"c", "a"});
    CHECK(r.it().generation == both);
    r.pass(1ms);
    r.run(pulse{});
    CHECK(r.it().generation > both);
    CHECK(r.it().gives("a", {1}));
  }
  SECTION("a rewind ends the generation, once") {
    r.commit("a", {{{0}, upto(5)}});
    control_consumer rewind{"c", consumer_action::rewind, "r"};
    r.run(rewind);
    CHECK(r.run(commit_offset{"c", "a", both, {{{0}, upto(6)}}}) == errc::generation_over);
    r.commit("a", {{{0}, upto(2)}});
    r.run(rewind);
    CHECK(r.it().offset == feed_offset{{{0}, upto(2)}});
  }
  SECTION("a letter is dead until an operator retries it, and goes to its partition's reader") {
    auto handed_to = [&](const std::string& member) {
      r.commit(member, {});
      return std::get<consumers_reply>(r.said).consumers.at(0).letters.size();
    };
    r.commit("b", {}, {failed("f")});
    CHECK(handed_to("b") == 0);
    r.run(control_consumer{"c", consumer_action::retry, {}, {}, {"f"}});
    CHECK(handed_to("a") == 0);
    CHECK(handed_to("b") == 1);
  }
  SECTION("without room for a letter nothing is committed") {
    std::vector<fact_outcome> many;
    for (std::size_t i = 0; i < consumers::letters_max; ++i)
      many.push_back(failed(std::to_string(i)));
    CHECK(r.commit("b", {}, many) == errc::ok);
    CHECK(r.commit("b", {{{1}, upto(3)}}, {failed("more")}) == errc::action_not_allowed);
    CHECK(r.it().offset.empty());
  }
}

TEST_CASE("consumers: a fact that a webhook refuses is tried for three days, ever more rarely", "[domain][consumers]") {
  readers r{true};
  auto began = r.now.wall;
  r.report({failed("f")});
  while (!r.it().letters.at(0).is_dead()) {
    r.pass(r.it().letters[0].retry_at - r.now.wall - 1ms);
    REQUIRE(r.due() == 0);
    r.pass(1ms);
    REQUIRE(r.due() == 1);
    r.report({failed("f")});
  }
  CHECK(r.now.wall - began == 72h);
  CHECK(r.it().letters[0].attempts >= 12);
  CHECK(r.it().letters[0].attempts <= 20);
  CHECK(standing_of(r.it(), true) == "ACTIVE"); // one bad fact stops no others
}

TEST_CASE("consumers: how far a deleted webhook has sent notices is remembered", "[domain][consumers]") {
  readers r{true};
  r.now.level = GENERATE(mail_backlog_level - 1, mail_backlog_level);
  auto terms = r.it().terms;
  terms.types = {"notice"};
  const feed_offset sent{{{1}, upto(7)}};
  REQUIRE(r.run(add_consumer{"notices", terms, sent, "second"}) == errc::ok);
  REQUIRE(r.run(control_consumer{"c", consumer_action::rewind, "third", {{{1}, upto(9)}}, {}}) == errc::ok);
  for (const char* name : {"notices", "c"})
    REQUIRE(r.run(control_consumer{name, consumer_action::remove, name, {}, {}}) == errc::ok);
  CHECK(std::get<consumers_reply>(r.machine.ask(r.now, ask_consumers{})).notified ==
        std::vector<sent_notices>(r.now.level >= mail_backlog_level ? 1 : 0, {terms.events, sent}));
}

TEST_CASE("consumers: a new mail server repeats no notice of a deleted one, and skips none", "[domain][consumers]") {
  readers r{true};
  r.now.level = mail_backlog_level;
  auto terms = r.it().terms;
  terms.types = {"notice"};
  terms.events = {"a"};
  const feed_offset sent{{{1}, upto(7)}};
  REQUIRE(r.run(add_consumer{"of-a", terms, sent, "second"}) == errc::ok);
  REQUIRE(r.run(control_consumer{"of-a", consumer_action::remove, "third", {}, {}}) == errc::ok);
  auto backlog = [&](std::vector<std::string> filter, const std::vector<std::string>& mailing) {
    terms.events = std::move(filter);
    return backlog_of(terms, std::get<consumers_reply>(r.machine.ask(r.now, ask_consumers{})), mailing);
  };
  CHECK(backlog({"a"}, {"a", "b"})->sent == sent);
  CHECK(backlog({"b"}, {"a", "b"})->sent.empty());
  CHECK(backlog({}, {"a"})->sent == sent);
  CHECK(backlog({}, {"a", "b"}).why().detail.starts_with("the unsent mail of b would be lost"));

  terms.events = {};
  bool is_ahead = GENERATE(false, true);
  const feed_offset of_all{{{1}, upto(is_ahead ? 9 : 3)}};
  REQUIRE(r.run(add_consumer{"of-all", terms, of_all, "fourth"}) == errc::ok);
  REQUIRE(r.run(control_consumer{"of-all", consumer_action::remove, "fifth", {}, {}}) == errc::ok);
  CHECK(backlog({"b"}, {"a", "b"})->sent == of_all);
  CHECK(backlog({}, {"a", "b"}).has_value() == is_ahead);
}

TEST_CASE("consumers: a receiver that is away is left in peace", "[domain][consumers]") {
  readers r{true};
  r.report({failed("1")});
  r.report({failed("2")});
  CHECK(r.it().rests_until == wall_time{});
  r.report({failed("3")});
  CHECK(r.it().rests_until == r.now.wall + 5s);
  CHECK(standing_of(r.it(), true) == "FAILING");
  SECTION("for as long as it asks") {
    r.report({failed("4", 90s)});
    CHECK(r.it().rests_until == r.now.wall + 90s);
    CHECK(r.it().letters.back().retry_at == r.now.wall + 90s);
  }
  SECTION("once it is back it gets what it missed") {
    r.report({}, 1);
    CHECK(r.due() == 3);
    CHECK(standing_of(r.it(), true) == "ACTIVE");
  }
  SECTION("after three days it is paused, before its letters run out") {
    auto began = r.now.wall;
    for (int n = 4; r.it().state == consumer_state::active; ++n) {
      r.pass(r.it().rests_until - r.now.wall);
      r.report({failed(std::to_string(n))});
    }
    CHECK(std::chrono::floor<std::chrono::hours>(r.now.wall - began) == 72h);
    CHECK(r.it().state == consumer_state::paused);
  }
}

TEST_CASE("consumers: addresses that do not exist are dead letters at once, and stop no other mail", "[domain]") {
  readers r{true};
  for (const auto* fact : {"a", "b", "c"}) {
    auto outcome = failed(fact);
    outcome.is_final = true;
    r.report({outcome});
    CHECK(r.it().letters.back().is_dead());
  }
  CHECK(r.it().letters.size() == 3);
  CHECK(standing_of(r.it(), true) == "ACTIVE");
}

TEST_CASE("consumers: offsets and retries go on after wall time fell", "[domain][consumers]") {
  readers r{true};
  r.now.level = 5;
  auto right = r.now.wall;
  auto sent_to = [&](log_index index, wall_time at) {
    r.run(report_sent{"c", r.it().generation, {{{1}, {index, 0, at}}}});
    return r.it().offset.at({1}).index;
  };
  r.now.wall += 8h;
  REQUIRE(sent_to(10, r.now.wall) == 10);
  r.report({failed("f", 90s)});
  r.now.wall = right;
  SECTION("the next record has an earlier time") {
    CHECK(sent_to(11, right) == 11);
    CHECK(sent_to(9, right - 1s) == 11);
  }
  SECTION("a restored feed also has lower indexes") {
    CHECK(sent_to(8, right) == 8);
  }
  SECTION("waits count from the corrected time") {
    r.run(pulse{});
    CHECK(r.it().letters.at(0).retry_at == right + 90s);
    CHECK(r.it().rests_until <= right + 5min);
  }
}

TEST_CASE("consumers: from level 5, only plain failures count against a receiver", "[domain][consumers]") {
  readers r{true};
  r.now.level = GENERATE(4u, 5u);
  std::vector<fact_outcome> outcomes{failed("a"), failed("b"), failed("c"), failed("d")};
  outcomes[1].kind = outcome_kind::isolated;
  outcomes[2].kind = outcome_kind::deferred;
  outcomes[3].kind = outcome_kind::skipped;
  r.report(outcomes);
  bool is_new = r.now.level == 5;
  CHECK(r.it().failures == (is_new ? 1 : 4));
  CHECK(r.it().letters.size() == (is_new ? 3 : 4));
  CHECK(r.it().letters.at(2).attempts == (is_new ? 0 : 1));
  CHECK(r.it().skipped == (is_new ? 1 : 0));
}

TEST_CASE("consumers: a skipped notice leaves the letters for a bounded list", "[domain][consumers]") {
  readers r{true};
  r.now.level = 5;
  r.report({failed("0")});
  std::vector<fact_outcome> outcomes;
  for (std::size_t n = 0; n <= consumers::skipped_max; ++n)
    outcomes.emplace_back(failed(std::to_string(n))).kind = outcome_kind::skipped;
  r.report(outcomes);
  CHECK(r.it().letters.empty());
  CHECK(r.it().skipped == consumers::skipped_max + 1);
  CHECK(r.it().last_skipped.size() == consumers::skipped_max);
  CHECK(r.it().last_skipped.front().last.fact == "1");
}

TEST_CASE("consumers: from level 5, unknown addresses do not pause a webhook", "[domain][consumers]") {
  readers r{true};
  r.now.level = GENERATE(4u, 5u);
  std::vector<fact_outcome> outcomes;
  for (std::size_t n = 0; n < consumers::letters_max; ++n)
    outcomes.emplace_back(failed(std::to_string(n))).is_final = true;
  r.report(outcomes);
  r.report({failed("next")});
  bool is_new = r.now.level == 5;
  CHECK(r.it().state == (is_new ? consumer_state::active : consumer_state::paused));
  CHECK(r.it().letters.size() == consumers::letters_max);
  CHECK(r.it().letters.front().last.fact == (is_new ? "1" : "0"));
  CHECK(r.it().skipped == (is_new ? 1 : 0));
}

} // namespace consumers_test
