#include "sluice-bench/scenarios/onsale_report.hpp"

#include "sluice-bench/scenarios/onsale_requests.hpp"

#include <map>

namespace sluice::bench::onsale {

namespace {

histogram times_of(const ledger& book, measure m) {
  histogram all;
  for (const auto& client : book.clients.all())
    all.merge(client.times[static_cast<std::size_t>(m)]);
  return all;
}

void report_times(report& out, const ledger& book) {
  for (std::size_t m = 0; m < measure_count; ++m)
    if (auto all = times_of(book, static_cast<measure>(m)); all.count() > 0)
      out.add(std::string{name_of(static_cast<measure>(m))}, all);
}

void report_turns(report& out, const ledger& book) {
  out.add("lateTurns", static_cast<double>(times_of(book, measure::late_turn).count()), "");
  out.add("expired", static_cast<double>(book.run().expired), "");
}

void report_edges(report& out, const ledger& book) {
  auto add = [&](const std::string& name, std::uint64_t client_record::*counter) {
    std::uint64_t sum = 0;
    for (const auto& client : book.clients.all())
      sum += client.*counter;
    out.add(name, static_cast<double>(sum), "");
  };
  add("cacheHitsLeftOut", &client_record::cache_hits);
  add("cacheMisses", &client_record::cache_misses);
  add("poolWaits", &client_record::pool_waits);
}

void report_sample(report& out, const request_counts& counts) {
  std::string requests;
  for (std::size_t m = 0; m < counts.size(); ++m)
    if (counts[m] > 0)
      requests.append(requests.empty() ? "" : ", ")
          .append(name_of(static_cast<measure>(m)))
          .append(" ")
          .append(std::to_string(counts[m]));
  out.add("farBackRequests", requests);
  out.add("farBackPollSeconds", "progress " + std::to_string(progress_every.count()) + ", availability " +
                                    std::to_string(availability_every.count()));
}

void report_incidents(report& out, const ledger& book) {
  std::map<std::pair<bool, std::string>, std::uint64_t> all;
  for (const auto& client : book.clients.all())
    for (const auto& tally : client.incidents)
      if (tally.count > 0)
        all[{tally.is_error, std::string{tally.what.view()}}] += tally.count;
  std::uint64_t errors = 0;
  for (const auto& [kind, count] : all) {
    const auto& [is_error, what] = kind;
    out.add((is_error ? "error in " : "tolerated in ") + what, static_cast<double>(count), "");
    errors += is_error ? count : 0;
  }
  out.add("errors", static_cast<double>(errors), "");
  if (errors > 0)
    out.set_failed(std::to_string(errors) + " errors other than 429 or 503 with Retry-After");
}

} // namespace

void report_crowd(report& out, const ledger& book, bool has_cdn) {
  report_times(out, book);
  report_turns(out, book);
  if (has_cdn)
    report_edges(out, book);
  if (book.run().has_sample)
    report_sample(out, book.run().sample);
  report_incidents(out, book);
}

} // namespace sluice::bench::onsale
