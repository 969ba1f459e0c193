#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"

#include <catch2/catch.hpp>

namespace letters_test {

using namespace sluice;

namespace {

struct sample {
  const char* text;
  bool is_name; // may be what people call something
  bool is_user; // may tell users apart
};

} // namespace

TEST_CASE("letters: what a name and a user id may be written with", "[core]") {
  const sample table[] = {
      // every script, with what it needs
      {"Midsummer Night at the River Hall", true, true},
      {"한여름 밤의 콘서트, 1층 가열 3번", true, true},
      {"حفلة الصيف", true, true},
      {"ערב קיץ", true, true},
      {"夏の夜の音楽会", true, true},
      {"葛\U000E0100城市", true, true}, // an ideograph and its variant
      {"देवनागरी", true, true},
      {"Ωmega Żółć ñandú", true, true},
      {"🎫 ❤\uFE0F 1\uFE0F\u20E3 ☎\uFE0E", true, true},
      // names only: joiners and marks that scripts and emoji are written with, and that nobody sees
      {"👩\u200D🎤 on stage", true, false},
      {"می\u200Cخواهم", true, false},
      {"\u200Fحفلة 7\u200E", true, false},
      {"soft\u00ADhyphen", true, false},
      {"zero\u200Bwidth", true, false},
      {"word\u2060joiner", true, false},
      {"\uFEFFmark", true, false},
      {"\u061Cmark", true, false},
      {"ada\uFE0F", true, false},
      {"ada\uFE0F\u20E3", true, false},
      {"7\uFE0F", true, false},
      {"\uFE0Fada", true, false},
      {"ada\U000E0100", true, false},
      {"ada\U000E0061\U000E007F", true, false}, // tags
      {"ada\u3164", true, false},               // a filler
      {"a\u034Fda", true, false},
      {"a\u180Bda", true, false},
      // neither
      {"two\nlines", false, false},
      {"a\ttab", false, false},
      {"\x1b[2J", false, false},
      {"bell\x07", false, false},
      {"\x7f", false, false},
      {"\u0085", false, false},
      {"\u009B2J", false, false},
      {"line\u2028separator", false, false},
      {"paragraph\u2029separator", false, false},
      {"\u202Eright to left", false, false},
      {"\u2066isolated\u2069", false, false},
  };
  for (const auto& s : table) {
    CAPTURE(on_one_line(s.text));
    CHECK(!control_in(s.text) == s.is_name);
    CHECK(is_valid_user(s.text) == s.is_user);
    CHECK(!hidden_in(s.text) == s.is_user);
  }
}

TEST_CASE("letters: a complaint says which and where", "[core]") {
  CHECK(complaint_about(*control_in("ab\x1b")) == "must not contain U+001B, a control character (byte 3)");
  CHECK(complaint_about(*control_in("é\u202E")) ==
        "must not contain U+202E, which changes the direction of text (byte 3)");
  CHECK(complaint_about(*hidden_in("\U000E0061")) == "must not contain U+E0061, which shows nothing (byte 1)");
}

TEST_CASE("letters: a line of a log stays one line and commands no terminal", "[core]") {
  CHECK(on_one_line("plain 한글 👩\u200D🎤") == "plain 한글 👩\u200D🎤");
  CHECK(on_one_line("a\nb\r\x1b[2J\u009B\x7f") == R"(a\u000ab\u000d\u001b[2J\u009b\u007f)");
  CHECK(on_one_line("\u202E\u2066\u200E\u200F\u061C\u2028") == R"(\u202e\u2066\u200e\u200f\u061c\u2028)");
  CHECK(on_one_line("\x9b"
                    "2J \xff") == R"(\x9b2J \xff)");
  CHECK(on_lines("a\nb\x1b") == "a\nb\\u001b");
  CHECK(on_one_line("") == "");
}

} // namespace letters_test
