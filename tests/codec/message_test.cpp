#include "domain/model/feature_level.hpp"
#include "formats/codec/message.hpp"
#include "support/any_message.hpp"
#include "support/damage.hpp"

#include <catch2/catch.hpp>

namespace message_test {

using namespace sluice;
using namespace sluice::domain;

namespace {

node_entry a_node() {
  return {{3}, "a", "10.0.0.1:7070", "10.0.0.1:8080", 1ull << 63, 2, node_role::bridge, node_state::draining, "1.2", 4};
}

} // namespace

TEST_CASE("codec: bytes are a message for one kind of entity alone", "[codec]") {
  auto joins = codec::encode(join{"alice"});
  CHECK(codec::decode<event_message>(joins));
  CHECK(codec::is_message_for(entity_kind::event, joins));
  for (auto kind :
       {entity_kind::seat_block, entity_kind::area, entity_kind::session, entity_kind::catalogue, entity_kind::ranking})
    CHECK_FALSE(codec::is_message_for(kind, joins));
  SECTION("a query is no command, and no command a query") {
    auto asks = codec::encode(ask_ticket{"alice", {7}});
    CHECK_FALSE(codec::is_message_for(entity_kind::event, asks));
    CHECK(codec::is_query_for(entity_kind::event, asks));
    CHECK_FALSE(codec::is_query_for(entity_kind::session, asks));
    CHECK_FALSE(codec::is_query_for(entity_kind::event, joins));
  }
  SECTION("only time is for all that have deadlines") {
    auto pulses = codec::encode(pulse{});
    CHECK(codec::is_message_for(entity_kind::session, pulses));
    CHECK(codec::is_message_for(entity_kind::catalogue, pulses)); // keys expire
  }
}

TEST_CASE("codec: what only newer versions know is not guessed at", "[codec]") {
  auto unknown = a_node();
  unknown.state = static_cast<node_state>(4);
  auto refuses = [](const auto& m) { return !codec::decode<catalogue_message>(codec::encode(m)); };
  CHECK_FALSE(refuses(found_cluster{"c", "keys", "h", a_node()}));
  CHECK(refuses(found_cluster{"c", "keys", "h", unknown}));
  CHECK(refuses(change_node{"b", unknown.state, "root"}));
  join_cluster other;
  CHECK_FALSE(refuses(other));
  other.role = static_cast<node_role>(3);
  CHECK(refuses(other));
}

TEST_CASE("codec: a command says from which feature level on it may be logged", "[codec]") {
  CHECK(level_of(join{"alice"}) == 1);
  CHECK(level_of(activate_feature{4, "root"}) == 1);
  define_event definition;
  CHECK(level_of(definition) == 1);
  definition.definition.cancel_until.never = true;
  CHECK(level_of(definition) == 5);
  CHECK(level_of(cancel_reservation{{}, true}) == 1); // older programs skip the field and decide the same
}

TEST_CASE("codec: torn bytes are refused, or say something else", "[codec]") {
  CHECK_FALSE(codec::decode<session_message>(""));
  request_hold wish{{"key", {1, ~0ull}}, {}, {}, {{{1}, false, {0, 5}, 0}, {{2}, true, {}, 3}}};
  auto bytes = codec::encode(wish);
  for (std::size_t size = 0; size < bytes.size(); ++size)
    CHECK_FALSE(codec::decode<session_message>(std::string_view{bytes}.substr(0, size)));
  std::size_t read = 0;
  test::damage(bytes, [&](std::string_view bent) {
    auto back = codec::decode<session_message>(bent);
    // Whoever reads it as a message does so after it was written again.
    if (back && ++read > 0)
      CHECK(codec::decode<session_message>(test::bytes_of(test::widened(*back))).has_value());
  });
  CHECK(read > 0);
}

TEST_CASE("codec: nobody is shown cards, nor hashes of keys and tokens", "[codec]") {
  pay_hold pay;
  pay.once = {"key", {4242, 4242}};
  pay.method = payment_method::card;
  pay.card = "4242424242424242";
  node_entry first = a_node();
  first.disk = 4242;
  auto shown_of = [](const auto& m) { return codec::describe_message(codec::encode(m)); };
  for (const auto& shown :
       {shown_of(pay), shown_of(found_cluster{"c", "4242", "4242", first}),
        shown_of(add_key{"n", "4242", key_role::viewer}), shown_of(add_join_token{"4242", {}, "a", "root"}),
        shown_of(join_cluster{"4242", "b", "10.0.0.2:7070", "10.0.0.2:8080", 4242, node_role::member, "1.2", 4})}) {
    CHECK(shown.size() > 20);
    CHECK(shown.find("4242") == std::string::npos);
  }
}

} // namespace message_test
