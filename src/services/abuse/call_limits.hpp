// Keeps clients within the limits of an event's file.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/time/clock_source.hpp"
#include "base/crypto/crypto.hpp"
#include "base/net/client_address.hpp"
#include "services/abuse/edge_book.hpp"
#include "services/abuse/spending.hpp"

#include <algorithm>
#include <chrono>
#include <optional>
#include <span>
#include <string>
#include <string_view>

namespace sluice::abuse {

/// Who calls, in every way that counts. Empty parts are not known, and their limits do not apply.
struct caller {
  event_number event;
  std::string_view identity = {};
  std::string device = {};
  std::optional<net::client_address> address = {};

  /// The part that a limit counts by, as the block list takes it.
  std::string named_by(domain::limit_scope scope) const;

  std::string from() const { return address ? address->text() : std::string{}; }
};

/// Of one I/O thread; `spent` and `book` are the node's.
class call_limits {
public:
  /// The same `secret` on all nodes.
  call_limits(std::string_view secret, spending& spent, edge_book& book, const clock_source& clock)
      : hash_{secret}, spent_{spent}, book_{book}, clock_{clock} {}

  struct verdict {
    const domain::call_limit* beyond = nullptr; // the limit that refuses; null: none does
    std::chrono::nanoseconds wait{};            // until it no longer would
    std::string fields;                         // RateLimit-Policy and RateLimit; empty without limits
    std::uint64_t counted = 0;                  // which of them took the call: a bit for each
  };

  /// Counts one call for all of them, or for none if one refuses. The narrowest come first, so that a refusal names the greedy
  /// user and not the neighbours behind the same address. With `takes` false it only looks.
  verdict count(std::span<const domain::call_limit> limits, const caller& who, bool takes = true);

  /// Takes one call back from those that counted it: it came to nothing, through no fault of the caller.
  void give_back(std::span<const domain::call_limit> limits, const caller& who, std::uint64_t counted);

  /// Counts for a limit that refuses nobody, or with `takes` false only looks. False: it is used up.
  bool sense(const domain::call_limit& limit, const caller& who, bool takes);

  /// How many more calls `sense` would take.
  std::uint32_t left_of(const domain::call_limit& limit, const caller& who);

  /// What a text is known by here.
  std::uint64_t id_of(std::string_view text) { return std::max<std::uint64_t>(hash_.of(text), 1); }

  /// The same for people: "d-00c0ffee00c0ffee".
  std::string name_for(std::string_view text);

private:
  /// Who counts for several purposes has a count for each.
  enum class count_for : std::uint8_t { limit = 0, sense = 1, trial = 2 };

  static count_for purpose_of(std::span<const domain::call_limit> limits, const domain::call_limit& limit);
  /// 0: that part of the caller is not known.
  std::uint64_t client_of(const domain::call_limit& limit, const caller& who, count_for purpose);

  crypto::keyed_hash hash_;
  spending& spent_;
  edge_book& book_;
  const clock_source& clock_;
};

} // namespace sluice::abuse
