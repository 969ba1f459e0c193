// People who came together and share one ticket.
#pragma once

#include "base/core/ids.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::domain {

/// Whoever joined for a party is in the ticket book; the others are here until the ticket ends. The members of a visit that began
/// below feature level 5 stay longer, because their share of its seats is not recorded yet; see `share_excess`.
/// Owned by a waiting room. Deterministic.
class parties {
public:
  struct party {
    std::vector<std::string> others; // never empty

    static void fields(auto& m, auto& f) { f(2, m.others); }

    friend bool operator==(const party&, const party&) = default;
  };

  parties() = default;

  explicit parties(std::map<ticket_number, party> saved) : all_{std::move(saved)} {
    for (const auto& [ticket, p] : all_)
      for (const auto& user : p.others)
        ticket_of_.emplace(user, ticket);
  }

  void add(ticket_number t, const std::vector<std::string>& others) {
    if (others.empty())
      return;
    all_.emplace(t, party{others});
    for (const auto& user : others)
      ticket_of_.emplace(user, t);
  }

  void end(ticket_number t) {
    auto found = all_.find(t);
    if (found == all_.end())
      return;
    for (const auto& user : found->second.others)
      ticket_of_.erase(user);
    all_.erase(found);
  }

  /// Lots were drawn.
  void move(ticket_number from, ticket_number to) {
    if (auto found = all_.find(from); found != all_.end()) {
      auto others = found->second.others;
      end(from);
      add(to, others);
    }
  }

  bool has(std::string_view user) const { return ticket_of_.contains(user); }

  /// Whose place they share; 0: nobody's.
  ticket_number ticket_of(std::string_view user) const {
    auto found = ticket_of_.find(user);
    return found == ticket_of_.end() ? ticket_number{} : found->second;
  }

  /// They come with another ticket from here on.
  void release(const std::string& user) {
    auto found = ticket_of_.find(user);
    if (found == ticket_of_.end())
      return;
    auto party = all_.find(found->second);
    std::erase(party->second.others, user);
    if (party->second.others.empty())
      all_.erase(party);
    ticket_of_.erase(found);
  }

  const std::vector<std::string>& members_of(ticket_number t) const {
    static const std::vector<std::string> nobody;
    auto found = all_.find(t);
    return found == all_.end() ? nobody : found->second.others;
  }

  /// How many there are beside the one who joined.
  std::uint32_t others_with(ticket_number t) const { return static_cast<std::uint32_t>(members_of(t).size()); }

  const std::map<ticket_number, party>& all() const { return all_; }

private:
  std::map<ticket_number, party> all_;
  std::map<std::string, ticket_number, std::less<>> ticket_of_;
};

} // namespace sluice::domain
