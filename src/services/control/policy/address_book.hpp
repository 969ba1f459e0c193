// Where this node dials its peers. Addresses spread between connections and need no quorum, because after a move the
// catalogue may be unreachable until they have spread.
#pragma once

#include "base/core/ids.hpp"
#include "services/control/policy/actions.hpp"

#include <cstddef>
#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

namespace sluice::control {

/// A node's statement of its own address. Other nodes pass it on unchanged.
struct address_claim {
  node_id node{};
  std::uint64_t disk = 0;
  std::uint64_t version = 0; // only the node itself raises it
  std::string address{};

  friend bool operator==(const address_claim&, const address_claim&) = default;
};

/// Pure. The catalogue decides who is a member; the book decides only where members are dialled: at their claim with the
/// highest version, or, without a claim, at the catalogue's address. The host passes in only authenticated claims.
class address_book {
public:
  static constexpr std::size_t former_addresses_max = 16;

  /// `stored`: the `claims` of the previous process. If this node's address differs, its claim gets the next version.
  address_book(const peer_entry& self, std::vector<peer_entry> members, const std::vector<address_claim>& stored);

  /// The other members, as the catalogue lists them. Drops the claims of removed nodes and replaced disks.
  void set_members(std::vector<peer_entry> members);

  /// `sender`: the peer on whose connection to this node the claims came; 0: on any other connection. `inbound`: the
  /// peers that have such a connection.
  ///
  /// A peer in `inbound` speaks for itself, so a copy of its folder that another node has admitted cannot redirect this
  /// one. A claim that places this node elsewhere is outbid: a copy made it, or this node did before a disk rollback.
  void learn(const std::vector<address_claim>& claims, node_id sender, const std::set<node_id>& inbound);

  /// The other members, each with the address to dial.
  std::vector<peer_entry> peers() const;
  /// To store and to pass on: this node's claim first.
  std::vector<address_claim> claims() const;

  /// While a peer is missing: the addresses at which to exchange claims with whoever listens there, besides those of
  /// `peers`. They are `join`, and the addresses that peers have left, which the missing one may have received.
  std::vector<std::string> introductions(const std::string& join, const std::set<node_id>& inbound);

private:
  bool is_member(const address_claim& claim) const;
  void remember_addresses(const std::vector<peer_entry>& before);

  address_claim own_;
  std::vector<peer_entry> members_;
  std::map<node_id, address_claim> claims_; // of members only
  std::vector<std::string> former_;         // left since all peers were last connected; oldest first
};

} // namespace sluice::control
