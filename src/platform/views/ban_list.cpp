#include "platform/views/ban_list.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/catalogue/client_name.hpp"

#include <algorithm>
#include <charconv>

namespace sluice::views {

namespace {

/// "d-" and 16 digits, as `call_limits::name_for` writes it.
bool is_device(std::string_view text) {
  return text.size() == 18 && text.starts_with("d-") &&
         text.find_first_not_of("0123456789abcdef", 2) == std::string_view::npos;
}

} // namespace

ban_list::ban_list(const std::vector<domain::ban>& bans) : all_{bans} {
  for (std::size_t i = 0; i < all_.size(); ++i) {
    const auto& client = all_[i].client;
    if (domain::is_user_client(client) || client.starts_with(domain::device_client_prefix) || hashed_client_in(client))
      names_.emplace(all_[i].key(), i);
    else if (auto range = net::address_range::from(client))
      networks_[range->bits].emplace(range->first, i);
  }
}

const domain::ban* ban_list::named(const std::string& client, wall_time now) const {
  auto known = names_.find(client);
  return known != names_.end() && all_[known->second].until > now ? &all_[known->second] : nullptr;
}

const domain::ban* ban_list::find(std::string_view identity, std::string_view device,
                                  const std::optional<net::client_address>& address, wall_time now,
                                  std::string_view issuer) const {
  if (!identity.empty())
    for (auto of : {issuer, std::string_view{}})
      if (const auto* b = named(domain::ban::key_of(domain::user_client(identity), of), now))
        return b;
  if (!device.empty())
    if (const auto* b = named(domain::device_client(device), now))
      return b;
  if (!address)
    return nullptr;
  for (const auto& [bits, networks] : networks_) {
    auto known = networks.find(address->network(bits > 96 ? bits - 96 : 0, bits));
    if (known != networks.end() && all_[known->second].until > now)
      return &all_[known->second];
  }
  return nullptr;
}

const domain::ban* ban_list::find(const domain::client_id& address, wall_time now) const {
  const auto* b = named(hashed_client_text(address), now);
  return b != nullptr ? b : named(hashed_client_text({address.network}), now);
}

std::string hashed_client_text(const domain::client_id& client) {
  auto digits = [](std::uint32_t value, std::size_t count) {
    std::string text(count, '0');
    for (; count > 0; value /= 16)
      text[--count] = "0123456789abcdef"[value % 16];
    return text;
  };
  return std::string{domain::hashed_client_prefix} + digits(client.network, 8) +
         (client.host ? '-' + digits(*client.host, 4) : "");
}

domain::client_id hashed_client_in(std::string_view text) {
  auto number_at = [text](std::size_t first, std::size_t count) {
    auto digits = text.substr(std::min(first, text.size()), count);
    std::uint32_t value = 0;
    auto read = std::from_chars(digits.data(), digits.data() + digits.size(), value, 16);
    return read.ec == std::errc{} ? std::optional{value} : std::nullopt;
  };
  auto first = domain::hashed_client_prefix.size();
  domain::client_id client{number_at(first, 8).value_or(0), number_at(first + 9, 4)};
  return hashed_client_text(client) == text ? client : domain::client_id{};
}

std::string client_text(std::string_view typed) {
  if (hashed_client_in(typed))
    return std::string{typed};
  if (domain::is_user_client(typed))
    return is_valid_user(domain::user_of_client(typed)) ? std::string{typed} : std::string{};
  if (typed.starts_with(domain::device_client_prefix))
    return is_device(typed.substr(domain::device_client_prefix.size())) ? std::string{typed} : std::string{};
  auto range = net::address_range::from(typed);
  constexpr unsigned home = 64; // whoever has one address of IPv6 has many
  if (range && !range->first.is_v4() && typed.find('/') == std::string_view::npos)
    return range->first.network(32, home).text() + "/64";
  return range ? range->text() : std::string{};
}

bool is_wide_network(std::string_view client) {
  auto range = net::address_range::from(client);
  return range && !domain::is_user_client(client) && range->written_bits() < (range->first.is_v4() ? 24 : 48);
}

} // namespace sluice::views
