// What buyers have in all events, read from the index, without asking an entity.
#pragma once

#include "domain/model/session/buyer_holdings.hpp"

#include <functional>
#include <string>
#include <vector>

namespace sluice::rpc {

struct found_holdings {
  std::vector<domain::buyer_holdings> all;
  bool is_incomplete = false; // a node did not answer, or is still indexing
};

/// Thread-safe. `done` is called once, on any thread.
class buyers {
public:
  using on_found = std::function<void(found_holdings)>;

  virtual ~buyers() = default;

  /// Of these users, and of all who ever gave `email`, unless that is empty. An id may mean other people in other events.
  virtual void find(std::vector<std::string> users, const std::string& email, on_found done) = 0;
};

} // namespace sluice::rpc
