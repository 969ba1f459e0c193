#include "domain/model/catalogue/revocations.hpp"

namespace sluice::domain {

revocation revocation_list::add(std::uint64_t subject, wall_time now) {
  auto serial = all_.empty() ? 1 : all_.back().serial + 1;
  std::erase_if(all_, [subject](const revocation& r) { return r.subject == subject; });
  if (all_.size() >= size_max)
    all_.erase(all_.begin());
  return all_.emplace_back(revocation{subject, serial, now});
}

std::vector<revocations_update> revocation_list::updates() const {
  constexpr std::size_t per_update = 10'000;
  std::vector<revocations_update> updates;
  for (const auto& one : all_) {
    if (updates.empty() || updates.back().all.size() == per_update)
      updates.emplace_back();
    updates.back().all.push_back(one);
  }
  return updates;
}

} // namespace sluice::domain
