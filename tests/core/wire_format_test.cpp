// The wire format on small records of its own. tests/codec checks the real records against libprotobuf.
#include "base/core/wire/wire_format.hpp"

#include <catch2/catch.hpp>

#include <algorithm>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

namespace wire_format_test {

using namespace sluice;

namespace {

struct wire_leaf {
  std::uint32_t value = 0;

  static void fields(auto& m, auto& f) { f(1, m.value); }

  friend bool operator==(const wire_leaf&, const wire_leaf&) = default;
};

/// The field numbers are pairwise equal modulo 64.
struct wire_wide {
  std::uint32_t count = 0;
  admission_id low_id;
  wire_leaf low;
  wire_leaf high;
  std::optional<wire_leaf> maybe;
  admission_id high_id;
  wire_leaf last;

  static void fields(auto& m, auto& f) {
    f(1, m.count)(2, m.low_id)(3, m.low)(65, m.high)(66, m.maybe)(67, m.high_id)(536'870'911, m.last);
  }

  friend bool operator==(const wire_wide&, const wire_wide&) = default;
};

struct wire_part {
  std::uint32_t first = 0;
  std::vector<std::string> names;
  admission_id id;

  static void fields(auto& m, auto& f) { f.present(4, m.first)(5, m.names)(6, m.id); }

  friend bool operator==(const wire_part&, const wire_part&) = default;
};

struct wire_mixed {
  std::vector<ticket_number> tickets;
  std::uint32_t count = 0;
  std::vector<std::uint32_t> numbers;
  std::optional<wire_part> part;
  wire_leaf rare;
  std::shared_ptr<const std::string> payload;

  static void fields(auto& m, auto& f) {
    f.steps(1, m.tickets)(2, m.count)(3, m.numbers).group(4, m.part);
    f.unless(wire_leaf{}, 7, m.rare).bytes(8, m.payload);
  }
};

template <class T>
std::string wire_field(std::uint32_t number, const T& value) {
  std::string bytes;
  wire::writer{bytes}.put(number, value);
  return bytes;
}

std::string wire_packed(std::uint32_t number, const std::vector<std::uint32_t>& items) {
  std::string bytes;
  wire::writer{bytes}(number, items);
  return bytes;
}

template <class T>
std::optional<T> wire_read(const std::string& bytes) {
  T value;
  return wire::read(bytes, value) ? std::optional{value} : std::nullopt;
}

/// The fields in every order.
std::vector<std::string> wire_orders(std::vector<std::string> fields) {
  std::vector<std::string> all;
  std::sort(fields.begin(), fields.end());
  do {
    all.emplace_back();
    for (const auto& field : fields)
      all.back() += field;
  } while (std::next_permutation(fields.begin(), fields.end()));
  return all;
}

} // namespace

TEST_CASE("wire format: field numbers that are equal modulo 64 are told apart", "[core][wire]") {
  const wire_wide written{1, {{2}}, {3}, {4}, wire_leaf{5}, {{6}}, {7}};
  CHECK(wire_read<wire_wide>(wire::write(written)) == written);
  for (const auto& bytes :
       wire_orders({wire_field(1, 1u), wire_field(2, written.low_id), wire_field(3, written.low),
                    wire_field(65, written.high), wire_field(66, *written.maybe), wire_field(67, written.high_id)}))
    REQUIRE(wire_read<wire_wide>(bytes + wire_field(536'870'911, written.last)) == written);
}

TEST_CASE("wire format: no other field stands in for a missing id", "[core][wire]") {
  const admission_id id{{1}};
  CHECK(wire_read<wire_wide>(wire_field(2, id) + wire_field(67, id)));
  CHECK_FALSE(wire_read<wire_wide>(wire_field(66, wire_leaf{}) + wire_field(67, id)));
  CHECK_FALSE(wire_read<wire_wide>(wire_field(2, id) + wire_field(3, wire_leaf{})));
  CHECK_FALSE(wire_read<wire_wide>(wire_field(2, id) + wire_field(67, 1u)));
}

TEST_CASE("wire format: a singular record that comes twice is refused", "[core][wire]") {
  const auto ids = wire_field(2, admission_id{}) + wire_field(67, admission_id{});
  for (std::uint32_t number : {3u, 65u, 66u}) {
    const auto once = wire_field(number, wire_leaf{1});
    for (const auto& bytes : wire_orders({ids, once, once}))
      CHECK_FALSE(wire_read<wire_wide>(bytes));
    for (const auto& bytes : wire_orders({ids, once, wire_field(number, 1u)})) // of another wire type: unknown
      CHECK(wire_read<wire_wide>(bytes));
  }
  CHECK_FALSE(wire_read<wire_mixed>(wire_field(7, wire_leaf{1}) + wire_field(7, wire_leaf{})));
}

TEST_CASE("wire format: a list continues after other fields, packed or not", "[core][wire]") {
  // Zigzag: 20 is +10, 2 is +1, 5 is -3.
  auto read = wire_read<wire_mixed>(wire_packed(1, {20, 2}) + wire_packed(3, {7, 300}) + wire_field(1, 2u) +
                                    wire_field(2, 9u) + wire_field(99, 1u) + wire_field(3, 8u) + wire_packed(1, {5}));
  REQUIRE(read);
  CHECK(read->tickets == std::vector<ticket_number>{{10}, {11}, {12}, {9}});
  CHECK(read->numbers == std::vector<std::uint32_t>{7, 300, 8});
  CHECK(read->count == 9);
  CHECK_FALSE(wire_read<wire_mixed>(wire_packed(1, {2}) + wire_field(2, 9u) + wire_packed(1, {5}))); // below zero
}

TEST_CASE("wire format: the fields of a group come in any order", "[core][wire]") {
  const wire_part part{0, {"a"}, {{1}}};
  for (const auto& bytes :
       wire_orders({wire_field(2, 1u), wire_field(4, 0u), wire_field(5, part.names[0]), wire_field(6, part.id)})) {
    auto read = wire_read<wire_mixed>(bytes);
    REQUIRE(read);
    CHECK(read->part == part);
  }
  auto absent = wire_read<wire_mixed>(wire_field(2, 1u) + wire_field(4, std::string{"of another wire type"}));
  REQUIRE(absent);
  CHECK_FALSE(absent->part);
  CHECK_FALSE(wire_read<wire_mixed>(wire_field(7, wire_leaf{}) + wire_field(4, 0u))); // its id is missing
}

TEST_CASE("wire format: a field of another wire type leaves the member alone", "[core][wire]") {
  auto read = wire_read<wire_mixed>(wire_field(8, std::string{"kept"}) + wire_field(2, 1u) + wire_field(8, 1u));
  REQUIRE(read);
  REQUIRE(read->payload);
  CHECK(*read->payload == "kept");
}

TEST_CASE("wire format: truncated fields are refused", "[core][wire]") {
  for (const auto& field : {wire_field(2, 300u), wire_packed(3, {300, 300}), wire_field(7, wire_leaf{300}),
                            wire_field(8, std::string{"text"}), wire_field(99, std::string{"unknown"})})
    for (std::size_t size = 1; size < field.size(); ++size)
      CHECK_FALSE(wire_read<wire_mixed>(field.substr(0, size)));
  CHECK_FALSE(wire_read<wire_mixed>(wire_field(3, std::string{"\x01\x80"}))); // within a packed list
}

TEST_CASE("wire format: lengths are minimal, whatever size was expected", "[core][wire]") {
  for (std::size_t items : {1u, 127u, 128u, 16'383u, 16'384u})
    for (std::size_t about : {0u, 100u, 200u, 3'000'000u}) {
      std::string bytes;
      wire::writer{bytes, about}(3, std::vector<std::uint32_t>(items, 'x'));
      CHECK(bytes == wire_field(3, std::string(items, 'x')));
    }
  CHECK(wire_field(65, wire_leaf{300}) == "\x8a\x04\x03\x08\xac\x02");
}

} // namespace wire_format_test
