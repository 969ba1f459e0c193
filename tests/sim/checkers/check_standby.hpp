// `admitByStock` from queue_rules_level: stock is reserved for every person inside who has no seat yet, and for nobody else.
// The feed gives a lower and an upper bound of that reservation. Nobody may enter below the first, or stand by above the second.
#pragma once

#include "sim/checkers/check_limits.hpp"
#include "sim/checkers/check_stock.hpp"
#include "sim/checkers/queue/check_line.hpp"
#include "sim/scene.hpp"

#include "domain/model/facts.hpp"
#include "domain/model/publications.hpp"

#include <map>
#include <set>

namespace sluice::simulation {

class standby_checker {
public:
  standby_checker(scene& run, const line_checker& lines, const stock_checker& stock, const limit_checker& limits)
      : run_{run}, lines_{lines}, stock_{stock}, limits_{limits} {}

  /// At least the free stock that waiting lists reserve.
  std::function<std::uint64_t(event_number)> reserved_max;

  /// Call before the queue's model has the record.
  void on(const entry_stamp& at, event_number event, const domain::users_admitted& f);

  void on(const entry_stamp& at, event_number event, const domain::turns_kept& f) {
    on(at, event, domain::users_admitted{f.readmitted});
  }

  void end_entry(event_number event);

  void asked(const entity_ref& session, const domain::request_hold& m) {
    ungranted_[{session.event, session.user}].insert(m.hold);
  }

  void granted(const entity_ref& session, const domain::request_hold& m) {
    ungranted_[{session.event, session.user}].erase(m.hold);
  }

  void compare(const entry_stamp& at, const domain::board_update& board);

  /// Whether more is free than the people inside can have reserved.
  bool has_spare_stock(event_number event) const;

private:
  bool applies(const entry_stamp& at, event_number event) const;
  /// The seats that the engine expects one person to buy, under a limit.
  std::uint64_t seats_each_min(event_number event, std::uint32_t limit) const;
  std::uint64_t seats_each_max(event_number event, std::uint32_t limit) const;
  void fail(const entry_stamp& at, event_number event, const std::string& what);

  scene& run_;
  const line_checker& lines_;
  const stock_checker& stock_;
  const limit_checker& limits_;
  std::map<event_number, std::uint64_t> available_;   // as of the end of the last entry
  std::map<event_number, std::uint64_t> free_extras_; // at the same time
  // By user, the holds that may have been refused as sold out. Such an answer can be lost with its leader.
  std::map<std::pair<event_number, std::string>, std::set<hold_id>> ungranted_;
};

} // namespace sluice::simulation
