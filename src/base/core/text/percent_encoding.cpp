#include "base/core/text/percent_encoding.hpp"

namespace sluice {

namespace {

std::string percent_encoded_except(std::string_view text, std::string_view punctuation) {
  constexpr std::string_view digits = "0123456789ABCDEF";
  std::string encoded;
  for (char c : text) {
    auto byte = static_cast<unsigned char>(c);
    bool alphanumeric = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    if (alphanumeric || punctuation.find(c) != std::string_view::npos)
      encoded += c;
    else
      encoded.append({'%', digits[byte / 16], digits[byte % 16]});
  }
  return encoded;
}

} // namespace

std::string percent_encoded(std::string_view text) {
  return percent_encoded_except(text, "-._~");
}

std::string fully_percent_encoded(std::string_view text) {
  return percent_encoded_except(text, "");
}

} // namespace sluice
