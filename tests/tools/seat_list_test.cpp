// Lists of seats as spreadsheets save them.
#include "import_plan.hpp"
#include "seat_list.hpp"

#include <catch2/catch.hpp>

namespace seat_list_test {

using namespace sluice;
using namespace sluice::ctl;

namespace {

std::string utf16(const std::string& ascii) {
  std::string bytes = "\xFF\xFE";
  for (char c : ascii) {
    bytes += c;
    bytes += '\0';
  }
  return bytes;
}

/// "block/row/seat category" of each seat, sorted as they come.
std::string seats_in(const std::string& text) {
  auto list = read_seat_list(as_utf8(text));
  std::string all;
  for (const auto& e : list.errors)
    all += std::to_string(e.line) + " " + e.detail + "\n";
  if (!list.errors.empty())
    return all;
  import_options o;
  o.name = "X";
  o.default_price = 1'000;
  o.starts_at = wall_time_from_ms(2'000'000'000'000);
  auto made = import_plan(list.plan, o);
  for (const auto& e : made.errors)
    all += e.pointer + " " + e.detail + "\n";
  for (const auto& section : made.definition.sections)
    for (const auto& block : section.blocks)
      for (const auto& row : block.rows)
        for (const auto& seat : row.seats)
          all += section.name + "/" + row.id + "/" + seat.number + " " +
                 made.definition.categories[seat.category].name + "\n";
  return all;
}

const std::string expected = "A/1/1 Parkett\nA/1/2 Parkett\nB/1/1 Loge\n";

} // namespace

TEST_CASE("seat_list: commas, semicolons, tabs, titles, empty rows and encodings", "[tools][seats]") {
  CHECK(seats_in("Block,Row,Seat,Category\nA,1,1,Parkett\nA,1,2,Parkett\nB,1,1,Loge\n") == expected);
  CHECK(
      seats_in(
          "\xEF\xBB\xBF"
          "Block;Reihe;Platz;Kategorie;Preis\r\nA;1;1;Parkett;89,00\r\nA;1;2;Parkett;89,00\r\nB;1;1;Loge;99,00\r\n") ==
      expected);
  CHECK(
      seats_in(
          "Saalplan 2030\t\t\t\n\t\t\t\nBlock\tRow\tSeat\tCategory\nA\t1\t1\tParkett\n\nA\t1\t2\tParkett\nB\t1\t1\tLoge") ==
      expected);
  CHECK(seats_in(utf16("Block,Row,Seat,Category\nA,1,1,Parkett\nA,1,2,Parkett\nB,1,1,Loge\n")) == expected);
  CHECK(seats_in("Block,Row,Seat,Category\n\"Rang \"\"links\"\"\",1,1,\"Galerie, hinten\"\n") ==
        "Rang \"links\"/1/1 Galerie, hinten\n");
  CHECK(as_utf8("Parkett f\xFCr 5 \x80") == "Parkett für 5 €");
}

TEST_CASE("seat_list: conversion loses no letter and drops the byte-order mark", "[tools][seats]") {
  CHECK(as_utf8_from("utf-16le", utf16("Block")) == "Block");
  CHECK(as_utf8_from("utf-8", "\uFEFFBlock") == "Block");
  CHECK(as_utf8_from("windows-1258", "Khu A") == "Khu A");
  CHECK(as_utf8_from("utf-16le", utf16(std::string(10'000, 'a'))) == std::string(10'000, 'a'));
  CHECK(as_utf8_from("utf-8", "f\xFCr").empty());
  CHECK(as_utf8_from("no-such-encoding", "Block").empty());
}

TEST_CASE("seat_list: a detected encoding tolerates invalid input", "[tools][seats]") {
  using namespace std::string_literals;
  CHECK(as_utf8("x\x81 \x80") == "x\xC2\x81 €");
  CHECK(as_utf8(utf16("ab") + "c") == "ab");
  CHECK(as_utf8("\xFE\xFF\xD8\x3C\xDF\xAB"s) == "\U0001F3AB");
  CHECK(as_utf8("\xFE\xFF\xD8\x3C\0x"s) == "\uFFFDx");
}

TEST_CASE("seat_list: merged cells, ranges and headings as people write them", "[tools][seats]") {
  CHECK(seats_in("Block;Reihe;Platz-Nr.;Kategorie\nA;1;1-2;Parkett\nB;;1;Loge\n") == expected);
  CHECK(seats_in("Block;Reihe;Platz;Kategorie\nA;1;1;Parkett\n;;2;\nB;;1;Loge\n") == expected);
  CHECK(as_utf8("\xB0\xA1\xB1\xB8\xBF\xAA") == "가구역");
}

TEST_CASE("seat_list: what is missing is said with its line", "[tools][seats]") {
  CHECK_THAT(seats_in("a,b\n1,2\n"), Catch::Contains("1 has no column for the seat"));
  CHECK_THAT(seats_in("Block,Seat\nA,1\nA,\n"), Catch::Contains("3 has no seat number"));
  CHECK_THAT(seats_in("Block,Seat\nRang links,1\nrang  Links.,1\n"), Catch::Contains("3 repeats line 2"));
  CHECK(seats_in("Block,Seat\nParkett,1\nparkett,2\n") == seats_in("Block,Seat\nParkett,1\nParkett,2\n"));
  CHECK_THAT(seats_in("Seat,Price\n1,89,50\n"), Catch::Contains("2 has more cells than the header"));
  CHECK_THAT(seats_in("Seat,Price\n1,89\nSumme,89\n"), Catch::Contains("3 is a total, not a seat"));
  CHECK_THAT(seats_in("Block,Row,Seat\nA,1,1\nTotal,,2\n"), Catch::Contains("3 is a total, not a seat"));
  CHECK_THAT(seats_in("Seat\n1-Jan\n"), Catch::Contains("format the column as text"));
  CHECK(seats_in("Row,Seat\r1.0,7.0\r") == seats_in("Row,Seat\n1,7\n"));
  CHECK(read_seat_list("Seat,Price,Status\n1,25.00,sold\n2,25,free\n").unused == std::vector<std::string>{"Status"});
  CHECK(read_seat_list("Seat,Category,Price\n1,G,25.00\n2,G,25\n").errors.empty());
  CHECK_THAT(seats_in("Row,Seat\n1,1\n1,1\n"), Catch::Contains("3 repeats line 2"));
  CHECK_THAT(seats_in("Seat,Note\n1,\"aisle\n2,\n"), Catch::Contains("without a closing quote"));
  CHECK_THAT(seats_in("Seat,Category,Price\n1,P,10\n2,P,12\n"), Catch::Contains("3 gives 'P' another price"));
  auto mistyped = read_seat_list("Seat,Category,Price\n1,P,98\n2,P,89\n3,P,89\n").errors;
  REQUIRE(mistyped.size() == 1);
  CHECK_THAT(mistyped[0].detail, Catch::Contains("than line 2"));
  CHECK(read_seat_list("Seat,Category,Price\n1,P,\"10,00\"\n").prices.at("P") == "10,00");
}

TEST_CASE("seat_list: a Korean list with floors and zones keeps both", "[tools][seats]") {
  CHECK(seats_in("층,구역,열,번호,등급\n1층,A,1,1,R\n1층,B,1,1,R\n") == "1층 A/1/1 R\n1층 B/1/1 R\n");
}

} // namespace seat_list_test
