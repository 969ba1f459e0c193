#include "sim/checkers/reconciliation_audit.hpp"

#include "sim/clients/session_finder.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/payment/restores.hpp"
#include "services/reconciliation/metadata.hpp"
#include "services/reconciliation/payment_rules.hpp"

#include <algorithm>

namespace sluice::simulation {

namespace {

bool has_dashboard_refund(const payment& p) {
  return std::ranges::any_of(p.refunds, [](const auto& r) { return r.report.number == 0; });
}

bool has_recorded(const bookings::booking& b, const payment& p) {
  auto has_record = [&b](const provider_refund& refund) {
    const auto& theirs = refund.report;
    return theirs.number == 0 || !refund.is_itemised || std::ranges::any_of(b.refunds, [&](const auto& own) {
             return own.number == theirs.number &&
                    (own.state == theirs.state || own.state == domain::refund_state::resolved);
           });
  };
  return b.dispute == p.dispute && std::ranges::all_of(p.refunds, has_record);
}

std::vector<domain::priced_part> unpriced(const std::vector<domain::wanted_part>& parts) {
  std::vector<domain::priced_part> all;
  for (const auto& part : parts) {
    all.push_back({part.block, part.area, {}, part.quantity});
    for (auto seat : part.seats)
      all.back().seats.push_back({seat});
  }
  return all;
}

} // namespace

void reconciliation_audit::begin() {
  if (!is_hosted(run_))
    return;
  host_.listen();
  host_.on_verdict = [this](event_number event, const auto& verdict) { check_verdict(event, verdict); };
  stand_in_ =
      std::exchange(provider_.on_change, [this](const reservation_id& id) { changed_at_[id] = run_.time.now(); });
  if (has_steady_clock() && dice_.below(4) != 0)
    run_.time.after(dice_.between(1'000, 6'000) * ms, [this] { restore(); });
  else
    host_.start(false);
  operate();
}

// ---- the storm -------------------------------------------------------------------------------------------------------

void reconciliation_audit::restore() {
  for (const auto& sale : host_.sales())
    if (const auto& d = sale.placed->definition;
        domain::takes_money(d) && !d.pays_externally() && !sale.is_over(run_.wall()))
      for (auto n = dice_.between(1, 4); n > 0; --n)
        lose_payment(*sale.placed);
  host_.start(true);
}

void reconciliation_audit::lose_payment(const domain::placed_event& event) {
  const auto& block = dice_.one_of(event.blocks);
  domain::priced_part part{block.number, block.area, {}, block.area ? 1U : 0U};
  if (!block.area && !block.seats.empty())
    part.seats.push_back({static_cast<seat_index>(dice_.below(block.seats.size()))});
  std::vector parts{part};
  ticket_number payer;
  // The first payment is for a hold that the backup has.
  if (const auto& holds = host_.records(event.number).open_holds;
      lost_.empty() && !holds.empty() && run_.level() >= domain::hold_check_level) {
    payer = holds.begin()->first.queue_entry();
    parts = unpriced(holds.begin()->second);
  }
  payment p;
  p.account = event.definition.payment;
  p.amount = 4'500;
  p.currency = event.definition.currency;
  p.metadata = reconciliation::payment_metadata(reconciler_host::sale_name(event), event, parts);
  auto fate = p.account == toss_account ? 0 : dice_.below(6); // it lists only captured payments
  if (fate == 5 && p.account == stripe_account) {
    p.is_open = true;
    p.pages = 1;
  } else if (fate >= 4) {
    p.authorised = p.amount;
    p.authorised_at = run_.time.now();
  } else {
    p.captured = p.amount;
    p.unknown_state = fate == 3 ? "PROCESSING" : "";
  }
  auto id = draw_id<reservation_id>(dice_, event.number, payer);
  if (fate == 2 && !p.account.empty() && run_.level() >= domain::freeze_level) // a card provider may hide refunds
    p.refunds.push_back({{"re_" + to_text(id), 0, 1'500, domain::refund_state::succeeded}});
  lost_.push_back({id, p.account});
  provider_.add_payment(id, std::move(p));
}

/// An event that no longer uses an account, and has no reservation there, does not list it.
bool reconciliation_audit::is_sought(const lost_payment& lost) const {
  const auto* event = checkers_.placed(lost.id.event());
  return event != nullptr && !changed_account_.contains(event->number) && event->definition.payment == lost.account &&
         domain::takes_money(event->definition);
}

void reconciliation_audit::check_verdict(event_number event, const domain::sale_checked& verdict) {
  const auto& records = host_.records(event);
  for (const auto& lost : lost_) {
    if (lost.id.event() != event || !verdict.stopped.empty() || !is_sought(lost) ||
        provider_.find(lost.id)->captured == 0)
      continue;
    auto id = to_text(lost.id);
    if (records.book.find(lost.id) == nullptr && !records.accepted.contains("LOST_SALE-" + id) &&
        !records.accepted.contains("UNKNOWN_STATE-" + id))
      return run_.fail("reconciliation", "the seats of the lost payment " + id + " are on sale");
  }
}

void reconciliation_audit::operate() {
  run_.time.after(100 * ms, [this] {
    if (!run_.stormy)
      return;
    for (const auto& lost : lost_)
      if (!is_sought(lost))
        changed_account_.insert(lost.id.event());
    if (auto sales = dice_.permille(40) ? host_.sales() : std::vector<reconciliation::sale_status>{}; !sales.empty()) {
      const auto& event = *dice_.one_of(sales).placed;
      reconciliation::operator_request asked{.event = event.number, .repairs = dice_.coin()};
      if (event.definition.pays_externally())
        asked.accepted = {std::string{reconciliation::orders_id}};
      host_.request(std::move(asked), [](const report*) {});
    }
    operate();
  });
}

// ---- the calm --------------------------------------------------------------------------------------------------------

void reconciliation_audit::finish() {
  if (!is_hosted(run_))
    return;
  is_at_work_ = true;
  for (const auto& sale : host_.sales())
    unaudited_.push_back(sale.placed->number);
  audit_next();
}

void reconciliation_audit::audit_next() {
  if (unaudited_.empty())
    return hand_back();
  auto event = unaudited_.back();
  unaudited_.pop_back();
  audit_began_ = run_.time.now();
  ask(event, true, nullptr, [this, event](const report& repaired) {
    check_findings(repaired);
    ask(event, false, &repaired, [this, event](const report& accepted) {
      if (!accepted.found.stopped.empty())
        return run_.fail("reconciliation",
                         "blocks stay stopped although every mismatch was accepted: " + accepted.found.first);
      tamper(event, accepted);
    });
  });
}

void reconciliation_audit::ask(event_number event, bool repairs, const report* to_accept, const next_step& then) {
  reconciliation::operator_request asked{.event = event, .repairs = repairs, .reason = "seen"};
  if (to_accept != nullptr)
    for (const auto& m : to_accept->mismatches)
      if (!m.stops.empty() || m.kind == "WRONG_AMOUNT" ||
          (m.reservation && to_accept->compared.frozen.contains(*m.reservation))) // the others may still change
        asked.accepted.push_back(m.id);
  host_.request(std::move(asked), [this, event, then](const report* r) {
    if (r == nullptr || r->compared.is_blind())
      return run_.fail("reconciliation", "event " + std::to_string(event.value) + " cannot be reconciled in the calm");
    then(*r);
  });
}

void reconciliation_audit::check_findings(const report& r) {
  const auto& book = r.compared.sale->records.book;
  auto is_old = [this](const reservation_id& id) {
    auto changed = changed_at_.find(id);
    return changed == changed_at_.end() || changed->second + provider_.list_lag().count() * ms < audit_began_;
  };
  for (const auto& m : r.mismatches) {
    const auto* p = m.reservation ? provider_.find(*m.reservation) : nullptr;
    const auto* b = m.reservation ? book.find(*m.reservation) : nullptr;
    // A payment that was given up is undone at ever longer intervals.
    bool has_cause = p == nullptr   ? m.id == reconciliation::orders_id || m.id == reconciliation::restored_id
                     : b == nullptr ? p->is_added
                                    : has_dashboard_refund(*p) || p->dispute != domain::dispute_state::none ||
                                          b->last.state == domain::reservation_state::failed ||
                                          !is_old(*m.reservation) || !has_steady_clock();
    if (!has_cause)
      return run_.fail("reconciliation", "a false alarm: " + m.detail);
    // A cancelled event refunds a booking at once, which frees its seat for a second lost payment.
    if (m.fix == reconciliation::mismatch::repair::book && !checkers_.lines.cancelled_at(m.reservation->event()))
      return run_.fail("reconciliation", "one repair did not settle: " + m.detail);
  }
  for (const auto& b : host_.records(r.compared.sale->placed->number).book.all()) {
    const auto* p = provider_.find(b.last.reservation);
    bool is_settled = reconciliation::is_comparable(b) && b.last.state != domain::reservation_state::failed &&
                      b.changed + std::chrono::seconds{30} < run_.wall();
    if (p != nullptr && is_settled && has_steady_clock() && is_old(b.last.reservation) && !has_recorded(b, *p))
      return run_.fail("reconciliation", "a refund or dispute of " + to_text(b.last.reservation) + " was not recorded");
  }
  for (const auto& lost : lost_)
    if (lost.id.event() == r.compared.sale->placed->number && is_sought(lost) && book.find(lost.id) == nullptr &&
        std::ranges::none_of(r.mismatches, [&](const auto& m) { return m.reservation == lost.id; }))
      return run_.fail("reconciliation", "the lost payment " + to_text(lost.id) + " is neither restored nor named");
}

/// One payment gets a state that Sluice does not know. A later one gets another amount, and after that was accepted a third.
void reconciliation_audit::tamper(event_number event, const report& clean) {
  std::vector<reservation_id> plain;
  for (const auto& b : clean.compared.sale->records.book.all())
    if (const auto* p = provider_.find(b.last.reservation);
        p != nullptr && p->captured > 0 && p->refunds.empty() && b.last.state == domain::reservation_state::confirmed &&
        b.changed < run_.wall() && reconciliation::has_listed_payment(b))
      plain.push_back(b.last.reservation);
  if (plain.size() < 2 || !has_steady_clock())
    return audit_next();
  auto odd = plain.front();
  auto dear = plain.back();
  auto after_lag = [this, event](const next_step& then) {
    run_.time.after(provider_.list_lag().count() * ms + second,
                    [this, event, then] { ask(event, false, nullptr, then); });
  };
  provider_.tamper(odd).unknown_state = "PROCESSING";
  ++provider_.tamper(dear).amount;
  after_lag([=, this](const report& first) {
    expect(first, "UNKNOWN_STATE", odd);
    expect(first, "WRONG_AMOUNT", dear);
    ask(event, false, &first, [=, this](const report&) {
      ++provider_.tamper(dear).amount;
      after_lag([=, this](const report& again) {
        expect(again, "WRONG_AMOUNT", dear);
        provider_.tamper(odd).unknown_state.clear();
        provider_.tamper(dear).amount -= 2;
        audit_next();
      });
    });
  });
}

void reconciliation_audit::expect(const report& r, std::string_view kind, const reservation_id& id) {
  bool was_refunded = provider_.find(id)->left() == 0;
  if (!was_refunded &&
      std::ranges::none_of(r.mismatches, [&](const auto& m) { return m.kind == kind && m.reservation == id; }))
    run_.fail("reconciliation", "it does not report " + std::string{kind} + " for " + to_text(id));
}

/// The last checks need a quiet cluster.
void reconciliation_audit::hand_back() {
  host_.stop();
  for (const auto& lost : lost_)
    if (provider_.find(lost.id)->captured == 0 && checkers_.money.find(lost.id) == nullptr)
      provider_.tamper(lost.id).voided = true; // of an event that was removed, or no longer uses the account
  provider_.on_change = stand_in_;
  for (const auto& changed : changed_at_)
    stand_in_(changed.first);
  is_at_work_ = false;
}

} // namespace sluice::simulation
