// What the manual promises about `fairShare` and about removing a client.
#pragma once

#include "sim/checkers/check_stock.hpp"
#include "sim/checkers/queue/check_line.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>

namespace sluice::simulation {

/// It hears of a record before `line_checker` does. A run is far shorter than a day, so no client is forgotten.
class client_checker {
public:
  client_checker(scene& run, const history& asked, const line_checker& lines, const stock_checker& stock)
      : run_{run}, asked_{asked}, lines_{lines}, stock_{stock} {}

  void on(const entry_stamp& at, event_number event, const domain::user_joined& f);
  void on(const entry_stamp& at, event_number event, const domain::users_admitted& f);
  void on(const entry_stamp& at, event_number event, const domain::stock_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::waiting_entry_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::event_changed& f);
  void end_entry(event_number event);

  /// A bridge begins to send it, and knows of the entries up to `heard`.
  void sent(const domain::remove_client& c, log_index heard) { not_before_.try_emplace(c.request_id, heard); }

  /// The models are at the end of the entry that answered.
  void removed(const entry_stamp& at, event_number event, const domain::remove_client& c);

private:
  struct holds {
    std::map<hold_id, log_index> begun;
    std::set<ticket_number> tried;    // a block has held something for them
    std::set<ticket_number> granted;  // and that lasted to the end of an entry
    std::set<std::string> listed;     // users who have been on a waiting list
    std::set<ticket_number> in_share; // they joined without being slowed, while shares applied
    std::optional<log_time> created;
    log_index defined_at = 0;
  };

  void fail(const entry_stamp& at, event_number event, const std::string& what);
  /// The client's entries that are live outside the overflow lanes, or among `holders`.
  std::size_t taken_by(event_number event, const domain::client_id& client,
                       const std::set<ticket_number>& holders) const;

  void check_share(const entry_stamp& at, event_number event, const domain::user_joined& f);
  void check_admission(const entry_stamp& at, event_number event, ticket_number t, const domain::users_admitted& f);
  /// Whether the address can get more than its share with one more order, even if those who have left had one seat each.
  bool is_surely_over(event_number event, const domain::client_id& address);

  scene& run_;
  const history& asked_;
  const line_checker& lines_;
  const stock_checker& stock_;
  std::map<event_number, holds> holds_;
  std::map<std::string, log_index> not_before_; // by request id: no earlier entry has executed the removal
};

} // namespace sluice::simulation
