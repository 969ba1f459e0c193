#include "services/reconciliation/sale_check.hpp"

#include "services/reconciliation/verdict.hpp"

#include <algorithm>

namespace sluice::reconciliation {

sale_check::sale_check(const caller& self, bool is_thorough)
    : self_{self}, is_thorough_{is_thorough}, round_{self, is_thorough} {}

sale_check::sale_check(const caller& self, comparison first) : sale_check{self, true} {
  latest_ = std::move(first);
  confirm();
}

std::optional<result<sale_report>> sale_check::advance(const context& c) {
  for (;;) {
    if (stage_ == stage::comparing) {
      auto made = round_.advance(c);
      if (!made)
        return std::nullopt;
      if (!*made)
        return result<sale_report>{made->why()};
      latest_ = std::move(**made);
      if (auto lag = proven_backup_lag(latest_, c.node.backup_end)) {
        c.node.backup_lag = *lag; // the reconciler abandons this check
        return std::nullopt;
      }
      send_changes();
    }
    if (!commands_.advance(c.out))
      return std::nullopt;
    if (commands_.failure())
      return result<sale_report>{*commands_.failure()};
    if (stage_ == stage::confirming) {
      stage_ = stage::comparing;
      round_ = comparison_round{self_, is_thorough_};
    } else if (stage_ == stage::telling) {
      log_result(c);
      return result<sale_report>{report(c)};
    } else {
      remember_changes(c);
      found_ = summary_of(latest_);
      if (first_)
        tell();
      else if (found_ != latest_.sale->found || !latest_.strays.empty())
        confirm();
      else
        return result<sale_report>{report(c)};
    }
  }
}

/// These need no second look: a session checks them against its own state, and a repeat changes nothing.
void sale_check::send_changes() {
  stage_ = stage::noting;
  commands_ = {};
  auto send = [this](const auto& to) {
    commands_.add(event_call{self_, domain::ask_owner{to.command.reservation}}); // see command_queue::take
    commands_.add(session_call{self_, to.user, to.command}, command_queue::role::optional);
  };
  std::ranges::for_each(latest_.hints, send);
  std::ranges::for_each(latest_.changes, send);
}

void sale_check::remember_changes(const context& c) const {
  constexpr std::size_t remembered_max = 10'000;
  if (commands_.has_refusals())
    return;
  if (c.sale.sent.size() > remembered_max)
    c.sale.sent.clear();
  for (const auto& change : latest_.changes) {
    const auto& id = change.command.reservation;
    c.sale.sent[id] = sent_change_of(*latest_.sale->records.book.find(id), change.command);
  }
}

void sale_check::confirm() {
  stage_ = stage::confirming;
  first_ = std::exchange(latest_, {});
  commands_ = {};
  commands_.add(barrier_call{self_});
}

void sale_check::tell() {
  stage_ = stage::telling;
  latest_ = seen_twice(std::move(*first_), std::move(latest_));
  found_ = summary_of(latest_);
  commands_ = {};
  // A failure must not keep new stops from the event, but it must keep the wait after a restore from ending.
  bool ends_wait = latest_.sale->found.awaits_list && !found_.awaits_list;
  for (const auto& stray : latest_.strays)
    commands_.add(session_call{self_, domain::restored_owner(stray.reservation), stray},
                  ends_wait ? command_queue::role::required : command_queue::role::optional);
  if (found_ != latest_.sale->found)
    commands_.add(event_call{self_, domain::note_mismatches{found_}});
}

void sale_check::log_result(const context& c) const {
  const auto& id = c.sale.id();
  const auto& before = latest_.sale->found;
  if (!latest_.strays.empty())
    c.out.emplace_back(log_line{false, "sale.undoing event=" + id + " count=" + std::to_string(latest_.strays.size()) +
                                           ": cancelling checkouts and authorisations from after the backup"});
  if (found_ != before && !latest_.mismatches.empty())
    c.out.emplace_back(log_line{true, "sale.mismatch event=" + id + " count=" + std::to_string(found_.count) +
                                          " stopped-blocks=" + std::to_string(found_.stopped.size()) + ": " +
                                          latest_.mismatches.front().detail + "; see `sluicectl reconcile " + id +
                                          "`"});
}

sale_report sale_check::report(const context& c) {
  c.sale.status.awaits_list = found_.awaits_list;
  auto listed = listed_mismatches(latest_, c.lag_left());
  return {std::move(latest_), std::move(listed), std::move(found_)};
}

} // namespace sluice::reconciliation
