#include "views/newcomers.hpp"

#include <algorithm>

namespace sluice::http {

std::optional<newcomers::visit> newcomers::assign(const client& who, const std::string& new_user,
                                                  std::uint32_t shares_per_minute, time_point now,
                                                  const std::function<bool(const visit&)>& is_running) {
  constexpr std::size_t networks_max = 50'000;
  constexpr std::chrono::seconds begins_within{15}; // longer than a join and a claim can take
  std::lock_guard lock{lock_};
  erase_if(who.network,
           [&](const slot& s) { return s.held.ticket ? !is_running(s.held) : now >= s.since + begins_within; });
  if (slots_.size() >= networks_max) { // each client without cookies then takes one more visit
    slots_.clear();
    networks_.clear();
  }
  auto& slots = slots_[who.network];
  auto own = std::find_if(slots.begin(), slots.end(), [&](const slot& s) { return s.agent == who.agent; });
  if (own == slots.end() && slots.size() < visits_per_network_max) {
    slots.push_back({who.agent, {new_user}, now});
    return slots.back().held;
  }
  if (now >= minute_ends_) {
    minute_ends_ = now + std::chrono::minutes{1};
    shares_ = 0;
  }
  if (shares_ >= shares_per_minute)
    return std::nullopt;
  ++shares_;
  return own == slots.end() ? slots[who.agent % slots.size()].held : own->held;
}

void newcomers::began(const client& who, const visit& begun) {
  std::lock_guard lock{lock_};
  auto known = slots_.find(who.network);
  if (known == slots_.end())
    return;
  for (auto& s : known->second)
    if (s.held.user == begun.user && !s.held.ticket) {
      s.held = begun;
      networks_[begun.ticket] = who.network;
    }
}

void newcomers::forget(const client& who, const std::string& user) {
  std::lock_guard lock{lock_};
  erase_if(who.network, [&](const slot& s) { return s.held.user == user; });
}

void newcomers::confirm(ticket_number ticket) {
  std::lock_guard lock{lock_};
  if (auto known = networks_.find(ticket); known != networks_.end())
    erase_if(known->second, [ticket](const slot& s) { return s.held.ticket == ticket; });
}

void newcomers::erase_if(client_address network, const std::function<bool(const slot&)>& is_over) {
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

} // namespace sluice::http
