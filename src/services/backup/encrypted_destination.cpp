#include "services/backup/encrypted_destination.hpp"

#include "base/crypto/crypto.hpp"
#include "services/backup/bucket_destination.hpp"
#include "services/backup/descriptor.hpp"
#include "services/backup/folder_destination.hpp"
#include "services/control/age_process.hpp"

#include <algorithm>

#include <sys/mman.h>

namespace sluice::backup {

namespace {

constexpr const char* wrapped_key_file = "key.age";

/// Empty for the files outside any series, which have no data of sales.
std::string series_folder_of(const std::string& name) {
  return std::ranges::count(name, '/') == 2 ? name.substr(0, name.rfind('/') + 1) : std::string{};
}

/// Each file has a key of its own, so that one under another name cannot be read.
std::string key_for_file(const std::string& series_key, const std::string& name) {
  auto key = crypto::hmac_sha256{series_key}.sign(name);
  return {key.begin(), key.end()};
}

/// Throws std::runtime_error.
std::string run_age(std::vector<std::string> arguments, const std::string& input) {
  descriptor file{::memfd_create("age-input", MFD_CLOEXEC)};
  write_all(file.number(), input);
  checked(::lseek(file.number(), 0, SEEK_SET));
  control::age_process age{std::move(arguments), file.number(), control::age_process::direction::from_file};
  auto output = read_all(age.pipe());
  age.finish();
  return output;
}

std::string wrap_key(const std::string& key, const std::vector<std::string>& recipients) {
  std::vector<std::string> arguments{"--encrypt"};
  for (const auto& recipient : recipients)
    arguments.push_back("--recipient=" + recipient);
  try {
    return run_age(std::move(arguments), key);
  } catch (const std::runtime_error& e) {
    throw destination_error{"cannot encrypt for backup-recipient: " + std::string{e.what()}};
  }
}

} // namespace

encrypted_destination::encrypted_destination(const destination_settings& settings, backup_keys keys,
                                             std::stop_token stop)
    : keys_{std::move(keys)} {
  if (settings.is_bucket())
    files_ = std::make_unique<bucket_destination>(settings, std::move(stop));
  else
    files_ = std::make_unique<folder_destination>(settings.location);
}

void encrypted_destination::put(const std::string& name, const std::string& bytes) {
  auto folder = series_folder_of(name);
  if (folder.empty())
    return files_->put(name, bytes);
  if (writing_.folder != folder) {
    auto key = crypto::random_bytes<32>();
    writing_ = {folder, {key.begin(), key.end()}};
  }
  if (!writing_.is_key_stored)
    files_->put(folder + wrapped_key_file, wrap_key(writing_.key, keys_.recipients));
  writing_.is_key_stored = true;
  files_->put(name, crypto::seal(key_for_file(writing_.key, name), bytes));
}

bool encrypted_destination::has_first_file(const std::string& folder) {
  // Nodes cannot decrypt it. In age's format, the header ends with a line of 48 bytes; a nonce, the key and a tag follow.
  constexpr std::size_t tail_bytes = 48 + 16 + 32 + 16;
  auto wrapped = files_->get(folder + wrapped_key_file).value_or("");
  return wrapped.size() > tail_bytes && wrapped.compare(wrapped.size() - tail_bytes, 4, "--- ") == 0;
}

std::variant<std::string, unreadable_file> encrypted_destination::unwrap_key(const std::string& folder) {
  auto name = folder + wrapped_key_file;
  auto wrapped = files_->get(name);
  if (!wrapped)
    return unreadable_file{name, "is missing"};
  try {
    return run_age({"--decrypt", "--identity=" + std::filesystem::absolute(keys_.identity).string()}, *wrapped);
  } catch (const std::runtime_error& e) {
    for (std::string_view damage : {"failed to read header", "bad header MAC", "failed to read nonce", "payload chunk"})
      if (std::string_view{e.what()}.find(damage) != std::string_view::npos)
        return unreadable_file{name, "is damaged"};
    return unreadable_file{
        name,
        "cannot be decrypted (" + std::string{e.what()} +
            "); --restore-identity needs the private key of a backup-recipient of that time. After a change of keys, put all of them into that file",
        true};
  }
}

std::optional<std::string> encrypted_destination::get(const std::string& name) {
  auto folder = series_folder_of(name);
  auto bytes = files_->get(name);
  if (!bytes || folder.empty())
    return bytes;
  if (!unwrapped_.contains(folder))
    unwrapped_.emplace(folder, unwrap_key(folder));
  const auto& key = unwrapped_.at(folder);
  if (const auto* failure = std::get_if<unreadable_file>(&key))
    throw unreadable_file{*failure};
  auto plain = crypto::unseal(key_for_file(std::get<std::string>(key), name), *bytes);
  if (!plain)
    throw unreadable_file{name, "is damaged"};
  return plain;
}

bool encrypted_destination::has_key_of(const std::string& recipient) const {
  if (!recipient.starts_with("age1") || std::ranges::count(recipient, '1') != 1) // age would run a plugin
    return false;
  try {
    run_age({"--decrypt", "--identity=" + std::filesystem::absolute(keys_.identity).string()},
            wrap_key("probe", {recipient}));
    return true;
  } catch (const std::runtime_error&) {
    return false;
  }
}

destination::sizes encrypted_destination::list_sizes(const std::string& folder) {
  std::uint64_t overhead = crypto::seal(key_for_file(folder, {}), {}).size();
  auto all = files_->list_sizes(folder);
  for (auto& [name, size] : all)
    size -= std::min(size, overhead);
  return all;
}

} // namespace sluice::backup
