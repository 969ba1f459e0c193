// The folder `cluster` in a node's data folder. It has what the node needs from its cluster before it can reach it:
//
//   ca.crt         the trusted CAs
//   node.pem       the node's key and certificate, in one file so that both change at once
//   settings-ID/   one file for each shared option
//   current, next  the ID of the settings in use, and of those that the next start tries
//   proposal       the bundle that `sluicectl cluster setup` has made, until the catalogue has one
#pragma once

#include "platform/configuration/bundle.hpp"

#include <filesystem>

namespace sluice::configuration {

/// In the data folder of a member: the admin key with which sluicectl works on its machine.
constexpr const char* node_key_file = "node-admin.key";

/// Empty if the file cannot be read.
std::optional<std::string> read_file(const std::filesystem::path& file);
/// Replaces the file atomically and durably. Only its owner can read it. Throws std::runtime_error.
void write_file(const std::filesystem::path& file, std::string_view text);

/// Methods that write throw std::runtime_error.
class folder {
public:
  explicit folder(const std::filesystem::path& data) : path_{data / "cluster"} {}

  const std::filesystem::path& path() const { return path_; }

  std::filesystem::path authorities_file() const { return path_ / "ca.crt"; }

  std::filesystem::path certificate_file() const { return path_ / "node.pem"; }

  std::filesystem::path proposal_file() const { return path_ / "proposal"; }

  std::filesystem::path file_of(const std::string& id, const std::string& name) const {
    return path_ / ("settings-" + id) / name;
  }

  /// Empty: there are none.
  std::string current() const { return read_file(path_ / "current").value_or(""); }

  std::string next() const { return read_file(path_ / "next").value_or(""); }

  /// Throws if they cannot be read.
  values read(const std::string& id) const;

  /// Writes the values, which no start uses yet.
  void unpack(const bundle& b) const;
  /// Makes them the next settings, unless they are the current ones.
  void stage(const bundle& b) const;
  /// Makes these settings the current ones, and deletes all others.
  void commit(const std::string& id) const;
  /// Writes the CAs, and a new key and certificate if one is due. True: a file has changed.
  bool renew_certificate(const bundle& b, const std::string& node, wall_time now) const;
  void write_certificate(const std::string& authorities, const std::string& key_and_certificate) const;
  /// For a node that has not started with any settings.
  void install(const bundle& b, const std::string& node, wall_time now) const;

private:
  std::filesystem::path path_;
};

} // namespace sluice::configuration
