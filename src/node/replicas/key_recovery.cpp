#include "node/replicas/key_recovery.hpp"

#include "base/core/result.hpp"
#include "base/logging/logging.hpp"
#include "services/control/key_request.hpp"

#include <algorithm>
#include <fstream>
#include <memory>
#include <utility>

#include <sys/stat.h>
#include <unistd.h>

namespace sluice::node {

namespace {

/// Name of the store's fact that the key with this hash was added.
std::string recovered_key_fact(const std::string& hash) {
  return "recovered-key-" + hash;
}

result<std::string> hash_in_request(const std::filesystem::path& file, const struct stat& info) {
  constexpr std::size_t digits = 64;
  if (!S_ISREG(info.st_mode))
    return error{errc::bad_value, "it is not a regular file"};
  if ((info.st_uid != ::geteuid() && info.st_uid != 0) || (info.st_mode & (S_IWGRP | S_IWOTH)) != 0)
    return error{errc::forbidden, "another user can write it"};
  std::ifstream in{file};
  if (!in)
    return error{errc::forbidden, "this node cannot read it"};
  std::string hash;
  in.width(digits + 1);
  in >> hash;
  if (hash.size() != digits || hash.find_first_not_of("0123456789abcdef") != std::string::npos)
    return error{errc::bad_value, "it does not contain the hash of a key"};
  return hash;
}

} // namespace

key_recovery::key_recovery(parts p)
    : parts_{std::move(p)}, file_{parts_.data / control::key_request_file}, catalogue_{parts_.routes} {}

void key_recovery::step() {
  catalogue_.tick();
  if (reply_.valid()) {
    if (reply_.wait_for(milliseconds{0}) != std::future_status::ready)
      return;
    settle(reply_.get());
  }
  auto hash = read_request();
  if (hash.empty() || hash == skipped_)
    return;
  if (parts_.store.get_fact(recovered_key_fact(hash)))
    remove_request(hash);
  else
    propose(hash);
}

std::string key_recovery::read_request() {
  struct stat info {};

  if (::lstat(file_.c_str(), &info) != 0) {
    has_reported_file_ = false;
    return {};
  }
  auto hash = hash_in_request(file_, info);
  if (!hash && !has_reported_file_)
    logging::warn("key.request-ignored path={}: {}; remove it, and run `sluicectl key recover` again", file_.string(),
                  hash.why().detail);
  has_reported_file_ = !hash;
  return hash ? *hash : std::string{};
}

void key_recovery::propose(const std::string& hash) {
  constexpr std::chrono::seconds timeout{5};
  auto reply = std::make_shared<std::promise<std::optional<domain::reply>>>();
  reply_ = reply->get_future();
  proposed_ = hash;
  domain::add_key command{.name = control::recovered_key_name(hash),
                          .hash = hash,
                          .role = domain::key_role::admin,
                          .request_id = hash,
                          .by = "data folder of " + parts_.node_name};
  catalogue_.propose(command, timeout, [reply](std::optional<domain::reply> r) { reply->set_value(std::move(r)); });
}

void key_recovery::settle(const std::optional<domain::reply>& reply) {
  if (!reply)
    return; // there is no leader: the request is proposed again
  auto catalogue = parts_.models.catalogue();
  // After a crash between the commit and the fact below, the key exists already and the proposal may be refused.
  bool is_listed = std::any_of(catalogue->keys.begin(), catalogue->keys.end(),
                               [this](const auto& key) { return key.hash == proposed_; });
  if (const auto* refused = std::get_if<domain::refusal>(&*reply); refused != nullptr && !is_listed) {
    logging::error("key.request-refused name={}: {}", control::recovered_key_name(proposed_), refused->detail);
    skipped_ = proposed_;
    return;
  }
  parts_.store.put_fact(recovered_key_fact(proposed_), "1");
  logging::warn("key.recovered name={}: the owner of the data folder has added an admin key",
                control::recovered_key_name(proposed_));
}

void key_recovery::remove_request(const std::string& hash) {
  std::error_code failed;
  std::filesystem::remove(file_, failed);
  if (!failed)
    return;
  logging::warn("key.request-ignored path={}: it has been used, but cannot be removed: {}", file_.string(),
                failed.message());
  skipped_ = hash;
}

} // namespace sluice::node
