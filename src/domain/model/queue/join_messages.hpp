// Joining an event's queue.
#pragma once

#include "domain/model/definition/identity_provider.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/queue/client_id.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace sluice::domain {

/// Command. Joining again while the ticket lives gives the same ticket.
struct join {
  std::string user;
  bool proven = false; // the caller showed a key, or the node made the id: required unless the event is `trusted`
  std::vector<std::string> party = {};  // who else comes with them, and shares the ticket; since feature level 4
  std::string access_code = {};         // in capitals; likewise
  std::vector<std::string> groups = {}; // buyer groups by the claims of the signed identity; since feature level 5
  std::vector<claim_value> claims = {}; // see `report_claims`
  client_id client = {};
  bool is_exempt = false; // from shares: `client` is probably a proxy, or is a local test
  client_id address = {}; // if `client` is a login

  static constexpr std::uint32_t wire_number = 5;

  static void fields(auto& m, auto& f) {
    f(1, m.user)(2, m.proven)(3, m.party)(4, m.access_code)(100, m.groups)(240, m.claims);
    f.unless(client_id{}, 241, m.client)(242, m.is_exempt).unless(client_id{}, 243, m.address);
  }

  std::uint32_t level() const {
    if (address != client_id{})
      return login_address_level;
    if (client != client_id{} || is_exempt)
      return clients_level;
    if (!claims.empty())
      return registration_level;
    return groups.empty() ? 1 : rules_level;
  }
};

/// Tell of the event: the join's own groups do not open the phase that is due. The session replies with `join_checked`.
struct check_join {
  join wish;
};

struct join_checked {
  join wish;
  std::vector<std::string> joined = {};  // the groups of the user's earlier joins
  std::vector<std::string> granted = {}; // by staff
};

/// Tell of the event: the user has joined with these claims.
struct claims_given {
  std::vector<claim_value> claims;
};

} // namespace sluice::domain
