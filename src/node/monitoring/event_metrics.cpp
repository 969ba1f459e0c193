#include "node/monitoring/event_metrics.hpp"

#include <limits>
#include <vector>

namespace sluice::node {

namespace {

std::vector<metrics::bucket> wait_buckets(const views::serving_board& board) {
  std::vector<metrics::bucket> buckets;
  std::uint64_t count = 0;
  for (std::size_t i = 0; i < board.waits().size(); ++i) {
    count += board.waits()[i];
    bool is_last = i >= board.wait_bounds.size();
    buckets.push_back({count, is_last ? std::numeric_limits<double>::infinity() : board.wait_bounds[i] / 1000.0});
  }
  return buckets;
}

} // namespace

void write_event_metrics(metrics::scrape& out, const views::event_view& event, bool is_test_cluster) {
  auto plan = event.summary();
  if (!plan || !out.events().includes(plan->definition().id, event.is_idle()))
    return;
  metrics::labels label{{"event", plan->definition().id}};
  domain::stock_counts total;
  for (const auto& block : plan->placed().blocks)
    event.with_block(block.number, [&](const views::block_view& b) {
      total.available += b.counts.available;
      total.held += b.counts.held;
      total.confirmed += b.counts.confirmed;
    });
  auto visits = event.activity_of_visits();
  event.with_board([&](const views::serving_board& board) {
    const auto& f = board.figures();
    out.gauge("sluice_event_phase",
              "phase by number: 1 scheduled 3 open 4 queueing 5 paused 6 draining 7 sold out 8 closed", f.phase, label);
    out.gauge("sluice_line_waiting_users", "people waiting", f.waiting, label);
    out.gauge("sluice_line_active_users", "users admitted whose visit has not ended", f.active, label);
    if (visits)
      out.gauge("sluice_gate_visits_in_use", "visitors who have used the site behind the gate in the last 30 s",
                std::min(visits->active, f.active), label);
    out.counter("sluice_line_admitted_total", "users admitted", f.admitted_total, label);
    out.counter("sluice_line_joined_total", "tickets given", f.last_ticket.value, label);
    out.gauge("sluice_line_admission_cap", "users per minute that the payment account's rate limit allows; 0: no limit",
              f.admission_cap, label);
    out.gauge("sluice_seats_sold", "seats and places paid for, refunds subtracted", f.sold, label);
    out.gauge("sluice_payments_unsettled", "payments, refunds and voids whose outcome the provider has not reported",
              f.charges_open, label);
    out.gauge("sluice_payments_stuck", "reservations whose outcome is unknown beyond the payment window",
              f.payments_stuck, label);
    out.gauge("sluice_checkouts_open", "buyers at the provider's or the shop's checkout", f.checkouts_open, label);
    out.counter("sluice_checkouts_total", "payments begun", f.checkouts_total, label);
    out.gauge("sluice_refunds_failed", "failed or uncertain refunds that no operator has resolved", f.refunds_failed,
              label);
    for (auto kind : domain::open_kinds) {
      if (f.open[kind].count == 0 || kind == domain::open_kind::moved) // which stays when the other date is over
        continue;
      metrics::labels of_kind{{"event", plan->definition().id}, {"kind", std::string{word_of(kind)}}};
      out.gauge("sluice_open_money_items", "refunds, invoices and disputes that are not settled", f.open[kind].count,
                of_kind);
      if (out.with_revenue())
        out.gauge("sluice_open_money_minor_units", "their sum", f.open[kind].amount, of_kind);
    }
    out.gauge("sluice_mismatches", "mismatches between state, log and payment provider", f.found.count, label);
    out.gauge("sluice_blocks_stopped", "blocks and areas that are off sale for a mismatch", f.found.stopped.size(),
              label);
    out.gauge("sluice_warm_up_failed", "1 if the last warm-up failed", f.warm.failure.empty() ? 0 : 1, label);
    if (out.with_revenue()) {
      out.gauge("sluice_revenue_minor_units", "money captured, refunds subtracted", f.shown_revenue(is_test_cluster),
                label);
      out.gauge("sluice_money_owed_minor_units", "sum of the failed and uncertain refunds", f.money_owed, label);
    }
    out.histogram("sluice_line_wait_seconds", "how long users waited before they were admitted",
                  static_cast<double>(board.wait_ms_total()) / 1000.0, wait_buckets(board), label);
  });
  out.gauge("sluice_seats_available", "seats and places free", total.available, label);
  out.gauge("sluice_seats_held", "seats and places held", total.held, label);
  out.gauge("sluice_seats_confirmed", "seats and places confirmed", total.confirmed, label);
}

} // namespace sluice::node
