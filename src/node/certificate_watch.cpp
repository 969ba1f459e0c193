#include "node/certificate_watch.hpp"

#include "codec/times.hpp"
#include "crypto/crypto.hpp"

#include <spdlog/spdlog.h>

namespace sluice::node {

namespace {

std::filesystem::file_time_type written_at(const std::string& file) {
  std::error_code ignored;
  return std::filesystem::last_write_time(file, ignored);
}

std::string told(const std::string& file, wall_time ends, wall_time now) {
  return "the certificate in " + file + (ends <= now ? " ended on " : " ends on ") + codec::to_text(ends) +
         ": put a new one in its place; the node reads it by itself";
}

} // namespace

void certificate_watch::add(std::string file, std::function<std::string()> reload) {
  std::lock_guard lock{lock_};
  auto written = written_at(file);
  reload(); // it may have changed since it was first read
  auto ends = http::certificate_end(file).value_or(wall_time{});
  all_.push_back({std::move(file), std::move(reload), written, {}, ends, {}});
}

void certificate_watch::look(wall_time now, bool read_all) {
  std::lock_guard lock{lock_};
  for (auto& c : all_) {
    auto written = written_at(c.file);
    if (read_all || written != c.written) {
      auto mistake = c.reload();
      if (mistake.empty()) {
        spdlog::info("node.certificate-reloaded file={}", c.file);
        c.written = written;
        c.ends = http::certificate_end(c.file).value_or(wall_time{});
        c.told = {};
      } else if (read_all || mistake != c.mistake) {
        spdlog::error("node.certificate-kept why={}", mistake); // the key may come a moment later: it is tried again
      }
      c.mistake = mistake;
    }
    if (c.ends != wall_time{} && c.ends - now < warned_ahead && now - c.told >= std::chrono::days{1}) {
      spdlog::warn("node.certificate-ends {}", told(c.file, c.ends, now));
      c.told = now;
    }
  }
}

std::map<std::string, wall_time> certificate_watch::ends() const {
  std::lock_guard lock{lock_};
  std::map<std::string, wall_time> all;
  for (const auto& c : all_)
    if (c.ends != wall_time{})
      all.emplace(c.file, c.ends);
  return all;
}

std::vector<std::string> certificate_watch::warnings(wall_time now) const {
  std::lock_guard lock{lock_};
  std::vector<std::string> all;
  for (const auto& c : all_)
    if (!c.mistake.empty())
      all.push_back("the new certificate in " + c.file + " is not in use, and a restart would fail: " + c.mistake);
    else if (c.ends != wall_time{} && c.ends - now < warned_ahead)
      all.push_back(told(c.file, c.ends, now));
  return all;
}

} // namespace sluice::node
