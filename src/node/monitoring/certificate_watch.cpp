#include "node/monitoring/certificate_watch.hpp"

#include "base/crypto/certificates.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "platform/diagnosis/diagnose.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <sys/stat.h>

namespace sluice::node {

namespace {

std::vector<diagnosis::certificate_observation> read_expiries(const certificate_watch::source& files) {
  std::vector<diagnosis::certificate_observation> all;
  for (const auto& file : files.certificates) {
    auto& seen = all.emplace_back();
    seen.file = file;
    std::error_code ignored;
    if (files.may_be_public_bundle &&
        std::filesystem::file_size(file, ignored) > certificate_watch::private_bundle_bytes_max)
      continue;
    for (const auto& c : crypto::certificates_in(file))
      if (!seen.expires || c.expires < *seen.expires) {
        seen.expires = c.expires;
        seen.name = c.subject;
      }
  }
  return all;
}

} // namespace

void certificate_watch::add(source files) {
  std::lock_guard lock{reload_lock_};
  auto& w = all_.emplace_back();
  w.files = std::move(files);
  w.versions = versions_of(w.files);
  w.error = w.files.reload(); // the files may have changed since they were first loaded
  w.in_use = read_expiries(w.files);
  publish();
}

void certificate_watch::look(wall_time now, bool reload_all) {
  std::lock_guard lock{reload_lock_};
  for (auto& w : all_) {
    auto versions = versions_of(w.files);
    if (reload_all || versions != w.versions || !w.error.empty()) {
      w.versions = std::move(versions);
      reload(w, reload_all);
    }
    log_expiry(w, now);
  }
  publish();
}

std::vector<diagnosis::certificate_observation> certificate_watch::observe() const {
  std::lock_guard lock{published_lock_};
  return published_;
}

std::vector<certificate_watch::file_version> certificate_watch::versions_of(const source& files) {
  auto version_of = [](const std::string& file) {
    struct stat s {};

    return ::stat(file.c_str(), &s) == 0 ? file_version{s.st_ino, s.st_size, s.st_ctim.tv_sec, s.st_ctim.tv_nsec}
                                         : file_version{};
  };
  std::vector<file_version> all{version_of(files.key)};
  for (const auto& file : files.certificates)
    all.push_back(version_of(file));
  return all;
}

void certificate_watch::reload(watched& w, bool is_requested) {
  auto error = w.files.reload();
  if (error.empty()) {
    logging::info("{} file={}", w.files.reloaded_event, w.files.certificates.front());
    w.in_use = read_expiries(w.files);
    w.is_expiry_logged = false;
  } else if (is_requested || error != w.error) {
    logging::error("{} why={}", w.files.kept_event, error);
  }
  w.error = std::move(error);
}

void certificate_watch::log_expiry(watched& w, wall_time now) {
  if (w.is_expiry_logged)
    return;
  for (const auto& c : w.in_use)
    if (c.expires && *c.expires - now < diagnosis::certificate_notice) {
      logging::warn("node.certificate-ends file={} expires={}: renew the certificate; it is reloaded without a restart",
                    c.file, json::to_text(*c.expires));
      w.is_expiry_logged = true;
    }
}

/// A file that serves two purposes is listed once.
void certificate_watch::publish() {
  std::vector<diagnosis::certificate_observation> all;
  for (const auto& w : all_)
    for (const auto& c : w.in_use) {
      auto listed = std::find_if(all.begin(), all.end(), [&c](const auto& other) { return other.file == c.file; });
      auto& entry = listed != all.end() ? *listed : all.emplace_back(c);
      if (c.expires && (!entry.expires || *c.expires < *entry.expires)) {
        entry.expires = c.expires;
        entry.name = c.name;
      }
      if (&c == &w.in_use.front() && !w.error.empty())
        entry.load_error = w.error;
    }
  std::lock_guard lock{published_lock_};
  published_.swap(all);
}

} // namespace sluice::node
