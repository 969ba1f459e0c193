#include "platform/auth/identity_keys.hpp"

#include <utility>

namespace sluice::auth {

void identity_keys::add_key(const std::string& pem, std::vector<verification_key>& to) {
  auto known = by_pem_.find(pem);
  if (known == by_pem_.end()) {
    auto key = verification_key::from_pem(pem);
    if (!key)
      return;
    if (by_pem_.size() == entries_max)
      by_pem_.clear();
    known = by_pem_.emplace(pem, std::move(*key)).first;
  }
  to.push_back(known->second);
}

identity_keys::key_set& identity_keys::set_at(const std::string& url) {
  if (by_url_.size() >= entries_max && !by_url_.contains(url))
    std::erase_if(by_url_, [](const auto& entry) { return !entry.second.schedule.is_downloading(); });
  return by_url_[url];
}

identity_keys::found identity_keys::keys_of(const domain::event_definition& event) {
  auto all = keys_at(event.provider.jwks_url);
  std::lock_guard lock{lock_};
  if (!event.identity_key.empty())
    add_key(event.identity_key, all.keys);
  for (const auto& pem : event.provider.keys)
    add_key(pem, all.keys);
  return all;
}

identity_keys::found identity_keys::keys_at(const std::string& url) {
  found all;
  if (url.empty() || !ports_.download)
    return all;
  std::unique_lock lock{lock_};
  auto now = ports_.now();
  auto& set = set_at(url);
  bool is_due = set.schedule.begin(now, false);
  if (set.schedule.has_keys(now))
    all.keys = set.keys;
  if (set.schedule.has_failed())
    all.failure = set.failure;
  else if (!set.schedule.has_keys(now))
    all.failure = "the download has not ended yet";
  lock.unlock();
  if (is_due)
    download(url);
  return all;
}

bool identity_keys::await_download(const std::string& url, std::function<void()> done) {
  if (url.empty() || !ports_.download)
    return false;
  std::unique_lock lock{lock_};
  auto& set = set_at(url);
  bool is_due = set.schedule.begin(ports_.now(), true);
  if (!set.schedule.is_downloading() || set.waiting.size() == waiting_max)
    return false;
  set.waiting.push_back(std::move(done));
  lock.unlock();
  if (is_due)
    download(url);
  return true;
}

void identity_keys::download(const std::string& url) {
  ports_.download(url, [this, url](const result<std::string>& body) { on_downloaded(url, body); });
}

void identity_keys::on_downloaded(const std::string& url, const result<std::string>& body) {
  auto keys = body ? verification_key::from_key_set(*body) : body.why();
  std::unique_lock lock{lock_};
  auto& set = set_at(url);
  bool had_failed = set.schedule.has_failed();
  set.schedule.end(ports_.now(), static_cast<bool>(keys));
  if (keys)
    set.keys = std::move(*keys);
  else
    set.failure = keys.why().detail;
  auto waiting = std::exchange(set.waiting, {});
  lock.unlock();

  if (!keys && !had_failed)
    ports_.warn("identity.keys-unavailable url=" + url + ": " + keys.why().detail +
                "; keys downloaded earlier stay in use for 24 hours");
  else if (keys && had_failed)
    ports_.warn("identity.keys-back url=" + url);
  for (const auto& done : waiting)
    done();
}

} // namespace sluice::auth
