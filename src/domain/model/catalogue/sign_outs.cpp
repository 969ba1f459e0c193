#include "domain/model/catalogue/sign_outs.hpp"

namespace sluice::domain {

bool sign_out_list::add(const ended_login& login, wall_time now) {
  if (by_end_.empty())
    for (const auto& [id, stored] : logins_)
      index(stored);
  drop_expired(now);
  if (logins_.contains(login.id))
    return true;
  auto share = per_person_.find(login.person);
  if (logins_.size() >= logins_max || (share != per_person_.end() && share->second >= per_person_max))
    return false;
  logins_.emplace(login.id, login);
  index(login);
  unpublished_.push_back(login);
  return true;
}

std::vector<sign_outs_update> sign_out_list::all() const {
  constexpr std::size_t per_update = 10'000;
  std::vector<sign_outs_update> updates;
  for (const auto& [id, login] : logins_) {
    if (updates.empty() || updates.back().logins.size() == per_update)
      updates.emplace_back();
    updates.back().logins.push_back(login);
  }
  return updates;
}

void sign_out_list::index(const ended_login& login) {
  by_end_.emplace(login.expires, login.id);
  ++per_person_[login.person];
}

void sign_out_list::drop_expired(wall_time now) {
  auto ended_before = now - margin;
  for (; !by_end_.empty() && by_end_.begin()->first <= ended_before; by_end_.erase(by_end_.begin())) {
    auto person = logins_.extract(by_end_.begin()->second).mapped().person;
    if (--per_person_[person] == 0)
      per_person_.erase(person);
  }
}

} // namespace sluice::domain
