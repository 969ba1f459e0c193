#include "services/reconciliation/account_follower.hpp"

#include <algorithm>

namespace sluice::reconciliation {

namespace {

using std::chrono::duration_cast;

// The pause between two lists of changes is a quarter of the time for which the account has been idle, within these limits.
// Stripe allows 10 000 reads a month without any payment: three idle nodes use 8 640.
constexpr milliseconds checkout_pause_min = std::chrono::seconds{2};
constexpr milliseconds checkout_pause_max = std::chrono::seconds{10};
constexpr milliseconds idle_pause_max = std::chrono::minutes{15};

// Overlaps for the difference between this node's clock and the provider's.
constexpr milliseconds quick_overlap = std::chrono::seconds{10};
constexpr milliseconds thorough_overlap = std::chrono::minutes{1};

constexpr std::chrono::days relist_interval{1};
constexpr std::size_t provider_ids_max = 10'000;

} // namespace

account_follower::account_follower(account_status account, milliseconds every, std::uint64_t serial, const instant& now)
    : account_{std::move(account)}, every_{every}, self_{caller::kind::follower, {}, serial}, thorough_{now},
      recent_{now.host}, active_at_{now.host}, last_seen_{now} {}

void account_follower::watch(event_number event, const interest& wanted) {
  auto [known, is_new] = watched_.try_emplace(event, watched{wanted});
  auto& sale = known->second;
  if (!is_new && wanted.includes_lost && !sale.wanted.includes_lost)
    sale.listed.reset();
  sale.wanted = wanted;
}

bool account_follower::keep_only(const std::function<bool(event_number)>& is_kept) {
  if (std::erase_if(watched_, [&](const auto& sale) { return !is_kept(sale.first); }) == 0)
    return !watched_.empty();
  if (everything_)
    std::erase_if(everything_->covers, [this](event_number event) { return !watched_.contains(event); });
  std::erase_if(payments_, [this](const auto& payment) { return !is_wanted(payment.first); });
  std::erase_if(by_provider_id_, [this](const auto& known) { return !payments_.contains(known.second); });
  return !watched_.empty();
}

void account_follower::note_checkouts(host_time now, std::uint32_t open, std::uint64_t total) {
  if (open != checkouts_open_ || total != checkouts_total_)
    active_at_ = now;
  checkouts_open_ = open;
  checkouts_total_ = total;
}

std::optional<account_follower::listing> account_follower::listing_of(event_number event, const freshness& wanted) {
  auto& sale = watched_.at(event);
  if (failure_ && failure_->at >= wanted.changes)
    return listing{list_outcome::away, failure_->text};
  if (sale.listed && sale.listed->host >= wanted.everything && unnamed_.empty())
    if (const auto& latest = sale.listed->host > thorough_.host ? *sale.listed : thorough_;
        latest.host >= wanted.changes)
      return listing{list_outcome::listed, {}, latest.wall};
  sale.list_after = std::max(sale.list_after, wanted.everything);
  demanded_ = std::max(demanded_, wanted.changes);
  return std::nullopt;
}

void account_follower::remember(const reservation_id& id, const domain::provider_answer& answer,
                                wall_time booking_changed) {
  if (!is_wanted(id))
    return;
  auto& payment = payments_[id];
  payment.take(answer, booking_changed);
  if (!payment.report.ref.payment.empty())
    by_provider_id_.emplace(payment.report.ref.payment, id);
}

void account_follower::stop_hints(const reservation_id& id) {
  if (auto known = payments_.find(id); known != payments_.end())
    known->second.needs_no_hint = true;
}

void account_follower::advance(const instant& now, outputs& out) {
  constexpr milliseconds retry_delay_max = std::chrono::seconds{30};
  // While the wall clock was wrong, the lists covered the wrong periods.
  if (std::chrono::abs((now.wall - last_seen_.wall) - (now.host - last_seen_.host)) > quick_overlap)
    for (auto& sale : watched_)
      sale.second.list_after = now.host;
  last_seen_ = now;
  auto retry_delay = std::min<milliseconds>(milliseconds{500} * (1 << std::min(failures_, 6U)), retry_delay_max);
  if (!failure_ || demanded_ > failure_->at || now.host >= failure_->at + retry_delay) {
    if (!everything_)
      begin_everything(now);
    if (!changes_)
      begin_changes(now);
  }
  for (auto* running : {&everything_, &changes_})
    if (auto query = *running ? (*running)->pages.next(now.host) : std::nullopt)
      out.emplace_back(list_call{self_, account_.name, std::move(*query)});
  if (!unnamed_.empty() && !is_reading_ && read_throttle_.is_open(now.host)) {
    is_reading_ = true;
    out.emplace_back(read_call{self_, account_.name, std::nullopt, unnamed_.begin()->second.report.ref});
  }
}

void account_follower::begin_everything(const instant& now) {
  std::set<event_number> covers;
  auto from = now.wall;
  bool is_daily = false;
  for (const auto& [event, sale] : watched_) {
    bool is_old = sale.listed && !sale.wanted.is_over && now.host - sale.listed->host >= relist_interval;
    if (sale.listed && sale.listed->host >= sale.list_after && !is_old)
      continue;
    covers.insert(event);
    from = std::min(from, sale.wanted.since);
    is_daily = is_daily || is_old;
  }
  if (covers.empty())
    return;
  domain::list_query query{
      domain::list_query::kind::all, {}, from - std::chrono::hours{1}, now.wall + thorough_overlap};
  everything_ = pass{paged_list{std::move(query)}, now, is_daily, std::move(covers)};
}

void account_follower::begin_changes(const instant& now) {
  auto pause = duration_cast<milliseconds>(now.host - active_at_) / 4;
  bool is_thorough =
      demanded_ > thorough_.host || now.host - thorough_.host >= std::max(every_, std::min(pause, idle_pause_max));
  bool has_buyers = checkouts_open_ > 0 && account_.lists_checkouts;
  if (!is_thorough && !(has_buyers && now.host - recent_ >= std::clamp(pause, checkout_pause_min, checkout_pause_max)))
    return;
  // Repeating the lag's worth of changes every few seconds would cost too many reads in a busy sale.
  auto reach = is_thorough
                   ? duration_cast<milliseconds>(now.host - thorough_.host) + account_.list_lag + thorough_overlap
                   : duration_cast<milliseconds>(now.host - recent_) + quick_overlap;
  domain::list_query query{domain::list_query::kind::changes, {}, now.wall - reach, now.wall + thorough_overlap};
  changes_ = pass{paged_list{std::move(query)}, now, is_thorough};
}

std::vector<reservation_id> account_follower::take(const instant& now, const page_listed& in) {
  bool is_change = in.call.query.what == domain::list_query::kind::changes;
  auto& running = is_change ? changes_ : everything_;
  if (in.call.from.serial != self_.serial || !running)
    return {};
  std::vector<reservation_id> changed;
  for (const auto& entry : in.page.payments) {
    reservation_id id;
    const auto* payment = store(entry, is_change || running->is_thorough, id);
    if (payment == nullptr)
      continue;
    if (is_change)
      active_at_ = now.host;
    bool is_news =
        is_change ? entry.state != domain::payment_state::open : entry.state == domain::payment_state::authorised;
    if (is_news && !payment->needs_no_hint)
      changed.push_back(id);
  }
  running->pages.take(now.host, in.page);
  if (running->pages.outcome())
    end_pass(now, running);
  return changed;
}

void account_follower::end_pass(const instant& now, std::optional<pass>& ended) {
  if (ended->pages.outcome() != list_outcome::listed) {
    fail(now.host, ended->pages.failure().empty() ? "it does not offer its list" : ended->pages.failure());
  } else {
    failure_.reset();
    failures_ = 0;
    for (auto event : ended->covers)
      watched_.at(event).listed = ended->began;
    if (&ended == &changes_) {
      recent_ = ended->began.host;
      thorough_ = ended->is_thorough ? ended->began : thorough_;
    }
  }
  ended.reset();
}

void account_follower::take(const instant& now, const payment_read& in) {
  if (in.call.from.serial != self_.serial)
    return;
  is_reading_ = false;
  const auto& answer = in.answer;
  if (answer.fault == domain::call_fault::busy && read_throttle_.note_refusal(now.host, answer.come_back))
    return;
  read_throttle_.note_success();
  auto waiting = unnamed_.extract(in.call.ref.payment);
  if (!waiting)
    return;
  if (!describes_payment(answer)) {
    // The next thorough list names it again while it is in the overlap, and the daily one after that.
    return fail(now.host, answer.detail.empty() ? "it did not return a payment" : answer.detail);
  }
  if (!answer.reservation || !is_wanted(*answer.reservation)) {
    if (foreign_.size() >= provider_ids_max)
      foreign_.clear();
    foreign_.insert(waiting.key());
    return;
  }
  auto& entry = waiting.mapped();
  entry.reservation = answer.reservation;
  reservation_id id;
  store(entry, true, id);
  active_at_ = now.host;
}

void account_follower::fail(host_time now, std::string text) {
  failure_ = failure{now, std::move(text)};
  ++failures_;
}

bool account_follower::is_wanted(const reservation_id& id) const {
  return watched_.contains(id.event()) ||
         std::ranges::any_of(watched_, [](const auto& sale) { return sale.second.wanted.includes_lost; });
}

provider_payment* account_follower::store(const domain::listed_payment& entry, bool may_have_changed,
                                          reservation_id& id) {
  const auto& provider_id = entry.report.ref.payment;
  if (entry.reservation) {
    id = *entry.reservation;
  } else if (auto known = by_provider_id_.find(provider_id); known != by_provider_id_.end()) {
    id = known->second;
  } else {
    if (!provider_id.empty() && !foreign_.contains(provider_id) && unnamed_.size() < provider_ids_max) {
      auto& dispute = unnamed_.try_emplace(provider_id, entry).first->second.report.dispute;
      if (dispute == domain::dispute_state::none)
        dispute = entry.report.dispute;
    }
    return nullptr;
  }
  if (!is_wanted(id))
    return nullptr;
  if (!provider_id.empty())
    by_provider_id_.emplace(provider_id, id);
  auto& payment = payments_[id];
  payment.take(entry, may_have_changed);
  return &payment;
}

} // namespace sluice::reconciliation
