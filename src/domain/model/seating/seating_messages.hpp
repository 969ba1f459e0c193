// The messages and the feed record of seat tracking and of seats kept off sale. All need feature level 5; places of areas need 6.
#pragma once

#include "domain/model/seating/seat_request.hpp"
#include "domain/model/stock/parts.hpp"

#include <cstdint>
#include <string>
#include <vector>

namespace sluice::domain {

/// Tell of the event to a seat block: report all seats with the next `stock_changed`, and every change from then on.
struct track_seats {};

struct seat_change {
  seat_index seat = 0;
  bool is_free = false;
};

struct area_places {
  std::string area; // id
  std::uint32_t quantity = 0;

  static void fields(auto& m, auto& f) { f(1, m.area)(2, m.quantity); }
};

/// Command of an operator: withholds or releases seats and places. A held or sold seat stays with its owner, and goes off sale when it
/// comes back. Answered with `event_reply`.
struct set_off_sale {
  bool off_sale = false;
  std::vector<std::string> seats; // ids
  std::string group;              // and the seats of this `offSale` group of the event file; empty: none
  std::string by;
  std::string request_id = {};
  std::vector<area_places> places = {}; // so many more, or fewer
  std::string reason = {};

  static constexpr std::uint32_t wire_number = 140;

  static void fields(auto& m, auto& f) {
    f(1, m.off_sale)(2, m.seats)(3, m.group)(4, m.by)(5, m.request_id)(6, m.places)(7, m.reason);
  }

  std::uint32_t level() const { return places.empty() && reason.empty() ? seating_level : counter_level; }
};

/// Tell of a session: an operator has returned these, and they stay off sale.
struct items_withheld {
  std::vector<wanted_part> parts;
  std::string by;
};

/// Feed record: these seats were withheld or released, by an operator's command or by an event file.
struct off_sale_changed {
  bool off_sale = false;
  std::vector<std::string> seats; // ids
  std::string by;
  std::vector<area_places> places = {};

  static constexpr std::uint32_t wire_number = 140;

  static void fields(auto& m, auto& f) { f(1, m.off_sale)(2, m.seats)(3, m.by)(4, m.places); }
};

} // namespace sluice::domain
