#include "services/audit/archive/archive.hpp"

#include "base/core/wire/wire_format.hpp"
#include "formats/codec/fact.hpp"
#include "services/reports/booking_history.hpp"

namespace sluice::audit {

namespace {

// Behind the event: "H" → head · "B" number → booking · "I" id → number · "U" user 0x00 number · "P" block seat number
// · "R" reference 0x00 number · "F" number, of a reservation with refunds
// · "J" number index ordinal → time and fact

constexpr std::uint32_t archive_format = 1;

std::string user_key(const std::string& user) {
  return 'U' + user + '\0';
}

std::string reference_key(const std::string& id) {
  return 'R' + id + '\0';
}

std::string seat_key(block_number block, seat_index seat) {
  return storage::with_number("P", std::uint64_t{block.value} << 32 | seat);
}

std::string id_key(const reservation_id& id) {
  return 'I' + std::string{id.bytes.begin(), id.bytes.end()};
}

template <class Record>
Record archived(std::string_view bytes) {
  Record record;
  if (!wire::read(bytes, record))
    throw std::runtime_error{"the event's archive cannot be read"};
  return record;
}

bool visit_record(std::uint64_t number, std::string_view value, const archive::record_visitor& visit) {
  auto what = codec::decode_fact(value.substr(sizeof(std::uint64_t)));
  if (!what)
    throw std::runtime_error{"the event's archive cannot be read"};
  return visit(number, wall_time_from_ms(static_cast<std::int64_t>(storage::read_be<std::uint64_t>(value))), *what);
}

std::set<std::string> index_keys(const bookings::booking& b) {
  std::set<std::string> keys{user_key(b.last.user)};
  auto add_seats = [&](const std::vector<domain::priced_part>& parts) {
    for (const auto& part : parts) {
      if (part.area)
        keys.insert(seat_key(part.block, 0));
      for (const auto& seat : part.seats)
        keys.insert(seat_key(part.block, seat.seat));
    }
  };
  add_seats(b.last.parts);
  for (const auto* id : {&b.last.order_id, &b.last.ref.checkout, &b.last.ref.payment})
    keys.insert(reference_key(*id));
  for (const auto& refund : b.refunds) {
    add_seats(refund.parts);
    keys.insert({"F", reference_key(refund.provider_id)});
  }
  keys.erase(reference_key({}));
  return keys;
}

} // namespace

archive::archive(storage::shelf& shelf, indexing::event_feed feed)
    : shelf_{shelf}, prefix_{shelf_key(storage::shelf_part::archives, feed.event)},
      head_{archived<head>(shelf.get(prefix_ + 'H').value_or(""))} {
  if (head_.format != archive_format) {
    if (head_.count > 0)
      shelf_.erase(prefix_);
    head_ = {0, 0, {}, 0, 0, archive_format};
  }
  if (head_.partition != feed.partition || head_.since != feed.since)
    head_ = {head_.count, head_.version, feed.partition, feed.since, 0, archive_format};
  if (head_.last != 0) {
    feed.before.clear();
    feed.since = head_.last + 1;
  }
  auto last = feed.each([this, known = head_.version](const indexing::told_fact& f) {
    if (f.index > known && f.what)
      take(f);
  });
  head_.last = std::max(head_.last, last);
  save();
}

void archive::take(const indexing::told_fact& f) {
  constexpr std::size_t changed_max = 4'000;
  if (f.index != head_.version && changed_.all().size() + records_.size() >= changed_max)
    save(); // only between entries
  head_.version = f.index;
  if (const auto* id = bookings::reservation_in(*f.what); id != nullptr && changed_.find(*id) == nullptr)
    if (auto number = number_of(*id))
      changed_.resume(booking_at(*number));
  changed_.take(f.at, *f.what);
  if (const auto* id = reports::history_of(*f.what))
    keep_record(*id, f);
}

void archive::keep_record(const reservation_id& id, const indexing::told_fact& f) {
  auto value = storage::with_number({}, static_cast<std::uint64_t>(to_ms(f.at)));
  const auto* moved = std::get_if<domain::reservation_moved>(&*f.what);
  if (moved != nullptr && moved->parts.empty()) // below feature level 4, only earlier records have them
    value += codec::encode(changed_.find(id)->last);
  else
    value += f.bytes;
  records_.push_back({id, storage::with_number(storage::with_number({}, f.index), records_.size()), std::move(value)});
}

void archive::save() {
  storage::shelf::items batch;
  std::map<reservation_id, std::uint64_t> saved;
  for (const auto& b : changed_.all()) {
    auto known = number_of(b.last.reservation);
    auto number = storage::with_number({}, saved[b.last.reservation] = known ? *known : head_.count++);
    auto add = [&](const std::string& key, std::string value) {
      batch.emplace_back((prefix_ + key).append(number), std::move(value));
    };
    add("B", wire::write(b));
    if (!known)
      batch.emplace_back(prefix_ + id_key(b.last.reservation), number);
    for (const auto& key : index_keys(b))
      add(key, {});
  }
  for (auto& record : std::exchange(records_, {})) {
    auto known = saved.find(record.reservation);
    if (auto number = known != saved.end() ? known->second : number_of(record.reservation))
      batch.emplace_back(storage::with_number(prefix_ + 'J', *number) + record.key, std::move(record.value));
  }
  batch.emplace_back(prefix_ + 'H', wire::write(head_));
  shelf_.put(batch);
  changed_ = {};
}

bookings::booking archive::booking_at(std::uint64_t number) const {
  return archived<bookings::booking>(shelf_.get(storage::with_number(prefix_ + 'B', number)).value());
}

std::optional<std::uint64_t> archive::number_of(const reservation_id& id) const {
  auto bytes = shelf_.get(prefix_ + id_key(id));
  return bytes ? std::optional{storage::read_be<std::uint64_t>(*bytes)} : std::nullopt;
}

archive::numbers archive::listed_under(const std::string& key) const {
  numbers found;
  shelf_.scan(prefix_ + key, {}, [&](std::string_view number, auto) {
    if (number.size() == sizeof(std::uint64_t)) // not so for a name with 0x00 in it, which no user has
      found.insert(storage::read_be<std::uint64_t>(number));
    return true;
  });
  return found;
}

archive::numbers archive::of_user(const std::string& user) const {
  return listed_under(user_key(user));
}

archive::numbers archive::of_reference(const std::string& id) const {
  return listed_under(reference_key(id));
}

archive::numbers archive::with_refunds() const {
  return listed_under("F");
}

archive::numbers archive::of_seat(block_number block, seat_index seat) const {
  return listed_under(seat_key(block, seat));
}

void archive::each(std::uint64_t first, const std::optional<numbers>& among, const visitor& visit) const {
  if (!among)
    return shelf_.scan(prefix_ + 'B', storage::with_number({}, first), [&](auto number, auto bytes) {
      return visit(storage::read_be<std::uint64_t>(number), archived<bookings::booking>(bytes));
    });
  for (auto next = among->lower_bound(first); next != among->end(); ++next)
    if (!visit(*next, booking_at(*next)))
      return;
}

void archive::each_record(std::uint64_t first, const record_visitor& visit) const {
  shelf_.scan(prefix_ + 'J', storage::with_number({}, first), [&](std::string_view key, std::string_view value) {
    return visit_record(storage::read_be<std::uint64_t>(key), value, visit);
  });
}

void archive::each_record_of(std::uint64_t number, const record_visitor& visit) const {
  shelf_.scan(storage::with_number(prefix_ + 'J', number), {},
              [&](std::string_view, std::string_view value) { return visit_record(number, value, visit); });
}

void archive::each_place(block_number block, seat_index seat, std::uint64_t first, const place_visitor& visit) const {
  auto from = storage::with_number(seat_key(block, seat), first).substr(1);
  shelf_.scan(prefix_ + 'P', from, [&](std::string_view key, std::string_view) {
    return visit({storage::read_be<std::uint32_t>(key)},
                 storage::read_be<seat_index>(key.substr(sizeof(std::uint32_t))),
                 storage::read_be<std::uint64_t>(key.substr(sizeof(std::uint64_t))));
  });
}

} // namespace sluice::audit
