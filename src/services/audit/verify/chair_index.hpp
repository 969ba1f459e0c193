// Finds chairs with two owners, across all blocks of an event. Two seats are the same chair if they share their id, or
// the block, row and number printed on tickets.
#pragma once

#include "base/core/ids.hpp"
#include "domain/model/facts.hpp"
#include "domain/model/publications.hpp"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace sluice::audit {

/// Built from the facts alone. It checks the machines, so it shares no code or state with them.
class chair_index {
public:
  /// Seats have the names in `placed` until a seats_named fact changes them. Such facts exist from feature level 4 on.
  explicit chair_index(const domain::placed_event& placed);

  void take(const domain::seats_named& m);
  void take(const domain::stock_moved& m);

  struct owner {
    std::string block;
    std::string seat;
  };

  /// One chair with more than one owner.
  struct clash {
    std::string chair; // "seat A-1" or "block A, row 1, seat 1"
    std::vector<owner> owners;
  };

  std::vector<clash> clashes() const;

private:
  using place = std::pair<block_number, seat_index>;

  struct name {
    std::string id;
    std::string row;
    std::string number;
  };

  std::vector<std::string> chairs_of(const place& p) const;
  void claim(const place& p);
  void leave(const place& p);

  std::map<block_number, std::string> blocks_;
  std::map<place, name> names_;
  std::map<place, std::vector<std::string>> owned_; // chairs each seat was held as; a later rename does not change them
  std::map<std::string, std::set<place>> owners_;   // by chair
  std::set<std::string> contested_;                 // chairs that had several owners at some time
};

} // namespace sluice::audit
