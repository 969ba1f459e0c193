#include "services/control/address_exchange.hpp"

#include "base/logging/logging.hpp"
#include "services/control/signed_addresses.hpp"
#include "sluice/peer.pb.h"

#include <utility>

namespace sluice::control {

namespace {

constexpr const char* address_claims_fact = "address-claims";
/// Claims are repeated, because a node ignores those that arrive too early: before it knows the member, or while the
/// member's previous connection still seems open.
constexpr std::chrono::seconds claims_interval{1};
constexpr std::chrono::seconds introduction_interval{1};
constexpr std::chrono::seconds introduction_timeout{3};

std::vector<peer_entry> entries_of(const std::vector<link::peer>& peers) {
  std::vector<peer_entry> entries;
  entries.reserve(peers.size());
  for (const auto& p : peers)
    entries.push_back({p.node, p.name, p.address, p.disk});
  return entries;
}

} // namespace

address_exchange::address_exchange(const identity& who, const std::string& address, std::string join,
                                   link::links& links, storage::log_store& store)
    : cluster_key_{who.seal_key}, join_{std::move(join)}, links_{links}, store_{store},
      stored_{store.get_fact(address_claims_fact).value_or(std::string{})},
      book_{{who.self, who.name, address, who.disk},
            entries_of(who.peers),
            verify_addresses(stored_, cluster_key_).value_or(std::vector<address_claim>{})},
      introduce_at_{clock::now() + introduction_interval} {}

void address_exchange::start() {
  std::lock_guard lock{lock_};
  update_links();
}

void address_exchange::set_members(const std::vector<link::peer>& members) {
  std::lock_guard lock{lock_};
  book_.set_members(entries_of(members));
  update_links();
}

void address_exchange::receive(node_id from, const std::string& addresses) {
  auto claims = verify_addresses(addresses, cluster_key_);
  std::lock_guard lock{lock_};
  if (claims)
    book_.learn(*claims, from, links_.inbound());
  update_links();
}

void address_exchange::update_links() {
  if (auto claims = book_.claims(); claims != claims_) {
    claims_ = std::move(claims);
    signed_claims_ = sign_addresses(claims_, cluster_key_);
    links_.set_addresses(signed_claims_);
    send_at_ = {};
  }
  auto wanted = book_.peers();
  if (wanted == dialled_)
    return;
  std::vector<link::peer> peers;
  peers.reserve(wanted.size());
  for (const auto& p : wanted) {
    peers.push_back({p.node, p.name, p.address, p.disk});
    for (const auto& before : dialled_)
      if (before.node == p.node && before.address != p.address)
        logging::info("peer.moved node={} name={} from={} to={}", p.node.value, p.name, before.address, p.address);
  }
  dialled_ = std::move(wanted);
  links_.set_peers(std::move(peers));
}

void address_exchange::tick() {
  auto now = clock::now();
  proto::PeerItem item;
  {
    std::lock_guard lock{lock_};
    if (now >= introduce_at_)
      introduce(now);
    if (now < send_at_)
      return;
    send_at_ = now + claims_interval;
    item.set_addresses(signed_claims_);
  }
  links_.send_to_all(item.SerializeAsString());
  if (item.addresses() != stored_) {
    stored_ = item.addresses();
    store_.put_fact(address_claims_fact, stored_);
  }
}

void address_exchange::introduce(clock::time_point now) {
  introduce_at_ = now + introduction_interval;
  auto addresses = book_.introductions(join_, links_.inbound());
  if ((addresses.empty() || addresses.front() != join_) && std::exchange(is_join_failing_, false))
    logging::info("peer.join-address-ended join={}: this node no longer needs it", join_);
  if (addresses.empty())
    return;
  const auto& address = addresses[introductions_++ % addresses.size()];
  introduce_at_ = clock::time_point::max(); // one attempt at a time
  links_.introduce(address, introduction_timeout, [this, is_join = address == join_](const std::string& error) {
    std::lock_guard lock{lock_};
    introduce_at_ = clock::now() + introduction_interval;
    if (!is_join || std::exchange(is_join_failing_, !error.empty()) == !error.empty())
      return;
    if (error.empty())
      logging::info("peer.join-address-ended join={}: it answers", join_);
    else
      logging::info("peer.join-address-failed join={} why={}; trying again while a peer is missing. If the other nodes "
                    "have moved, set --join to the new peer address of one of them",
                    join_, error);
  });
}

} // namespace sluice::control
