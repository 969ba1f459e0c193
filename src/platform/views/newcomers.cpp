#include "platform/views/newcomers.hpp"

#include <algorithm>

namespace sluice::views {

namespace {

constexpr std::size_t newcomers_max = 50'000;           // in each table; a full one starts afresh
constexpr std::chrono::seconds visit_begins_within{15}; // longer than a join and a claim can take

} // namespace

bool newcomers::reserve(const client& who, const std::string& user, time_point now,
                        const std::function<bool(const visit&)>& is_running) {
  std::lock_guard lock{lock_};
  erase_if(who.network,
           [&](const slot& s) { return s.held.ticket ? !is_running(s.held) : now >= s.since + visit_begins_within; });
  if (slots_.size() >= newcomers_max) {
    slots_.clear();
    networks_.clear();
  }
  auto& slots = slots_[who.network];
  if (slots.size() >= visits_per_network_max ||
      std::any_of(slots.begin(), slots.end(), [&](const slot& s) { return s.agent == who.agent; }))
    return false;
  slots.push_back({who.agent, user, {}, now});
  return true;
}

bool newcomers::reserve_proven(const std::string& user, time_point now) {
  std::lock_guard lock{lock_};
  if (proven_.size() >= newcomers_max)
    proven_.clear();
  if (auto known = proven_.find(user); known != proven_.end() && now < known->second + visit_begins_within)
    return false;
  proven_[user] = now;
  return true;
}

void newcomers::settle(const client& who, const std::string& user, const visit& begun) {
  std::lock_guard lock{lock_};
  proven_.erase(user);
  if (!begun.ticket)
    return erase_if(who.network, [&](const slot& s) { return s.user == user; });
  auto known = slots_.find(who.network);
  if (known == slots_.end())
    return;
  for (auto& s : known->second)
    if (s.user == user) {
      s.held = begun;
      networks_[begun.ticket] = who.network;
    }
}

bool newcomers::take_free_pass(const client& who, std::uint32_t per_minute, time_point now) {
  std::lock_guard lock{lock_};
  if (now >= minute_ends_ || free_passes_.size() >= newcomers_max) {
    minute_ends_ = now + std::chrono::minutes{1};
    free_passes_.clear();
  }
  auto& taken = free_passes_[who.network];
  if (taken >= per_minute)
    return false;
  ++taken;
  return true;
}

void newcomers::confirm(ticket_number ticket) {
  std::lock_guard lock{lock_};
  if (auto known = networks_.find(ticket); known != networks_.end())
    erase_if(known->second, [ticket](const slot& s) { return s.held.ticket == ticket; });
}

void newcomers::erase_if(net::client_address network, const std::function<bool(const slot&)>& is_over) {
  auto known = slots_.find(network);
  if (known == slots_.end())
    return;
  auto& slots = known->second;
  for (auto s = slots.begin(); s != slots.end();)
    if (is_over(*s)) {
      networks_.erase(s->held.ticket);
      s = slots.erase(s);
    } else {
      ++s;
    }
  if (slots.empty())
    slots_.erase(known);
}

} // namespace sluice::views
