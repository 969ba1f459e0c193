#include "api/http/content_coding.hpp"

#include "base/core/text/ascii.hpp"

#include <algorithm>

#include <zlib.h>

namespace sluice::http {

namespace {

constexpr std::size_t stored_block_max = 0xFFFF; // in both formats

void append_little_endian(std::string& out, std::size_t value, int bytes) {
  for (int i = 0; i < bytes; ++i)
    out += static_cast<char>(value >> (8 * i) & 0xFF);
}

/// RFC 1951, 3.2.4, and RFC 1952, 2.2.
std::string finish_gzip(const embedded_file& file, std::string_view rest) {
  std::string out;
  std::size_t at = 0;
  do {
    auto block = rest.substr(at, stored_block_max);
    at += block.size();
    out += at == rest.size() ? '\1' : '\0'; // whether this stored block is the last
    append_little_endian(out, block.size(), 2);
    append_little_endian(out, ~block.size(), 2);
    out += block;
  } while (at < rest.size());
  const auto* bytes = reinterpret_cast<const unsigned char*>(rest.data());
  append_little_endian(out, rest.empty() ? file.fixed_crc : crc32_z(file.fixed_crc, bytes, rest.size()), 4);
  append_little_endian(out, file.fixed_size + rest.size(), 4);
  return out;
}

/// RFC 7932, 9.2.
std::string finish_brotli(std::string_view rest) {
  constexpr std::size_t is_uncompressed = std::size_t{1} << 19;
  constexpr char last_and_empty = 3;
  std::string out;
  for (std::size_t at = 0; at < rest.size(); at += stored_block_max) {
    auto block = rest.substr(at, stored_block_max);
    append_little_endian(out, (block.size() - 1) << 3 | is_uncompressed, 3);
    out += block;
  }
  out += last_and_empty;
  return out;
}

} // namespace

content_coding best_coding(std::string_view accept_encoding, content_coding most) {
  auto best = content_coding::identity;
  std::string item;
  auto take_item = [&] {
    auto weight = item.find(";q=");
    bool is_refused = weight != std::string::npos && item.find_first_not_of("0.", weight + 3) == std::string::npos;
    for (auto coding : {content_coding::gzip, content_coding::brotli})
      if (!is_refused && coding <= most && std::string_view{item}.substr(0, weight) == coding_name(coding))
        best = std::max(best, coding);
    item.clear();
  };
  for (char c : accept_encoding) {
    if (c == ',')
      take_item();
    else if (c != ' ' && c != '\t')
      item += ascii_lower_case(c);
  }
  take_item();
  return best;
}

std::string_view coding_name(content_coding coding) {
  return coding == content_coding::brotli ? "br" : coding == content_coding::gzip ? "gzip" : "";
}

void set_content(net::response& r, const embedded_file& file, std::string_view rest, content_coding coding) {
  if (coding == content_coding::identity) {
    r.shared = {file.bytes.substr(0, file.fixed_size)};
    r.body = rest;
    return;
  }
  bool is_brotli = coding == content_coding::brotli;
  r.shared = {is_brotli ? file.fixed_brotli : file.fixed_gzip};
  r.body = is_brotli ? finish_brotli(rest) : finish_gzip(file, rest);
  r.field("Content-Encoding", coding_name(coding));
}

} // namespace sluice::http
