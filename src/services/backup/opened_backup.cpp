#include "services/backup/opened_backup.hpp"

#include "base/core/cluster_id.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "services/backup/engine/restore_error.hpp"
#include "services/backup/folder_destination.hpp"

namespace sluice::backup {

namespace {

std::string cluster_named_by(const destination_settings& from) {
  constexpr std::size_t id_digits = 12;
  auto last = from.location.substr(from.location.rfind('/') + 1);
  bool is_id =
      std::ranges::any_of(std::array{cluster_prefix, test_cluster_prefix, live_cluster_prefix}, [&](auto prefix) {
        return last.starts_with(prefix) && last.size() == prefix.size() + id_digits &&
               from_hex(last.substr(prefix.size()));
      });
  return is_id && from.location.size() > last.size() ? last : std::string{};
}

destination_settings root_of(destination_settings from) {
  if (!cluster_named_by(from).empty())
    from.location.resize(from.location.rfind('/'));
  return from;
}

std::filesystem::path identity_of(const restore_options& options) {
  if (options.identity.empty())
    throw restore_error::of_request(
        "the backup is encrypted; name the file with its private key: --restore-identity FILE");
  return options.identity;
}

} // namespace

bool is_continuous(const destination_settings& from) {
  std::error_code ignored;
  if (from.is_bucket())
    return true;
  if (!std::filesystem::is_directory(from.location, ignored) ||
      std::filesystem::exists(from.location + "/manifest.json", ignored))
    return false;
  folder_destination folder{root_of(from).location};
  return !list_clusters(folder).empty();
}

opened_backup::opened_backup(const restore_options& options)
    : identity{identity_of(options)}, files{root_of(options.from), {{}, identity.path()}},
      source{choose_source(files, cluster_named_by(options.from), options.until)} {}

std::string explain(const std::runtime_error& failure) {
  const auto* of_restore = dynamic_cast<const restore_error*>(&failure);
  if (of_restore == nullptr || !of_restore->possible_until)
    return failure.what();
  return std::string{failure.what()} + ". The nearest time that can be restored is: --until " +
         json::to_text(*of_restore->possible_until);
}

void record_verification(const restore_options& options, const std::string& cluster,
                         const proto::BackupVerification& result) {
  encrypted_destination files{root_of(options.from), {}};
  auto named = cluster.empty() ? cluster_named_by(options.from) : cluster;
  for (const auto& id : list_clusters(files)) {
    if (!named.empty() && id != named)
      continue;
    auto merged = result;
    if (auto before = read_status_file<proto::BackupVerification>(files, verification_file(id)))
      for (const auto& recipient : before->recipients())
        if (std::count(result.recipients().begin(), result.recipients().end(), recipient) == 0)
          merged.add_recipients(recipient);
    files.put(verification_file(id), merged.SerializeAsString());
  }
}

} // namespace sluice::backup
