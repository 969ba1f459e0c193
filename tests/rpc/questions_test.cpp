// Questions between nodes keep the form that released versions read.
#include "core/host_port.hpp"
#include "rpc/questions.hpp"

#include <catch2/catch.hpp>

namespace questions_test {

using namespace sluice;
using namespace sluice::node;

TEST_CASE("questions: a page of the feed arrives with its records", "[node]") {
  sluice::node::question::feed_page::answer sent;
  sent.record.records = {{7, wall_time_from_ms(8), "\xFF facts"}};
  sent.record.slots[{0}] = {1, {{{2}, 3, 4}}};
  sluice::node::question::feed_page::answer got;
  REQUIRE(wire::read(wire::write(sent), got));
  CHECK(got.record.records.at(0).index == 7);
  CHECK(got.record.records.at(0).facts == "\xFF facts");
  CHECK(got.record.slots.at({0}).stays.at(0).last == 4);
}

TEST_CASE("questions: words are as released versions write and read them", "[node][questions]") {
  using words::from_text;
  using words::to_text;
  CHECK(to_text(question::move{{3}, {999}, {1}}) == "3 999 1");
  CHECK(to_text(question::find{{3}, {17}}) == "3 17");
  CHECK(to_text(question::find::answer{question::find::state::leaving, {2}}) == "leaving 2");
  CHECK(to_text(question::know_event{"concert", 4}) == "concert 4");
  CHECK(to_text(question::facts{{1}, {17}, 20, 300}) == "1 17 20 300");
  CHECK(to_text(question::begin_backup::answer{7, 1'000, 3}) == "7 1000 3");

  auto moved = from_text<question::move::answer>("4 0 it is already moving to another partition");
  REQUIRE(moved);
  CHECK(moved->is == partition::slot_prospect::kind::impossible);
  CHECK(moved->why == "it is already moving to another partition");
  auto verify = from_text<question::verify>("17 2");
  REQUIRE(verify);
  CHECK(verify->event == event_number{17});
  CHECK(verify->hops == 2);
  CHECK(verify->older.empty());
  CHECK(from_text<question::verify>("17 2 120-9f86")->older == "120-9f86");
  auto found = from_text<question::find::answer>("elsewhere 3");
  REQUIRE(found);
  CHECK(found->is == question::find::state::elsewhere);
  CHECK(found->other == partition_id{3});
}

TEST_CASE("questions: what makes no sense is no question", "[node][questions]") {
  using words::from_text;
  for (const char* wrong : {"", "3", "3 999", "3 999 x", "3 70000 1", "-1 2 3", "3 999 99999999999"})
    CHECK_FALSE(from_text<question::move>(wrong));
  CHECK_FALSE(from_text<question::find::answer>("somewhere 3"));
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

} // namespace questions_test
