#include "services/control/policy/address_book.hpp"

#include <algorithm>
#include <utility>

namespace sluice::control {

namespace {

bool has_peer_at(const std::vector<peer_entry>& peers, const std::string& address) {
  return std::any_of(peers.begin(), peers.end(), [&](const peer_entry& p) { return p.address == address; });
}

} // namespace

address_book::address_book(const peer_entry& self, std::vector<peer_entry> members,
                           const std::vector<address_claim>& stored)
    : own_{self.node, self.disk, 1, self.address}, members_{std::move(members)} {
  learn(stored, {}, {});
}

void address_book::set_members(std::vector<peer_entry> members) {
  auto before = peers();
  members_ = std::move(members);
  std::erase_if(claims_, [this](const auto& known) { return !is_member(known.second); });
  remember_addresses(before);
}

void address_book::learn(const std::vector<address_claim>& claims, node_id sender, const std::set<node_id>& inbound) {
  auto before = peers();
  for (const auto& claim : claims) {
    if (claim.node == own_.node) {
      if (claim.disk == own_.disk)
        own_.version = std::max(own_.version, claim.version + (claim.address == own_.address ? 0 : 1));
      continue;
    }
    if (!is_member(claim) || (claim.node != sender && inbound.contains(claim.node)))
      continue;
    auto& known = claims_.try_emplace(claim.node, claim).first->second;
    if (claim.version > known.version)
      known = claim;
  }
  remember_addresses(before);
}

std::vector<peer_entry> address_book::peers() const {
  auto all = members_;
  for (auto& peer : all)
    if (auto known = claims_.find(peer.node); known != claims_.end())
      peer.address = known->second.address;
  return all;
}

std::vector<address_claim> address_book::claims() const {
  std::vector<address_claim> all;
  all.reserve(claims_.size() + 1);
  all.push_back(own_);
  for (const auto& [node, claim] : claims_)
    all.push_back(claim);
  return all;
}

std::vector<std::string> address_book::introductions(const std::string& join, const std::set<node_id>& inbound) {
  auto all = peers();
  if (std::all_of(all.begin(), all.end(), [&](const peer_entry& p) { return inbound.contains(p.node); })) {
    former_.clear();
    return {};
  }
  auto addresses = former_;
  std::erase(addresses, join);
  addresses.insert(addresses.begin(), join);
  std::erase_if(addresses, [&](const std::string& a) { return a.empty() || a == own_.address || has_peer_at(all, a); });
  return addresses;
}

void address_book::remember_addresses(const std::vector<peer_entry>& before) {
  auto now = peers();
  for (const auto& peer : before) {
    bool has_moved = std::any_of(now.begin(), now.end(),
                                 [&](const peer_entry& p) { return p.node == peer.node && p.address != peer.address; });
    if (!has_moved)
      continue;
    std::erase(former_, peer.address);
    if (former_.size() == former_addresses_max)
      former_.erase(former_.begin());
    former_.push_back(peer.address);
  }
}

bool address_book::is_member(const address_claim& claim) const {
  return std::any_of(members_.begin(), members_.end(),
                     [&](const peer_entry& p) { return p.node == claim.node && p.disk == claim.disk; });
}

} // namespace sluice::control
