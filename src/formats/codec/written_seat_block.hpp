// The record of a seat block's checkpoint.
#pragma once

#include "domain/stock/seat_block.hpp"

#include <cstdint>
#include <map>
#include <vector>

namespace sluice::codec {

/// What a block keeps of a confirmed hold.
struct confirmed_hold {
  log_index fence = 0;
  std::vector<seat_index> seats;

  static void fields(auto& m, auto& f) { f(2, m.fence)(3, m.seats); }
};

/// As SeatBlockRecord has it: the seats' properties side by side, by seat index.
struct written_block {
  std::vector<domain::seat_status> statuses;
  std::vector<std::uint32_t> categories;
  std::vector<std::int64_t> prices;
  std::vector<std::uint8_t> retired;
  std::map<hold_id, domain::block_hold> holds;
  std::map<hold_id, confirmed_hold> confirmed;
  bool sale_open = false;
  domain::sale_terms terms;
  bool stopped = false;
  bool tracked = false;

  static void fields(auto& m, auto& f) {
    f.bytes(1, m.statuses)(2, m.categories)(3, m.prices).bytes(4, m.retired)(5, m.holds)(6, m.confirmed);
    f(7, m.sale_open)(8, m.terms.currency)(9, m.terms.limit_per_user)(10, m.stopped);
    f(11, m.terms.payment)(12, m.terms.cancelled)(100, m.terms.routed);
    f(140, m.tracked);
  }
};

} // namespace sluice::codec
