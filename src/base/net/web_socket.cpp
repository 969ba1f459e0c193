#include "base/net/web_socket.hpp"

#include <algorithm>
#include <array>

#include <openssl/evp.h>

namespace sluice::net::web_socket {

namespace {

constexpr std::size_t control_payload_max = 125;
constexpr std::uint64_t data_max = 1024 * 1024; // nobody has anything to say that long
constexpr std::size_t mask_size = 4;

std::uint8_t byte(std::string_view s, std::size_t i) {
  return static_cast<std::uint8_t>(s[i]);
}

} // namespace

std::string accept_for(std::string_view key) {
  auto text = std::string{key} + "258EAFA5-E914-47DA-95CA-C5AB0DC85B11"; // RFC 6455, 1.3
  std::array<unsigned char, EVP_MAX_MD_SIZE> digest{};
  unsigned size = 0;
  EVP_Digest(text.data(), text.size(), digest.data(), &size, EVP_sha1(), nullptr);
  std::string encoded(4 * ((size + 2) / 3), '\0');
  EVP_EncodeBlock(reinterpret_cast<unsigned char*>(encoded.data()), digest.data(), static_cast<int>(size));
  return encoded;
}

void append(std::string& out, frame kind, std::string_view payload) {
  out += static_cast<char>(0x80 | static_cast<int>(kind)); // whole
  auto size = payload.size();
  if (size <= control_payload_max) {
    out += static_cast<char>(size);
  } else {
    int bytes = size <= 0xFFFF ? 2 : 8;
    out += static_cast<char>(bytes == 2 ? 126 : 127);
    for (int i = bytes - 1; i >= 0; --i)
      out += static_cast<char>(static_cast<std::uint64_t>(size) >> 8 * i);
  }
  out += payload;
}

bool reader::take(std::string_view bytes, const std::function<void(frame, std::string)>& on_control) {
  while (!bytes.empty()) {
    auto skipped = std::min<std::uint64_t>(skip_, bytes.size());
    skip_ -= skipped;
    bytes.remove_prefix(skipped);
    if (bytes.empty())
      return true;
    // One byte at a time: frames of listeners are few and short.
    held_ += bytes.front();
    bytes.remove_prefix(1);
    if (held_.size() < 2)
      continue;
    auto opcode = byte(held_, 0) & 0x0F;
    bool is_control = opcode >= 8;
    std::uint64_t size = byte(held_, 1) & 0x7F;
    bool is_sound = (byte(held_, 0) & 0x70) == 0 && (byte(held_, 1) & 0x80) != 0 && // no extensions; masked
                    (opcode <= 2 || (opcode >= 8 && opcode <= 10)) &&
                    (!is_control || (size <= control_payload_max && (byte(held_, 0) & 0x80) != 0));
    if (!is_sound)
      return false;
    std::size_t extended = size == 126 ? 2 : size == 127 ? 8 : 0;
    auto header = 2 + extended + mask_size;
    if (held_.size() < header)
      continue;
    if (extended > 0) {
      size = 0;
      for (std::size_t i = 0; i < extended; ++i)
        size = size << 8 | byte(held_, 2 + i);
    }
    if (!is_control) {
      if (size > data_max)
        return false;
      skip_ = size;
      held_.clear();
      continue;
    }
    if (held_.size() < header + size)
      continue;
    auto payload = held_.substr(header);
    for (std::size_t i = 0; i < payload.size(); ++i)
      payload[i] = static_cast<char>(payload[i] ^ held_[header - mask_size + i % mask_size]);
    held_.clear();
    on_control(static_cast<frame>(opcode), std::move(payload));
  }
  return true;
}

} // namespace sluice::net::web_socket
