#include "services/reconciliation/sale_job.hpp"

#include <algorithm>

namespace sluice::reconciliation {

sale_job::sale_job(const caller& self, std::optional<operator_request> request, bool is_thorough)
    : self_{self}, request_{std::move(request)}, check_{self, is_thorough} {}

std::optional<result<sale_report>> sale_job::advance(const context& c) {
  for (;;) {
    if (stage_ == stage::awaiting_list) {
      if (c.lag_left() > milliseconds{0})
        return std::nullopt;
      stage_ = stage::checking;
      check_ = sale_check{self_, true};
    }
    if (stage_ == stage::settling) {
      if (!commands_.advance(c.out))
        return std::nullopt;
      if (const auto& failed = commands_.failure())
        return result<sale_report>{failed->code, "after " + std::to_string(commands_.steps_done()) +
                                                     " mismatches were settled: " + failed->detail};
      stage_ = stage::reporting;
      check_ = sale_check{self_, true};
    }
    auto checked = check_.advance(c);
    if (!checked || !*checked || !request_)
      return checked;
    auto& report = **checked;
    report.settled = commands_.steps_done();
    if (stage_ == stage::reporting)
      return checked;
    auto is_repairable = [](const mismatch& m) { return m.fix != mismatch::repair::none; };
    if (stage_ == stage::checking && waits_for_list(c, report)) {
      stage_ = stage::awaiting_list;
      has_waited_ = true;
    } else if (stage_ == stage::checking && request_->repairs &&
               std::ranges::any_of(report.mismatches, is_repairable)) {
      stage_ = stage::confirming; // with the blocks stopped, so that free seats stay free
      check_ = sale_check{self_, std::move(report.compared)};
    } else {
      for (const auto& id : request_->accepted)
        if (std::ranges::find(report.mismatches, id, &mismatch::id) == report.mismatches.end())
          return result<sale_report>{errc::not_found,
                                     "there is no mismatch with that id, and nothing was done; compare again"};
      if (!begin_settling(c, report))
        return checked;
    }
  }
}

bool sale_job::accepts(std::string_view id) const {
  return std::ranges::find(request_->accepted, id) != request_->accepted.end();
}

bool sale_job::waits_for_list(const context& c, const sale_report& report) const {
  return request_->repairs && !has_waited_ && !accepts(catching_up_id) && report.found.awaits_list &&
         !report.compared.is_blind() && c.lag_left() <= repair_wait_max;
}

bool sale_job::begin_settling(const context& c, const sale_report& report) {
  bool has_work = false;
  // Cancellations come first: a lost sale may need their seats.
  for (auto fix : {mismatch::repair::cancel, mismatch::repair::book})
    for (const auto& m : report.mismatches)
      if (stage_ == stage::confirming && m.fix == fix && !accepts(m.id)) {
        add_repair(c, m);
        has_work = true;
      }
  auto found = report.found;
  for (const auto& m : report.mismatches)
    if (accepts(m.id)) {
      add_acceptance(c, m, found);
      has_work = true;
    }
  stage_ = stage::settling;
  return has_work;
}

void sale_job::add_acceptance(const context& c, const mismatch& m, domain::mismatches& found) {
  using role = command_queue::role;
  auto before = found;
  // The blocks stay stopped until the next comparison finds no reason for that.
  if (m.id == unchecked_id)
    found.with_provider = found.awaits_list = false;
  else if (m.id == catching_up_id)
    found.awaits_list = false;
  else if (m.id == orders_id)
    found.awaits_orders = false;
  bool records_refund = m.on_accept && !m.user.empty() && c.node.catalogue->feature_level >= domain::accounts_level;
  // The refund first: once the mismatch is accepted, nothing would record it.
  if (records_refund) {
    commands_.add(event_call{self_, domain::ask_owner{m.on_accept->reservation}}); // see command_queue::take
    commands_.add(session_call{self_, m.user, *m.on_accept});
  }
  commands_.add(
      event_call{self_, domain::settle_mismatch{m.id, "accepted", m.detail + ": " + request_->reason, request_->by}},
      found == before ? role::last_of_step : role::required);
  if (found != before)
    commands_.add(event_call{self_, domain::note_mismatches{found}}, role::last_of_step);
}

/// The audit entry comes first, so that no repair is without one.
void sale_job::add_repair(const context& c, const mismatch& m) {
  using role = command_queue::role;
  domain::settle_mismatch audit{m.id, "repaired", m.detail + ": " + m.remedy, request_->by};
  if (m.fix == mismatch::repair::cancel) {
    commands_.add(event_call{self_, std::move(audit)});
    commands_.add(event_call{self_, domain::ask_owner{*m.reservation}}); // see command_queue::take
    commands_.add(session_call{self_, m.user, domain::cancel_reservation{*m.reservation, true}}, role::last_of_step);
    return;
  }
  auto lost = *m.lost_sale;
  if (c.node.catalogue->feature_level < domain::accounts_level) {
    audit.reservation = lost.reservation;
    audit.parts = std::move(lost.parts);
    audit.amount = lost.amount;
    return commands_.add(event_call{self_, std::move(audit)}, role::last_of_step);
  }
  // If another event has that number, the booking cannot be found by its id, but it must still get its seats.
  if (auto number = lost.reservation.event(); number != self_.event)
    commands_.add(catalogue_call{self_, {c.sale.id(), {}, number}}, role::optional);
  commands_.add(event_call{self_, std::move(audit)});
  lost.by = request_->by;
  auto owner = domain::restored_owner(lost.reservation);
  commands_.add(session_call{self_, std::move(owner), std::move(lost)}, role::last_of_step);
}

} // namespace sluice::reconciliation
