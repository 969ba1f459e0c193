// Returned stock goes to the first person on the list whose rules allow it. Nobody passes an entry that has not had its turn,
// and no entry waits for stock that it could have: in the end, and from feature level 6 for more than two seconds.
#pragma once

#include "sim/sales/check_seating.hpp"
#include "sim/sales/sale_model.hpp"

namespace sluice::simulation {

class waiting_list_checker {
public:
  waiting_list_checker(scene& run, const history& asked, const line_checker& lines, stock_checker& stock,
                       const sale_model& model, const seating_checker& seating)
      : run_{run}, asked_{asked}, lines_{lines}, stock_{stock}, model_{model}, seating_{seating} {}

  void on(const entry_stamp& at, event_number event, const domain::waiting_entry_moved& f);
  void end_entry(const entry_stamp& at, event_number event, const std::vector<acquisition>& acquired);
  void compare(const entry_stamp& at, const domain::board_update& board);
  /// The event's own state as of the last entry.
  void compare(event_number event, const domain::event_head_view& head);

  void answered(const entry_stamp& at, const entity_ref& to, const domain::ask_waiting_list& m,
                const domain::waiting_list_reply& r);
  void answered(const entry_stamp& at, const entity_ref& to, const domain::join_waiting_list& m,
                const domain::waiting_list_reply& r);

  /// Seats and places that are on offer.
  std::uint64_t offered(event_number event) const;
  /// At least the free seats and places that are reserved for lists.
  std::uint64_t reserved_max(event_number event) const;
  bool has_offers() const;
  /// `phase`: as bridges show it.
  void at_the_end(event_number event, domain::event_phase phase);

private:
  /// An area, or the seats of a category.
  struct pool {
    std::string area; // empty: seats
    std::string category;
    items free;
    bool has_area_list = false;

    const std::string& name() const { return area.empty() ? category : area; }
  };

  struct entry {
    std::string user;
    domain::waiting_wish wish;
    domain::waiting_state state{};
    log_index joined_at = 0;
    bool is_crowded = false; // see `has_crowded_client`
    log_index moved_at = 0;
    std::vector<domain::waiting_wish> replaced = {}; // by edits in the log entry `moved_at`
    std::optional<hold_id> offer = {};
    std::set<std::string> refused = {}; // pools for whose present stock it has had its turn
    bool was_skipped = false;
    std::map<std::string, milliseconds> overdue = {}; // by pool: for how long it could have had its stock

    bool waits_for(const pool& p) const {
      return state == domain::waiting_state::waiting &&
             (wish.area.empty() ? wish.category == p.category : wish.area == p.area && p.has_area_list);
    }
  };

  struct lists {
    std::map<domain::entry_number, entry> entries;
    std::map<std::string, std::size_t> free_before;             // by pool, after the last log entry
    std::vector<std::pair<domain::entry_number, errc>> skipped; // in the present log entry
    std::uint64_t reserved = 0;                                 // by the event's own account, after the faults
    bool makes_offers = false;                                  // by the last board
    log_time last_entry{};
    wall_time wall{};            // of the last entry
    std::uint64_t attempted = 0; // stock of the last step's attempts, which can count as reserved until the next step
    log_time next_step{};
    micros redefined_at = -1; // in virtual time: the new seats are published only after the whole batch of entries
  };

  /// Those that a list of the definition waits for. `category` is empty where only the area has a list.
  std::vector<pool> pools(event_number event) const;
  /// Whether others from the user's address or network may have used up its share, so that `fairShare` may slow the next.
  bool has_crowded_client(const entry_stamp& at, event_number event, const std::string& user) const;
  void move(const entry_stamp& at, event_number event, entry& e, const domain::waiting_entry_moved& f);
  void check_offer(const entry_stamp& at, event_number event, const entry& e, const acquisition& a);
  void check_order(const entry_stamp& at, event_number event, const pool& p, const acquisition& a);
  void check_delays(const entry_stamp& at, event_number event, const std::vector<pool>& all);
  /// Whether the entry was refused for the pool's stock. From feature level 6 a skip is recorded only if its reason is new.
  static bool had_turn(std::uint32_t level, const entry& e, const pool& p);
  /// Whether anything at all may keep the entry from this stock.
  bool may_be_refused(event_number event, const entry& e, const pool& p) const;
  void fail(const entry_stamp& at, event_number event, domain::entry_number number, const std::string& what);

  scene& run_;
  const history& asked_;
  const line_checker& lines_;
  stock_checker& stock_;
  const sale_model& model_;
  const seating_checker& seating_;
  std::map<event_number, lists> events_;
  std::set<event_number> awaiting_orders_; // of a shop after a restore, by the last board
};

} // namespace sluice::simulation
