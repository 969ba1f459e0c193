// Checks the rules per buyer and the quotas from the feed alone. It shares no logic with the machines.
#pragma once

#include "domain/model/facts.hpp"
#include "services/audit/verify/access_recount.hpp"
#include "services/audit/verify/group_recount.hpp"

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

namespace sluice::audit {

struct rule_breach {
  log_index index = 0; // of the entry
  hold_id hold;
  domain::rule_kind kind{};
  std::string id; // of the area, category, group or ticket type; of the wanted area in a clash
};

/// Follows who has which items, and checks each new hold or exchange at the end of its log entry, against the rules of that
/// time. A rule that was tightened later is therefore not broken. An entry in which the rules change is not checked, and
/// restored bookings are left out. Pass it every feed record of the event, in order, and call `end_entry` after the last.
class rule_recount {
public:
  static constexpr std::size_t listed_max = 100;

  void take(log_index index, const domain::fact& f, wall_time at = {});
  void end_entry();

  std::uint64_t breaches() const { return breaches_; }

  /// The first ones.
  const std::vector<rule_breach>& listed() const { return listed_; }

private:
  using items = std::vector<domain::line_item>;

  struct holding {
    std::string user; // empty: not known yet
    items has;
    items leaving;          // the old items of a rebooking, which go when it is paid for
    std::int64_t stock = 0; // what the blocks hold or have sold under this id
    // An operator set the rules per buyer aside. Only quotas count it.
    bool is_exempt = false;
  };

  struct acquisition {
    hold_id hold;
    std::string user;
    items took;
    items gave;
    std::optional<std::vector<std::string>> groups = std::nullopt; // the record of an exchange lacks them
  };

  void set_items(const hold_id& hold, const std::string& user, items has);
  void set_leaving(const hold_id& hold, items leaving);
  void take_refund(const domain::refund_moved& m);
  void check(const acquisition& a);
  void check_access(const acquisition& a, const domain::line_item& item, const std::vector<std::string>& groups);
  void check_slots(const acquisition& a, const items& has);
  void report(const acquisition& a, domain::rule_kind kind, const std::string& id);

  domain::rule_set rules_;
  access_recount access_;
  group_recount groups_;
  std::map<hold_id, holding> holdings_;
  std::map<std::string, std::set<hold_id>> holds_of_; // by user
  std::map<reservation_id, hold_id> reservations_;
  std::map<std::string, std::int64_t> taken_; // by ticket type, without those that are leaving
  log_index index_ = 0;
  // These four are of the current entry.
  bool rules_changed_ = false;
  std::vector<acquisition> acquired_;
  std::set<hold_id> moved_;
  std::vector<rule_breach> found_;

  std::uint64_t breaches_ = 0;
  std::vector<rule_breach> listed_;
};

} // namespace sluice::audit
