// Computes the seal of an event's facts while they are read, and checks them against an older seal.
#pragma once

#include "audit/event_feed.hpp"
#include "core/facts_seal.hpp"
#include "crypto/crypto.hpp"

#include <optional>

namespace sluice::node {

/// Pass it every fact of the event, in order, from one thread.
class sealer {
public:
  /// `older`: the seal to check, if any.
  explicit sealer(std::optional<facts_seal> older = {});

  void take(const told_fact& f);

  /// The seal of all facts taken so far.
  facts_seal now() const;

  /// Whether all facts that the older seal covers are present and unchanged; empty: there is no older seal.
  std::optional<bool> holds() const;

private:
  void compare();

  http::sha256_stream hash_;
  std::uint64_t facts_ = 0;
  std::optional<facts_seal> older_;
  bool holds_ = false; // until the last fact that the older seal covers is taken
};

} // namespace sluice::node
