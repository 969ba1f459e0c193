#include "api/http/response_cache.hpp"

#include "base/core/hash/hash.hpp"
#include "platform/views/gzip.hpp"

#include <iterator>
#include <utility>

namespace sluice::http {

shared_body::shared_body(std::string bytes) : bytes_{std::move(bytes)}, tag_{std::to_string(hash_of(bytes_))} {}

/// Fast, because the stock's revision changes many times a second during a sale.
const std::string& shared_body::gzip() const {
  std::call_once(compressed_, [this] { gzip_ = views::gzipped(bytes_, views::gzip_effort::fast); });
  return gzip_;
}

std::size_t response_cache::entry::bytes() const {
  constexpr std::size_t overhead = 1'024; // the nodes of list and map, and the memory that `source` keeps allocated
  return overhead + key.size() + revision.size() + body->bytes().capacity();
}

std::shared_ptr<const shared_body> response_cache::get(const resource& wanted) {
  auto revision = wanted.revision();
  if (auto body = find(wanted, revision))
    return body;
  auto body = std::make_shared<const shared_body>(wanted.build());
  // After a change during the build, the body may not match this revision, and a revision such as a phase can return.
  if (wanted.revision() == revision)
    store({wanted.key, wanted.source, std::move(revision), body});
  return body;
}

std::shared_ptr<const shared_body> response_cache::find(const resource& wanted, const std::string& revision) {
  std::lock_guard lock{lock_};
  auto found = by_key_.find(wanted.key);
  if (found == by_key_.end() || found->second->revision != revision || found->second->source.lock() != wanted.source)
    return nullptr;
  entries_.splice(entries_.begin(), entries_, found->second);
  return found->second->body;
}

void response_cache::store(entry added) {
  std::lock_guard lock{lock_};
  if (auto former = by_key_.find(added.key); former != by_key_.end())
    erase(former->second);
  bytes_ += added.bytes();
  entries_.push_front(std::move(added));
  by_key_.emplace(entries_.front().key, entries_.begin());
  while (bytes_ > bytes_max_ && entries_.size() > 1)
    erase(std::prev(entries_.end()));
}

void response_cache::erase(std::list<entry>::iterator at) {
  bytes_ -= at->bytes();
  by_key_.erase(at->key);
  entries_.erase(at);
}

} // namespace sluice::http
