// Certificate files for a cluster whose operator keeps the CA.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace sluice::ctl {

struct made_certificates {
  bool new_authority = false;
  std::vector<std::filesystem::path> files; // in the order written
};

/// Writes NAME.crt and NAME.key for every name into `folder`, signed by the authority there (ca.crt, ca.key), which is
/// made if there is none. Keys can be read by their owner only. Throws a failure and writes nothing if a name is invalid
/// or given twice, a file of that name exists, or the authority is incomplete, damaged or expired.
made_certificates make_cluster_certificates(const std::filesystem::path& folder, const std::vector<std::string>& names);

} // namespace sluice::ctl
