// Nobody exceeds the limit per user, alone or through parties. No feed record says which member a party's seat counts for,
// so this checker searches for any assignment of seats to people that keeps every limit.
#pragma once

#include "sim/checkers/check_chairs.hpp"
#include "sim/checkers/check_stock.hpp"
#include "sim/checkers/history.hpp"
#include "sim/checkers/queue/check_line.hpp"
#include "sim/scene.hpp"

#include "domain/model/facts.hpp"

#include <map>
#include <set>
#include <string>
#include <vector>

namespace sluice::simulation {

class limit_checker {
public:
  limit_checker(scene& run, const history& asked, const line_checker& lines, const chair_checker& chairs,
                const stock_checker& stock)
      : run_{run}, asked_{asked}, lines_{lines}, chairs_{chairs}, stock_{stock} {}

  void on(const entry_stamp& at, event_number event, const domain::turn_claimed& f);
  void on(const entry_stamp& at, event_number event, const domain::stock_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::payment_noted& f);
  void on(const entry_stamp& at, event_number event, const domain::reservation_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::sale_checked& f);
  void on(const entry_stamp& at, event_number event, const domain::items_held& f);
  void on(const entry_stamp& at, event_number event, const domain::refund_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::items_exchanged& f);
  void on(const entry_stamp& at, event_number event, const part_replaced& f);
  /// Checks the holds that the entry made.
  void end_entry(const entry_stamp& at, event_number event);

  /// Whether the event certainly knows of a seat that counts for the user. It learns of an offer only at the next claim.
  bool has_seat(event_number event, const std::string& user) const;
  /// Whether a seat may have counted for the user at some time from the entry `since` on. Holds that the present visit has
  /// given up before the entry `now` do not count.
  bool may_have_seat(event_number event, const std::string& user, log_index since, log_index now) const;
  /// Whether the visit has seats, in whatever stage.
  bool has_seats(event_number event, ticket_number visit) const;
  /// At least the number of people for whom purchases have been made.
  std::uint64_t buyers_max(event_number event) const;

private:
  /// The seats of one hold, also after it has become a booking.
  struct purchase {
    ticket_number visit; // 0: an offer from a waiting list
    std::vector<std::string> people;
    std::uint32_t seats = 0;
    std::uint32_t limit = 0; // per person, when it was held
    bool was_confirmed = false;
    bool is_unlimited = false;                    // by an override
    std::uint32_t replaced = 0;                   // seats that its booking will return
    std::uint32_t shared = 0;                     // of those, the ones that it then has beside `seats`
    std::map<block_number, std::uint32_t> places; // of `seats`, those in areas

    /// `seats` and `shared`, without the places in the areas that `is_left_out` names.
    std::uint32_t count_without(auto is_left_out) const {
      auto count = seats + shared;
      for (const auto& [area, taken] : places)
        count -= is_left_out(area) ? taken : 0;
      return count;
    }
  };

  struct sale {
    std::map<hold_id, purchase> purchases;
    std::set<hold_id> begun; // in this entry
    std::uint64_t buyers_max = 0;
    std::set<std::string> exempt;              // were in a party that was claimed before queue_rules_level
    std::set<std::string> assignees;           // were given a restored booking, which no limit refuses
    std::map<std::string, log_index> had_seat; // until this entry
    std::map<std::string, log_index> gave_up;  // a hold of the present visit, in this entry
  };

  void add_seats(const entry_stamp& at, event_number event, sale& s, const hold_id& hold, std::uint32_t seats);
  void remove_seats(const entry_stamp& at, event_number event, sale& s, const hold_id& hold, std::uint32_t seats);
  static bool is_exempt(const sale& s, const purchase& p);
  /// Whether some of its people can take the seats of a new hold and stay within its limit.
  bool fits(event_number event, const sale& s, const purchase& added) const;
  /// Without places in cancelled areas.
  std::uint32_t counted(event_number event, const purchase& p) const;

  scene& run_;
  const history& asked_;
  const line_checker& lines_;
  const chair_checker& chairs_;
  const stock_checker& stock_;
  std::map<event_number, sale> sales_;
  std::map<reservation_id, hold_id> hold_of_;
};

} // namespace sluice::simulation
