#include "services/reconciliation/restore_guard.hpp"

#include "domain/model/payment/restores.hpp"

namespace sluice::reconciliation {

namespace {

/// What the sale waits for; it may be nothing.
domain::mismatches waits_of(const sale_status& sale, restore_loss loss, wall_time now) {
  const auto& d = sale.placed->definition;
  bool is_external = d.pays_externally();
  bool has_provider = !is_external && (domain::takes_money(d) || sale.has_revenue);
  if (loss.has_unlisted && (is_external || has_provider)) {
    auto found = domain::stop_for_restore(*sale.placed, has_provider, is_external);
    found.first = unlisted_payments(*sale.placed).detail; // every later comparison finds it in the event's records
    return found;
  }
  // An event that is over sells nothing, but can still be refunded. It waits only for what needs no operator.
  bool is_over = sale.is_over(now);
  auto found = domain::stop_for_restore(*sale.placed, has_provider, is_external && !is_over);
  found.awaits_operator = sale.awaits_operator || (!loss.is_brief && d.sells() && !is_over && !is_external);
  found.books_lost_sales = loss.is_brief && found.awaits_list && !found.awaits_operator;
  return found;
}

} // namespace

restore_guard::restore_guard(const instant& now, const restore_begun& restore) {
  for (const auto& sale : restore.sales) {
    stop s{sale.placed->definition.id, waits_of(sale, restore.loss, now.wall), {}};
    if (!s.found.is_waiting())
      continue;
    if (s.found.awaits_operator)
      s.reason = "nothing is sold until an operator has repeated the changes made since the backup";
    else if (restore.loss.has_unlisted)
      s.reason = s.found.first;
    else if (s.found.awaits_orders)
      s.reason = "nothing is sold until the shop has sent its orders again";
    stops_.emplace(sale.placed->number, std::move(s));
  }
}

bool restore_guard::advance(host_time now, outputs& out) {
  constexpr std::size_t in_flight_max = 16;
  for (auto next = stops_.begin(); next != stops_.end() && in_flight_ < in_flight_max; ++next)
    if (auto& s = next->second; !s.is_sent && now >= s.retry_at) {
      s.is_sent = true;
      ++in_flight_;
      out.emplace_back(event_call{{caller::kind::restore, next->first}, domain::note_mismatches{s.found}});
    }
  if (is_stopping())
    return false;
  deadline_ = deadline_.value_or(now + comparison_wait);
  return uncompared_.empty() || now >= *deadline_;
}

bool restore_guard::take(host_time now, const replied& in, outputs& out) {
  constexpr milliseconds retry_delay{500};
  auto known = stops_.find(in.to.event);
  if (known == stops_.end())
    return false;
  --in_flight_;
  auto& s = known->second;
  const auto* refused = std::get_if<domain::refusal>(&in.reply);
  if (refused != nullptr && refused->why != errc::event_unknown) {
    out.emplace_back(log_line{false, "sale.stop-failed event=" + s.id + ": " + refused->detail +
                                         "; the node retries, and is not ready until then"});
    s.is_sent = false;
    s.retry_at = now + retry_delay;
    return false;
  }
  if (refused == nullptr && !s.reason.empty())
    out.emplace_back(
        log_line{true, "sale.stopped event=" + s.id + ": " + s.reason + "; see `sluicectl reconcile " + s.id + "`"});
  bool awaits_list = refused == nullptr && s.found.awaits_list;
  if (awaits_list)
    uncompared_.insert(in.to.event);
  stops_.erase(known);
  return awaits_list;
}

} // namespace sluice::reconciliation
