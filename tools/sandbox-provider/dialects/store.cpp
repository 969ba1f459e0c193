#include "sandbox-provider/dialects/store.hpp"

#include "base/crypto/crypto.hpp"
#include "sandbox-provider/dialects/record_json.hpp"

namespace sluice::sandbox::dialects {

namespace {

/// Replaces the record with the same number, or appends a new one.
template <class Record>
const Record* upsert(std::deque<Record>& all, Record record) {
  if (record.number != 0 && record.number <= all.size()) {
    auto& known = all[record.number - 1];
    known = std::move(record);
    return &known;
  }
  record.number = all.size() + 1;
  return &all.emplace_back(std::move(record));
}

} // namespace

std::string store::new_id(std::string_view id_prefix) {
  return std::string{id_prefix} + crypto::sha256_hex(salt_ + std::to_string(++ids_made_)).substr(0, 24);
}

const checkout* store::find(std::string_view id) const {
  auto found = by_id_.find(id);
  return found == by_id_.end() ? nullptr : &checkouts_[found->second - 1];
}

std::vector<const checkout*> store::with_reference(std::string_view reference) const {
  std::vector<const checkout*> found;
  for (auto [at, end] = by_reference_.equal_range(reference); at != end; ++at)
    found.push_back(&checkouts_[at->second - 1]);
  return found;
}

const stored_reply* store::reply_for(std::string_view key) const {
  auto found = replies_.find(key);
  return found == replies_.end() ? nullptr : &found->second;
}

const checkout* store::next_overdue(wall_time now) const {
  if (deadlines_.empty() || deadlines_.begin()->first > now)
    return nullptr;
  return &checkouts_[deadlines_.begin()->second - 1];
}

const checkout& store::put(checkout c) {
  auto count_before = checkouts_.size();
  const auto& stored = *upsert(checkouts_, std::move(c));
  if (checkouts_.size() > count_before)
    by_reference_.emplace(stored.reference, stored.number);
  for (const auto* id : {&stored.id, &stored.payment_id, &stored.charge_id, &stored.dispute_id})
    if (!id->empty())
      by_id_.emplace(*id, stored.number);
  for (const auto& r : stored.refunds)
    by_id_.emplace(r.id, stored.number);
  deadlines_.erase({stored.expires, stored.number});
  deadlines_.erase({stored.lapses, stored.number});
  if (stored.is_open() || stored.phase == checkout_phase::authorised)
    deadlines_.emplace(stored.is_open() ? stored.expires : stored.lapses, stored.number);
  changes_.checkouts.push_back(stored);
  return stored;
}

const event& store::put(event e) {
  const auto& stored = *upsert(events_, std::move(e));
  changes_.events.push_back(stored);
  return stored;
}

void store::put(delivery d) {
  const auto& stored = *upsert(deliveries_, std::move(d));
  if (stored.is_pending())
    pending_deliveries_.insert(stored.number);
  else
    pending_deliveries_.erase(stored.number);
  changes_.deliveries.push_back(stored);
}

void store::put(stored_reply r) {
  replies_.insert_or_assign(r.key, r);
  changes_.replies.push_back(std::move(r));
}

void store::configure(configuration wanted) {
  settings_ = std::move(wanted);
  changes_.settings = settings_;
}

std::string store::take_changes() {
  if (changes_.checkouts.empty() && changes_.events.empty() && changes_.deliveries.empty() &&
      changes_.replies.empty() && !changes_.settings)
    return {};
  std::string line;
  json::json_writer w{line};
  record_writer{w}.write(changes_);
  changes_ = {};
  return line + '\n';
}

bool store::replay(std::string_view line) {
  auto parsed = json::parse_json(line, {.values_max = line.size()});
  if (!parsed || parsed->find("checkouts") == nullptr)
    return false;
  change_set journalled;
  record_reader::read(*parsed, journalled);
  for (auto& c : journalled.checkouts)
    put(std::move(c));
  for (auto& e : journalled.events)
    put(std::move(e));
  for (auto& d : journalled.deliveries)
    put(std::move(d));
  for (auto& r : journalled.replies)
    put(std::move(r));
  if (journalled.settings)
    configure(std::move(*journalled.settings));
  changes_ = {};
  return true;
}

} // namespace sluice::sandbox::dialects
