#include "base/net/client_address.hpp"

#include "base/core/text/edited_text.hpp"

#include <boost/asio/ip/address.hpp>

#include <algorithm>
#include <charconv>

namespace sluice::net {

namespace {

constexpr std::array<std::uint8_t, 12> v4_prefix{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0xFF, 0xFF};
constexpr std::string_view blanks_and_quotes = " \t\"";

/// Without a port: "192.0.2.1:443" or "[2001:db8::1]:443".
std::string_view host_in(std::string_view text) {
  if (text.starts_with('['))
    return text.substr(1, std::min(text.find(']'), text.size()) - 1);
  auto colon = text.find(':');
  return colon != std::string_view::npos && text.find(':', colon + 1) == std::string_view::npos ? text.substr(0, colon)
                                                                                                : text;
}

void keep_bits(client_address& a, unsigned bits) {
  for (unsigned i = 0; i < a.bytes.size(); ++i) {
    auto kept = bits > i * 8 ? std::min(bits - i * 8, 8u) : 0;
    a.bytes[i] &= static_cast<std::uint8_t>(0xFF00u >> kept);
  }
}

bool is_within(const client_address& address, std::initializer_list<std::string_view> ranges) {
  return std::any_of(ranges.begin(), ranges.end(),
                     [&](auto range) { return address_range::from(range)->has(address); });
}

/// A NAT64 gateway puts an IPv4 client's address below 64:ff9b::/96. RFC 6052 allows only public ones there.
client_address without_nat64(const client_address& address) {
  constexpr std::array<std::uint8_t, 12> nat64_prefix{0, 0x64, 0xFF, 0x9B};
  if (!std::ranges::starts_with(address.bytes, nat64_prefix))
    return address;
  auto v4 = address;
  std::ranges::copy(v4_prefix, v4.bytes.begin());
  return is_public(v4) ? v4 : address;
}

} // namespace

std::optional<client_address> client_address::from(std::string_view text) {
  boost::system::error_code failed;
  auto parsed = boost::asio::ip::make_address(std::string{host_in(trimmed_view(text, blanks_and_quotes))}, failed);
  if (failed)
    return std::nullopt;
  auto v6 =
      parsed.is_v4() ? boost::asio::ip::make_address_v6(boost::asio::ip::v4_mapped, parsed.to_v4()) : parsed.to_v6();
  client_address a;
  auto bytes = v6.to_bytes();
  std::copy(bytes.begin(), bytes.end(), a.bytes.begin());
  return a;
}

bool client_address::is_v4() const {
  return std::equal(v4_prefix.begin(), v4_prefix.end(), bytes.begin());
}

bool client_address::is_loopback() const {
  return is_v4() ? bytes[12] == 127 : *this == client_address{{0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1}};
}

std::string client_address::text() const {
  if (is_v4())
    return boost::asio::ip::address_v4{{bytes[12], bytes[13], bytes[14], bytes[15]}}.to_string();
  boost::asio::ip::address_v6::bytes_type copy;
  std::copy(bytes.begin(), bytes.end(), copy.begin());
  return boost::asio::ip::address_v6{copy}.to_string();
}

client_address client_address::network(unsigned v4_bits, unsigned bits) const {
  auto a = *this;
  keep_bits(a, is_v4() ? 96 + v4_bits : bits);
  return a;
}

std::optional<address_range> address_range::from(std::string_view text) {
  text = trimmed_view(text, blanks_and_quotes);
  auto slash = text.find('/');
  auto first = client_address::from(text.substr(0, slash));
  if (!first)
    return std::nullopt;
  address_range r{*first, 128};
  if (slash == std::string_view::npos)
    return r;
  auto given = text.substr(slash + 1);
  unsigned bits = 0;
  auto parsed = std::from_chars(given.data(), given.data() + given.size(), bits);
  unsigned most = first->is_v4() ? 32 : 128;
  if (given.empty() || parsed.ec != std::errc{} || parsed.ptr != given.data() + given.size() || bits > most)
    return std::nullopt;
  r.bits = bits + 128 - most;
  keep_bits(r.first, r.bits);
  return r;
}

std::string address_range::text() const {
  return first.text() + (bits == 128 ? std::string{} : "/" + std::to_string(written_bits()));
}

bool address_range::has(const client_address& a) const {
  auto masked = a;
  keep_bits(masked, bits);
  return masked == first;
}

client_address real_client(const client_address& peer, std::string_view forwarded_for,
                           std::span<const address_range> trusted) {
  auto is_trusted = [trusted](const client_address& a) {
    return std::any_of(trusted.begin(), trusted.end(), [&](const auto& range) { return range.has(a); });
  };
  auto client = peer;
  while (!forwarded_for.empty() && is_trusted(client)) {
    auto comma = forwarded_for.rfind(',');
    auto from = comma == std::string_view::npos ? 0 : comma + 1;
    auto before = client_address::from(forwarded_for.substr(from));
    if (!before) // "unknown", or nothing that an address could be
      break;
    client = *before;
    forwarded_for = forwarded_for.substr(0, comma == std::string_view::npos ? 0 : comma);
  }
  return without_nat64(client);
}

bool is_public(const client_address& address) {
  if (address.is_v4())
    return !is_within(address, {"0.0.0.0/8", "10.0.0.0/8", "100.64.0.0/10", "127.0.0.0/8", "169.254.0.0/16",
                                "172.16.0.0/12", "192.0.0.0/24", "192.168.0.0/16", "198.18.0.0/15", "224.0.0.0/3"});
  return is_within(address, {"2000::/3"}) &&
         !is_within(address, {"2001::/32", "2002::/16"}); // Teredo and 6to4 carry IPv4
}

} // namespace sluice::net
