// Hosts the address book: gives the links the addresses to dial, and sends, receives and stores claims.
#pragma once

#include "base/storage/log_store.hpp"
#include "cluster/link/links.hpp"
#include "services/control/identity.hpp"
#include "services/control/policy/address_book.hpp"

#include <chrono>
#include <mutex>
#include <string>
#include <vector>

namespace sluice::control {

/// Thread-safe, but only one thread may call `tick`. The links must stop before this object is destroyed.
class address_exchange {
public:
  /// `address`: this node's. `join`: one more address to try while a peer is missing; may be empty.
  address_exchange(const identity& who, const std::string& address, std::string join, link::links& links,
                   storage::log_store& store);

  /// Has the links dial the stored peers.
  void start();
  /// The other members, as the catalogue lists them.
  void set_members(const std::vector<link::peer>& members);
  /// See link::listener::addresses_received. Does not block.
  void receive(node_id from, const std::string& addresses);
  /// Call several times a second. May wait for the disk.
  void tick();

private:
  using clock = std::chrono::steady_clock;

  // Call these with `lock_` held.
  void update_links();
  void introduce(clock::time_point now);

  const std::string cluster_key_;
  const std::string join_;
  link::links& links_;
  storage::log_store& store_;
  std::string stored_; // `tick` only

  std::mutex lock_;
  address_book book_;
  std::vector<peer_entry> dialled_;
  std::vector<address_claim> claims_;
  std::string signed_claims_;
  clock::time_point send_at_{};
  clock::time_point introduce_at_;
  std::size_t introductions_ = 0; // so far; selects the next address
  bool is_join_failing_ = false;
};

} // namespace sluice::control
