// Rate limits, counters and the latest requests of the API. A restart clears them.
#pragma once

#include "sandbox-provider/dialects/api.hpp"

namespace sluice::sandbox::dialects {

/// What an API request was for.
struct call_label {
  dialect speaks{};
  api_step step{};
  std::string endpoint; // the route's method and path
};

class traffic {
public:
  /// Charges a call to the account's and the endpoint's limit, or names the one that it exceeds.
  std::optional<refusal> admit(const call_label& label, const habits& limits, wall_time now);
  void record(const call_label& label, const api_request& request, const api_reply& reply);

  std::string calls_json() const;
  std::string requests_json() const;

private:
  /// A token bucket that holds one second's calls.
  struct bucket {
    std::int64_t used = 0; // in thousandths of a call
    wall_time updated{};

    bool has_room(std::int64_t per_second, wall_time now);
  };

  struct counter {
    dialect speaks{};
    std::uint64_t calls = 0;
    std::uint64_t limited = 0;
  };

  std::map<dialect, bucket> accounts_;
  std::map<std::string, bucket> endpoints_;
  std::map<std::pair<std::string, api_step>, counter> counters_;
  std::deque<std::string> requests_; // as JSON, without credentials
};

} // namespace sluice::sandbox::dialects
