#include "sluicectl/import/encoding.hpp"

#include "base/core/text/text_id.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdint>
#include <memory>

#include <iconv.h>

namespace sluice::ctl {

namespace {

/// What `convert_to_utf8` does with input that is not valid in its encoding.
enum class on_invalid : std::uint8_t {
  fail,
  keep_byte, // as the code point of the same number: Windows-1252 leaves five bytes undefined
  replace_utf16,
};

/// Removes a byte-order mark. Empty if iconv does not know the encoding, or on invalid input with `on_invalid::fail`.
std::string convert_to_utf8(const char* encoding, std::string_view bytes, on_invalid policy) {
  auto* opened = ::iconv_open("UTF-8", encoding);
  if (reinterpret_cast<std::intptr_t>(opened) == -1)
    return {};
  std::unique_ptr<void, int (*)(iconv_t)> converter{opened, ::iconv_close};
  std::string input{bytes};
  std::string text;
  std::array<char, 4096> piece{};
  char* from = input.data();
  std::size_t left = input.size();
  for (bool is_flushed = false; !is_flushed;) {
    char* to = piece.data();
    std::size_t room = piece.size();
    // A last call without input releases a letter that iconv held back in case an accent followed.
    is_flushed = left == 0;
    bool is_invalid =
        ::iconv(opened, is_flushed ? nullptr : &from, &left, &to, &room) == static_cast<std::size_t>(-1) &&
        errno != E2BIG;
    text.append(piece.data(), to);
    if (!is_invalid)
      continue;
    if (policy == on_invalid::fail)
      return {};
    std::size_t skipped = std::min<std::size_t>(left, policy == on_invalid::keep_byte ? 1 : 2);
    if (policy == on_invalid::keep_byte)
      text += convert_to_utf8("ISO-8859-1", {from, skipped}, on_invalid::fail);
    else if (skipped == 2) // an odd last byte is dropped
      text += "\uFFFD";
    from += skipped;
    left -= skipped;
  }
  return text.starts_with("\uFEFF") ? text.substr(3) : text;
}

/// Whether at least half of the byte pairs beyond ASCII are common Hangul or symbols of KS X 1001. Latin text can be
/// valid CP949 too, but it then decodes to rare syllables and Hanja.
bool looks_korean(std::string_view bytes) {
  std::size_t pairs = 0;
  std::size_t common = 0;
  for (std::size_t at = 0; at + 1 < bytes.size(); ++at) {
    auto lead = static_cast<unsigned char>(bytes[at]);
    if (lead < 0x80)
      continue;
    auto trail = static_cast<unsigned char>(bytes[++at]);
    ++pairs;
    common += lead >= 0xA1 && lead <= 0xC8 && trail >= 0xA1 ? 1 : 0;
  }
  return common > 0 && 2 * common >= pairs;
}

/// Null unless the text is UTF-16. Without a byte-order mark, the zero bytes of separators and digits show the order.
const char* utf16_order(std::string_view bytes) {
  if (bytes.starts_with("\xFF\xFE"))
    return "UTF-16LE";
  if (bytes.starts_with("\xFE\xFF"))
    return "UTF-16BE";
  auto head = bytes.substr(0, 4096);
  std::array<std::size_t, 2> zeros{};
  for (std::size_t at = 0; at < head.size(); ++at)
    zeros[at % 2] += head[at] == '\0' ? 1 : 0;
  if (8 * std::max(zeros[0], zeros[1]) <= head.size())
    return nullptr;
  return zeros[1] > zeros[0] ? "UTF-16LE" : "UTF-16BE";
}

} // namespace

std::string as_utf8_from(const std::string& encoding, std::string_view bytes) {
  return convert_to_utf8(encoding.c_str(), bytes, on_invalid::fail);
}

std::string as_utf8(std::string_view bytes, std::string* assumed) {
  auto assume = [assumed](const char* encoding) {
    if (assumed != nullptr)
      *assumed = encoding;
  };
  if (const auto* order = utf16_order(bytes))
    return convert_to_utf8(order, bytes, on_invalid::replace_utf16);
  if (bytes.starts_with("\xEF\xBB\xBF"))
    bytes.remove_prefix(3);
  if (is_utf8(bytes))
    return std::string{bytes};
  if (looks_korean(bytes))
    if (auto text = as_utf8_from("CP949", bytes); !text.empty()) {
      assume("CP949");
      return text;
    }
  assume("Windows-1252");
  return convert_to_utf8("WINDOWS-1252", bytes, on_invalid::keep_byte);
}

} // namespace sluice::ctl
