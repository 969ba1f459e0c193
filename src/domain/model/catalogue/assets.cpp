#include "domain/model/catalogue/assets.hpp"

#include <algorithm>

namespace sluice::domain {

bool asset_store::keep(const keep_asset& c, wall_time now) {
  if (auto known = entries_.find(c.digest); known != entries_.end()) {
    known->second.kept_until = now + grace_period;
    return true;
  }
  remove_unused(now);
  auto bytes = c.content.size();
  for (const auto& [piece, content] : contents_)
    bytes += content->size();
  if (c.content.empty() || bytes > bytes_max || entries_.size() >= count_max)
    return false;
  auto piece = contents_.empty() ? 1 : contents_.rbegin()->first + 1;
  entries_[c.digest] = {c.digest, piece, now + grace_period};
  load(piece, c.content);
  changed_.insert(piece);
  return true;
}

void asset_store::set_uses(const std::string& event, const std::vector<std::string>& digests, wall_time now) {
  for (auto& [digest, entry] : entries_) {
    std::erase(entry.events, event);
    if (std::ranges::count(digests, digest) > 0)
      entry.events.push_back(event);
  }
  remove_unused(now);
}

const std::string* asset_store::find(const std::string& digest) const {
  auto known = entries_.find(digest);
  return known == entries_.end() ? nullptr : contents_.at(known->second.piece).get();
}

void asset_store::remove_unused(wall_time now) {
  for (auto at = entries_.begin(); at != entries_.end();) {
    const auto& entry = at->second;
    if (!entry.events.empty() || now < entry.kept_until) {
      ++at;
      continue;
    }
    contents_.erase(entry.piece);
    changed_.insert(entry.piece);
    at = entries_.erase(at);
  }
}

} // namespace sluice::domain
