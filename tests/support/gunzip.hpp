// Decodes the gzip bodies of responses.
#pragma once

#include <catch2/catch.hpp>

#include <array>
#include <string>

#include <zlib.h>

namespace sluice::test {

/// Fails the test unless the stream is complete and its checksum is right.
inline std::string gunzip(std::string compressed) {
  z_stream stream{};
  REQUIRE(inflateInit2(&stream, MAX_WBITS + 16) == Z_OK);
  stream.next_in = reinterpret_cast<unsigned char*>(compressed.data());
  stream.avail_in = static_cast<uInt>(compressed.size());
  std::string text;
  int outcome = Z_OK;
  while (outcome == Z_OK) {
    std::array<char, 16'384> part{};
    stream.next_out = reinterpret_cast<unsigned char*>(part.data());
    stream.avail_out = part.size();
    outcome = inflate(&stream, Z_NO_FLUSH);
    text.append(part.data(), part.size() - stream.avail_out);
  }
  inflateEnd(&stream);
  REQUIRE(outcome == Z_STREAM_END);
  REQUIRE(stream.avail_in == 0);
  return text;
}

} // namespace sluice::test
