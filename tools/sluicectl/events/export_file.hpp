// The file of an exported event: JSON Lines, of which the last has the counts and a checksum of the others.
#pragma once

#include "base/crypto/crypto.hpp"
#include "base/json/document.hpp"
#include "sluicectl/cli/private_file.hpp"

#include <cstdint>
#include <map>
#include <string>
#include <string_view>

namespace sluice::ctl {

/// The file is removed again unless `finish` succeeds.
class export_file {
public:
  explicit export_file(const std::filesystem::path& path) : path_{path}, file_{path} {}

  /// `json` must have no line break.
  void add(const std::string& kind, std::string_view json);

  std::uint64_t count(const std::string& kind) const;

  /// Adds the last line, and returns once the file is durable.
  void finish(bool is_consistent, bool has_all_records);

private:
  void write_pending();

  std::filesystem::path path_;
  new_private_file file_;
  std::string pending_;
  crypto::sha256_stream digest_;
  std::map<std::string, std::uint64_t> counts_;
};

} // namespace sluice::ctl
