#include "services/reconciliation/reconciler.hpp"

#include "domain/model/payment/restores.hpp"

#include <algorithm>

namespace sluice::reconciliation {

namespace {

error not_led_here() {
  return {errc::node_not_ready, "the event is changing its leader; try again"};
}

/// The index of the share of time that a sale's comparisons use.
std::size_t time_share_of(const sale_status& status) {
  if (status.is_idle)
    return 2;
  return status.is_closed ? 1 : 0;
}

} // namespace

void reconciler::on(const instant& now, const input& in, outputs& out) {
  std::visit([&](const auto& body) { take(now, body, out); }, in);
  do {
    if (std::exchange(may_start_jobs_, false) && !(restore_ && restore_->is_stopping()))
      start_due_jobs(now);
    advance_jobs(now, out);
    if (node_.backup_lag > milliseconds{0})
      stop_all_sales(now, out);
  } while (may_start_jobs_);
  for (auto& follower : node_.followers)
    follower.second.advance(now, out);
  hints_.advance(out);
  if (restore_ && restore_->advance(now.host, out)) {
    restore_.reset();
    out.emplace_back(restore_secured{});
  }
}

bool reconciler::is_busy() const {
  return restore_ || !running_.empty() ||
         std::ranges::any_of(node_.followers, [](const auto& follower) { return follower.second.is_busy(); });
}

// ---- inputs ----------------------------------------------------------------------------------------------------------

void reconciler::take(const instant& now, const observation& in, outputs& out) {
  if (in.catalogue->epoch != node_.catalogue->epoch)
    node_.epoch_seen = now.host;
  node_.catalogue = in.catalogue;
  node_.backup_end = in.backup_end;
  node_.accounts.clear();
  for (const auto& account : in.accounts)
    node_.accounts.emplace(account.name, account);
  std::set<event_number> led;
  for (const auto& status : in.sales) {
    led.insert(status.placed->number);
    auto [known, is_new] = sales_.try_emplace(status.placed->number);
    auto& s = known->second;
    if (is_new)
      s.checked_at = now.host;
    // A job goes by its own snapshots: the observation may be older than they are.
    bool awaits_list = s.job ? s.state.status.awaits_list : status.awaits_list;
    s.state.status = status;
    s.state.status.awaits_list = awaits_list;
  }
  for (auto& known : sales_)
    if (!led.contains(known.first))
      abandon(known.first, known.second, out);
  std::erase_if(sales_, [&](const auto& known) { return !led.contains(known.first); });
  update_followers(now);
  may_start_jobs_ = true;
}

void reconciler::update_followers(const instant& now) {
  for (auto next = node_.followers.begin(); next != node_.followers.end();) {
    std::uint32_t open = 0;
    std::uint64_t total = 0;
    bool is_needed = next->second.keep_only([&](event_number event) {
      auto known = sales_.find(event);
      if (known == sales_.end() || !known->second.state.accounts.contains(next->first))
        return false;
      open += known->second.state.status.checkouts_open;
      total += known->second.state.status.checkouts_total;
      return true;
    });
    next->second.note_checkouts(now.host, open, total);
    next = is_needed ? std::next(next) : node_.followers.erase(next);
  }
}

void reconciler::take(const instant& now, const restore_begun& in, outputs& out) {
  for (auto& known : sales_)
    abandon(known.first, known.second, out);
  restore_.emplace(now, in);
}

/// All events share the backup, so each one may lack more than its payments.
void reconciler::stop_all_sales(const instant& now, outputs& out) {
  auto seconds = std::exchange(node_.backup_lag, {}) / std::chrono::seconds{1};
  out.emplace_back(log_line{
      true,
      "restore.behind: the provider has a payment from " + std::to_string(seconds) +
          " s after the backup's end, so all sales wait for you. Box office and free bookings, exchanges, reissues, blocks and erasures of that time "
          "are lost, and deleted keys and staff are back; see `sluicectl key list`"});
  restore_begun again;
  for (const auto& known : sales_)
    again.sales.push_back(known.second.state.status);
  take(now, again, out);
}

void reconciler::take(const instant&, const operator_request& in, outputs& out) {
  auto known = sales_.find(in.event);
  if (known == sales_.end()) {
    out.emplace_back(request_answered{in.request, not_led_here()});
  } else if (requests_ >= requests_max) {
    out.emplace_back(request_answered{in.request, error{errc::overloaded, "too many comparisons are waiting"}});
  } else {
    ++requests_;
    known->second.requests.push_back(in);
    may_start_jobs_ = true;
  }
}

template <class Input>
void reconciler::pass_to_job(const instant& now, const caller& to, const Input& in, outputs& out) {
  auto known = sales_.find(to.event);
  if (known != sales_.end() && known->second.job && known->second.job->serial() == to.serial)
    known->second.job->take({now, node_, known->second.state, out}, in);
}

void reconciler::take(const instant& now, const page_listed& in, outputs& out) {
  if (in.call.from.what == caller::kind::sale_job)
    return pass_to_job(now, in.call.from, in, out);
  auto follower = node_.followers.find(in.call.account);
  if (follower == node_.followers.end())
    return;
  for (const auto& id : follower->second.take(now, in))
    if (auto known = sales_.find(id.event()); known != sales_.end() && known->second.state.status.checkouts_open > 0)
      hints_.add({in.call.account, id});
}

void reconciler::take(const instant& now, const payment_read& in, outputs& out) {
  if (in.call.from.what == caller::kind::sale_job)
    pass_to_job(now, in.call.from, in, out);
  else if (auto follower = node_.followers.find(in.call.account); follower != node_.followers.end())
    follower->second.take(now, in);
}

void reconciler::take(const instant& now, const snapshot_taken& in, outputs& out) {
  pass_to_job(now, in.to, in, out);
}

void reconciler::take(const instant& now, const replied& in, outputs& out) {
  if (in.to.what == caller::kind::sale_job) {
    pass_to_job(now, in.to, in, out);
  } else if (in.to.what == caller::kind::hint) {
    auto ended = hints_.take(in, out);
    if (auto follower = ended ? node_.followers.find(ended->account) : node_.followers.end();
        follower != node_.followers.end())
      follower->second.stop_hints(ended->reservation);
  } else if (restore_) {
    if (auto known = sales_.find(in.to.event); restore_->take(now.host, in, out) && known != sales_.end())
      known->second.state.status.awaits_list = true;
    may_start_jobs_ = !restore_->is_stopping();
  }
}

// ---- jobs ------------------------------------------------------------------------------------------------------------

void reconciler::abandon(event_number event, sale& s, outputs& out) {
  if (s.job && s.job->request())
    s.requests.push_front(*s.job->request());
  for (const auto& asked : std::exchange(s.requests, {})) {
    out.emplace_back(request_answered{asked.request, not_led_here()});
    --requests_;
  }
  s.job.reset();
  running_.erase(event);
}

/// A restored sale sells nothing before its check, and a sale's account is followed only after its first one.
bool reconciler::is_urgent(const sale& s) const {
  const auto& d = s.state.status.placed->definition;
  auto account = node_.accounts.find(d.payment);
  bool is_unfollowed = account != node_.accounts.end() && account->second.lists_checkouts &&
                       !s.state.status.is_closed && !s.state.accounts.contains(d.payment) && domain::takes_money(d);
  return s.state.status.awaits_list || is_unfollowed;
}

void reconciler::start_due_jobs(const instant& now) {
  constexpr int closed_factor = 30;                            // nothing can be sold twice there
  std::multimap<std::pair<bool, host_time>, event_number> due; // urgent ones first, then the longest overdue
  for (auto& [event, s] : sales_) {
    if (s.job)
      continue;
    if (!s.requests.empty()) {
      auto asked = std::move(s.requests.front());
      s.requests.pop_front();
      start_job(event, s, std::move(asked));
      continue;
    }
    const auto& status = s.state.status;
    auto at = s.checked_at + node_.every * (status.is_closed ? closed_factor : 1);
    if (is_urgent(s) && now.host >= s.retry_at)
      due.emplace(std::pair{false, s.checked_at}, event);
    else if (now.host >= std::max(at, rests_until_.at(time_share_of(status))) && status.placed->definition.sells())
      due.emplace(std::pair{true, at}, event);
  }
  for (auto next = due.begin(); next != due.end() && running_.size() < jobs_max; ++next)
    start_job(next->second, sales_.at(next->second), std::nullopt);
}

void reconciler::start_job(event_number event, sale& s, std::optional<operator_request> request) {
  bool is_thorough = request || s.state.status.awaits_list;
  s.job.emplace(caller{caller::kind::sale_job, event, ++node_.last_serial}, std::move(request), is_thorough);
  running_.insert(event);
}

void reconciler::advance_jobs(const instant& now, outputs& out) {
  for (auto next = running_.begin(); next != running_.end();) {
    auto& s = sales_.at(*next);
    context c{now, node_, s.state, out};
    auto report = s.job->advance(c);
    next = report ? running_.erase(next) : std::next(next);
    if (report)
      finish_job(c, s, std::move(*report));
  }
}

void reconciler::finish_job(const context& c, sale& s, result<sale_report> report) {
  const int rest_factor = s.state.status.is_idle ? 400 : 50;
  constexpr milliseconds retry_delay{500};
  auto request = s.job->request();
  s.job.reset();
  may_start_jobs_ = true;
  s.checked_at = c.now.host;
  auto cost = std::exchange(s.state.cost, {});
  if (auto& rest = rests_until_.at(time_share_of(s.state.status)); !request)
    rest = std::max(rest, c.now.host) + cost * rest_factor;
  bool has_failed = !report || report->compared.provider == list_outcome::away;
  milliseconds delay = has_failed ? retry_delay * (1 << std::min(s.failures, 6U)) : std::max(retry_delay, c.lag_left());
  s.retry_at = c.now.host + std::min(delay, node_.every) + cost;
  s.failures = has_failed ? s.failures + 1 : 0;
  if (restore_ && !has_failed)
    restore_->note_compared(s.state.status.placed->number);
  if (report)
    log_wait(c, s, report->compared);
  if (!request)
    return;
  --requests_;
  if (report)
    c.out.emplace_back(request_answered{request->request, std::make_shared<const sale_report>(std::move(*report))});
  else
    c.out.emplace_back(request_answered{request->request, report.why()});
}

void reconciler::log_wait(const context& c, sale& s, const comparison& compared) {
  std::string_view name = !compared.awaits_list ? "" : compared.is_blind() ? "sale.stopped" : "sale.catching-up";
  if (std::exchange(s.logged, name) == name || name.empty())
    return;
  const auto& id = s.state.id();
  auto cause = compared.is_blind() ? compared.provider_failure
                                   : "about " + std::to_string((c.lag_left().count() + 999) / 1'000) + " s";
  c.out.emplace_back(log_line{compared.is_blind(), std::string{name} + " event=" + id +
                                                       ": nothing is sold until the payment provider has listed what "
                                                       "was paid after the backup (" +
                                                       cause + "); see `sluicectl reconcile " + id + "`"});
}

} // namespace sluice::reconciliation
