#include "actors/publication_decoder.hpp"

#include "actors/entity_shell.hpp"
#include "formats/codec/publication.hpp"

#include <algorithm>
#include <utility>

namespace sluice::actors {

std::optional<partition::boxed_publication> publication_decoder::decode(const std::string& bytes, time_point now) {
  bool is_large = bytes.size() >= plan_bytes_min;
  if (is_large) {
    std::lock_guard lock{lock_};
    if (auto known = std::ranges::find(plans_, bytes, &plan::bytes); known != plans_.end()) {
      known->arrived = now;
      std::rotate(known, std::next(known), plans_.end());
      return plans_.back().decoded;
    }
  }
  auto publication = codec::decode_publication(bytes);
  if (!publication)
    return std::nullopt;
  bool is_plan = std::holds_alternative<domain::event_placed>(*publication);
  auto decoded = box(std::move(*publication));
  if (is_large && is_plan) {
    std::lock_guard lock{lock_};
    plans_.push_back({bytes, decoded, now});
    if (plans_.size() > plans_max)
      plans_.pop_front();
  }
  return decoded;
}

void publication_decoder::expire(time_point now) {
  std::lock_guard lock{lock_};
  while (!plans_.empty() && now - plans_.front().arrived >= kept_for)
    plans_.pop_front();
}

} // namespace sluice::actors
