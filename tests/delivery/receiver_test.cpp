// What goes out to receivers, by which route, and what their answers mean.
#include "domain/catalogue/consumers.hpp"
#include "services/delivery/delivery_policy.hpp"
#include "services/delivery/mail_message.hpp"
#include "services/delivery/progress_report.hpp"
#include "services/delivery/receiver_breaker.hpp"
#include "services/delivery/receiver_client.hpp"

#include <catch2/catch.hpp>

namespace receiver_test {

using namespace sluice;
using namespace sluice::delivery;
using namespace std::chrono_literals;

namespace {

domain::consumer_terms terms_for(std::vector<std::string> types, std::string sender = {}) {
  domain::consumer_terms terms;
  terms.url = "https://shop.example/";
  terms.types = std::move(types);
  terms.sender = std::move(sender);
  return terms;
}

backlog::rank append_to(backlog& jobs, const char* event, const char* user) {
  delivery::feed_line line{{{0}, jobs.next_rank(), 0, {}}, event, "reservation.confirmed", "{}", {}, {}, user};
  return jobs.append(std::make_shared<const delivery::feed_line>(std::move(line)));
}

} // namespace

TEST_CASE("backlog: a buyer's record waits only for earlier ones of the same event", "[delivery]") {
  backlog jobs;
  jobs.clear(true);
  append_to(jobs, "one", "ann");
  CHECK_FALSE(jobs.ready().contains(append_to(jobs, "one", "ann")));
  CHECK(jobs.ready().contains(append_to(jobs, "two", "ann")));
}

TEST_CASE("progress_report: a concurrent failure does not end the stored Retry-After", "[delivery]") {
  backlog jobs;
  jobs.clear(true);
  for (auto [user, wait] : {std::pair{"ann", 30s}, std::pair{"bob", 0s}}) {
    auto rank = append_to(jobs, "show", user);
    jobs.at(rank).outcome.reason = "answered 503";
    jobs.at(rank).outcome.wait = wait;
    jobs.at(rank).streak = 1;
    jobs.settle(rank, {});
  }
  entry_time now{{}, wall_time_from_ms(1'000), GENERATE(4u, 5u)};
  domain::consumers entity;
  domain::effects out;
  entity.apply({now, 1}, domain::add_consumer{"hook", terms_for({"notice"}), {}}, out);
  const auto& hook = entity.state().all.at("hook");
  domain::report_sent report{"hook", hook.generation, {}};
  collect_progress(jobs, letter_list_of({}), {{}, 1, 30s}, report);
  entity.apply({now, 2}, report, out);
  CHECK(hook.failures == 2);
  CHECK(hook.rests_until == now.wall + 30s);
}

TEST_CASE("delivery policy: only notices and mail are parallel by default", "[delivery]") {
  CHECK(concurrency_of(terms_for({"notice"})) == 256);
  CHECK(concurrency_of(terms_for({"reservation"}, "a@shop.example")) == 10);
  for (auto terms : {terms_for({}), terms_for({"ticket.called"}), terms_for({"notice", "hold"})}) {
    CHECK(concurrency_of(terms) == 1);
    CHECK_FALSE(is_ordered_by_buyer(terms));
    terms.concurrency = 2;
    CHECK(is_ordered_by_buyer(terms));
  }
}

TEST_CASE("delivery policy: a notice lapses with its turn or event, but a record does not", "[delivery]") {
  auto ends = wall_time_from_ms(5'000);
  delivery::feed_line line{{}, "show", "ticket.called", "{}", {}, delivery::notice{"ann@shop.example", true, "s", "t"}};
  line.user = "ann@shop.example";
  line.turn = delivery::turn_id{{1}, {1}};
  line.claim_before = ends;
  auto mail = terms_for({"notice"}, "a@shop.example");
  for (const auto& terms : {terms_for({"notice"}), terms_for({"notice", "hold"}), mail}) {
    CHECK(disposition_of(line, terms, ends - 1ms, false).what == handling::send);
    CHECK(disposition_of(line, terms, ends, false).what == handling::outdated);
    CHECK(disposition_of(line, terms, ends - 1ms, true).what == handling::outdated);
  }
  for (const auto& terms : {terms_for({}), terms_for({"notice", "ticket"})})
    CHECK(disposition_of(line, terms, ends, true).what == handling::send);

  delivery::feed_line lost{{}, "show", "reservation.refunded", {}, {}, {}, "ann@shop.example"};
  lost.has_lost_notice = true;
  CHECK(disposition_of(lost, mail, ends, false).what == handling::orphaned);
  CHECK(disposition_of(lost, terms_for({"reservation.confirmed"}, "a@shop.example"), ends, false).what ==
        handling::ignore);
}

TEST_CASE("receiver_breaker: one recipient never opens it, and three do", "[delivery]") {
  host_time t0{};
  attempt failure{attempt_status::failed, "answered 500"};
  receiver_breaker breaker;
  for (int n = 0; n < 10; ++n)
    CHECK(breaker.record(t0, "ann", false, failure) == (n == 0));
  breaker.record(t0, "bob", false, failure);
  CHECK(breaker.allows(t0, false));
  breaker.record(t0, "cy", false, failure);
  CHECK_FALSE(breaker.allows(t0 + 5s - 1ms, false));
  REQUIRE(breaker.allows(t0 + 5s, false));
  breaker.started(t0 + 5s, false);
  CHECK_FALSE(breaker.allows(t0 + 6s, false));
  CHECK(breaker.allows(t0 + 6s, true));
  breaker.record(t0 + 6s, "dee", false, {});
  CHECK(breaker.allows(t0 + 6s, false));
}

TEST_CASE("receiver_breaker: Retry-After outlasts the success of a concurrent request", "[delivery]") {
  host_time t0{};
  receiver_breaker breaker;
  breaker.record(t0, "ann", false, {attempt_status::failed, "answered 429", 30s});
  breaker.record(t0, "bob", false, {});
  CHECK_FALSE(breaker.allows(t0 + 29s, false));
  CHECK(breaker.allows(t0 + 30s, false));
}

TEST_CASE("receiver_client: a mail server's reply decides whose fault it is, and is shown", "[delivery]") {
  using stage = net::smtp_stage;
  using status = attempt_status;
  auto [at, reply, expected] = GENERATE(table<stage, std::string, status>({
      {stage::sender, "553 5.7.1 not your address", status::unreachable},
      {stage::recipient, "550 5.1.1 no such user", status::refused},
      {stage::recipient, "550 5.7.1 no relay", status::rejected},
      {stage::recipient, "550 5.7.1 client 10.5.1.1 is blocked", status::rejected},
      {stage::recipient, "550 5.1.1.7 is blocked", status::rejected},
      {stage::recipient, "550 5.1.10 recipient not found", status::refused},
      {stage::recipient, "552 5.2.2 over quota", status::rejected},
      {stage::recipient, "452 4.2.2 mailbox full", status::rejected},
      {stage::recipient, "421 4.3.2 shutting down", status::throttled},
      {stage::recipient, "450 4.7.1 greylisted, try again", status::rejected},
      {stage::recipient, "450 4.2.1 Peak SMTP relay limit exceeded for customer", status::throttled},
      {stage::connect, "421 Too many concurrent SMTP connections", status::throttled},
      {stage::connect, "454 4.7.0 TLS not available", status::unreachable},
      {stage::sender, "450 4.7.1 Error: too much mail from 192.0.2.1", status::throttled},
      {stage::acceptance, "432 4.3.2 Concurrent connections limit exceeded", status::throttled},
      {stage::acceptance, "454 Throttling failure: Maximum sending rate exceeded", status::throttled},
      {stage::acceptance, "554 5.7.1 sender is not verified", status::rejected},
  }));
  auto got = attempt_of(net::mail_response{at, static_cast<unsigned>(std::stoi(reply)), reply}, "mail.example");
  CHECK(got.status == expected);
  CHECK(got.reason.ends_with(reply));
}

TEST_CASE("receiver_address: a proxy does not lift the guard", "[delivery]") {
  outbound_settings settings{{"Inside.example"}, "http://proxy.example:3128", {}, {"near.example"}};
  auto outside = route_to("https://shop.example/hooks", settings);
  CHECK((outside.uses_proxy && outside.may_connect));
  auto inside = route_to("smtp://inside.example:25", settings);
  CHECK((inside.uses_proxy && !inside.may_connect));
  auto near = route_to("https://near.example/", settings);
  CHECK((!near.uses_proxy && near.may_connect));
}

TEST_CASE("webhook: a sender's name is quoted or encoded", "[delivery]") {
  auto from = [](const std::string& name) {
    auto text = delivery::mail_text({"ann@shop.example", "s", "t"}, "a@shop.example", name, "id", "today");
    auto begin = text.find("From: ") + 6;
    return text.substr(begin, text.find("\r\nTo: ") - begin);
  };
  CHECK(from("") == "a@shop.example");
  CHECK(from("Hall, Inc. <x>") == "\"Hall, Inc. <x>\" <a@shop.example>");
  CHECK(from("봄") == "=?UTF-8?B?67SE?=\r\n <a@shop.example>");
  CHECK(from("a\"b") == "=?UTF-8?B?YSJi?=\r\n <a@shop.example>");
}

} // namespace receiver_test
