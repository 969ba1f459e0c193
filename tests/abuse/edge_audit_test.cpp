// Whom the audit's summary of refused requests names while customers are erased.
#include "services/abuse/edge_audit.hpp"

#include <catch2/catch.hpp>

namespace edge_audit_test {

using namespace sluice;
using namespace std::chrono_literals;

namespace {

struct audited_node {
  static constexpr event_number event{1};

  abuse::edge_book book;
  abuse::edge_audit audit;
  domain::erasure_ledger erasures;
  wall_time now = wall_time_from_ms(1'900'000'000'000);

  void refuse(const std::string& client, std::uint64_t calls) {
    now += 1s;
    auto describe = [&] { return std::pair{client, std::string{"192.0.2.7"}}; };
    book.note(std::hash<std::string>{}(client), event, abuse::edge_deed::limited, "join", now, describe, calls);
  }

  std::string summary(std::chrono::seconds after = 1s) {
    now += after;
    return audit.news(book, erasures, now)[event];
  }

  void finish_erasure() {
    erasures.all.back().round = ++erasures.round;
    erasures.all.back().finished = now;
  }
};

} // namespace

TEST_CASE_METHOD(audited_node, "edge audit: an erasure keeps earlier users out of the summary", "[abuse][privacy]") {
  refuse("user:ann", 2);
  refuse("192.0.2.8", 1);
  const std::string without_ann = "3 LIMITED; most often 192.0.2.8 (join)";

  SECTION("not without one") {
    CHECK(summary() == "3 LIMITED; most often user:ann (join), 192.0.2.8 (join)");
  }
  erasures.all.emplace_back();
  SECTION("while it runs") {
    CHECK(summary() == without_ann);
  }
  SECTION("if the node learns of it only after its end") {
    finish_erasure();
    CHECK(summary() == without_ann);
  }
}

TEST_CASE_METHOD(audited_node, "edge audit: a delayed summary names only those who came after an erasure",
                 "[abuse][privacy]") {
  refuse("192.0.2.8", 1);
  REQUIRE_FALSE(summary().empty());
  refuse("user:ann", 2);
  erasures.all.emplace_back();
  finish_erasure();
  REQUIRE(summary().empty());
  refuse("user:bob", 1);
  CHECK(summary(10min) == "3 LIMITED; most often user:bob (join)");
}

} // namespace edge_audit_test
