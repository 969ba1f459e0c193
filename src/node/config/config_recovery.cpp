#include "node/config/config_recovery.hpp"

#include "base/core/text/edited_text.hpp"
#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/json/times.hpp"
#include "node/config/config_options.hpp"
#include "services/backup/bucket_destination.hpp"

#include <sstream>

namespace sluice::node {

namespace {

/// An X25519 recipient is "age1" and 58 characters of Bech32. age itself verifies the checksum.
bool is_age_recipient(const std::string& text) {
  return text.size() == 62 && text.starts_with("age1") &&
         text.find_first_not_of("qpzry9x8gf2tvdw0s3jn54khce6mua7l", 4) == std::string::npos;
}

bool is_bucket_login(const std::vector<std::string>& lines) {
  return lines.size() == 1 && lines.front().find(':') != std::string::npos;
}

/// By the names alone, since a network file system may hang.
bool is_within(const std::filesystem::path& inner, const std::filesystem::path& outer) {
  auto relative = inner.lexically_normal().lexically_relative(std::filesystem::absolute(outer).lexically_normal());
  return !relative.empty() && *relative.begin() != "..";
}

} // namespace

void recovery_options::add_backup_options(CLI::App& app) {
  app.add_option("--backup-destination", destination_,
                 "Back up continuously to this directory, or to an S3-compatible bucket such as "
                 "https://s3.eu-west-1.amazonaws.com/BUCKET; needs --backup-recipient. With none, a live cluster sells "
                 "without a backup");
  add_duration(app, "--backup-retention", retention_seconds_, "7d",
               "How far back --backup-destination can be restored");
  app.add_option("--backup-login-file", login_file_, "File that contains ACCESS_KEY:SECRET for the bucket");
  app.add_option("--backup-region", region_,
                 "Region of the bucket (default: from a host name s3.REGION.DOMAIN, or us-east-1)");
  app.add_option("--backup-ca-file", ca_file_,
                 "CA certificates (PEM) to verify the bucket's server with (default: the system trust store)");
  app.add_option("--backups", to_.backup_folder,
                 "Directory for backups created by this node (default: backups/ in the data directory)");
  add_duration(app, "--backup-every", backup_seconds_, "",
               "Interval at which this node backs up the cluster, such as 6h (default: no scheduled backups)");
  app.add_option("--backup-keep", backups_kept_, "Number of scheduled backups to keep; older ones are deleted")
      ->capture_default_str()
      ->check(CLI::Range(1u, 10'000u));
  app.add_option("--backup-recipient", backup_recipients_,
                 "Encrypt backups for these age public keys (age1...; comma-separated); needs the program age")
      ->delimiter(',');
}

void recovery_options::add_restore_options(CLI::App& app) {
  auto* restore = app.add_option(
      "--restore", to_.restore,
      "Start a new cluster from this backup or backup destination, in an empty data directory; command line only");
  app.add_flag("--exit-after-restore", to_.exit_after_restore,
               "Only fill the data directory from the backup, then exit; the next ordinary start runs the new cluster")
      ->needs(restore)
      ->configurable(false);
  auto add_purpose = [&](const char* name, control::restore_purpose purpose, const char* help) {
    return app
        .add_flag_callback(
            name, [this, purpose] { to_.restore_purpose = purpose; }, help)
        ->needs(restore)
        ->configurable(false);
  };
  auto* clone = add_purpose("--clone", control::restore_purpose::clone,
                            "Restore a test cluster, with new keys and secrets, and without the original's webhooks");
  add_purpose("--take-over", control::restore_purpose::take_over,
              "Restore a live cluster in place of the original, which must be gone for good")
      ->excludes(clone);
  app.add_option("--verify-backup", verified_,
                 "Rehearse a restore from this backup destination in a temporary directory, then exit")
      ->excludes(restore)
      ->configurable(false);
  app.add_option("--restore-identity", to_.restore_identity, "File with the age private key of an encrypted backup")
      ->configurable(false);
  app.add_option(
         "--until", until_,
         "Restore a continuous backup only up to this time, such as 2030-06-21T19:30:00+02:00, or now; the sales then wait for an operator")
      ->configurable(false);
}

void recovery_options::add_to(CLI::App& app) {
  auto* recover = app.add_option(
      "--recover-unsafe", to_.recover_unsafe,
      "After the permanent loss of a majority, make this node a single-node cluster and exit. Takes the cluster ID "
      "as confirmation. Data that only the lost nodes held is lost");
  for (auto* option :
       {app.add_option("--recover-survivor", to_.recover_survivors,
                       "Also use this data directory of another node; repeatable"),
        app.add_option("--recover-backup", recovered_, "Also use the continuous backup at this destination"),
        app.add_flag("--recover-accept-loss", to_.recover_accepts_loss, "Recover although events lose data")})
    option->needs(recover)->configurable(false);
  app.add_option(
         "--suspend-unsafe", forced_suspensions_,
         "Suspend the event of a faulty log entry without waiting for members that are down; takes PARTITION:ENTRY "
         "(comma-separated). What such a member has acknowledged for that event since then is lost")
      ->delimiter(',');
  add_backup_options(app);
  add_restore_options(app);
}

/// No error repeats the URL, which may contain a secret.
backup::destination_settings recovery_options::destination_at(const char* option, const std::string& written) const {
  backup::destination_settings d{written, {}, region_, ca_file_};
  if (written.empty())
    throw option_error{option, "must name a directory or a bucket"};
  if (!d.is_bucket())
    d.location = std::filesystem::absolute(written).string();
  while (d.location.size() > 1 && d.location.ends_with('/') && !d.location.ends_with("://"))
    d.location.pop_back();
  if (!d.is_bucket())
    return d;
  if (!backup::bucket_address::from(d.location))
    throw option_error{option,
                       "must be a directory, or a URL such as https://s3.eu-west-1.amazonaws.com/BUCKET/PREFIX, "
                       "without a login; the bucket and the prefix may have A-Z a-z 0-9 . _ ~ -"};
  if (!region_.empty() && !is_valid_name(region_))
    throw option_error{"--backup-region", "must be a name such as eu-west-1"};
  if (login_file_.empty())
    throw option_error{option, "a bucket needs --backup-login-file, a file that contains ACCESS_KEY:SECRET"};
  auto lines = secret_lines_for("--backup-login-file", login_file_);
  if (!is_bucket_login(lines))
    throw option_error{"--backup-login-file", login_file_ + " must contain one line: ACCESS_KEY:SECRET"};
  d.login = lines.front();
  if (std::error_code ignored; std::filesystem::is_regular_file(login_file_, ignored))
    d.reread_login = [file = login_file_] {
      auto now = read_secret_lines(file);
      return now && is_bucket_login(*now) ? now->front() : std::string{};
    };
  if (delivery::route_to(d.location, outbound_of(to_)).uses_proxy) {
    d.proxy = to_.payment.proxy;
    d.proxy_login = to_.payment.proxy_login;
  }
  return d;
}

void recovery_options::read_backups() const {
  using std::chrono::seconds;
  to_.backup_every = seconds{backup_seconds_};
  to_.backups_kept = backups_kept_;
  for (const auto& written : backup_recipients_) {
    to_.backup_recipients.push_back(trimmed(written));
    if (!is_age_recipient(to_.backup_recipients.back()))
      throw option_error{"--backup-recipient", "must be a public key of age, as printed by: age-keygen -y FILE. Keep "
                                               "the private key away from the nodes"};
  }
  to_.declines_backup = trimmed(destination_) == "none";
  if (destination_.empty() || to_.declines_backup)
    return;
  const char* option = "--backup-destination";
  to_.backup_destination = destination_at(option, trimmed(destination_));
  to_.backup_destination.retries_for = milliseconds{500}; // its other requests must go on
  to_.backup_retention = seconds{retention_seconds_};
  if (to_.backup_recipients.empty())
    throw option_error{option, "needs --backup-recipient, since the backup contains the cluster's keys. On another "
                               "machine, create a key with: age-keygen -o backup.key"};
  if (!to_.backup_destination.is_bucket() && is_within(to_.backup_destination.location, to_.data))
    throw option_error{option, "is inside the data directory, and would be lost with it; choose another disk"};
}

void recovery_options::read_restore() const {
  to_.verifies_backup = verified_.has_value();
  if (verified_)
    to_.restore_source = destination_at("--verify-backup", *verified_);
  else if (!to_.restore.empty())
    to_.restore_source = destination_at("--restore", to_.restore);
  else if (recovered_ && !until_)
    to_.restore_source = destination_at("--recover-backup", *recovered_);
  else if (until_ || !to_.restore_identity.empty())
    throw CLI::RequiresError{until_ ? "--until" : "--restore-identity", "--restore"};
  if (!until_)
    return;
  to_.restore_until = wall_now();
  if (*until_ == "now")
    return;
  auto time = json::read_time(*until_, "UTC");
  if (!time || time->is_local)
    throw option_error{
        "--until",
        "must be a time with its UTC offset, such as 2030-06-21T19:30:00+02:00 or 2030-06-21T17:30:00Z, or now"};
  if (time->at > wall_now() + std::chrono::minutes{1})
    throw option_error{"--until",
                       "is in the future, since it is now " + json::to_text(wall_now()) + "; check its UTC offset"};
  to_.restore_until = time->at;
}

void recovery_options::read() const {
  read_backups();
  read_restore();
  for (const auto& written : forced_suspensions_) {
    std::istringstream in{trimmed(written)};
    partition_id partition;
    if (!(in >> partition.value) || in.get() != ':' || !(in >> to_.forced_suspensions[partition]) || !in.eof())
      throw option_error{"--suspend-unsafe", "must be PARTITION:ENTRY as in the finding ENTRY_FAILING, such as 3:1207"};
  }
}

} // namespace sluice::node
