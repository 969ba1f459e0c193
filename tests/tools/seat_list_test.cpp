// Lists of seats as spreadsheets save them.
#include "sluicectl/import/encoding.hpp"
#include "sluicectl/import/event_builder.hpp"
#include "sluicectl/import/seat_list.hpp"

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
std::string seats_in(const std::string& text, const seat_list_options& options = {}) {
  auto list = read_seat_list(as_utf8(text), options);
  std::string all;
  for (const auto& e : list.errors)
    all += std::to_string(e.line) + " " + e.detail + "\n";
  if (!list.errors.empty())
    return all;
  import_options o;
  o.id = "x";
  o.default_price = 1'000;
  o.starts_at = wall_time_from_ms(2'000'000'000'000);
  auto made = build_event(list, o);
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

seat_list_options in(const std::string& currency, const column_choices& columns = {}) {
  return {currency, columns, false};
}

/// The price of the only category in minor units, or the first error.
std::string price_in(const std::string& text, const seat_list_options& options = {}, const std::string& values = {}) {
  auto list = read_seat_list(text, options, values);
  if (!list.errors.empty())
    return list.errors.front().detail;
  REQUIRE(list.prices.size() == 1);
  return std::to_string(list.prices.begin()->second);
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
  CHECK_THAT(read_seat_list("Seat,Price,Status\n1,25.00,sold\n2,25,free\n").notes.at(0), Catch::Contains("'Status'"));
  CHECK(read_seat_list("Seat,Category,Price\n1,G,25.00\n2,G,25\n").errors.empty());
  CHECK_THAT(seats_in("Row,Seat\n1,1\n1,1\n"), Catch::Contains("3 repeats line 2"));
  CHECK_THAT(seats_in("Seat,Note\n1,\"aisle\n2,\n"), Catch::Contains("without a closing quote"));
  CHECK_THAT(seats_in("Seat,Category,Price\n1,P,10\n2,P,12\n"), Catch::Contains("3 gives 'P' another price"));
  auto mistyped = read_seat_list("Seat,Category,Price\n1,P,98\n2,P,89\n3,P,89\n").errors;
  REQUIRE(mistyped.size() == 1);
  CHECK_THAT(mistyped[0].detail, Catch::Contains("than line 2"));
  CHECK(read_seat_list("Seat,Category,Price\n1,P,\"10,00\"\n").prices.at("P") == 1000);
}

TEST_CASE("seat_list: a Korean list with floors and zones keeps both", "[tools][seats]") {
  CHECK(seats_in("층,구역,열,번호,등급\n1층,A,1,1,R\n1층,B,1,1,R\n") == "1층 A/1/1 R\n1층 B/1/1 R\n");
}

TEST_CASE("seat_list: the separator is the one that gives a header", "[tools][seats]") {
  CHECK(seats_in("Block|Row|Seat|Category\nA|1|1,2|Parkett\nB|1|1|Loge\n") == expected);
  CHECK(seats_in("a, b, c, d, e, f, g, h, i, j, k\nBlock;Seat;Category\nA;1,2;Parkett\nB;1;Loge\n") == expected);
  CHECK(seats_in("Place,Town hall\nBlock,Seat,Category\nA,1-2,Parkett\nBlock,Seat,Category\nB,1,Loge\n") == expected);
}

TEST_CASE("seat_list: seats above a second header are not skipped", "[tools][seats]") {
  CHECK_THAT(seats_in("Row,Seat\n1,1\nRow,Seat,Price\n2,1,5\n"), Catch::StartsWith("3 is a second header"));
}

TEST_CASE("seat_list: Korean with symbols and rare syllables, and Latin that is valid CP949", "[tools][seats]") {
  CHECK(as_utf8("\xA1\xD8 \xC1\xC2\xBC\xAE \x8C\x63") == "※ 좌석 똠");
  CHECK(as_utf8("Gr\xF6\xDF"
                "e") == "Größe");
  CHECK(as_utf8(utf16("Seat\n1\n").substr(2)) == "Seat\n1\n");
}

TEST_CASE("seat_list: headings in any case, spacing and normal form", "[tools][seats]") {
  for (std::string header : {"SECTEUR,RANGÉE,SIÈGE,CATÉGORIE", "Bloc,Rang,N° de sie\u0300ge,Categorie",
                             "구역,열,좌석 번호,좌석 등급", "block_name,seat_row,seat_number,price_category",
                             "Block,RowNo,Seat #,Ｃａｔｅｇｏｒｙ", "Block,Row,\"Seat\nnumber\",Category"}) {
    CAPTURE(header);
    CHECK(seats_in(header + "\nA,1,1-2,Parkett\nB,1,1,Loge\n") == expected);
  }
}

TEST_CASE("seat_list: the order of columns never decides, and --column settles a tie", "[tools][seats]") {
  CHECK(price_in("Seat,Child price,Price\n1,10,25\n") == "2500");
  CHECK(price_in("Seat,Price (child),Ticket price\n1,10,25\n") == "2500");
  CHECK(price_in("Seat,Price (USD),Price (EUR)\n1,30,25\n") == "2500");
  CHECK(seats_in("번호,좌석\n1,7\n") == "Seats/1/7 Standard\n");
  const std::string tie = "Seat,Child price,Adult price\n1,10,25\n";
  CHECK_THAT(price_in(tie), Catch::Contains("'Child price', 'Adult price'") && Catch::Contains("--column"));
  CHECK(price_in(tie, in("EUR", {{column_role::price, "adult price"}})) == "2500");
  CHECK(price_in(tie, in("EUR", {{column_role::price, "2"}})) == "1000");
  CHECK(read_seat_list(tie, in("EUR", {{column_role::price, ""}})).prices.empty());
  CHECK_THAT(price_in(tie, in("EUR", {{column_role::price, "Senior"}})), Catch::Contains("no column 'Senior'"));
  CHECK(seats_in("Stoel,Rij\n7,2\n", in("EUR", {{column_role::seat, "Stoel"}, {column_role::row, "Rij"}})) ==
        "Seats/2/7 Standard\n");
  CHECK_THAT(seats_in("1\n2\n", in("EUR", {{column_role::seat, "1"}})), Catch::Contains("no column for the seat"));
}

TEST_CASE("seat_list: units, currencies and computed prices", "[tools][seats]") {
  CHECK(price_in("Seat,Price (cents)\n1,2500\n") == "2500");
  CHECK(price_in("Seat,price_in_cents\n1,2500\n") == "2500");
  CHECK(price_in("Seat,PriceCents\n1,2500\n") == "2500");
  CHECK_THAT(price_in("Seat,Price (cents)\n1,25.50\n"), Catch::Contains("whole number"));
  CHECK(price_in("좌석,가격(만원)\n1,5.5\n", in("KRW")) == "55000");
  CHECK(price_in("좌석,가격\n1,\"\\30,000\"\n", in("KRW")) == "30000");
  CHECK_THAT(price_in("좌석,가격(원)\n1,30000\n"), Catch::Contains("set --currency"));
  CHECK_THAT(price_in("Seat,Price\n1,1.234\n"), Catch::Contains("'1.234'"));
  CHECK(price_in("Seat,Price\n1,49.949999999999996\n2,49.950000\n3,4.995E+01\n") == "4995");
  CHECK(read_seat_list("Seat,Price\n1,49.949999999999996\n").notes.empty());
  CHECK_THAT(read_seat_list("Seat,Price\n1,33.335000\n").notes.at(0), Catch::Contains("line 2 to 33.34"));
  CHECK(price_in("Seat,Price\n1,0.00 c10f\n", in("CHF"), "Seat,Price\n1,41.9751\n") == "4198");
  for (std::string text : {"Seat;Price\n1;1,299\n", "Seat;Price\n1;1.299\n"})
    CHECK_THAT(price_in(text, {}, text), Catch::Contains("not a valid price"));
  CHECK(price_in("Seat,Preis p. P.\n1,25\n") == "2500");
  CHECK(price_in("Seat,Price p/p\n1,25\n", in("GBP")) == "2500");
  CHECK(price_in("Seat,Price (p)\n1,25\n", in("GBP")) == "25");
  CHECK(price_in("좌석,가격\n1,1만원\n", in("KRW")) == "10000");
  CHECK_THAT(price_in("Seat,Price\n1,12-May\n", {}, "Seat,Price\n1,46154\n"), Catch::Contains("'12-May'"));
}

TEST_CASE("seat_list: only known forms become seats", "[tools][seats]") {
  const std::string head = "Block;Row;Seat\nA;1;99\n";
  auto list_with = [&](const std::string& seat) { return head + "A;1;" + seat; };
  for (std::string seat : {"12", "12a", "B", "AA", "가", "Box 4", "W-12", "R1S2", "3번", "12 bis"}) {
    CAPTURE(seat);
    CHECK_THAT(seats_in(list_with(seat)), Catch::EndsWith("A/1/" + seat + " Standard\n"));
  }
  for (std::string seat :
       {"-",     "–",      "?",     "x",      "TBD",     "n/a",        "tbc 1",    "미정",    "#REF!",
        "-1",    "1.5",    "1/2",   "Jan-01", "02. Jan", "2030-01-02", "1/2/30",   "1월 2일", "46024",
        "1E+05", "A1-B10", "A1-10", "A-F",    "10-1",    "1-99999999", "20 seats", "12?",     "Aisle"}) {
    CAPTURE(seat);
    CHECK_THAT(seats_in(list_with(seat)), Catch::StartsWith("3 has ") && Catch::Contains("'" + seat + "'"));
    CHECK_THAT(seats_in(list_with(seat), {"EUR", {}, true}), Catch::EndsWith("A/1/" + seat + " Standard\n"));
  }
  for (std::string line : {"A;TBD;1", "A;1-Feb;1", "A;A-C;1", "A;1.00E+05;1", "?;1;1"})
    CHECK_THAT(seats_in(head + line), Catch::StartsWith("3 has the "));
  CHECK_THAT(seats_in(head + "B\x1b;1;1"), Catch::StartsWith("3 has a block that must not contain"));
  CHECK(seats_in("Seat\nA09-A10\n") == "Seats/1/A09 Standard\nSeats/1/A10 Standard\n");
  CHECK_THAT(seats_in("Row,Seat\n1,1\n01,01\n"), Catch::Contains("3 repeats line 2"));
  CHECK_THAT(seats_in("Seat\nA1\na 01\n"), Catch::Contains("3 repeats line 2"));
}

TEST_CASE("seat_list: totals are refused by their label or by their figures", "[tools][seats]") {
  const std::string head = "Block,Row,Seat,Price\nA,1,1-2,25\n";
  for (std::string line :
       {"Grand Total,,2,50", "A Ergebnis,,2,", "A,Subtotal,2,50", "합 계,1,2,50", "Yhteensä,,2,50", "Yhteensä,,2,"}) {
    CAPTURE(line);
    CHECK_THAT(seats_in(head + line), Catch::StartsWith("3 ") && Catch::Contains("a total"));
  }
  CHECK(read_seat_list(head + "Total Energies Stand,1,2,50\n,,3,\n").errors.empty());
}

TEST_CASE("seat_list: limits are checked before anything is expanded", "[tools][seats]") {
  std::string ranges = "Row,Seat\n";
  for (int row = 1; row <= 1'000; ++row)
    ranges += "1,1-20000\n";
  auto errors = read_seat_list(ranges).errors;
  CHECK(errors.back().line == 12);
  CHECK_THAT(errors.back().detail, Catch::Contains("more than 200000 seats"));
  CHECK(seats_in("Seat\n" + std::string(100'000, '\n') + "?").starts_with("100002 has"));
  CHECK_THAT(seats_in("Block,Seat\n" + std::string(10'000, 'a') + ",1-20000"), Catch::Contains("more than 200 bytes"));
  CHECK_THAT(seats_in("Seat\n1" + std::string(10'000, ',') + "x"), Catch::Contains("more cells"));
}

TEST_CASE("seat list: two columns give a row's first and last seat", "[tools][seats]") {
  auto options = in("EUR", {{column_role::seat, "From"}, {column_role::last_seat, "To"}});
  CHECK(seats_in("Row,From,To\nA,1,3\nB,10,9\nC,7,7\nD,8,\n", options) ==
        seats_in("Row,Seat\nA,1-3\nB,10\nB,9\nC,7\nD,8\n"));
  for (std::string ends : {"1,x", "A,5", "1,3-Jan", "1,\"1,002\"", "1,999999"})
    CHECK_THAT(seats_in("Row,From,To\nA," + ends + "\n", options),
               Catch::StartsWith("2 has") && Catch::Contains("first and last seat"));
}

TEST_CASE("seat list: --rewrite reads another notation", "[tools][seats]") {
  auto options = in("EUR", {{column_role::row, "Place"}, {column_role::seat, "Place"}});
  CHECK_THAT(seats_in("Place\nR1/12\n", options), Catch::Contains("--rewrite"));
  options.rewrites = *rewrites_from({"row:R(.*)/.*=$1", "seat:.*/="}, column_role_named, "");
  CHECK(seats_in("Place\nR1/12\n", options) == "Seats/1/12 Standard\n");
  for (const char* option : {"seat", "seat:=", "chair:a=b", "seat:(=", "seat:a=$1"})
    CHECK_FALSE(rewrites_from({option}, column_role_named, ""));
}

} // namespace seat_list_test
