// Finds the person whom staff mean by a user id, and ends their access.
#pragma once

#include "api/http/routes.hpp"
#include "domain/model/session/buyer_holdings.hpp"
#include "platform/rpc/buyers.hpp"

namespace sluice::http::routes {

struct named_customer {
  std::string issuer; // empty: nobody with this id has booked or waits
  std::vector<domain::buyer_holdings> holdings;
  bool is_incomplete = false;
};

/// Of everybody with this id. It gives an index that is behind a moment to catch up, but the result may still be incomplete.
void await_holdings(bridge& b, const call_ptr& c, const std::string& user,
                    const std::function<void(rpc::found_holdings&)>& then, unsigned tries = 3);

/// False: no event or login has it, and the call was answered. It may be empty.
bool accept_issuer(bridge& b, const call_ptr& c, const std::string& issuer);

/// Answers the call instead if `issuer` is not accepted, or is empty and needed.
void find_named_customer(bridge& b, const call_ptr& c, const std::string& user, const std::string& issuer,
                         const std::function<void(const named_customer&)>& then);

/// Ends all that was issued to the customer so far; with a limited key, only at the call's event. Answers the call instead
/// if that fails.
void revoke_customer(bridge& b, const call_ptr& c, const std::string& user, const std::string& issuer,
                     std::function<void()> then);

} // namespace sluice::http::routes
