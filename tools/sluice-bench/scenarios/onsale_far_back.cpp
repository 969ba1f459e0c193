#include "sluice-bench/scenarios/onsale_far_back.hpp"

#include "base/core/hash/sha256.hpp"
#include "base/json/times.hpp"

#include <algorithm>
#include <stdexcept>

#include <zlib.h>

namespace sluice::bench::onsale {

namespace {

constexpr std::chrono::seconds stale_after{5};
constexpr std::chrono::seconds refresh_retry_after{60};
constexpr std::uint64_t reads_per_ms = 10;
constexpr std::size_t recent_documents = 32; // each node builds its own

std::string gunzip(std::string packed) {
  std::string text(std::size_t{64} * 1024, '\0');
  z_stream z{};
  z.next_in = reinterpret_cast<Bytef*>(packed.data());
  z.avail_in = static_cast<uInt>(packed.size());
  z.next_out = reinterpret_cast<Bytef*>(text.data());
  z.avail_out = static_cast<uInt>(text.size());
  bool is_whole = inflateInit2(&z, MAX_WBITS + 16) == Z_OK && inflate(&z, Z_FINISH) == Z_STREAM_END;
  text.resize(z.total_out);
  inflateEnd(&z);
  if (!is_whole)
    throw std::runtime_error{"the queue's progress is not gzip, or has more than 64 kB"};
  return text;
}

queue_progress parse_progress(std::string_view json) {
  queue_progress news;
  news.version = number_field(json, "version").value_or(0);
  news.waiting = number_field(json, "waitingUsers").value_or(0);
  news.as_of = time_field(json, "asOf");
  news.has_message = !text_field(json, "message").empty();
  constexpr std::string_view opening = R"({"ticketNumber")";
  for (auto at = json.find(opening); at != std::string_view::npos; at = json.find(opening, at + 1)) {
    auto marker = json.substr(at);
    news.markers.push_back(
        {number_field(marker, "ticketNumber").value_or(0), number_field(marker, "usersAhead").value_or(0)});
  }
  news.seed = text_field(json, "seed");
  news.last_entrant = number_field(json, "lastEntrant").value_or(0);
  for (auto at = json.find(R"({"lot")"); at != std::string_view::npos; at = json.find(R"({"lot")", at + 1))
    news.lots.push_back(
        {number_field(json.substr(at), "lot").value_or(0), number_field(json.substr(at), "ticketNumber").value_or(0)});
  return news;
}

} // namespace

time_point time_field(std::string_view json, std::string_view name) {
  auto at = json::time_from(text_field(json, name), "UTC");
  if (!at)
    throw std::runtime_error{"a node's answer lacks the time " + std::string{name}};
  return clock::now() + (at->time_since_epoch() - std::chrono::system_clock::now().time_since_epoch());
}

const queue_progress& progress_reader::read(const answer& a) {
  for (const auto& [body, news] : recent_)
    if (body == a.body)
      return news;
  if (recent_.size() == recent_documents)
    recent_.pop_back();
  std::string body{a.body};
  return recent_.emplace_front(body, parse_progress(header_field(a, "Content-Encoding").empty() ? body : gunzip(body)))
      .second;
}

std::optional<far_back> far_back::of(std::string_view entry, time_point now) {
  auto refresh_after = number_field(entry, "refreshAfterMs");
  if (!refresh_after)
    return std::nullopt;
  far_back far;
  far.waiting_ = number_field(entry, "waitingUsers").value_or(0);
  far.delay_max_ms_ = number_field(entry, "delayMaxMs").value_or(0);
  far.has_lot_ = entry.find(R"("inDraw":true)") != std::string_view::npos;
  far.known_at_ = now;
  far.refresh_after_ = std::chrono::milliseconds{*refresh_after};
  far.refresh_at_ = now + far.refresh_after_;
  return far;
}

nanoseconds far_back::delay(std::uint64_t position) const {
  auto scaled_ms = delay_max_ms_ * position / std::max({waiting_, position, std::uint64_t{1}});
  return std::chrono::milliseconds{std::min(position / reads_per_ms, scaled_ms)};
}

bool far_back::begins_read(time_point now, bool is_hidden) {
  if (now >= refresh_at_ && is_hidden && is_refresh_optional_)
    refresh_at_ = now + refresh_after_;
  if (now < refresh_at_)
    return now >= ends_at_;
  known_at_ = now;
  refresh_at_ = now + refresh_retry_after;
  return true;
}

void far_back::check_age(const queue_place& place, time_point now) {
  if (now - known_at_ <= stale_after + delay(place.position))
    return;
  refresh_at_ = now;
  is_refresh_optional_ = false;
}

std::pair<std::uint64_t, std::uint64_t> far_back::numbers(const queue_place& place, const queue_progress& news) const {
  if (!lot_ || news.lots.empty() || place.queue_number > news.last_entrant)
    return {place.queue_number, place.queue_number};
  auto bound = std::ranges::lower_bound(news.lots, *lot_, {}, &queue_progress::lot_bound::lot);
  return {bound == news.lots.begin() ? 1 : (bound - 1)->queue_number + 1, bound->queue_number};
}

void far_back::advance(queue_place& place, const queue_progress& news, time_point now) {
  if (news.version >= place.version) {
    known_at_ = std::max(known_at_, news.as_of);
    is_refresh_optional_ = true;
    if (has_lot_ && !lot_ && !news.seed.empty()) {
      auto lot = sha256(news.seed + ':' + std::to_string(place.queue_number));
      lot_ = std::uint32_t{lot[0]} << 24U | std::uint32_t{lot[1]} << 16U | std::uint32_t{lot[2]} << 8U | lot[3];
    }
    const auto& markers = news.markers;
    auto own = numbers(place, news);
    auto after = std::partition_point(markers.begin(), markers.end(),
                                      [&](const auto& m) { return m.queue_number < own.second; });
    if (after == markers.end() || own.first <= markers.front().queue_number) {
      auto likely = news.waiting == 0
                        ? place.position
                        : std::min(place.position, markers.empty() ? news.waiting : markers.front().users_ahead);
      if (lot_ && place.is_in_draw)
        likely = 1 + (*lot_ * news.waiting >> 32U);
      ends_at_ = std::min(ends_at_, now + delay(likely));
    } else if (place.is_in_draw && news.seed.empty()) {
      place.position = news.waiting;
    } else {
      place.is_in_draw = false;
      auto before = after - 1;
      auto ahead = std::min(before->users_ahead + own.second - before->queue_number, after->users_ahead);
      place.position = std::min(place.position, ahead + 1);
    }
    place.version = news.version;
    waiting_ = news.waiting;
  }
  check_age(place, now);
}

} // namespace sluice::bench::onsale
