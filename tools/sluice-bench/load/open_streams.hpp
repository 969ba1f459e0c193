// Very many people who watch their place by server-sent events: sockets that only listen.
#pragma once

#include "sluice-bench/load/crowd_sockets.hpp"
#include "sluice-bench/load/engine.hpp"
#include "sluice-bench/load/token_loads.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::bench {

/// All on the calling thread.
class open_streams final : private crowd_listener {
public:
  /// Opens a stream for each ticket, and waits until every one has told its place.
  open_streams(const target& to, const std::string& event, const std::vector<token_holder>& people);

  std::size_t size() const { return has_heard_.size(); }

  /// How many streams get an event with this name, or with this word in its data, within the timeout.
  std::size_t hear(std::string word, nanoseconds timeout);

private:
  void answered(lane_number lane, const answer& refusal) override;
  void heard(lane_number lane, std::string_view event, std::string_view data) override;

  void lost(lane_number) override {} // it counts as not having heard

  std::size_t await_hearers(std::size_t count, nanoseconds timeout);

  crowd_sockets sockets_;
  std::string word_ = "position";
  std::vector<bool> has_heard_; // by lane
  std::size_t hearers_ = 0;
};

} // namespace sluice::bench
