// The rewriter, the seals and the purge, on a real store.
#include "base/storage/rocks_store.hpp"
#include "cluster/partition/entry.hpp"
#include "cluster/raft/types.hpp"
#include "domain/model/privacy/personal_fields.hpp"
#include "formats/codec/fact.hpp"
#include "formats/codec/message.hpp"
#include "platform/history/stretch.hpp"
#include "services/audit/verify/sealer.hpp"
#include "services/privacy/feed_mentions.hpp"
#include "services/privacy/feed_rewriter.hpp"
#include "services/privacy/session_mentions.hpp"
#include "sluice/feed.pb.h"
#include "support/folder_search.hpp"
#include "support/temp_folder.hpp"

#include <catch2/catch.hpp>

namespace feed_erasure_test {

using namespace sluice;
using namespace sluice::domain;

namespace {

constexpr partition_id here{0};
constexpr event_number show{1};
constexpr event_number other{2};

std::string alias(const std::string& user, const std::string& salt = "salt") {
  return alias_for(salt, show, user);
}

struct stored_feed {
  test::temp_folder folder;
  std::optional<storage::rocks_store> store{storage::rocks_settings{folder.path()}};
  log_index last = 0;
  std::optional<audit::sealer> sealer;

  void add(event_number event, const std::vector<fact>& facts) {
    proto::FeedRecord record;
    record.set_wall_time_ms(static_cast<std::int64_t>(++last));
    for (const auto& f : facts) {
      auto& item = *record.add_items();
      item.set_event(event.value);
      item.set_fact(codec::encode(f));
    }
    store->append_feed(here, last, record.SerializeAsString());
  }

  void erase(const std::string& user, const std::string& to, bool keeps_marks = false) {
    add(show, {users_erased{show, {{user, to}}, 1, 3, "root", keeps_marks}});
  }

  /// `records_max`: the others are lost, as in a crash.
  privacy::rewritten_feed rewrite(log_index checkpoint, std::size_t records_max = 1'000) {
    auto write = [&](std::vector<storage::feed_write> records) {
      records.resize(std::min(records.size(), records_max));
      store->put_feed(here, records);
    };
    auto mark_of = [](event_number, const user_joined& j) {
      return j.mark.empty() ? "mark" + std::to_string(j.user.size()) : j.mark;
    };
    return privacy::rewrite_feed({*store, here, write, mark_of}, checkpoint);
  }

  indexing::event_feed of(event_number event) {
    indexing::event_feed feed;
    feed.store = &*store;
    feed.event = event;
    return feed;
  }

  std::vector<fact> facts(event_number event = show) {
    std::vector<fact> all;
    of(event).each([&](const indexing::told_fact& f) { all.push_back(f.what.value()); });
    return all;
  }

  std::vector<std::string> users(event_number event = show) {
    std::vector<std::string> all;
    for (auto& f : facts(event))
      for (const auto* user : users_in(f))
        all.push_back(*user);
    return all;
  }

  /// Valid until the next call.
  const audit::sealer& sealed(std::optional<facts_seal> older = {}) {
    auto& s = sealer.emplace(std::move(older));
    of(show).each([&](const indexing::told_fact& f) { s.take(f); });
    return s;
  }

  void refund(const std::string& user, const std::string& reason, refund_source source = refund_source::shop) {
    refund_moved moved;
    moved.user = user;
    moved.refund.source = source;
    moved.refund.reason = reason;
    add(show, {moved});
  }

  std::string bytes() {
    std::string all;
    store->scan_feed(here, 0, [&](log_index, std::string_view record) { return !all.append(record).empty(); });
    return all;
  }

  void sell() {
    add(show, {user_joined{{1}, "ann", {"bob"}}, user_joined{{2}, "anna"}});
    add(other, {user_joined{{1}, "ann"}});
    add(show, {contact_noted{"ann", std::nullopt, "ann@example.org"},
               contact_noted{"anna", std::nullopt, "anna@example.org"}});
  }
};

} // namespace

TEST_CASE("rewriter: it changes the user's records of that event up to the erasure, and no others", "[privacy]") {
  stored_feed feed;
  feed.sell();
  feed.erase("ann", alias("ann"), true);
  feed.add(show, {user_joined{{3}, "ann"}});
  CHECK(feed.rewrite(3).records == 0); // a restart would execute the erasure's entry again

  auto records_before_crash = GENERATE(0U, 1U, 2U);
  feed.rewrite(feed.last, records_before_crash);
  auto outcome = feed.rewrite(feed.last);
  CHECK(outcome.is_complete);
  CHECK(outcome.records == 3 - records_before_crash);
  CHECK(outcome.rounds == std::map<event_number, std::uint32_t>{{show, 3}});
  CHECK(feed.users() == std::vector<std::string>{alias("ann"), "bob", "anna", alias("ann"), "anna", "ann"});
  CHECK(feed.users(other) == std::vector<std::string>{"ann"});
  auto facts = feed.facts();
  CHECK(std::get<user_joined>(facts[0]).mark == "mark3");
  CHECK(std::get<user_joined>(facts[1]).mark.empty());
  CHECK(std::get<contact_noted>(facts[2]).email.empty());
  CHECK(std::get<contact_noted>(facts[3]).email == "anna@example.org");
  CHECK_FALSE(std::get<users_erased>(facts[4]).is_pending());
  CHECK(feed.rewrite(feed.last).records == 0);
}

TEST_CASE("rewriter: several erasures of one id, and of an alias, in one pass", "[privacy]") {
  stored_feed feed;
  feed.add(show, {user_joined{{1}, "ann"}});
  feed.erase("ann", alias("ann"));
  feed.add(show, {user_joined{{2}, "ann"}});
  feed.erase("ann", alias("ann", "second"));
  feed.erase(alias("ann"), alias("ann", "third"));
  for (int i = 0; i < 10; ++i) // too many to search the records for each
    feed.erase("nobody" + std::to_string(i), alias("nobody"));
  feed.rewrite(feed.last);
  CHECK(feed.users() == std::vector{alias("ann", "third"), alias("ann", "second")});
}

TEST_CASE("rewriter: the cluster's audit log, and an event that has left the partition", "[privacy]") {
  stored_feed feed;
  feed.sell();
  feed.add({}, {cluster_changed{"client blocked", "user:ann", "Ann resells", "root"},
                cluster_changed{"calls kept off", "a", "9 LIMITED; most often 192.0.2.7 (x), user:ann (y)", "n1"},
                cluster_changed{"calls kept off", "b", "8 LIMITED; most often user:anna (y)", "n1"},
                cluster_changed{"calls kept off", "c", "7 LIMITED; most often user:cy (y)", "n1"}});
  feed.add({}, {users_erased{{}, {{"ann", alias("ann")}}}, users_erased{.event = {}, .event_id = "c"},
                users_erased{other, {{"ann", alias("ann")}}}});
  feed.rewrite(feed.last);
  auto audit = feed.facts({});
  CHECK(std::get<cluster_changed>(audit[0]).subject == "user:" + alias("ann"));
  CHECK(std::get<cluster_changed>(audit[0]).detail.empty());
  CHECK(std::get<cluster_changed>(audit[1]).detail == "9 LIMITED");
  CHECK(std::get<cluster_changed>(audit[2]).detail == "8 LIMITED; most often user:anna (y)");
  CHECK(std::get<cluster_changed>(audit[3]).detail == "7 LIMITED");
  CHECK(feed.users(other) == std::vector{alias("ann")});
  CHECK(feed.users().front() == "ann");
}

TEST_CASE("mentions: whole user ids, party members included", "[privacy]") {
  stored_feed feed;
  feed.sell();
  feed.add(show, {user_joined{{3}, alias("cy")}});
  feed.add(first_rehearsal, {user_joined{{1}, "ann"}});
  using found = std::map<event_number, std::set<std::string>>;
  CHECK(privacy::find_user(*feed.store, here, 0, "ann").users == found{{show, {"ann"}}, {other, {"ann"}}});
  CHECK(privacy::find_user(*feed.store, here, 0, "bob").users == found{{show, {"bob"}}});
  CHECK(privacy::find_user(*feed.store, here, 0, "an").users.empty());
  CHECK(privacy::find_everybody(*feed.store, here, 0, {show}).users == found{{show, {"ann", "anna", "bob"}}});
  feed.add(show, {contact_noted{alias("cy"), {}, {}, "Cy, typed later"}, contact_noted{alias("dee"), {}, {}}});
  CHECK(privacy::find_everybody(*feed.store, here, 0, {show}).users ==
        found{{show, {"ann", "anna", "bob", alias("cy")}}});
}

TEST_CASE("seals: the lasting one holds through an erasure, and the plain one reports it", "[privacy]") {
  stored_feed feed;
  feed.sell();
  auto plain = feed.sealed().now();
  auto lasting = feed.sealed().lasting().value();
  CHECK(facts_seal_from(to_text(lasting)) == lasting);
  feed.erase("ann", alias("ann"), true);
  feed.add(show, {user_joined{{3}, "ann"}, contact_noted{alias("ann"), std::nullopt, "new@example.org"}});
  auto meanwhile = feed.sealed().now();
  feed.rewrite(feed.last);

  CHECK(feed.sealed(lasting).holds() == true);
  CHECK(feed.sealed(meanwhile).holds() == true);
  CHECK(feed.sealed(plain).is_outdated());
  CHECK_FALSE(feed.sealed(plain).holds().has_value());

  auto afterwards = feed.sealed().now();
  CHECK_FALSE(afterwards.is_lasting);
  feed.last = 0;
  feed.add(show, {user_joined{{1}, "anna", {"bob"}}, user_joined{{2}, "anna"}}); // two people become one
  CHECK(feed.sealed(lasting).holds() == false);
  CHECK(feed.sealed(afterwards).holds() == false);
}

TEST_CASE("rewriter: the person's records lose their free text, and the audit log its quotes", "[privacy]") {
  stored_feed feed;
  feed.add(consumers_group,
           {cluster_changed{"webhook paused", "mail", "the server refuses the mail: 552 Lee is full", {}}});
  feed.refund("ann", "Mrs Lee called");
  feed.refund("ann", "again, to Lee's new card", refund_source::event);
  feed.refund("bob", "storm", refund_source::event);
  feed.refund("bob", "goodwill");
  reservation_moved sold{{}, {}, "ann", reservation_state::confirmed, 1, 0, {}};
  sold.box_office = box_office_sale{{}, false, "clerk", "Lee of the press"};
  refund_moved resolved;
  resolved.user = "ann";
  resolved.note = "paid to Lee's account";
  items_exchanged exchanged;
  exchanged.user = "ann";
  exchanged.reason = "Lee uses a wheelchair";
  feed.add(show, {sold, resolved, exchanged, payment_noted{{}, "ann", "assigned", "Lee showed a receipt"}});
  feed.erase("ann", alias("ann"));
  feed.rewrite(feed.last);
  CHECK_THAT(feed.bytes(), !Catch::Contains("Lee"));
  CHECK_THAT(feed.bytes(), Catch::Contains("storm") && Catch::Contains("goodwill") && Catch::Contains("mail: 552"));
  CHECK(feed.rewrite(feed.last).records == 0);
}

TEST_CASE("seals: a lasting one of level 5 covers free text, and reports its erasure", "[privacy]") {
  stored_feed feed;
  feed.refund("ann", "Mrs Lee called");
  feed.add(show, {user_joined{{1}, "bob"}});
  auto earlier = feed.sealed(facts_seal{0, std::string(64, '0'), true}).lasting(true).value();
  auto lasting = feed.sealed().lasting().value();
  CHECK(facts_seal_from(to_text(lasting)) == lasting);
  feed.erase("bob", alias("bob"));
  feed.rewrite(feed.last);
  CHECK(feed.sealed(earlier).holds() == true);

  feed.erase("ann", alias("ann"));
  feed.rewrite(feed.last);
  CHECK(feed.sealed(earlier).is_outdated());
  CHECK(feed.sealed(lasting).holds() == true);
  feed.last = 0;
  feed.refund(alias("ann"), "(erased)", refund_source::admin);
  CHECK(feed.sealed(lasting).holds() == false);
}

TEST_CASE("mentions: a session is found in the checkpoint, or in the log after it", "[privacy]") {
  stored_feed feed;
  auto& store = *feed.store;
  storage::log_batch begin;
  begin.checkpoint_attempt = 1;
  for (const char* user : {"erased", "logged"}) {
    partition::proposal command;
    command.to = entity_ref::of_session(show, user);
    begin.append.push_back({begin.append.size() + 1, 1, static_cast<std::uint8_t>(raft::entry_kind::commands),
                            std::make_shared<const std::string>(partition::encode_entry({}, {command}))});
  }
  store.write({begin});
  store.put_pieces(here, 1, {{entity_ref::of_session(other, "stored"), 0, "refusal"}});
  store.flush();
  storage::log_batch commit;
  commit.checkpoint = {1, 1, 1, "", ""};
  store.write({commit});

  auto events_of = [&](const std::string& user) {
    return privacy::find_sessions(store, here, 1, 2, {show, other}, user);
  };
  CHECK(events_of("logged") == std::set{show});
  CHECK(events_of("stored") == std::set{other});
  CHECK(events_of("erased").empty());
  CHECK(events_of("log").empty());
}

TEST_CASE("mentions: a history names only those texts that are user ids", "[privacy]") {
  stored_feed feed;
  history::stretch s;
  s.event = show;
  std::vector<partition::proposal> commands(2);
  commands[0].to = entity_ref::of_event(show);
  commands[0].body = codec::encode(join{"leader", false, {"member"}, "CODE"});
  commands[1].to = entity_ref::of_session(show, "owner");
  commands[1].body = codec::encode(assign_reservation{{}, "heir", "clerk", "pat@example.org"});
  feed.store->put({{s.key(), wire::write(s)},
                   {storage::with_number(s.entries(), 1), partition::encode_entry({}, commands)},
                   {storage::with_number(s.pieces_of(entity_ref::of_session(show, "stored")), 0), "\5Floor"}});
  for (const char* user : {"leader", "member", "owner", "heir", "stored"})
    CHECK(privacy::history_names(*feed.store, show, user));
  for (const char* text : {"CODE", "clerk", "pat@example.org", "Floor", "lead", "store"})
    CHECK_FALSE(privacy::history_names(*feed.store, show, text));
  CHECK_FALSE(privacy::history_names(*feed.store, other, "leader"));
}

TEST_CASE("purge: deleted data is in the files until it runs, and in none afterwards", "[privacy]") {
  const std::string name = "Wilhelmina.Quaternion";
  stored_feed feed;
  auto& store = *feed.store;
  auto session = entity_ref::of_session(show, name);
  auto checkpoint = [&](std::uint64_t number, const std::optional<std::string>& piece, log_index keep_from) {
    storage::log_batch begin;
    begin.checkpoint_attempt = number;
    begin.append.push_back({number, 1, 0, std::make_shared<const std::string>(piece ? name : "erase")});
    store.write({begin});
    store.put_pieces(here, number, {{session, 0, piece}});
    store.flush();
    storage::log_batch commit;
    commit.checkpoint = {number, number, 1, piece ? name : "", ""};
    commit.drop_below = keep_from;
    store.write({commit});
  };
  feed.add(show, {user_joined{{1}, name}, user_joined{{2}, "Bystander.Octavian"}});
  checkpoint(1, "booking", 1);
  auto pinned = store.pin(here, 1);
  feed.erase(name, alias(name));
  checkpoint(2, std::nullopt, 3);
  feed.rewrite(feed.last);
  store.flush();

  auto before = test::places_with(feed.folder.path(), name);
  auto has = [&](std::string_view part) {
    return std::ranges::any_of(before, [&](const std::string& place) { return place.find(part) != std::string::npos; });
  };
  for (const char* place : {"MANIFEST", ".log", "family state", "family feed"}) {
    INFO(place);
    CHECK(has(place));
  }

  std::atomic<bool> stopping{true};
  CHECK(store.purge(1, stopping) == storage::rocks_store::purge_outcome::stopped);
  stopping = false;
  pinned.reset();
  REQUIRE(store.purge(1, stopping) == storage::rocks_store::purge_outcome::done);
  auto places = test::places_with(feed.folder.path(), name);
  CAPTURE(places);
  CHECK(places.empty());
  CHECK(test::places_with(feed.folder.path(), "Bystander.Octavian").contains("family feed"));

  feed.store.emplace(storage::rocks_settings{feed.folder.path()});
  auto found = feed.store->recover(here);
  CHECK_FALSE(found.damage);
  CHECK(found.checkpoint.value().index == 2);
  CHECK(feed.users() == std::vector<std::string>{alias(name), "Bystander.Octavian"});
}

} // namespace feed_erasure_test
