// Exchanges. The new items are held under a temporary id like any routed hold. Only when all of them are there do they
// replace the old ones, in the same log entry.
#pragma once

#include "domain/model/exchange/exchange_messages.hpp"
#include "domain/session/idempotency/key_store.hpp"

#include <map>
#include <optional>

namespace sluice::domain {

class exchange_history;
class hold_placer;
class item_exchanger;
struct settled_hold;

class exchange_handler {
public:
  struct dependencies {
    const session_context& ctx;
    const buyer_view& buyer;
    const exchange_history& history;
    const hold_placer& placer;
    const item_exchanger& exchanger;
  };

  void on(const dependencies& d, const exchange_items& c);
  /// Answers the command whose temporary hold has settled.
  [[nodiscard]] keyed_refusal settle(const dependencies& d, settled_hold&& settled);

private:
  /// The answer that the command's key already has, or why it cannot be used; empty: the key is new.
  std::optional<reply> replay(const dependencies& d, const exchange_items& c) const;

  std::map<hold_id, exchange_items> running_; // by temporary hold; empty between log entries
};

} // namespace sluice::domain
