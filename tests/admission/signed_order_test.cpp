// The order of an event that has moved twice, and whose own log indexes differ from those of its partitions.
#include "base/storage/rocks_store.hpp"
#include "formats/codec/fact.hpp"
#include "services/admission/signed_order.hpp"
#include "sluice/feed.pb.h"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

namespace signed_order_test {

using namespace sluice;

namespace {

struct moved_event {
  moved_event() {
    feed.store = &store;
    feed.event = {1};
    feed.partition = {1};
    feed.ask_leader = [this](const rpc::calls::facts& asked) {
      ++pages_read;
      return indexing::facts_page(store, asked);
    };
    join(300);
    move_to({2}, 7);
    join(300);
    move_to({1}, 400);
    join(100);
  }

  void move_to(partition_id partition, log_index first) {
    feed.before.push_back({feed.partition, feed.since, last});
    feed.partition = partition;
    feed.since = first;
    feed.index_shift += last + 1 - first;
    last = first - 1;
  }

  /// Five people in each log entry. Their long names fill several pages, and their numbers have gaps.
  void join(int entries) {
    for (; entries > 0; --entries) {
      proto::FeedRecord record;
      ++last;
      for (int i = 0; i < 5; ++i) {
        ticket_number ticket{2 * static_cast<std::uint32_t>(leaves.size() + 1)};
        domain::user_joined joined{ticket, std::to_string(ticket.value) + std::string(2'000, 'x')};
        auto& item = *record.add_items();
        item.set_event(1);
        item.set_index(feed.index_shift == 0 ? 0 : last + feed.index_shift);
        item.set_fact(codec::encode(domain::fact{joined}));
        whole.add(leaves.emplace_back(merkle_tree::leaf_of(joined.user)));
      }
      store.append_feed(feed.partition, last, record.SerializeAsString());
    }
  }

  admission::signed_order read() {
    return {tree, feed, [](const domain::user_joined& joined) { return joined.user; }};
  }

  test::temp_folder folder;
  storage::rocks_store store{{folder.path()}};
  indexing::event_feed feed;
  log_index last = 0;
  int pages_read = 0;
  admission::order_tree tree;
  merkle_tree whole;
  std::vector<sha256_digest> leaves;
};

} // namespace

TEST_CASE_METHOD(moved_event, "event feed: a reading continues after any index, with few pages", "[indexing]") {
  for (log_index after : {0U, 1U, 150U, 299U, 300U, 301U, 580U, 599U, 600U, 601U, 699U}) {
    log_index next = 0;
    pages_read = 0;
    feed.each_after(after, [&](const indexing::told_fact& f) {
      next = f.index;
      return false;
    });
    INFO(after);
    CHECK(next == after + 1);
    CHECK(pages_read <= (after > 600 ? 0 : 4));
  }
}

TEST_CASE_METHOD(moved_event, "signed order: roots and paths come from the feed", "[admission]") {
  read();
  join(3);
  auto order = read();
  auto kept = [this](std::size_t index) { return leaves.at(index); };
  REQUIRE(order.size() == leaves.size());
  CHECK(order.count_up_to({1}) == 0);
  for (std::uint32_t count : {1U, 63U, 64U, 65U, 1'499U, 1'501U, 2'999U, 3'001U, 3'456U, 3'515U}) {
    INFO(count);
    CHECK(order.count_up_to({2 * count}) == count);
    CHECK(order.count_up_to({2 * count + 1}) == count);
    CHECK(order.root(count) == whole.root(count, kept));
    CHECK(order.path(count - 1, 3'515) == whole.path(count - 1, 3'515, kept));
  }
}

TEST_CASE_METHOD(moved_event, "signed order: entries that lie far apart are not searched for again", "[admission]") {
  for (int i = 0; i < 30; ++i) {
    last += 1'000;
    join(1);
  }
  auto order = read();
  int readings = 0;
  feed.catch_up = [&] { ++readings; };
  CHECK(order.root(3'600) == whole.root(3'600, [this](std::size_t index) { return leaves.at(index); }));
  CHECK(readings == 0);
}

} // namespace signed_order_test
