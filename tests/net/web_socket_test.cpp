#include "base/net/web_socket.hpp"

#include <catch2/catch.hpp>

#include <random>
#include <utility>
#include <vector>

namespace web_socket_test {

using namespace sluice::net;
using web_socket::frame;

namespace {

/// As a client writes it.
std::string masked(int first, std::string payload, int declared = -1) {
  std::string out{static_cast<char>(first)};
  auto size = declared >= 0 ? declared : static_cast<int>(payload.size());
  if (size > 125) {
    out += static_cast<char>(0x80 | 126);
    out += static_cast<char>(size >> 8);
    out += static_cast<char>(size);
  } else {
    out += static_cast<char>(0x80 | size);
  }
  const std::string mask = "\x11\x22\x33\x44";
  out += mask;
  for (std::size_t i = 0; i < payload.size(); ++i)
    out += static_cast<char>(payload[i] ^ mask[i % 4]);
  return out;
}

struct heard {
  bool good = true;
  std::vector<std::pair<frame, std::string>> all;
};

heard read(const std::string& bytes, std::size_t piece) {
  web_socket::reader r;
  heard h;
  for (std::size_t at = 0; at < bytes.size() && h.good; at += piece)
    h.good = r.take(std::string_view{bytes}.substr(at, piece),
                    [&](frame f, std::string payload) { h.all.emplace_back(f, std::move(payload)); });
  return h;
}

} // namespace

TEST_CASE("web_socket: the handshake's answer is that of RFC 6455", "[http][web_socket]") {
  CHECK(web_socket::accept_for("dGhlIHNhbXBsZSBub25jZQ==") == "s3pPLMBiTxaQ9kYGzzhZRbK+xOo=");
}

TEST_CASE("web_socket: frames carry their size in three ways", "[http][web_socket]") {
  auto written = [](std::size_t size) {
    std::string out;
    web_socket::append(out, frame::text, std::string(size, 'x'));
    return out;
  };
  CHECK(written(125).substr(0, 2) == "\x81\x7D");
  CHECK(written(126).substr(0, 4) == std::string("\x81\x7E\x00\x7E", 4));
  CHECK(written(65'536).substr(0, 10) == std::string("\x81\x7F\x00\x00\x00\x00\x00\x01\x00\x00", 10));
}

TEST_CASE("web_socket: control frames are heard, whatever comes between and in whatever pieces", "[http][web_socket]") {
  auto bytes = masked(0x81, "hello") + masked(0x89, "ping") + masked(0x01, std::string(300, 'y')) + masked(0x8A, "") +
               masked(0x80, "rest") + masked(0x88, "\x03\xE8");
  for (std::size_t piece : {std::size_t{1}, std::size_t{3}, std::size_t{64}, bytes.size()}) {
    auto h = read(bytes, piece);
    CHECK(h.good);
    REQUIRE(h.all.size() == 3);
    CHECK(h.all[0] == std::pair{frame::ping, std::string{"ping"}});
    CHECK(h.all[1] == std::pair{frame::pong, std::string{}});
    CHECK(h.all[2] == std::pair{frame::close, std::string{"\x03\xE8"}});
  }
}

TEST_CASE("web_socket: whoever breaks the protocol is cut off", "[http][web_socket]") {
  CHECK_FALSE(read(std::string("\x81\x05hello", 7), 64).good);     // not masked
  CHECK_FALSE(read(masked(0xC1, "x"), 64).good);                   // an extension nobody agreed on
  CHECK_FALSE(read(masked(0x83, "x"), 64).good);                   // no such frame
  CHECK_FALSE(read(masked(0x09, "x"), 64).good);                   // a ping in pieces
  CHECK_FALSE(read(masked(0x89, std::string(126, 'x')), 64).good); // a ping too long
  CHECK_FALSE(
      read(std::string("\x81\xFF\x7F\x00\x00\x00\x00\x00\x00\x00mask", 14), 64).good); // more than anybody has to say
  std::mt19937_64 r{3};
  for (int i = 0; i < 20'000; ++i) {
    std::string noise(r() % 40, '\0');
    for (auto& c : noise)
      c = static_cast<char>(r());
    read(noise, 1 + r() % 8);
  }
}

} // namespace web_socket_test
