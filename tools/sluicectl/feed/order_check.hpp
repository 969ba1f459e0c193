// Checks the order of a line from what the node tells everybody: the log of the line, signed statements and keys. Shares no code with
// what made them.
#pragma once

#include "base/core/hash/merkle_tree.hpp"
#include "base/core/number_set.hpp"
#include "base/json/document.hpp"
#include "domain/model/definition/fair_share.hpp"

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace sluice::ctl {

/// Pass it every line of GET …/order/log, in order. Takes about 50 bytes for each person.
class order_check {
public:
  /// `keys`: the answer of /.well-known/jwks.json. `own`: the ticket to follow, or 0.
  order_check(std::string event, const json::document& keys, std::uint32_t own);

  void take(const json::document& line);

  /// The receipt's ticket, which is the own one, is in the log, with its owner's mark. Says what is wrong; empty: nothing.
  std::string look_for(const std::string& receipt);

  /// Checks the draws against what `GET …/order` says of their raffles.
  void check_raffles(const json::document& order);

  const std::vector<std::string>& wrong() const { return wrong_; }

  std::size_t joined() const { return marks_.size(); }

  std::uint64_t let_in() const { return let_in_; }

  std::uint64_t overtaken() const { return overtaken_; }

  bool has_slowed() const { return present_.lower_bound(domain::first_overflow_lane) != present_.end(); }

  std::size_t statements() const { return statements_; }

  std::size_t drawn() const { return drawn_; }

  /// How often entry to the raffle was opened again after it had closed.
  std::size_t reopened() const { return reopened_; }

  /// When the owner of the own ticket was let in; empty: never.
  const std::string& let_in_at() const { return let_in_at_; }

private:
  struct draw {
    std::string seed;
    std::string root;
    std::string value;
  };

  void check_raffle(const json::document& raffle);
  void say(const std::string& what);
  std::string root_of(std::size_t entries) const;

  std::uint8_t lane_of(std::uint32_t ticket) const { return ticket < lanes_.size() ? lanes_[ticket] : 0; }

  void set_lane(std::uint32_t ticket, std::uint8_t lane);

  number_set& present_with(std::uint32_t ticket) { return present_[lane_of(ticket)]; }

  std::vector<std::uint32_t> order_by_lot(const std::string& seed, std::uint32_t last_entrant);
  void take_joined(std::uint32_t ticket, const std::string& mark);
  void take_let_in(const json::document& tickets, const std::string& at);
  void take_drawn(const json::document& line);
  void take_change(const std::string& what, const std::string& at);
  void take_statement(const std::string& statement);

  std::string event_;
  std::map<std::string, std::string> keys_; // by id, 32 bytes each
  merkle_tree marks_;
  std::deque<sha256_digest> leaves_;
  std::vector<std::uint32_t> tickets_; // of each mark
  std::uint32_t own_;                  // its number since the last draw
  std::optional<std::string> own_mark_;
  std::string let_in_at_;
  std::vector<std::uint8_t> lanes_;            // by ticket, up to the last one that has a lane
  std::map<std::uint8_t, number_set> present_; // who wait and are not away, by lane
  number_set away_;
  std::uint32_t last_ = 0;
  std::uint64_t let_in_ = 0;
  std::uint64_t overtaken_ = 0;
  std::size_t statements_ = 0;
  std::size_t drawn_ = 0;
  std::size_t reopened_ = 0;
  std::uint32_t last_undrawn_ = 0; // tickets up to this one were owed a draw when entry reopened
  bool is_raffle_removed_ = false;
  std::map<std::string, draw> unchecked_; // by sale phase
  std::vector<std::string> wrong_;
};

} // namespace sluice::ctl
