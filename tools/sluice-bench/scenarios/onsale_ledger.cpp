#include "sluice-bench/scenarios/onsale_ledger.hpp"

#include <algorithm>
#include <cerrno>
#include <iterator>
#include <system_error>

#include <sys/mman.h>

namespace sluice::bench::onsale {

std::string_view name_of(measure m) {
  constexpr std::array<std::string_view, measure_count> names{
      "page",        "icon",        "event",      "status",     "availability",     "join",
      "ticket",      "progress",    "bundle",     "stream",     "readiness",        "claim",
      "planState",   "plan",        "planStream", "holds",      "reservations",     "hold",
      "pay",         "reservation", "tickets",    "leave",      "firstPosition",    "drawnPosition",
      "frontUpdate", "backUpdate",  "farUpdate",  "notice",     "farNoticeVisible", "farNoticeHidden",
      "turn",        "lateTurn",    "reconnect",  "clientDelay"};
  return names.at(static_cast<std::size_t>(m));
}

void client_record::note(std::string_view what, bool is_error) {
  tally wanted;
  wanted.what.set(what);
  wanted.is_error = is_error;
  auto found = std::find_if(incidents.begin(), incidents.end() - 1, [&](const tally& t) {
    return t.count == 0 || (t.what.view() == wanted.what.view() && t.is_error == is_error);
  });
  if (found == incidents.end() - 1) {
    wanted.what.set("further kinds of incidents");
    wanted.is_error = true;
  }
  wanted.count = found->count + 1;
  *found = wanted;
}

void progress::note_admission(std::uint64_t version, std::int64_t now) {
  auto known = newest_admission_.load();
  while (known < version && !newest_admission_.compare_exchange_weak(known, version)) {
  }
  for (; known < std::min<std::uint64_t>(version, outdated_.size()); ++known)
    outdated_[known] = now;
}

std::int64_t progress::outdated_at(std::uint64_t version) const {
  return version < outdated_.size() ? outdated_[version].load() : 0;
}

std::shared_ptr<void> shared_pages(std::size_t bytes) {
  auto* pages = mmap(nullptr, bytes, PROT_READ | PROT_WRITE, MAP_SHARED | MAP_ANONYMOUS, -1, 0);
  if (pages == MAP_FAILED)
    throw std::system_error{errno, std::generic_category(), "cannot allocate shared memory"};
  return {pages, [bytes](void* mapped) { munmap(mapped, bytes); }};
}

std::vector<std::string> contradictions(std::span<const person_record> people, std::vector<std::string> confirmed,
                                        std::vector<std::string> guest_seats) {
  std::vector<const person_record*> queue;
  auto bought = std::move(guest_seats);
  for (const auto& p : people) {
    if (p.ticket != 0)
      queue.push_back(&p);
    for (const auto& seat : p.seats)
      if (!seat.view().empty())
        bought.emplace_back(seat.view());
  }
  std::sort(queue.begin(), queue.end(), [](const auto* a, const auto* b) { return a->ticket < b->ticket; });
  std::size_t shared_numbers = 0;
  std::size_t overtaken = 0;
  std::size_t admitted_early = 0;
  std::uint64_t previous = 0;
  std::int64_t latest_join = 0; // of those in front
  std::size_t misdrawn = 0;
  for (const auto* p : queue) {
    shared_numbers += p->ticket == previous;
    overtaken += p->join_acknowledged < latest_join;
    misdrawn += p->told != 0 && p->told != p->drawn;
    previous = p->ticket;
    latest_join = std::max(latest_join, p->join_sent);
  }
  std::sort(queue.begin(), queue.end(), [](const auto* a, const auto* b) { return a->turn() < b->turn(); });
  std::uint64_t latest_waiting = 0; // of those in front
  for (const auto* p : queue) {
    admitted_early += p->admitted_at != 0 && p->admitted_at <= latest_waiting;
    latest_waiting = std::max(latest_waiting, p->waiting_at);
  }

  std::sort(bought.begin(), bought.end());
  std::sort(confirmed.begin(), confirmed.end());
  auto sold_twice = bought.size();
  bought.erase(std::unique(bought.begin(), bought.end()), bought.end());
  sold_twice -= bought.size();
  std::vector<std::string> agreed;
  std::set_intersection(bought.begin(), bought.end(), confirmed.begin(), confirmed.end(), std::back_inserter(agreed));

  std::vector<std::string> found;
  auto add = [&](std::size_t count, const char* what) {
    if (count > 0)
      found.push_back(what + (": " + std::to_string(count)));
  };
  add(shared_numbers, "queue numbers given twice");
  add(misdrawn, "queue numbers that changed, and do not follow from a raffle's seed");
  add(overtaken, "people queued behind somebody who joined later");
  add(admitted_early, "people admitted while somebody in front was waiting");
  add(sold_twice, "seats sold twice");
  add(bought.size() - agreed.size(), "seats confirmed to a buyer but not in the cluster");
  add(confirmed.size() - agreed.size(), "seats confirmed in the cluster but to no buyer");
  return found;
}

} // namespace sluice::bench::onsale
