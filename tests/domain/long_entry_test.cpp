// Log entries in which edits, holds, removals and erasures of one event meet.
#include "support/ruled_sale.hpp"

#include "domain/model/privacy/alias.hpp"

namespace long_entry_test {

using namespace sluice;
using namespace sluice::test;

namespace {

using log_entry = std::vector<std::pair<entity_ref, any_message>>;

/// Ann and Ben each want a seat and the last place in the lab, while three edits add a waiting list.
struct rush : ruled_sale {
  log_entry entry;

  explicit rush(std::uint32_t level) {
    now.level = level;
    area_at(lab).capacity = 1;
    apply();
    enter("ann");
    enter("ben");
    area_at(floor).waiting_list = true;
    for (int edit = 0; edit < 3; ++edit) {
      --area_at(floor).capacity;
      entry.emplace_back(queue, define_event{file, 42, "root"});
    }
    entry.emplace_back(session_of("ann"), wish("ann", {seats(1, {0}), places(lab, 1)}));
    entry.emplace_back(session_of("ben"), wish("ben", {seats(1, {1}), places(lab, 1)}));
  }
};

template <class Reply>
bool is_a(const std::optional<reply>& r) {
  return r && std::holds_alternative<Reply>(*r);
}

} // namespace

TEST_CASE("long entry: holds wait for three edits, and one of them wins", "[domain][supersteps]") {
  rush g{GENERATE(5U, deferral_level)};
  auto replies = g.run_entry(g.entry);
  CHECK(g.longest_entry >= 16);
  CHECK(std::all_of(replies.begin(), replies.begin() + 3, is_a<event_reply>));
  CHECK(is_a<hold_reply>(replies[3]));
  CHECK(is_a<refusal>(replies[4]));
  CHECK(g.the_event().head().stock.blocks.at({1}).held == 1);
}

TEST_CASE("long entry: a seat that an edit puts back on sale has that edit's price", "[domain][supersteps]") {
  ruled_sale g;
  g.now.level = deferral_level;
  g.area_at(g.floor).waiting_list = true; // so that the event prices the holds
  g.file.categories.at(0).limit_per_user = 2;
  g.apply();
  auto& row = g.file.sections.at(0).blocks.at(0).rows.back().seats;
  auto last = row.back();
  row.pop_back();
  g.apply();
  g.enter("ann");
  row.back() = last; // another seat goes, so the block is asked first
  auto price = g.file.categories.at(last.category).price += 100;
  auto replies = g.run_entry(
      {{g.queue, define_event{g.file, 42, "root"}}, {g.session_of("ann"), g.wish("ann", {group::seats(1, {9})})}});
  REQUIRE(is_a<hold_reply>(replies[1]));
  CHECK(std::get<hold_reply>(*replies[1]).amount == price);
}

TEST_CASE("long entry: a removal sees the holds of its entry, however long they take", "[domain][supersteps]") {
  rush g{deferral_level};
  g.entry.emplace(g.entry.begin(), g.queue, control_event{event_action::remove, {}, true, "root"});
  auto replies = g.run_entry(g.entry);
  REQUIRE(is_a<refusal>(replies[0]));
  CHECK(std::get<refusal>(*replies[0]).why == errc::event_in_sale);
  CHECK(is_a<hold_reply>(replies[4]));
}

TEST_CASE("long entry: an erasure waits for the holds of its entry", "[domain][supersteps]") {
  rush g{deferral_level};
  auto alias = alias_for("salt", group::number, "ben");
  g.entry.emplace(g.entry.begin(), g.queue, erase_users{{{"ben", alias}}, 1, "root"});
  auto replies = g.run_entry(g.entry);
  REQUIRE(is_a<erasure_reply>(replies[0]));
  CHECK(std::get<erasure_reply>(*replies[0]).blocked.empty()); // his hold has failed by then
  CHECK(g.of("ben").state() == session_state{});
}

TEST_CASE("long entry: a removal waits for an erasure of its entry", "[domain][supersteps]") {
  rush g{deferral_level};
  auto replies = g.run_together(g.queue, {erase_users{{{"ben", alias_for("salt", group::number, "ben")}}, 1, "root"},
                                          control_event{event_action::remove, {}, true, "root"}});
  CHECK(is_a<erasure_reply>(replies[0]));
  CHECK(is_a<done>(replies[1]));
}

} // namespace long_entry_test
