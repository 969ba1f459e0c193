// Letters by what they do to a reader: end a line, command a terminal, reorder the text around them, or show nothing at all.
// The one place that knows them; `text_id` decides with it which user ids there can be.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

namespace sluice {

/// One code point of a UTF-8 text; `length` is 0 where the bytes are malformed.
struct code_point {
  unsigned length = 0;
  char32_t value = 0;
};

code_point code_point_at(std::string_view text, std::size_t at);

/// A code point that a text must not have, and the byte it begins at.
struct odd_letter {
  std::size_t at = 0;
  char32_t value = 0;

  friend bool operator==(const odd_letter&, const odd_letter&) = default;
};

/// "must not contain U+200B, which shows nothing (byte 5)"
std::string complaint_about(const odd_letter& l);

/// The first letter that does not belong into what people name and write for others: controls (with ESC, tabs and line breaks),
/// and what embeds or overrides directions. Joiners, selectors and direction marks pass: scripts and emoji are written with them.
std::optional<odd_letter> control_in(std::string_view text);

/// The first letter by which two ids could differ and look the same, or look like another: controls, direction marks, and what
/// shows nothing. A variation selector passes where it changes what is seen: after an emoji or an ideograph.
std::optional<odd_letter> hidden_in(std::string_view text);

/// For a line of a log or terminal: controls, line breaks and all direction marks as \u001b, malformed bytes as \x9b. Inside
/// the strings of a JSON text that says the same as before. Everything else stays as it is.
std::string on_one_line(std::string_view text);
/// Likewise for a text of several lines, whose '\n' stay.
std::string on_lines(std::string_view text);

} // namespace sluice
