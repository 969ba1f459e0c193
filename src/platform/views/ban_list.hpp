// Who is blocked, in a form that every call can be held against.
#pragma once

#include "base/net/client_address.hpp"
#include "domain/model/catalogue/catalogue_messages.hpp"
#include "domain/model/queue/client_id.hpp"

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace sluice::views {

/// Immutable.
class ban_list {
public:
  ban_list() = default;
  explicit ban_list(const std::vector<domain::ban>& bans);

  bool empty() const { return all_.empty(); }

  const std::vector<domain::ban>& all() const { return all_; }

  /// The ban that still holds for one of them; null: none does.
  const domain::ban* find(std::string_view identity, std::string_view device,
                          const std::optional<net::client_address>& address, wall_time now,
                          std::string_view issuer = {}) const;
  /// The same for the hash of an address, or of its network.
  const domain::ban* find(const domain::client_id& address, wall_time now) const;

private:
  const domain::ban* named(const std::string& client, wall_time now) const;

  std::vector<domain::ban> all_;
  std::unordered_map<std::string, std::size_t> names_; // places in all_
  std::map<unsigned, std::map<net::client_address, std::size_t>, std::greater<>>
      networks_; // by how many bits they have
};

/// The form in which a client is kept: "192.0.2.7", "192.0.2.0/24", "user:ann", "device:1f3a". Empty: it names none.
std::string client_text(std::string_view typed);

/// "hash:1a2b3c4d-00ff" for an address, "hash:1a2b3c4d" for its network.
std::string hashed_client_text(const domain::client_id& client);
/// Unknown if the text has another form.
domain::client_id hashed_client_in(std::string_view text);

/// Whether a client is a network so wide that strangers share it: a carrier's, say.
bool is_wide_network(std::string_view client);

} // namespace sluice::views
