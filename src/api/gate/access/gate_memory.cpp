#include "api/gate/access/gate_memory.hpp"

#include "base/core/hash/sha256.hpp"
#include "base/crypto/crypto.hpp"

#include <cstring>
#include <utility>

namespace sluice::gate {

gate_memory::gate_memory() : secret_(32, '\0') {
  crypto::fill_random(secret_.data(), secret_.size());
}

std::string gate_memory::name_of(std::string_view event, const head& h) const {
  constexpr std::size_t shortest_secret = 16; // as the nodes require
  auto shown = token_in(h);
  for (const auto& own :
       {shown.is_place ? shown.text : std::string{}, text_of(h["X-User-Token"]), text_of(h["Idempotency-Key"])})
    if (own.size() >= shortest_secret)
      return "gate-" + hex_of(sha256(secret_ + std::string{event} + '\n' + own)).substr(0, 40);
  return {};
}

std::string gate_memory::token_of(const std::string& name) const {
  std::lock_guard lock{lock_};
  auto known = tokens_.find(name);
  return known == tokens_.end() ? std::string{} : known->second;
}

void gate_memory::note_token(const std::string& name, std::string token) {
  constexpr std::size_t tokens_max = 100'000;
  if (name.empty())
    return;
  std::lock_guard lock{lock_};
  if (tokens_.size() >= tokens_max)
    tokens_.clear(); // a join with the same name gets the same place again
  tokens_[name] = std::move(token);
}

bool gate_memory::reserve_place(const std::string& client) {
  std::lock_guard lock{lock_};
  return unreturned_.reserve(client, clock::now());
}

void gate_memory::settle_place(const std::string& client, const std::string& token) {
  auto hash = token.empty() ? 0 : hash_for(token);
  std::lock_guard lock{lock_};
  unreturned_.settle(client, hash);
}

void gate_memory::note_returned(const std::string& client, const std::string& token) {
  auto hash = hash_for(token);
  std::lock_guard lock{lock_};
  unreturned_.note_return(client, hash);
}

void gate_memory::note_admitted(const std::string& visitor, const recent_visitors::visit& v) {
  auto hash = hash_for(visitor);
  std::lock_guard lock{lock_};
  visitors_.note_admitted(hash, v, clock::now());
}

void gate_memory::note_ended(const std::string& visitor) {
  auto hash = hash_for(visitor);
  std::lock_guard lock{lock_};
  visitors_.note_ended(hash, clock::now());
}

void gate_memory::forget_visitor(const std::string& visitor) {
  auto hash = hash_for(visitor);
  std::lock_guard lock{lock_};
  visitors_.forget(hash);
}

std::optional<recent_visitors::visit> gate_memory::visit_of(const std::string& visitor) const {
  auto hash = hash_for(visitor);
  std::lock_guard lock{lock_};
  return visitors_.find(hash, clock::now());
}

bool gate_memory::note_event(const std::string& event, bool fails_open) {
  std::lock_guard lock{lock_};
  return std::exchange(fails_open_[event], fails_open) != fails_open;
}

bool gate_memory::knows(const std::string& event) const {
  std::lock_guard lock{lock_};
  return fails_open_.contains(event);
}

bool gate_memory::fails_open(const std::string& event) const {
  std::lock_guard lock{lock_};
  auto known = fails_open_.find(event);
  return known != fails_open_.end() && known->second;
}

net::unchecked_passes& gate_memory::unasked(const std::string& event) {
  std::lock_guard lock{lock_};
  return unasked_[event];
}

bool gate_memory::changes(const std::string& subject, const std::string& state) {
  std::lock_guard lock{lock_};
  return std::exchange(states_[subject], state) != state;
}

std::string gate_memory::state_of(const std::string& subject) const {
  std::lock_guard lock{lock_};
  auto known = states_.find(subject);
  return known == states_.end() ? std::string{} : known->second;
}

std::uint64_t gate_memory::hash_for(const std::string& key) const {
  std::uint64_t hash = 0;
  std::memcpy(&hash, sha256(secret_ + key).data(), sizeof(hash));
  return hash;
}

bool gate_memory::begin(const std::string& key) {
  auto hash = hash_for(key);
  std::lock_guard lock{lock_};
  return begun_.add(hash, clock::now());
}

bool gate_memory::is_begun(const std::string& key) const {
  auto hash = hash_for(key);
  std::lock_guard lock{lock_};
  return begun_.contains(hash, clock::now());
}

void gate_memory::forget(const std::string& key) {
  auto hash = hash_for(key);
  std::lock_guard lock{lock_};
  begun_.remove(hash);
}

} // namespace sluice::gate
