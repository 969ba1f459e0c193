#include "services/control/recovery/salvage.hpp"

#include "actors/partition.hpp"
#include "base/storage/rejoin.hpp"

#include <algorithm>
#include <sstream>

namespace sluice::control {

namespace {

constexpr std::size_t copied_at_once = 256;

std::string loss_fact(partition_id partition) {
  return "loss-" + std::to_string(partition.value);
}

/// Whether `read` meets no damage.
bool is_readable(const auto& read) {
  try {
    read();
    return true;
  } catch (const storage::damaged_store&) {
    return false;
  }
}

/// The size of a damaged block is unknown, so this skips ever further until it can read again.
void copy_feed(const storage::checkpoint_image& image, storage::log_store& to, partition_id partition) {
  std::vector<storage::feed_write> feed;
  log_index after = 0;
  log_index skip = 1;
  auto take = [&](log_index index, std::string_view record) {
    feed.push_back({index, std::string{record}});
    if (feed.size() == copied_at_once)
      to.put_feed(partition, std::exchange(feed, {}));
    after = index;
    skip = 1;
    return true;
  };
  for (; !is_readable([&] { image.scan_feed(after, take); }); skip *= 2)
    after += skip;
  to.put_feed(partition, feed);
}

void copy_checkpoint(const storage::checkpoint_image& image, storage::log_store& to, partition_id partition,
                     std::uint64_t number, bool with_feed) {
  std::vector<storage::piece_write> pieces;
  image.scan_pieces(nullptr, [&](const entity_ref& of, std::uint32_t piece, std::string_view bytes) {
    pieces.push_back({of, piece, std::string{bytes}});
    if (pieces.size() == copied_at_once)
      to.put_pieces(partition, number, std::exchange(pieces, {}));
    return true;
  });
  to.put_pieces(partition, number, pieces);
  if (with_feed)
    copy_feed(image, to, partition);
  to.flush();
}

} // namespace

void store_loss(storage::log_store& store, partition_id partition, const replica_loss& loss) {
  bool is_none = loss.term == 0 && loss.index == 0 && !loss.is_doubtful;
  if (!is_none || store.get_fact(loss_fact(partition)))
    store.put_fact(loss_fact(partition),
                   std::to_string(loss.term) + ' ' + std::to_string(loss.index) + (loss.is_doubtful ? " 1" : " 0"));
}

replica_loss stored_loss(storage::log_store& store, partition_id partition) {
  replica_loss loss;
  std::istringstream{store.get_fact(loss_fact(partition)).value_or("")} >> loss.term >> loss.index >> loss.is_doubtful;
  return loss;
}

void remember_lost_log(storage::log_store& store, partition_id partition,
                       const std::optional<storage::vote_record>& vote, log_index durable) {
  auto loss = stored_loss(store, partition);
  loss.term = std::max(loss.term, vote && durable > 0 ? vote->term : 0);
  loss.index = std::max(loss.index, durable);
  store_loss(store, partition, loss);
}

void copy_replica(storage::log_store& from, storage::log_store& to, partition_id partition, bool with_feed) {
  auto source = from.recover(partition);
  auto own = to.recover(partition);
  auto batch = storage::forget_everything(partition, own);
  if (source.checkpoint) {
    batch = {};
    batch.partition = partition;
    batch.checkpoint_attempt = own.attempts + 1;
    to.write({batch});
    batch.install = {*source.checkpoint};
    batch.install->checkpoint.number = *std::exchange(batch.checkpoint_attempt, std::nullopt);
    copy_checkpoint(*from.pin(partition, source.checkpoint->number), to, partition, batch.install->checkpoint.number,
                    with_feed);
  }
  batch.vote =
      storage::vote_record{std::max(own.vote ? own.vote->term : 0, source.vote ? source.vote->term : 0), {}, false};
  batch.append = std::move(source.log);
  to.write({batch});
}

// ---- checking --------------------------------------------------------------------------------------------------------

checked_store::checked_store(const std::filesystem::path& folder) {
  if (is_readable([&] {
        store_ =
            std::make_unique<storage::rocks_store>(storage::rocks_settings{.folder = folder, .is_read_only = true});
      }))
    lost_ = store_->lost();
  else
    lost_ = {true, true, true};
  read_facts(folder);
  if (!facts_.contains("partitions"))
    return;
  replicas_.resize(std::stoul(facts_.at("partitions")));
  storage::durable_mark marks{folder / "durable"};
  auto sole = facts_.contains(sole_voter_fact) ? facts_.at(sole_voter_fact) : "";
  sole.resize(replicas_.size());
  for (partition_id p{0}; auto& r : replicas_) {
    r = {.durable = marks.of(p), .is_shared = has_peers() && sole[p.value] != '1'};
    if (store_)
      is_readable([&] { check_replica(p, r); });
    ++p.value;
  }
}

void checked_store::read_facts(const std::filesystem::path& folder) {
  if (store_ && !is_readable([&] { facts_ = store_->facts(); }))
    lost_.has_lost_meta = true;
  if (!lost_.has_gaps && !lost_.has_lost_meta)
    return;
  auto saved = damage_files{folder}.saved_facts();
  auto starts_in = [](const fact_map& facts) { return facts.contains("starts") ? std::stoull(facts.at("starts")) : 0; };
  if (starts_in(saved) >= starts_in(facts_)) // version 1.1 does not keep the copy up to date
    facts_.swap(saved);
  facts_.merge(saved);
  // Other nodes drop the messages of earlier processes, so the number of starts must never decrease.
  constexpr std::uint64_t starts_lost_at_most = 1'000;
  if (auto starts = facts_.find("starts"); starts != facts_.end())
    starts->second = std::to_string(std::stoull(starts->second) + starts_lost_at_most);
}

void checked_store::check_replica(partition_id partition, replica& out) {
  auto found = store_->recover(partition);
  out.vote = found.vote;
  auto voters = actors::members_of(actors::start_from(found, {}, false).consensus).voters;
  if (!found.damage && !lost_.has_lost_end) // a shortened log can end before the other voters were added
    out.is_shared = has_peers() && (voters.size() != 1 || facts_["node"] != std::to_string(voters.begin()->value) ||
                                    (found.vote && found.vote->rejoining));
  if (store_->has_lost_checkpoint(partition))
    return;
  auto image = found.checkpoint ? store_->pin(partition, found.checkpoint->number) : nullptr;
  if (image)
    image->scan_pieces(nullptr, [](const auto&, auto, auto) { return true; });
  out.has_state = true;
  out.has_log = !found.damage && !lost_.has_lost_end;
  if (image)
    image->scan_feed(0, [](auto, auto) { return true; });
  out.has_feed = true;
}

bool checked_store::is_whole() const {
  return !lost_.has_gaps && !lost_.has_lost_meta && std::ranges::all_of(replicas_, &replica::is_intact);
}

std::vector<std::uint32_t> checked_store::irreparable() const {
  std::vector<std::uint32_t> partitions;
  for (std::uint32_t p = 0; p < replicas_.size(); ++p)
    if (!replicas_[p].is_shared && !replicas_[p].is_intact())
      partitions.push_back(p);
  return partitions;
}

// ---- copying ---------------------------------------------------------------------------------------------------------

void checked_store::copy_to(storage::rocks_store& to, purpose why) {
  for (const auto& [name, value] : facts_)
    to.put_fact(name, value);
  for (partition_id p{0}; p.value < replicas_.size(); ++p.value) {
    const auto& r = replicas_[p.value];
    bool can_rejoin = why == purpose::repair && r.is_shared;
    // A skipped record may have replaced entries of an earlier leader, which would come back.
    bool is_doubtful = r.has_state && (!r.has_feed || lost_.has_lost_end || (r.is_shared && lost_.has_gaps));
    bool is_kept = r.has_state && !(can_rejoin && is_doubtful);
    bool keeps_vote = !can_rejoin || (is_kept && r.has_log && !lost_.has_lost_meta);
    if (!is_kept || !r.has_log)
      remember_lost_log(to, p, r.vote, r.durable);
    if (auto loss = stored_loss(to, p); is_kept && is_doubtful)
      store_loss(to, p, {loss.term, loss.index, true});
    storage::log_batch rest;
    rest.partition = p;
    rest.vote = r.vote;
    if (auto found = is_kept ? store_->recover(p) : storage::recovered{}; found.last_index() > 0) {
      copy_replica(*store_, to, p, true);
      rest.sightings = found.sightings;
    }
    if (!keeps_vote) {
      rest.vote = r.vote.value_or(storage::vote_record{});
      rest.vote->rejoining = true;
    }
    to.write({rest});
  }
}

bool checked_store::copy_derived_data(storage::rocks_store& to) {
  storage::shelf::items some;
  auto take = [&](std::string_view key, std::string_view value) {
    some.emplace_back(key, value);
    if (some.size() == copied_at_once)
      to.put(std::exchange(some, {}));
    return true;
  };
  bool is_intact = store_ && !lost_.has_lost_flush && is_readable([&] { store_->scan({}, {}, take); });
  if (is_intact)
    to.put(some);
  else
    to.erase({});
  to.flush();
  return is_intact;
}

} // namespace sluice::control
