#include "services/backup/engine/merged_log.hpp"

#include "base/core/time/wall_correction.hpp"
#include "base/core/wire/packed_bytes.hpp"
#include "cluster/partition/entry.hpp"
#include "formats/codec/message.hpp"
#include "services/backup/engine/restore_error.hpp"

#include <algorithm>

namespace sluice::backup {

namespace {

proto::BackupLogFile read_log_file(destination& from, const std::string& name, std::size_t partitions) {
  constexpr std::size_t bytes_max = 64 * 1024 * 1024;
  auto packed = from.get(name);
  if (!packed)
    throw unreadable_file{name, "is missing"};
  proto::BackupLogFile file;
  auto bytes = unpack(*packed, bytes_max);
  if (!bytes || !file.ParseFromString(*bytes) || std::cmp_not_equal(file.before().indexes_size(), partitions) ||
      std::any_of(file.entries().begin(), file.entries().end(),
                  [&](const auto& e) { return e.partition() >= partitions; }))
    throw unreadable_file{name, "is damaged"};
  return file;
}

} // namespace

void check_level(std::uint32_t level) {
  if (level > domain::feature_level())
    throw restore_error::of_request("the backup uses feature level " + std::to_string(level) +
                                    ", but this version of sluiced supports only " +
                                    std::to_string(domain::feature_level()) + "; install a newer version");
}

template <class Visit>
void merged_log::each_file(destination& from, std::span<const series> all, const Visit& visit) {
  constexpr std::size_t batch = 32;
  for (const auto& s : all) {
    auto files = list_log_files(from, s);
    std::vector<std::string> names(files.size());
    std::ranges::transform(files, names.begin(), [&](const auto& f) { return s.log_file(f.number, f.first_entry); });
    for (std::size_t i = 0; i < files.size(); ++i) {
      if (i % batch == 0)
        from.prefetch(std::span{names}.subspan(i, std::min(batch, names.size() - i)));
      if (files[i].number != (i == 0 ? 0 : files[i - 1].number) + 1)
        damage_.push_back("the file before " + names[i] + " is missing");
      try {
        auto file = read_log_file(from, names[i], bases_.size());
        visit(file);
        last_read_ = std::max(last_read_, files[i].first_entry);
      } catch (const unreadable_file& e) {
        if (damage_.empty() || damage_.back() != e.what()) // a series has one key for all its files
          damage_.emplace_back(e.what());
        if (e.is_wrong_key)
          key_error_ = e.what();
        last_unread_ = std::max(last_unread_, files[i].first_entry);
        if (files[i].first_entry <= until_)
          unread_.insert(files[i].first_entry);
      }
    }
  }
}

void merged_log::read(destination& from, std::span<const series> all) {
  bool is_past = false;
  each_file(from, all, [&](proto::BackupLogFile& file) {
    catalogue_end_ = std::max(catalogue_end_, file.before().indexes(0));
    if (auto begins = wall_time_from_ms(file.before().time_ms()); !is_past && begins <= until_) {
      expect(file.before());
      read_until_ = std::max(read_until_, begins);
    }
    for (auto& copy : *file.mutable_entries()) {
      auto at = wall_time_from_ms(copy.time_ms());
      is_past = is_past || at > until_;
      has_fallen_ = has_fallen_ || (is_past && is_far_ahead(until_, at));
      if (copy.index() <= bases_[copy.partition()])
        continue;
      if (copy.partition() == 0 && catalogue_entries_.insert(copy.index()).second)
        note_lasting(copy);
      if (!is_past)
        add(copy);
    }
  });
}

void merged_log::add_successor(const merged_log& later) {
  for (const auto& [index, command] : later.lasting_)
    lasting_.emplace(~log_index{0}, command);
  has_incomplete_successor_ = has_incomplete_successor_ || later.may_lack_erasures();
  damage_.insert(damage_.end(), later.damage_.begin(), later.damage_.end());
}

void merged_log::expect(const proto::BackupPosition& position) {
  if (std::cmp_equal(position.indexes_size(), bases_.size()))
    positions_.push_back(position);
}

void merged_log::add(proto::BackupEntry& copy) {
  auto at = wall_time_from_ms(copy.time_ms());
  auto [known, is_new] = entries_[copy.partition()].try_emplace(copy.index());
  auto& merged = known->second;
  auto place = [&] {
    return "entry " + std::to_string(copy.index()) + " of partition " + std::to_string(copy.partition());
  };
  if (!is_new) {
    const auto& payload = merged.entry.payload;
    if (merged.entry.term != copy.term() || (payload ? *payload != copy.payload() : !copy.payload().empty()))
      throw restore_error{"the backup has two different versions of " + place() +
                              ", as if a copy of a node's disk had run as well",
                          std::max(at, merged.at) - milliseconds{1}};
    merged.at = std::min(merged.at, at);
    if (merged.entry.state_hash == 0)
      merged.entry.state_hash = copy.state_hash();
    else if (copy.state_hash() != 0 && copy.state_hash() != merged.entry.state_hash)
      merged.other_hash = copy.state_hash();
    return;
  }
  merged = {{copy.index(), copy.term(), nullptr, copy.state_hash()}, at};
  if (copy.payload().empty())
    return;
  auto entry = partition::decode_entry(copy.payload());
  if (!entry)
    throw restore_error::of_request(place() + " was written by another version; restore with that one");
  check_level(entry->now.level);
  for (const auto& c : entry->commands)
    if (c.is_step && c.note)
      merged.steps.push_back(*c.note);
  merged.entry.payload = std::make_shared<const std::string>(std::move(*copy.mutable_payload()));
}

void merged_log::note_lasting(const proto::BackupEntry& copy) {
  for (auto entry = partition::decode_entry(copy.payload()).value_or(partition::log_entry{});
       const auto& c : entry.commands) {
    auto command =
        c.to.kind == entity_kind::catalogue ? codec::decode<domain::catalogue_message>(c.body) : std::nullopt;
    if (!command)
      continue;
    const auto* request = std::get_if<domain::request_erasure>(&*command);
    // The cluster's own erasures follow from a retention period or a deletion, and come again if that is restored too.
    bool is_erasure = request != nullptr && !request->by.empty();
    if (is_erasure || std::holds_alternative<domain::revoke_access>(*command) ||
        std::holds_alternative<domain::change_ticket_secrets>(*command) ||
        std::holds_alternative<domain::ban_client>(*command) || std::holds_alternative<domain::lift_ban>(*command))
      lasting_.emplace(
          copy.index(),
          lasting_command{std::string{c.body}, entry.now.level, is_erasure,
                          std::holds_alternative<domain::revoke_access>(*command) ? entry.now.wall : wall_time{}});
  }
}

std::vector<lasting_command> merged_log::lasting_after(log_index index) const {
  std::vector<lasting_command> later;
  for (const auto& [logged, command] : lasting_)
    if (logged > index)
      later.push_back(command);
  return later;
}

log_index merged_log::end_of(std::size_t partition) const {
  auto end = bases_[partition];
  for (auto at = entries_[partition].begin(); at != entries_[partition].end() && at->first == end + 1; ++at)
    ++end;
  return end;
}

/// The earliest time at which a node had executed an entry that cannot be replayed.
std::optional<wall_time> merged_log::first_loss() const {
  // What an earlier unreadable file had, a later file's position shows.
  std::set<wall_time> losses{unread_.lower_bound(read_until_), unread_.end()};
  for (std::size_t p = 0; p < bases_.size(); ++p) {
    auto end = end_of(p);
    for (auto at = entries_[p].upper_bound(end); at != entries_[p].end(); ++at)
      losses.insert(at->second.at);
    for (const auto& position : positions_)
      if (position.indexes(static_cast<int>(p)) > end)
        losses.insert(wall_time_from_ms(position.time_ms()));
  }
  return losses.empty() ? std::nullopt : std::optional{*losses.begin()};
}

void merged_log::check_complete() const {
  auto loss = first_loss();
  if (!loss)
    return;
  auto whole = std::min(based_, *loss - milliseconds{1});
  for (const auto& log : entries_)
    for (const auto& [index, e] : log)
      if (e.at < *loss)
        whole = std::max(whole, e.at);
  if (!key_error_.empty())
    throw restore_error::of_request(key_error_, whole);
  throw restore_error{
      "the log has a gap: " +
          (damage_.empty() ? "a file is missing, or the destination was unavailable for too long" : damage_.front()),
      whole};
}

bool merged_log::may_lack_erasures() const {
  auto end = std::max(catalogue_end_, catalogue_entries_.empty() ? 0 : *catalogue_entries_.rbegin());
  return has_incomplete_successor_ || last_unread_ > last_read_ || end > bases_[0] + catalogue_entries_.size();
}

std::vector<std::string> merged_log::warnings() const {
  std::vector<std::string> all;
  if (may_lack_erasures())
    all.emplace_back(
        "part of the log after the time reached is missing or cannot be read, so erased people may be back; repeat the erasures that were requested since");
  if (has_fallen_)
    all.emplace_back("a node's clock was set back, so the target time occurred twice; the first one was used");
  return all;
}

} // namespace sluice::backup
