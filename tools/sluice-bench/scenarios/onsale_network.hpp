// How the people of one client process reach the nodes: directly, or through the edge of a CDN. A person has at most one call and one stream.
#pragma once

#include "sluice-bench/load/answer.hpp"
#include "sluice-bench/scenarios/onsale_person.hpp"

#include <memory>

namespace sluice::bench::onsale {

constexpr std::size_t edge_pool_size = 128;            // connections of one edge to one node, without streams
constexpr const char* edge_addresses = "127.0.1.0/24"; // which the nodes must trust as proxies

enum class loss : std::uint8_t { unexplained, node_killed, idle_connection };

/// Called only by `network::serve`. A listener may use the network.
class network_listener {
public:
  virtual ~network_listener() = default;
  virtual void answered(person_index who, const answer& a) = 0;
  /// With the first event, the call has ended and has replaced the person's stream.
  virtual void heard(person_index who, std::string_view event, std::string_view data, bool is_first) = 0;
  virtual void call_lost(person_index who, loss cause) = 0;
  virtual void stream_lost(person_index who, loss cause) = 0;
};

class network {
public:
  virtual ~network() = default;
  /// Sends the request for the person's step, or returns a shared cache's fresh answer to it.
  virtual const answer* call(const person& p, time_point now) = 0;
  virtual void abort_call(person_index who) = 0;
  virtual void close_stream(person_index who) = 0;

  /// Serves this person before the others, where the client process would otherwise be the bottleneck.
  virtual void prioritise(person_index /*who*/) {}

  /// Handles what has arrived. False: there may be more.
  virtual bool serve() = 0;
};

std::unique_ptr<network> make_direct_network(const crowd_plan& plan, const ledger& book, crowd_share share,
                                             network_listener& listener);
std::unique_ptr<network> make_edge_network(const crowd_plan& plan, const ledger& book, crowd_share share,
                                           network_listener& listener);

} // namespace sluice::bench::onsale
