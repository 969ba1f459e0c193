// Calls between nodes keep the form that released versions read.
#include "actors/cluster_router.hpp"
#include "base/core/text/host_port.hpp"
#include "platform/rpc/rpc_channel.hpp"

#include <catch2/catch.hpp>

#include <thread>

namespace rpc_channel_test {

using namespace sluice;
using namespace sluice::rpc;

TEST_CASE("questions: a page of the feed arrives with its records", "[node]") {
  sluice::rpc::calls::feed_page::answer sent;
  sent.record.records = {{7, wall_time_from_ms(8), "\xFF facts"}};
  sent.record.slots[{0}] = {1, {{{2}, 3, 4}}};
  sluice::rpc::calls::feed_page::answer got;
  REQUIRE(wire::read(wire::write(sent), got));
  CHECK(got.record.records.at(0).index == 7);
  CHECK(got.record.records.at(0).facts == "\xFF facts");
  CHECK(got.record.slots.at({0}).stays.at(0).last == 4);
}

TEST_CASE("questions: words are as released versions write and read them", "[node][questions]") {
  using words::from_text;
  using words::to_text;
  CHECK(to_text(rpc::calls::move{{3}, {999}, {1}}) == "3 999 1");
  CHECK(to_text(rpc::calls::find{{3}, {17}}) == "3 17");
  CHECK(to_text(rpc::calls::find::answer{rpc::calls::find::state::leaving, {2}}) == "leaving 2");
  CHECK(to_text(rpc::calls::know_event{"concert", 4}) == "concert 4");
  CHECK(to_text(rpc::calls::facts{{1}, {17}, 20, 300}) == "1 17 20 300");
  CHECK(to_text(rpc::calls::begin_backup::answer{7, 1'000, 3}) == "7 1000 3");

  auto moved = from_text<rpc::calls::move::answer>("4 0 it is already moving to another partition");
  REQUIRE(moved);
  CHECK(moved->is == partition::slot_prospect::kind::impossible);
  CHECK(moved->why == "it is already moving to another partition");
  auto verify = from_text<rpc::calls::verify>("17 2");
  REQUIRE(verify);
  CHECK(verify->event == event_number{17});
  CHECK(verify->hops == 2);
  CHECK(verify->older.empty());
  CHECK(from_text<rpc::calls::verify>("17 2 120-9f86")->older == "120-9f86");
  auto found = from_text<rpc::calls::find::answer>("elsewhere 3");
  REQUIRE(found);
  CHECK(found->is == rpc::calls::find::state::elsewhere);
  CHECK(found->other == partition_id{3});
}

TEST_CASE("questions: what makes no sense is no question", "[node][questions]") {
  using words::from_text;
  for (const char* wrong : {"", "3", "3 999", "3 999 x", "3 70000 1", "-1 2 3", "3 999 99999999999"})
    CHECK_FALSE(from_text<rpc::calls::move>(wrong));
  CHECK_FALSE(from_text<rpc::calls::find::answer>("somewhere 3"));
}

namespace {

template <class Question>
std::string encoded(const result<typename Question::answer>& r) {
  return rpc::encoding::reply<Question>::write(r);
}

template <class Question>
result<typename Question::answer> decoded(const std::string& bytes) {
  return rpc::encoding::reply<Question>::read(bytes);
}

} // namespace

TEST_CASE("questions: an error is an empty reply, and no answer is one", "[node][questions]") {
  CHECK(encoded<rpc::calls::verify>(rpc::not_the_leader()).empty());
  CHECK(decoded<rpc::calls::verify>("").why() == rpc::declined());
  CHECK(encoded<rpc::calls::verify>(rpc::calls::document{"{}"}) == "{}");
  CHECK(encoded<rpc::calls::transfer>(rpc::calls::accepted{}) == "ok");
  CHECK(decoded<rpc::calls::spent>("!"));

  CHECK(encoded<rpc::calls::facts>(proto::FeedPage{}) == std::string{"\x10\x00", 2});
  CHECK(decoded<rpc::calls::facts>({"\x10\x00", 2})->next() == 0);
  CHECK(encoded<rpc::calls::heard>(rpc::calls::heard::answer{}) == "!");
  CHECK(decoded<rpc::calls::heard>("!")->silences.empty());
  CHECK(decoded<rpc::calls::heard>("!!\xFF")->silences == "!\xFF");
  CHECK(encoded<rpc::calls::warm>(rpc::calls::warm::answer{}) == "warm");
  CHECK(decoded<rpc::calls::warm>("warm")->problem.empty());
  CHECK(decoded<rpc::calls::warm>("lacks the stock")->problem == "lacks the stock");
}

TEST_CASE("questions: a summary of slots has the bytes of released versions", "[node][questions]") {
  using summary = rpc::calls::slots::answer;
  CHECK(encoded<rpc::calls::slots>(summary{}) == "settled");
  CHECK(encoded<rpc::calls::slots>(summary{true, " 9:1/40"}) == "moving 9:1/40");
  CHECK(*decoded<rpc::calls::slots>("settled 9:1/40") == summary{false, " 9:1/40"});
  CHECK(decoded<rpc::calls::slots>("moving")->is_moving);
  CHECK_FALSE(decoded<rpc::calls::slots>("other"));
}

TEST_CASE("questions: proofs and sale reports carry their errors", "[node][questions]") {
  error unknown{errc::not_found, "no such entry"};
  CHECK(encoded<rpc::calls::order_proof>(unknown) == "!no such entry");
  CHECK(decoded<rpc::calls::order_proof>("!no such entry").why() == unknown);
  CHECK(encoded<rpc::calls::order_proof>(rpc::declined()).empty());
  error inherited{errc::action_not_allowed, "it has other secrets"};
  CHECK(decoded<rpc::calls::order_log>(encoded<rpc::calls::order_log>(inherited)).why() == inherited);
  CHECK(decoded<rpc::calls::order_proof>("{}")->text == "{}");

  CHECK(encoded<rpc::calls::sale>(error{errc::bad_value, "x"}) == "\x0A\x05\x08\x36\x12\x01x");
  CHECK(decoded<rpc::calls::sale>(encoded<rpc::calls::sale>(unknown)).why() == unknown);
  CHECK(decoded<rpc::calls::sale>(encoded<rpc::calls::sale>(rpc::calls::document{"{}"}))->text == "{}");
  CHECK(decoded<rpc::calls::sale>("").why() == rpc::declined());
}

TEST_CASE("questions: a released node's poll for feed records has no version", "[node][questions]") {
  rpc::calls::feed_written q{7};
  CHECK(rpc::encoding::write(q) == "7");
  REQUIRE(rpc::encoding::read("", q));
  CHECK_FALSE(q.known);
  REQUIRE(rpc::encoding::read("0", q));
  CHECK(q.known == 0u);
  CHECK_FALSE(rpc::encoding::read("x", q));
  CHECK(decoded<rpc::calls::feed_written>("12")->version == 12);
}

TEST_CASE("questions: a call fails with a typed error if it cannot be answered", "[node][questions]") {
  actors::cluster_router routes{node_id{1}, 1, 2};
  rpc_channel calls{node_id{1}, routes};
  calls.answer_with<rpc::calls::warm>([](const rpc::calls::warm& q, const auto& done) {
    done(rpc::calls::warm::answer{"revision " + std::to_string(q.revision)});
  });
  CHECK(calls.wait_for_leader({0}, rpc::calls::warm{{5}, 3}).why() == rpc::no_leader());
  routes.leader_is({0}, 1, node_id{1});
  CHECK(calls.wait_for_leader({0}, rpc::calls::warm{{5}, 3})->problem == "revision 3");
  CHECK(calls.wait_for_leader({0}, rpc::calls::rebalance{}).why() == rpc::declined()); // it has no handler

  std::optional<std::string> reply;
  calls.answer("warm", "five three", [&](std::string bytes) { reply = std::move(bytes); });
  CHECK(reply == "");
}

TEST_CASE("rpc_channel: gather returns one result for each call, in the order of the calls", "[rpc]") {
  using warm = rpc::calls::warm;
  actors::cluster_router routes{node_id{1}, 1, 2};
  routes.leader_is({0}, 1, node_id{1});
  rpc_channel channel{node_id{1}, routes};
  std::vector<rpc_channel::on_answer<warm>> open;
  channel.answer_with<warm>([&](const warm&, const auto& done) { open.push_back(done); });
  std::optional<std::vector<result<warm::answer>>> results;
  auto keep = [&](auto all) { results = std::move(all); };

  channel.gather<warm>({{partition_id{0}, warm{}}, {partition_id{1}, warm{}}, {partition_id{0}, warm{}}}, keep);
  open.at(1)(warm::answer{"last"});
  CHECK_FALSE(results.has_value());
  open.at(0)(warm::answer{"first"});
  CHECK(results.value().at(0)->problem == "first");
  CHECK(results.value().at(1).why() == rpc::no_leader());
  CHECK(results.value().at(2)->problem == "last");

  channel.gather<warm>({}, keep);
  CHECK(results.value().empty());
}

TEST_CASE("rpc_channel: a call is answered here if no other node leads, or if it has no hops left", "[rpc]") {
  actors::cluster_router routes{node_id{1}, 1, 1};
  rpc_channel channel{node_id{1}, routes};
  auto is_forwarded = [&](std::uint32_t hops) {
    return channel.forward_to_leader({5}, rpc::calls::fairness{{5}, hops}, [](const auto&) {});
  };
  CHECK_FALSE(is_forwarded(0));
  routes.leader_is({0}, 1, node_id{1});
  CHECK_FALSE(is_forwarded(0));
  routes.leader_is({0}, 2, node_id{2});
  CHECK_FALSE(is_forwarded(rpc_channel::hops_max));
}

TEST_CASE("awaited: a wait ends with the value, a dropped callback, the deadline or a stop", "[rpc]") {
  std::stop_source stop;
  std::function<void(int)> kept;
  auto keep = [&](auto done) { kept = std::move(done); };
  std::thread other;
  CHECK(awaited<int>(stop.get_token(), [&](auto done) { other = std::thread{std::move(done), 7}; }) == 7);
  other.join();
  CHECK_FALSE(awaited<int>(stop.get_token(), [](const auto&) {}).has_value());
  CHECK_FALSE(awaited<int>(stop.get_token(), keep, std::chrono::steady_clock::now()).has_value());
  kept(1); // after the wait
  other = std::thread{[&] { stop.request_stop(); }};
  CHECK_FALSE(awaited<int>(stop.get_token(), keep).has_value());
  other.join();
}

TEST_CASE("host_port: a name or an address, and a port", "[core]") {
  auto is = [](std::string_view text, const std::string& host, std::uint16_t port) {
    return host_port_from(text) == host_port{host, port};
  };
  CHECK(is("127.0.0.1:8090", "127.0.0.1", 8090));
  CHECK(is("[::1]:8090", "::1", 8090));
  CHECK(is("pay.example.com:443", "pay.example.com", 443));
  CHECK(host_port_from("[::1]:8090")->text() == "[::1]:8090");
  for (const char* wrong : {"", "127.0.0.1", ":8090", "host:", "host:65536", "host:80a", "a b:80", "http://a:80"})
    CHECK_FALSE(host_port_from(wrong));
}

} // namespace rpc_channel_test
