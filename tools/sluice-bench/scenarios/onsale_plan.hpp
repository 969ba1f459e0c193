// What the client processes of `onsale` know before the first person arrives.
#pragma once

#include "sluice-bench/load/schedule.hpp"

#include <cstdint>
#include <string>
#include <vector>

#include <netinet/in.h>

namespace sluice::bench::onsale {

/// A person's index within one client process.
using person_index = std::uint32_t;

struct crowd_plan {
  std::vector<sockaddr_in> nodes;
  bool has_tls = false;
  bool has_cdn = false; // each client process is an edge
  bool has_raffle = false;
  std::uint64_t awake = 0; // hidden pages with more people ahead rest for good; 0: none does
  std::string event;
  std::string bundle;   // the path of the purchase bundle
  std::string hall_tag; // a page reads it from the hall's state, which the crowd does not decompress
  std::uint64_t seats = 0;
  std::chrono::seconds claim_window{};
  time_point begin;
  nanoseconds join_window{};
  nanoseconds think{}; // before choosing seats, and before paying
  double watching = 0; // share of people whose page stays visible
  double leaving = 0;  // share of people who leave the queue during the sale, unless their turn comes first
};

/// The people of one client process: those whose number modulo `clients` is `client`.
struct crowd_share {
  std::size_t client = 0;
  std::size_t clients = 1;
  std::size_t everybody = 0;

  std::size_t size() const { return (everybody + clients - 1 - client) / clients; }

  std::size_t number_of(person_index who) const { return client + who * clients; }
};

} // namespace sluice::bench::onsale
