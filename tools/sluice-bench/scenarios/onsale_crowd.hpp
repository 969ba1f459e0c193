// The people of one client process. Each makes the requests of the buyer pages (src/api/web/buyer), with their timeouts and
// backoff (src/api/web/connection).
#pragma once

#include "sluice-bench/load/schedule.hpp"
#include "sluice-bench/scenarios/onsale_ledger.hpp"

#include <cstddef>
#include <string>
#include <vector>

#include <netinet/in.h>

namespace sluice::bench::onsale {

struct crowd_plan {
  std::vector<sockaddr_in> nodes;
  bool has_tls = false;
  bool has_cdn = false; // the nodes get no request that a shared cache can answer
  std::string event;
  std::string bundle;   // the path of the purchase bundle
  std::string hall_tag; // a page reads it from the hall's state, which the crowd does not decompress
  std::uint64_t seats = 0;
  time_point begin;
  nanoseconds join_window{};
  nanoseconds think{}; // before choosing seats, and before paying
  double watching = 0; // share of people whose page stays visible, and thus polls
  double leaving = 0;  // share of people who leave the queue during the sale, unless their turn comes first
};

/// Plays every person whose number modulo the number of clients is `client`, until the run is over.
void run_crowd(const crowd_plan& plan, const ledger& book, std::size_t client);

} // namespace sluice::bench::onsale
