// Bytes against structs: what is in logs, checkpoints and on the way between nodes keeps every field, and is written as
// it always was.
#include "codec/filled.hpp"
#include "formats/codec/area.hpp"
#include "formats/codec/catalogue.hpp"
#include "formats/codec/consumers.hpp"
#include "formats/codec/event.hpp"
#include "formats/codec/fact.hpp"
#include "formats/codec/message.hpp"
#include "formats/codec/publication.hpp"
#include "formats/codec/ranking.hpp"
#include "formats/codec/reply.hpp"
#include "formats/codec/seat_block.hpp"
#include "formats/codec/session.hpp"
#include "sluice/area.pb.h"
#include "sluice/catalogue.pb.h"
#include "sluice/event.pb.h"
#include "sluice/fact.pb.h"
#include "sluice/message.pb.h"
#include "sluice/publication.pb.h"
#include "sluice/ranking.pb.h"
#include "sluice/reply.pb.h"
#include "sluice/seat_block.pb.h"
#include "sluice/session.pb.h"
#include "support/any_message.hpp"
#include "support/damage.hpp"
#include "support/scrambled.hpp"
#include "support/source_tree.hpp"

#include <boost/core/demangle.hpp>
#include <boost/pfr.hpp>
#include <catch2/catch.hpp>

#include <fstream>
#include <functional>
#include <iostream>
#include <random>
#include <sstream>

namespace schema_test {

using namespace sluice;

namespace {

/// One kind of record, by the name it has in stored_bytes.txt: reads the pieces and writes them again. Empty: refused.
using way = std::function<loaded_pieces(const loaded_pieces&)>;

template <class Decode>
way through(Decode decode) {
  return [decode](const loaded_pieces& pieces) {
    auto back = decode(pieces.front().second);
    return back ? loaded_pieces{{0, codec::encode(*back)}} : loaded_pieces{};
  };
}

/// Reads `proto::Message` as a whole, as no entity does.
using message_variant = boost::mp11::mp_rename<test::message_types, std::variant>;

loaded_pieces through_any_message(const loaded_pieces& pieces) {
  message_variant m;
  return wire::read(pieces.front().second, m) ? loaded_pieces{{0, test::bytes_of(test::widened(m))}} : loaded_pieces{};
}

template <class Machine>
way through_checkpoint(entity_ref ref) {
  return [ref](const loaded_pieces& pieces) {
    loaded_pieces again;
    for (auto& piece : codec::save_all(codec::load(ref, pieces, static_cast<const Machine*>(nullptr))))
      if (piece.bytes)
        again.emplace_back(piece.number, piece.bytes());
    return again;
  };
}

const std::map<std::string, way>& ways() {
  static const std::map<std::string, way> all{
      {"message", through_any_message},
      {"reply", through(codec::decode_reply)},
      {"publication", through(codec::decode_publication)},
      {"fact", through(codec::decode_fact)},
      {"charge", through(codec::decode_charge)},
      {"event", through_checkpoint<domain::event>(entity_ref::of_event({7}))},
      {"seat_block", through_checkpoint<domain::seat_block>(entity_ref::of_seat_block({7}, {1}))},
      {"area", through_checkpoint<domain::area>(entity_ref::of_area({7}, {1}))},
      {"session", through_checkpoint<domain::session>(entity_ref::of_session({7}, "alice"))},
      {"catalogue", through_checkpoint<domain::catalogue>(entity_ref::of_catalogue())},
      {"consumers", through_checkpoint<domain::consumers>(entity_ref::of_consumers())},
      {"ranking", through_checkpoint<domain::ranking>(entity_ref::of_ranking())}};
  return all;
}

struct sample {
  std::string kind;
  std::string what;
  loaded_pieces pieces;
};

/// Each alternative of a oneof, once with amounts above and once below zero.
template <class Proto>
void add_each(std::vector<sample>& to, const std::string& kind) {
  const auto& choice = *Proto::descriptor()->oneof_decl(0);
  for (bool negative : {false, true})
    for (int i = 0; i < choice.field_count(); ++i) {
      Proto p;
      test::filler{i, negative}.fill(p);
      if constexpr (std::is_same_v<Proto, proto::Message>) {
        if (p.has_ask_repeat()) // one key
          p.mutable_ask_repeat()->mutable_forms(1)->set_key(p.ask_repeat().forms(0).key());
        if (p.has_send_tickets())
          p.mutable_send_tickets()->set_reissue(static_cast<std::uint32_t>(domain::reissue_rule::never));
      }
      if constexpr (std::is_same_v<Proto, proto::Publication>) {
        // what a bridge checks before it sets memory aside
        if (p.has_board_update()) {
          p.mutable_board_update()->set_last_ticket(1'000'000);
          p.mutable_board_update()->set_gone_steps(0, 5);
          p.mutable_board_update()->set_gone_steps(1, 70'000);
        }
        for (int b = 0; p.has_event_placed() && b < 2; ++b)
          p.mutable_event_placed()->mutable_event()->mutable_blocks(b)->set_number(static_cast<std::uint32_t>(b) + 1);
        if (p.has_block_update())
          p.mutable_block_update()->set_statuses("\1\2");
      }
      to.push_back({kind, choice.field(i)->name(), {{0, p.SerializeAsString()}}});
    }
}

template <class Proto>
Proto filled(int alternative = 0) {
  Proto p;
  test::filler{alternative}.fill(p);
  return p;
}

std::vector<sample> all_samples() {
  std::vector<sample> all;
  add_each<proto::Message>(all, "message");
  add_each<proto::Reply>(all, "reply");
  add_each<proto::Publication>(all, "publication");
  add_each<proto::Fact>(all, "fact");
  auto add = [&](const std::string& kind, loaded_pieces pieces) { all.push_back({kind, kind, std::move(pieces)}); };
  add("charge", {{0, filled<proto::Charge>().SerializeAsString()}});
  add("session", {{0, filled<proto::SessionRecord>().SerializeAsString()}});
  add("consumers", {{0, filled<proto::ConsumersRecord>().SerializeAsString()}});
  add("ranking", {{0, filled<proto::RankingRecord>().SerializeAsString()}});
  for (int answer = 0; answer < 10; ++answer) {
    auto record = filled<proto::CatalogueRecord>(answer);
    add("catalogue", {{0, record.SerializeAsString()}});
  }

  auto head = filled<proto::AreaRecord>();
  head.clear_holds(); // where earlier versions wrote them
  auto holds = filled<proto::AreaHolds>();
  proto::AreaHolds first, second; // chunks are numbered by the hold's hash
  *first.add_holds() = holds.holds(0);
  *second.add_holds() = holds.holds(1);
  add("area", {{0, head.SerializeAsString()}, {2, first.SerializeAsString()}, {7, second.SerializeAsString()}});

  auto block = filled<proto::SeatBlockRecord>();
  block.set_statuses("\1\3");
  block.set_retired(std::string("\0\1", 2));
  for (auto& hold : *block.mutable_holds())
    hold.clear_seats();
  block.mutable_holds(0)->add_seats(0);
  block.mutable_confirmed(0)->clear_seats();
  block.mutable_confirmed(0)->add_seats(1);
  add("seat_block", {{0, block.SerializeAsString()}});

  proto::TicketChunk tickets;
  test::filler{}.fill(tickets);
  tickets.set_states("\2\3");
  tickets.set_users("abc");
  tickets.set_user_ends(0, 1);
  tickets.set_user_ends(1, 3);
  tickets.set_formers(0, 0);
  tickets.set_formers(1, 1);
  auto event = filled<proto::EventHead>();
  event.mutable_draw()->set_after(1);
  event.mutable_draw()->set_entrants(2);
  event.mutable_draw()->set_sorted(2);
  auto visits = filled<proto::VisitChunk>();
  visits.mutable_visits(0)->set_ticket(1);
  visits.mutable_visits(1)->set_ticket(2);
  add("event", {{0, event.SerializeAsString()},
                {1, filled<proto::PlacedEvent>().SerializeAsString()},
                {2, tickets.SerializeAsString()},
                {3, visits.SerializeAsString()}});
  return all;
}

std::string hex(std::string_view bytes) {
  static constexpr char digits[] = "0123456789abcdef";
  std::string text;
  for (unsigned char c : bytes)
    text += {digits[c >> 4], digits[c & 15]};
  return text;
}

std::string unhex(std::string_view text) {
  std::string bytes;
  for (std::size_t i = 0; i + 1 < text.size(); i += 2)
    bytes += static_cast<char>(std::stoi(std::string{text.substr(i, 2)}, nullptr, 16));
  return bytes;
}

std::string shown(const loaded_pieces& pieces) {
  std::string text;
  for (const auto& [number, bytes] : pieces)
    text += ' ' + std::to_string(number) + ':' + hex(bytes);
  return text;
}

} // namespace

TEST_CASE("codec: every field of the schema survives the way through the structs", "[codec]") {
  for (const auto& s : all_samples()) {
    INFO(s.kind << ' ' << s.what);
    CHECK(shown(ways().at(s.kind)(s.pieces)) == shown(s.pieces));
  }
}

TEST_CASE("codec: the decoders read every valid encoding alike", "[codec]") {
  const std::map<std::string, const google::protobuf::Descriptor*> types{
      {"message", proto::Message::descriptor()},
      {"reply", proto::Reply::descriptor()},
      {"publication", proto::Publication::descriptor()},
      {"fact", proto::Fact::descriptor()},
      {"charge", proto::Charge::descriptor()},
      {"seat_block", proto::SeatBlockRecord::descriptor()},
      {"session", proto::SessionRecord::descriptor()},
      {"catalogue", proto::CatalogueRecord::descriptor()},
      {"consumers", proto::ConsumersRecord::descriptor()},
      {"ranking", proto::RankingRecord::descriptor()},
      {"area 0", proto::AreaRecord::descriptor()},
      {"area", proto::AreaHolds::descriptor()},
      {"event 0", proto::EventHead::descriptor()},
      {"event 1", proto::PlacedEvent::descriptor()},
      {"event 2", proto::TicketChunk::descriptor()},
      {"event 3", proto::VisitChunk::descriptor()}};
  std::mt19937_64 random{Catch::rngSeed()};
  for (const auto& s : all_samples()) {
    auto pieces = s.pieces;
    for (auto& [number, bytes] : pieces) {
      auto of_piece = types.find(s.kind + ' ' + std::to_string(number));
      const auto* type = of_piece != types.end() ? of_piece->second : types.at(s.kind);
      bytes = test::scrambler{random}.scrambled(*type, bytes);
    }
    INFO(s.kind << ' ' << s.what << ", seed " << Catch::rngSeed());
    CHECK(shown(ways().at(s.kind)(pieces)) == shown(s.pieces));
  }
}

TEST_CASE("codec: damaged bytes are read as Protobuf reads them, or refused", "[codec]") {
  std::size_t read = 0;
  for (const auto& s : all_samples()) {
    if (s.kind != "message")
      continue;
    INFO(s.what);
    test::damage(s.pieces.front().second, [&](std::string_view bent) {
      message_variant ours;
      if (!wire::read(bent, ours))
        return;
      ++read;
      proto::Message theirs;
      REQUIRE(theirs.ParseFromArray(bent.data(), static_cast<int>(bent.size())));
      theirs.DiscardUnknownFields();
      message_variant again;
      REQUIRE(wire::read(theirs.SerializeAsString(), again));
      REQUIRE(hex(test::bytes_of(test::widened(again))) == hex(test::bytes_of(test::widened(ours))));
    });
  }
  CHECK(read > 10'000);
}

/// How many members a record lists, and how many fields it has for them.
struct field_counter {
  std::size_t fields = 0;

  field_counter& require(bool) { return *this; }

  template <class T>
  field_counter& operator()(std::uint32_t, const T&) {
    ++fields;
    return *this;
  }

  template <class T>
  field_counter& fixed(std::uint32_t, const T&) {
    ++fields;
    return *this;
  }

  template <class T>
  field_counter& bytes(std::uint32_t, const T&) {
    ++fields;
    return *this;
  }

  template <class T>
  field_counter& zigzag(std::uint32_t, const T&) {
    ++fields;
    return *this;
  }

  template <class T>
  field_counter& steps(std::uint32_t, const T&) {
    ++fields;
    return *this;
  }

  template <class T>
  field_counter& from_one(std::uint32_t, const T&) {
    ++fields;
    return *this;
  }

  template <class T>
  field_counter& unless(const T&, std::uint32_t, const T&) {
    ++fields;
    return *this;
  }
};

template <class Body>
void check_fields_of() {
  const Body body{};
  field_counter counter;
  if constexpr (requires { Body::fields(body, counter); }) { // those without are written in another form
    Body::fields(body, counter);
    INFO(boost::core::demangle(typeid(Body).name()));
    CHECK(counter.fields >= boost::pfr::tuple_size_v<Body>); // a fingerprint has two
  }
}

template <class... Bodies>
void check_fields_of(const std::variant<Bodies...>&) {
  (check_fields_of<Bodies>(), ...);
}

TEST_CASE("codec: no member of a record is forgotten in its fields", "[codec]") {
  check_fields_of(message_variant{});
  check_fields_of(domain::reply{});
  check_fields_of(domain::publication{});
  check_fields_of(domain::fact{});
}

/// A line per record: kind and pieces. Lines are added for new fields, none is changed or taken away: they are what
/// released versions wrote. `codec_tests "[write-samples]"` prints those of today.
TEST_CASE("codec: what was stored is read, and written as it was", "[codec]") {
  std::ifstream file{sluice::test::source_tree() / "tests/codec/stored_bytes.txt"};
  int lines = 0;
  for (std::string line; std::getline(file, line); ++lines) {
    std::istringstream words{line};
    std::string kind, word;
    words >> kind;
    loaded_pieces pieces;
    while (words >> word)
      pieces.emplace_back(std::stoul(word), unhex(word.substr(word.find(':') + 1)));
    INFO("line " << lines + 1);
    CHECK(shown(ways().at(kind)(pieces)) == shown(pieces));
  }
  CHECK(lines > 120);
}

TEST_CASE("codec: prints a sample of every record", "[.][write-samples]") {
  for (const auto& s : all_samples())
    std::cout << s.kind << shown(s.pieces) << '\n';
}

} // namespace schema_test
