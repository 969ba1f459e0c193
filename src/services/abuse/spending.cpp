#include "services/abuse/spending.hpp"

#include "base/crypto/crypto.hpp"

#include <algorithm>
#include <new>
#include <numeric>
#include <utility>

namespace sluice::abuse {

namespace {

using ns = std::int64_t;
constexpr ns second = 1'000'000'000;

/// What was spent is a time that runs out: each call adds its share of the period.
class bucket {
public:
  bucket(const spending::terms& t, ns free_at, ns now)
      : full_{t.seconds * second}, each_{std::max<ns>(full_ / t.most, 1)}, used_{std::clamp<ns>(free_at - now, 0,
                                                                                                full_)} {}

  bool fits() const { return used_ + each_ <= full_; }

  /// Until one more fits than now.
  ns wait() const { return used_ == 0 ? 0 : (ns{left()} + 1) * each_ - (full_ - used_); }

  std::uint32_t left() const { return static_cast<std::uint32_t>((full_ - used_) / each_); }

  std::uint32_t spent() const { return static_cast<std::uint32_t>((used_ + each_ - 1) / each_); }

  void add(std::uint32_t calls) { used_ = std::min(full_, used_ + each_ * calls); }

  void give_back() { used_ = std::max<ns>(used_ - each_, 0); }

  ns free_at(ns now) const { return used_ == 0 ? 0 : now + used_; }

private:
  ns full_;
  ns each_;
  ns used_;
};

/// Counts by tenths of time, of which ten are never shorter than the window.
template <std::size_t Slots>
class window {
public:
  using counts = std::array<std::uint32_t, Slots>;

  window(const spending::terms& t, ns free_at, ns now, counts& c)
      : length_{t.seconds * second / ns{Slots - 1} + 1}, slot_{now / length_}, now_{now}, most_{t.most}, counts_{c} {
    auto last = free_at / length_ - ns{Slots};
    if (free_at <= now)
      c.fill(0);
    else
      for (auto passed = last + 1; passed <= slot_; ++passed)
        c[place(passed)] = 0;
  }

  bool fits() const { return spent() < most_; }

  std::uint32_t spent() const { return std::accumulate(counts_.begin(), counts_.end(), std::uint32_t{0}); }

  std::uint32_t left() const { return most_ - std::min(most_, spent()); }

  /// Likewise: until the oldest calls are out of sight.
  ns wait() const {
    auto stay = spent();
    if (stay == 0)
      return 0;
    auto enough = std::min(stay, most_) - 1;
    for (auto oldest = slot_ - ns{Slots - 1}; oldest <= slot_; ++oldest) {
      stay -= counts_[place(oldest)];
      if (stay <= enough)
        return (oldest + ns{Slots}) * length_ - now_;
    }
    return 0;
  }

  void add(std::uint32_t calls) { counts_[place(slot_)] += std::min(calls, most_); }

  /// From the newest calls.
  void give_back() {
    for (auto newest = slot_; newest > slot_ - ns{Slots}; --newest)
      if (auto& count = counts_[place(newest)]; count > 0) {
        --count;
        return;
      }
  }

  ns free_at() const { return spent() == 0 ? 0 : (slot_ + ns{Slots}) * length_; }

private:
  static std::size_t place(ns slot) { return static_cast<std::size_t>(slot + ns{Slots}) % Slots; }

  ns length_;
  ns slot_; // the one that fills now
  ns now_;
  std::uint32_t most_;
  counts& counts_;
};

} // namespace

spending::spending(std::size_t clients)
    : corners_{std::max<std::size_t>(clients / ways, 1)}, entries_{static_cast<entry*>(
                                                              std::calloc(corners_ * ways, sizeof(entry)))} {
  if (!entries_)
    throw std::bad_alloc{};
  crypto::fill_random(&node_, sizeof(node_));
}

spending::entry* spending::find(std::uint64_t client) {
  auto* first = &entries_[corner_of(client) * ways];
  auto* found = std::find_if(first, first + ways, [client](const entry& e) { return e.client == client; });
  return found == first + ways ? nullptr : found;
}

spending::entry& spending::make(std::uint64_t client) {
  if (auto* known = find(client))
    return *known;
  auto* first = &entries_[corner_of(client) * ways];
  auto& e = *std::min_element(first, first + ways, [](const auto& a, const auto& b) { return a.free_at < b.free_at; });
  e = entry{};
  e.client = client;
  return e;
}

spending::outcome spending::look(std::uint64_t client, const terms& t, nanoseconds now, bool takes) {
  outcome o;
  bool is_news = false;
  {
    std::lock_guard lock{lock_of(corner_of(client))};
    const auto* known = takes ? nullptr : find(client);
    auto seen = known ? *known : entry{}; // asking changes nothing
    auto& e = takes ? make(client) : seen;
    auto use = [&](auto&& book, auto free_at) {
      o.fits = book.fits();
      if (o.fits && takes) {
        e.untold = std::min(book.spent(), e.untold) + 1;
        book.add(1);
        is_news = !e.is_listed && book.spent() > t.most / 2;
        e.is_listed = e.is_listed || is_news;
      }
      o.left = book.left();
      o.wait = nanoseconds{book.wait()};
      e.free_at = free_at(book);
    };
    if (t.method == domain::limit_method::bucket)
      use(bucket{t, e.free_at, now.count()}, [&](const auto& b) { return b.free_at(now.count()); });
    else
      use(window<slots>{t, e.free_at, now.count(), e.counts}, [](const auto& w) { return w.free_at(); });
  }
  if (is_news) {
    std::lock_guard lock{listed_lock_};
    listed_.push_back({client, t});
  }
  return o;
}

std::vector<spending::spent> spending::news(std::size_t most, nanoseconds now) {
  std::vector<listed> above;
  {
    std::lock_guard lock{listed_lock_};
    above.swap(listed_);
  }
  std::vector<spent> all;
  for (const auto& l : above) {
    std::lock_guard lock{lock_of(corner_of(l.client))};
    auto* e = find(l.client);
    if (e == nullptr)
      continue;
    e->is_listed = false;
    auto still = l.by.method == domain::limit_method::bucket
                     ? bucket{l.by, e->free_at, now.count()}.spent()
                     : window<slots>{l.by, e->free_at, now.count(), e->counts}.spent();
    if (auto calls = std::min(std::exchange(e->untold, 0), still); calls > 0 && all.size() < most)
      all.push_back({l.client, calls, l.by});
  }
  return all;
}

void spending::give_back(std::uint64_t client, const terms& t, nanoseconds now) {
  std::lock_guard lock{lock_of(corner_of(client))};
  auto* e = find(client);
  if (e == nullptr)
    return;
  e->untold -= std::min(e->untold, 1u);
  if (t.method == domain::limit_method::bucket) {
    bucket b{t, e->free_at, now.count()};
    b.give_back();
    e->free_at = b.free_at(now.count());
  } else {
    window<slots> w{t, e->free_at, now.count(), e->counts};
    w.give_back();
    e->free_at = w.free_at();
  }
}

void spending::add(const spent& s, nanoseconds now) {
  std::lock_guard lock{lock_of(corner_of(s.client))};
  auto& e = make(s.client);
  if (s.by.method == domain::limit_method::bucket) {
    bucket b{s.by, e.free_at, now.count()};
    b.add(s.calls);
    e.free_at = b.free_at(now.count());
  } else {
    window<slots> w{s.by, e.free_at, now.count(), e.counts};
    w.add(s.calls);
    e.free_at = w.free_at();
  }
}

} // namespace sluice::abuse
