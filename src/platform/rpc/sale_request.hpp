// What an operator wants of the node that leads an event: a report from its facts, or a check of it.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/time.hpp"

#include <string>
#include <vector>

namespace sluice::rpc {

enum class sale_task : std::uint8_t {
  search,
  replay,
  certificate,
  reconcile,
  warm_up,
  rehearse,
  report,
  deletion_check,
  cancellation_refund, // what cancelling the event would refund, as a number
  timetables,          // see `audit::timetables`; `place` has the areas' ids with blanks between them
  preview_selections,
  book_selections // `reference` has the preview's `expect`, or nothing
};

constexpr bool is_known(sale_task t) {
  return t <= sale_task::book_selections;
}

/// What is empty or zero does not narrow it down.
struct sale_request {
  event_number event;
  std::uint32_t hops = 0; // how often nodes have forwarded it
  sale_task task{};
  std::string by;
  std::string user;
  std::string place; // search: a seat or area; replay: a block
  std::string state;
  wall_time from{};
  wall_time until{};       // replay: the moment
  std::uint64_t after = 0; // reservations to skip
  std::uint64_t count = 0; // reservations to list; people in a rehearsal
  bool repairs = false;
  std::vector<std::string> accepted; // mismatches
  std::string reason;                // for accepting them
  bool with_state = false;           // replay: also the whole state of the entities
  // Of a search:
  std::string reference;      // a reservation's id, the shop's order id, or one of the provider's ids
  bool lists_refunds = false; // instead of reservations; `state` is a refund's, or "owed"
  // Of a report, with `place` as its area and `count` as its rows; see services/reports/report_query.hpp.
  std::string report;
  std::string grouping;
  std::string cursor;

  std::vector<std::string> offers; // of timetables: "AREA USER"

  // A deletion check has the digest of the exported records in `reference`.

  static void fields(auto& m, auto& f) {
    f(1, m.event)(2, m.hops)(3, m.task)(4, m.by)(5, m.user)(6, m.place)(7, m.state)(8, m.from)(9, m.until)(10, m.after);
    f(11, m.count)(12, m.repairs)(13, m.accepted)(14, m.reason)(15, m.with_state);
    f(16, m.reference)(17, m.lists_refunds)(215, m.report)(216, m.grouping)(217, m.cursor)(218, m.offers);
  }
};

} // namespace sluice::rpc
