// Who waits in a line and is silent. Such a ticket keeps its number: the line goes past it, and once its owner is back it is
// let in first.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <vector>

namespace sluice::domain {

/// Holds the waiting tickets that are away, and those that came back after the line had gone past them.
/// Owned by a waiting room. Deterministic.
class absences {
public:
  struct absence {
    log_time until{};     // of one that is away: then it expires
    bool is_back = false; // the line went past it, so it goes first
    std::optional<std::uint32_t> ahead_in =
        std::nullopt; // its lane, while the queue has not passed it; `until` is unused

    static void fields(auto& m, auto& f) { f(2, m.until)(3, m.is_back)(4, m.ahead_in); }

    friend bool operator==(const absence&, const absence&) = default;
  };

  absences() = default;
  explicit absences(std::map<ticket_number, absence> saved);

  bool is_away(ticket_number t) const;
  void leave(ticket_number t, const absence& away);
  /// `passed`: the line has gone past it.
  void come_back(ticket_number t, bool passed);
  /// The ticket waits no more.
  void end(ticket_number t);

  std::uint32_t away() const { return static_cast<std::uint32_t>(deadlines_.size() + ahead_.size()); }

  const std::map<ticket_number, absence>& all() const { return all_; }

  /// Those to be let in first, in order.
  const std::set<ticket_number>& back() const { return back_; }

  /// The first one away that is due to expire, and when.
  std::optional<std::pair<log_time, ticket_number>> next_lapse() const;

  /// The first of those whom the queue has not passed: in one lane, or in any.
  std::optional<ticket_number> first_ahead(std::uint32_t lane) const;
  std::optional<ticket_number> first_ahead() const;

  /// Whose state changed since the last call, for the serving board: who is away, and who is not any more.
  struct news {
    std::vector<ticket_number> away;
    std::vector<ticket_number> not_away;
  };

  news take_news();

private:
  void index(ticket_number t, const absence& a);

  std::map<ticket_number, absence> all_;
  std::set<std::pair<log_time, ticket_number>> deadlines_;  // of those away whose timeout runs
  std::set<std::pair<std::uint32_t, ticket_number>> ahead_; // the others, by lane
  std::set<ticket_number> back_;
  std::set<ticket_number> changed_; // not replicated
};

} // namespace sluice::domain
