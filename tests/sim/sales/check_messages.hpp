// An operator's message reaches every holder, and none twice.
#pragma once

#include "sim/sales/sale_model.hpp"

#include <deque>

namespace sluice::simulation {

class message_checker {
public:
  explicit message_checker(scene& run) : run_{run} {}

  void on(const entry_stamp& at, event_number event, const domain::reservation_moved& f);
  void on(const entry_stamp& at, event_number event, const domain::event_changed& f);
  void on(const entry_stamp& at, event_number event, const domain::holder_messaged& f);
  void on(const entry_stamp& at, event_number event, const domain::areas_moved& f);
  void end_entry(const entry_stamp& at, event_number event);

private:
  struct message {
    std::map<reservation_id, std::string> owed = {}; // with their users; only of a message to all
    std::set<reservation_id> told = {};
  };

  struct sale {
    std::map<reservation_id, std::string> holders;
    std::deque<message> messages; // in the order in which they are sent
    std::size_t finished = 0;
    std::size_t checked = 0;
  };

  scene& run_;
  std::map<event_number, sale> sales_;
};

} // namespace sluice::simulation
