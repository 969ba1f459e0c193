#include "domain/event/board_publisher.hpp"

#include "base/core/hash/sha256.hpp"

#include <string>
#include <utility>

namespace sluice::domain {

void board_publisher::send(board_update&& update, effects& out) {
  is_changed_ = false;
  phase_ = update.phase;
  servable_ = update.servable;
  out.emplace_back(publish{std::move(update)});
}

std::uint64_t board_publisher::sale_key(std::uint64_t index_seed) {
  if (sale_key_ == 0)
    for (auto byte : sha256("sale " + std::to_string(index_seed)))
      sale_key_ = sale_key_ << 8 | byte;
  return sale_key_;
}

} // namespace sluice::domain
