// Buyers whom another program adds to `onsale`, such as real browsers. ../README.md describes the files that the two exchange.
#pragma once

#include "sluice-bench/scenarios/onsale_plan.hpp"

#include <filesystem>
#include <utility>

namespace sluice::bench::onsale {

class guests {
public:
  /// Without a folder there are no guests, and nothing waits for them.
  explicit guests(std::filesystem::path folder) : folder_{std::move(folder)}, have_finished_{folder_.empty()} {}

  /// Tells the other program where the sale is.
  void invite(const crowd_plan& plan, const std::filesystem::path& admin_key_file) const;
  /// Whether that stage of the run may begin.
  bool allow(const char* stage) const;
  /// Reads their result once it is there. Throws std::runtime_error if it is malformed.
  bool have_finished();

  std::int64_t joins() const { return joins_; }

  const std::vector<std::string>& seats() const { return seats_; }

private:
  std::filesystem::path folder_;
  bool have_finished_;
  std::int64_t joins_ = 0;
  std::vector<std::string> seats_;
};

} // namespace sluice::bench::onsale
