#include "services/reconciliation/sale_job.hpp"

#include <algorithm>

namespace sluice::reconciliation {

namespace {

bool lists_all(const sale_report& report, const std::vector<std::string>& ids) {
  return std::ranges::all_of(ids, [&](const std::string& id) {
    return std::ranges::find(report.mismatches, id, &mismatch::id) != report.mismatches.end();
  });
}

} // namespace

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
    if (!checked || !*checked)
      return checked;
    auto& report = **checked;
    report.settled = commands_.steps_done();
    auto is_repairable = [&](const mismatch& m) { return repairs(report, m); };
    if (stage_ == stage::checking && waits_for_list(c, report)) {
      stage_ = stage::awaiting_list;
      has_waited_ = true;
    } else if (stage_ == stage::checking && std::ranges::any_of(report.mismatches, is_repairable)) {
      stage_ = stage::confirming; // with the blocks stopped, so that free seats stay free
      check_ = sale_check{self_, std::move(report.compared)};
    } else if (stage_ != stage::reporting && request_ && !lists_all(report, request_->accepted)) {
      return result<sale_report>{errc::not_found,
                                 "there is no mismatch with that id, and nothing was done; compare again"};
    } else if ((stage_ != stage::reporting && add_settlements(c, report)) || add_resumption(report)) {
      stage_ = stage::settling;
    } else {
      return checked;
    }
  }
}

bool sale_job::accepts(std::string_view id) const {
  return request_ && std::ranges::find(request_->accepted, id) != request_->accepted.end();
}

bool sale_job::repairs(const sale_report& report, const mismatch& m) const {
  if (request_)
    return request_->repairs && m.fix != mismatch::repair::none;
  return m.is_certain && report.found.books_lost_sales && !report.found.awaits_list;
}

bool sale_job::waits_for_list(const context& c, const sale_report& report) const {
  return request_ && request_->repairs && !has_waited_ && !accepts(catching_up_id) && report.found.awaits_list &&
         !report.compared.is_blind() && c.lag_left() <= repair_wait_max;
}

bool sale_job::add_resumption(const sale_report& report) {
  bool is_wanted = (request_ && request_->repairs) || accepts(unchecked_id) || accepts(catching_up_id);
  auto is_obstacle = [](const mismatch& m) {
    return m.id == unchecked_id || (m.id != restored_id && !m.stops.empty());
  };
  if (!is_wanted || !report.found.awaits_operator || std::ranges::any_of(report.mismatches, is_obstacle) ||
      std::exchange(has_resumed_, true))
    return false;
  auto found = report.found;
  found.awaits_operator = false;
  commands_.add(event_call{self_, domain::settle_mismatch{std::string{restored_id}, "accepted",
                                                          "the sale resumes after a restore", request_->by}});
  commands_.add(event_call{self_, domain::note_mismatches{std::move(found)}});
  return true;
}

bool sale_job::add_settlements(const context& c, const sale_report& report) {
  bool has_work = false;
  // Cancellations come first: a lost sale may need their seats.
  for (auto fix : {mismatch::repair::cancel, mismatch::repair::book})
    for (const auto& m : report.mismatches)
      if (stage_ == stage::confirming && m.fix == fix && repairs(report, m) && !accepts(m.id)) {
        add_repair(c, m);
        has_work = true;
      }
  auto found = report.found;
  for (const auto& m : report.mismatches)
    if (accepts(m.id)) {
      add_acceptance(m, found);
      has_work = true;
    }
  return has_work;
}

void sale_job::add_acceptance(const mismatch& m, domain::mismatches& found) {
  using role = command_queue::role;
  auto before = found;
  // The blocks stay stopped until the next comparison finds no reason for that.
  if (m.id == unchecked_id)
    found.with_provider = found.awaits_list = false;
  else if (m.id == catching_up_id)
    found.awaits_list = false;
  else if (m.id == orders_id)
    found.awaits_orders = false;
  else if (m.id == restored_id)
    found.awaits_operator = false;
  bool records_refund = m.on_accept && !m.user.empty();
  // The refund first: once the mismatch is accepted, nothing would record it.
  if (records_refund) {
    commands_.add(event_call{self_, domain::ask_owner{m.on_accept->reservation}}); // see command_queue::take
    auto change = *m.on_accept;
    change.accepted_by = request_->by.empty() ? "operator" : request_->by;
    commands_.add(session_call{self_, m.user, std::move(change)});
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
  auto by = request_ ? request_->by : std::string{};
  domain::settle_mismatch audit{m.id, "repaired", m.detail + ": " + m.remedy, by};
  if (m.fix == mismatch::repair::cancel) {
    commands_.add(event_call{self_, std::move(audit)});
    commands_.add(event_call{self_, domain::ask_owner{*m.reservation}}); // see command_queue::take
    commands_.add(session_call{self_, m.user, domain::cancel_reservation{*m.reservation, true}}, role::last_of_step);
    return;
  }
  auto lost = *m.lost_sale;
  // If another event has that number, the booking cannot be found by its id, but it must still get its seats.
  if (auto number = lost.reservation.event(); number != self_.event)
    commands_.add(catalogue_call{self_, {c.sale.id(), {}, number}}, role::optional);
  commands_.add(event_call{self_, std::move(audit)});
  lost.by = std::move(by);
  auto owner = domain::restored_owner(lost.reservation);
  commands_.add(session_call{self_, std::move(owner), std::move(lost)}, role::last_of_step);
}

} // namespace sluice::reconciliation
