#include "domain/session/exchange/exchange_history.hpp"

#include "domain/model/idempotency/request_keys.hpp"
#include "domain/session/buyer_view.hpp"

namespace sluice::domain {

std::span<const exchange_digest> exchange_history::of(const hold_id& hold) const {
  auto log = logs_.find(hold);
  if (log == logs_.end())
    return {};
  return log->second.made;
}

void exchange_history::add(const hold_id& hold, const exchange_items& c) {
  logs_[hold].made.push_back({c.key, digest_of(c)});
}

void exchange_history::prune(const buyer_view& buyer) {
  std::erase_if(logs_, [&](const auto& log) { return !buyer.is_in_use(log.first); });
}

void exchange_history::erase_keys() {
  for (auto& [hold, log] : logs_)
    for (auto& made : log.made)
      made.key.clear();
}

} // namespace sluice::domain
