#include "services/control/policy/backup_schedule.hpp"

#include <algorithm>
#include <tuple>

namespace sluice::control {

std::optional<wall_time> latest_backup(const std::vector<stored_backup>& all, wall_time now) {
  constexpr std::chrono::minutes tolerance{1};
  std::optional<wall_time> latest;
  for (const auto& b : all)
    if (b.created_at <= now + tolerance && (!latest || b.created_at > *latest))
      latest = b.created_at;
  return latest;
}

std::vector<std::string> expired_backups(std::vector<stored_backup> all, std::size_t keep,
                                         const std::string& just_made) {
  std::erase_if(all, [](const stored_backup& b) { return !b.is_scheduled; });
  auto made = std::find_if(all.begin(), all.end(), [&](const stored_backup& b) { return b.id == just_made; });
  if (made == all.end())
    return {};
  // Backups from the future go first, or they would displace all later ones for good.
  auto worth = [&just_made, now = made->created_at](const stored_backup& b) {
    return std::tuple{b.id == just_made, b.created_at <= now, b.created_at, b.id};
  };
  std::sort(all.begin(), all.end(), [&](const auto& a, const auto& b) { return worth(a) > worth(b); });
  std::vector<std::string> ids;
  for (auto i = std::max<std::size_t>(keep, 1); i < all.size(); ++i)
    ids.push_back(all[i].id);
  return ids;
}

bool backup_schedule::is_due(std::optional<wall_time> latest, wall_time now) const {
  bool awaits_retry = now >= failed_at_ && now - failed_at_ < retry_after_;
  return !awaits_retry && (!latest || now - *latest >= interval_);
}

bool backup_schedule::is_overdue(std::optional<wall_time> latest, wall_time now) const {
  auto grace = std::clamp<milliseconds>(interval_ / 2, std::chrono::seconds{5}, std::chrono::hours{1});
  return now - (latest ? *latest + interval_ : started_) >= grace;
}

void backup_schedule::note_failure(wall_time now) {
  auto longest = std::min<milliseconds>(interval_, std::chrono::minutes{10});
  failed_at_ = now;
  retry_after_ = std::min(std::max<milliseconds>(2 * retry_after_, std::chrono::seconds{5}), longest);
}

} // namespace sluice::control
