#include "services/delivery/feed_reader.hpp"

#include "base/core/time/wall_clock.hpp"
#include "services/delivery/feed_lines.hpp"

#include <algorithm>
#include <mutex>

namespace sluice::delivery {

namespace {

constexpr std::size_t readings_max = 1'000;
constexpr std::uint32_t round_bytes_max = 4 * 1024 * 1024; // of all pages of one round
constexpr std::uint32_t page_bytes_max = 512 * 1024;

error without_leader() {
  return {errc::node_not_ready, "a partition's leader does not answer; try again, and see `sluicectl cluster status`"};
}

std::optional<wall_time> oldest_in(const feed::pages& pages) {
  std::optional<wall_time> oldest;
  for (const auto& [partition, p] : pages)
    if (!p.records.empty())
      oldest = std::min(oldest.value_or(wall_time::max()), p.records.front().at);
  return oldest;
}

} // namespace

void feed_reader::stop() {
  listener_.stop();
  reader_.stop();
}

std::vector<feed::page_request> feed_reader::requests_after(const feed_offset& offset) const {
  std::vector<feed::page_request> all;
  for (std::uint32_t p = 0; p < partitions(); ++p)
    all.push_back({{p}, position_in(offset, {p}), 0});
  return all;
}

void feed_reader::gather(const std::vector<feed::page_request>& wanted, std::function<void(const feed::pages&)> done) {
  std::vector<std::pair<partition_id, rpc::calls::feed_page>> requests;
  requests.reserve(wanted.size());
  for (const auto& one : wanted)
    requests.emplace_back(one.partition, rpc::calls::feed_page{{one}});
  parts_.asked->gather(requests, [this, wanted, done = std::move(done)](auto answers) {
    feed::pages pages;
    for (std::size_t i = 0; i < answers.size(); ++i)
      if (answers[i])
        pages.emplace(wanted[i].partition, std::move(answers[i]->record));
    reader_.run([done, pages = std::move(pages)] { done(pages); }, SIZE_MAX); // bounded by the calls that wait for it
  });
}

void feed_reader::read(feed_request request, std::function<void(result<feed_batch>)> done) {
  constexpr std::size_t usual_fact_bytes = 48;
  auto bytes = static_cast<std::uint32_t>(request.limit * usual_fact_bytes);
  auto r = std::make_shared<reading>(reading{std::move(request), std::move(done), clock::now(), bytes});
  if (++readings_ > readings_max)
    return finish(r, error{errc::overloaded, "too many clients read the feed at this node"});
  begin_round(r);
}

void feed_reader::finish(const reading_ptr& r, result<feed_batch> outcome) {
  --readings_;
  r->done(std::move(outcome));
}

void feed_reader::begin_round(const reading_ptr& r) {
  r->changes = listener_.changes();
  r->page_bytes = std::min({r->page_bytes, page_bytes_max, round_bytes_max / partitions()});
  auto wanted = requests_after(r->request.after);
  for (auto& one : wanted)
    one.bytes_max = r->request.mine(one.partition) ? r->page_bytes : 0;
  gather(wanted, [this, r](const feed::pages& pages) { end_round(r, pages); });
}

/// A tenth later than new readers cease to get them, so that one who began at the oldest fact can go on.
bool feed_reader::has_expired(const feed::pages& pages) const {
  auto oldest = oldest_in(pages);
  return parts_.retention.count() > 0 && oldest && wall_now() - *oldest > milliseconds{parts_.retention} * 11 / 10;
}

void feed_reader::end_round(const reading_ptr& r, const feed::pages& pages) {
  if (!r->request.is_kept && has_expired(pages))
    return finish(r,
                  error{errc::offset_gone,
                        "the records after this offset are older than --feed-retention: read again with from=start"});
  feed_batch batch;
  batch.offset = r->request.after;
  feed_lines lines{*parts_.models, r->request, batch, parts_.public_url};
  batch.has_more = feed::merge(pages, batch.offset, r->request.mine, [&](const auto& f) { return lines.take(f); });
  for (std::uint32_t p = 0; p < partitions(); ++p)
    if (!pages.contains({p}))
      batch.missing.push_back({p});
  // Even a reader who does not wait gets a second for passing what its filters leave out.
  auto now = clock::now();
  bool is_at_work = batch.has_more || lines.awaits_names() || pages.empty();
  auto until = r->began + std::max(r->request.wait, milliseconds{is_at_work ? 1'000 : 0});
  if (!batch.lines.empty() || now >= until) {
    batch.has_more = is_at_work;
    return pages.empty() ? finish(r, without_leader()) : finish(r, std::move(batch));
  }
  r->request.after = std::move(batch.offset);
  if (batch.has_more) {
    r->page_bytes *= 4;
    return begin_round(r);
  }
  // A leader that returns, or an event's name that arrives, sends no notification.
  auto retry_at = now + milliseconds{is_at_work || !batch.missing.empty() ? 100 : 2'000};
  listener_.await(r->changes, std::min(until, retry_at), [this, r] {
    reader_.run([this, r] { begin_round(r); }, SIZE_MAX); // bounded by readings_max
  });
}

void feed_reader::find(const feed::fact_id& id, std::function<void(result<feed_line>)> done) {
  error unknown{errc::not_found, "the feed has no record with this id"};
  if (id.partition.value >= partitions())
    return done(unknown);
  feed::page_request within{id.partition, {id.index, 1, id.at}, 0};
  gather({within}, [this, id, unknown, done = std::move(done)](const feed::pages& pages) {
    feed_request any;
    any.with_offsets = false;
    feed_batch batch;
    feed_lines lines{*parts_.models, any, batch, parts_.public_url};
    for (const auto& [partition, p] : pages)
      for (const auto& record : p.records)
        feed::visit_one(record, id, [&](const auto& f) { lines.take(f); });
    if (batch.lines.empty())
      return done(pages.empty() || lines.awaits_names() ? without_leader() : unknown);
    done(std::move(batch.lines.front()));
  });
}

void feed_reader::locate(wall_time until, std::function<void(result<feed_offset>)> done) {
  if (wall_time oldest = wall_now() - parts_.retention; parts_.retention.count() > 0 && until < oldest) {
    if (until > wall_time{})
      return done(error{errc::offset_gone, "the records of that time are older than --feed-retention: use from=start"});
    until = oldest;
  }
  if (until <= wall_time{})
    return done(feed_offset{});
  auto wanted = requests_after({});
  for (auto& one : wanted)
    one.after.at = until;
  gather(wanted, [this, done = std::move(done)](const feed::pages& pages) {
    if (pages.size() < partitions())
      return done(without_leader());
    feed_offset found;
    for (const auto& [partition, p] : pages)
      if (p.after.index != 0)
        found[partition] = p.after;
    done(std::move(found));
  });
}

void feed_reader::lags(std::vector<feed_offset> offsets, std::function<void(std::vector<milliseconds>)> done) {
  if (offsets.empty())
    return done({});
  auto found = std::make_shared<std::vector<milliseconds>>(offsets.size());
  auto open = std::make_shared<std::size_t>(offsets.size()); // both on the reader's thread only
  auto at_last = std::make_shared<decltype(done)>(std::move(done));
  for (std::size_t i = 0; i < offsets.size(); ++i)
    gather(requests_after(offsets[i]), [i, found, open, at_last](const feed::pages& pages) {
      if (auto oldest = oldest_in(pages))
        (*found)[i] = std::max(wall_now() - *oldest, milliseconds{1});
      if (--*open == 0)
        (*at_last)(std::move(*found));
    });
}

} // namespace sluice::delivery
