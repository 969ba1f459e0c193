#include "base/core/text/letters.hpp"

#include <unicode/utf8.h>

#include <algorithm>

namespace sluice {

namespace {

constexpr std::string_view hex_digits = "0123456789abcdef";

bool is_between(char32_t c, char32_t first, char32_t last) {
  return c >= first && c <= last;
}

/// C0, DEL, C1, and the separators of lines and paragraphs.
bool is_control(char32_t c) {
  return c < 0x20 || is_between(c, 0x7F, 0x9F) || is_between(c, 0x2028, 0x2029);
}

/// Embeddings, overrides and isolates: they reach beyond the text that has them.
bool redirects(char32_t c) {
  return is_between(c, 0x202A, 0x202E) || is_between(c, 0x2066, 0x2069);
}

bool marks_direction(char32_t c) {
  return redirects(c) || is_between(c, 0x200E, 0x200F) || c == 0x061C;
}

/// Takes no ink and no room, or is blank where one expects a letter. Without variation selectors.
bool shows_nothing(char32_t c) {
  return c == 0xAD || c == 0x034F || is_between(c, 0x115F, 0x1160) || is_between(c, 0x17B4, 0x17B5) ||
         is_between(c, 0x180B, 0x180F) || is_between(c, 0x200B, 0x200D) || is_between(c, 0x2060, 0x206F) ||
         c == 0x2800 || c == 0x3164 || c == 0xFEFF || c == 0xFFA0 || is_between(c, 0xFFF0, 0xFFFB) ||
         is_between(c, 0x1BCA0, 0x1BCA3) || is_between(c, 0x1D173, 0x1D17A) || is_between(c, 0xE0000, 0xE00FF) ||
         is_between(c, 0xE01F0, 0xE0FFF);
}

bool is_ideograph(char32_t c) {
  return is_between(c, 0x3400, 0x4DBF) || is_between(c, 0x4E00, 0x9FFF) || is_between(c, 0xF900, 0xFAFF) ||
         is_between(c, 0x20000, 0x3FFFF);
}

/// Has a coloured and a plain form.
bool is_symbol(char32_t c) {
  return c == 0xA9 || c == 0xAE || is_between(c, 0x203C, 0x3299) || is_between(c, 0x1F000, 0x1FAFF);
}

bool is_variation_selector(char32_t c) {
  return is_between(c, 0xFE00, 0xFE0F) || is_between(c, 0xE0100, 0xE01EF);
}

/// Whether the selector changes the look of the letter before it. A digit's does in a keycap only.
bool selects(char32_t selector, char32_t before, char32_t after) {
  constexpr char32_t keycap = 0x20E3;
  if (selector != 0xFE0E && selector != 0xFE0F)
    return is_ideograph(before);
  bool is_key = is_between(before, '0', '9') || before == '#' || before == '*';
  return is_key ? after == keycap : is_symbol(before) && !is_ideograph(before);
}

} // namespace

code_point code_point_at(std::string_view text, std::size_t at) {
  auto bytes = text.substr(at, U8_MAX_LENGTH);
  unsigned length = 0;
  UChar32 value = 0;
  U8_NEXT(bytes, length, bytes.size(), value); // NOLINT(bugprone-inc-dec-in-conditions)
  return value < 0 ? code_point{} : code_point{length, static_cast<char32_t>(value)};
}

std::string complaint_about(const odd_letter& l) {
  constexpr std::string_view digits = "0123456789ABCDEF";
  std::string text = "must not contain U+";
  for (int shift = l.value > 0xFFFFF ? 20 : l.value > 0xFFFF ? 16 : 12; shift >= 0; shift -= 4)
    text += digits[l.value >> shift & 15];
  text += is_control(l.value)        ? ", a control character"
          : marks_direction(l.value) ? ", which changes the direction of text"
                                     : ", which shows nothing";
  return text + " (byte " + std::to_string(l.at + 1) + ")";
}

std::optional<odd_letter> control_in(std::string_view text) {
  for (std::size_t at = 0; at < text.size();) {
    auto [length, value] = code_point_at(text, at);
    if (length > 0 && (is_control(value) || redirects(value)))
      return odd_letter{at, value};
    at += length > 0 ? length : 1;
  }
  return std::nullopt;
}

std::optional<odd_letter> hidden_in(std::string_view text) {
  if (std::ranges::all_of(text, [](char c) { return c >= ' ' && c < 0x7F; })) // most user ids
    return std::nullopt;
  char32_t before = 0;
  for (std::size_t at = 0; at < text.size();) {
    auto [length, value] = code_point_at(text, at);
    auto next = at + (length > 0 ? length : 1);
    bool is_odd = is_control(value) || marks_direction(value) || shows_nothing(value);
    if (is_variation_selector(value))
      is_odd = !selects(value, before, next < text.size() ? code_point_at(text, next).value : U'\0');
    if (length > 0 && is_odd)
      return odd_letter{at, value};
    before = value;
    at = next;
  }
  return std::nullopt;
}

namespace {

std::string escaped(std::string_view text, bool keeps_breaks) {
  std::string line;
  line.reserve(text.size());
  for (std::size_t at = 0; at < text.size();) {
    if ((text[at] >= ' ' && text[at] < 0x7F) || (keeps_breaks && text[at] == '\n')) {
      line += text[at++];
      continue;
    }
    auto [length, value] = code_point_at(text, at);
    if (length == 0) {
      auto byte = static_cast<unsigned char>(text[at++]);
      line += "\\x";
      line += hex_digits[byte >> 4];
      line += hex_digits[byte & 15];
      continue;
    }
    if (is_control(value) || marks_direction(value)) {
      line += "\\u";
      for (int shift = 12; shift >= 0; shift -= 4)
        line += hex_digits[value >> shift & 15];
    } else {
      line += text.substr(at, length);
    }
    at += length;
  }
  return line;
}

} // namespace

std::string on_one_line(std::string_view text) {
  return escaped(text, false);
}

std::string on_lines(std::string_view text) {
  return escaped(text, true);
}

} // namespace sluice
