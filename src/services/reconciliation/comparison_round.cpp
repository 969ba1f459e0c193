#include "services/reconciliation/comparison_round.hpp"

#include "base/core/slot.hpp"
#include "domain/model/payment/restores.hpp"
#include "services/reconciliation/metadata.hpp"
#include "services/reconciliation/payment_rules.hpp"

#include <algorithm>

namespace sluice::reconciliation {

namespace {

/// How far before a restore the payments of a lost event are looked for, in the list of a whole account.
constexpr std::chrono::days lost_event_age_max{90};

std::set<std::string> accounts_of(const sale_snapshot& sale, const context& c) {
  std::set<std::string> names;
  if (const auto& d = sale.placed->definition; domain::takes_money(d) && !d.pays_externally())
    names.insert(d.payment);
  for (const auto& b : sale.records.book.all())
    if (b.last.amount > 0 && !domain::is_paid_outside(b.last.method))
      names.insert(b.last.account.name);
  // The event may have moved to another account after the backup. The default account exists even if nobody uses it.
  if (c.node.is_restored() && sale.found.with_provider && !sale.found.stopped.empty())
    for (const auto& account : c.node.accounts)
      if (!account.first.empty() || c.sale.accounts.contains(account.first))
        names.insert(account.first);
  return names;
}

/// Which of an account's payments may belong to a sale. Events of the same id share a sale name, so the number in the
/// reservation's id tells them apart.
class sale_filter {
public:
  explicit sale_filter(const context& c)
      : event_{c.sale.status.placed->number}, name_{sale_name(c.sale.id(), c.sale.status.sale_key)},
        includes_lost_{c.sale.created && domain::follows_restore(*c.node.catalogue, *c.sale.created)} {
    if (!includes_lost_)
      return;
    for (const auto& former : c.node.catalogue->former_events) {
      known_.insert(former.number);
      if (former.slug == c.sale.id())
        deleted_.insert(former.number);
    }
    for (const auto& entry : c.node.catalogue->events)
      known_.insert(entry.number);
    for (const auto& lost : c.node.catalogue->lost_events)
      if (lost.slug == c.sale.id()) { // a recovery removed it, not an operator
        known_.erase(lost.number);
        deleted_.erase(lost.number);
      }
  }

  bool passes(const reservation_id& id, const std::string& metadata) const {
    if (id.event() == event_)
      return true;
    if (!includes_lost_)
      return false;
    return metadata.empty() ? !known_.contains(id.event())
                            : is_of_sale(metadata, name_) && !deleted_.contains(id.event());
  }

private:
  event_number event_;
  std::string name_;
  bool includes_lost_;
  std::set<event_number> known_;   // every event that this cluster has or had
  std::set<event_number> deleted_; // those of them that had this id
};

/// No buyer has this id, so the provider's answer is "no such payment".
reservation_id probe_id(event_number event) {
  return make_routed_id<reservation_id>(slot_of(event), event, {});
}

} // namespace

std::optional<result<comparison>> comparison_round::advance(const context& c) {
  constexpr std::size_t parallel_reads = 4;
  if (failure_)
    return result<comparison>{*failure_};
  if (stage_ == stage::starting)
    begin_lists(c);
  if (stage_ == stage::listing) {
    for (std::size_t i = 0; i < accounts_.size(); ++i) {
      if (sources_[i].is_done)
        continue;
      if (sources_[i].pages)
        advance_sale_list(c, accounts_[i], sources_[i]);
      else
        advance_account_list(c, accounts_[i], sources_[i]);
    }
    if (std::ranges::all_of(sources_, &source::is_done)) {
      stage_ = stage::awaiting_snapshot;
      c.out.emplace_back(snapshot_call{self_});
    }
  }
  if (stage_ != stage::reading)
    return std::nullopt;
  while (!unread_.empty() && reading_.size() < parallel_reads && throttle_.is_open(c.now.host)) {
    const auto& read = reading_.emplace_back(std::move(unread_.front()));
    unread_.pop_front();
    c.out.emplace_back(read_call{self_, accounts_[read.account].account, read.reservation, read.ref});
  }
  if (!unread_.empty() || !reading_.empty())
    return std::nullopt;
  return result<comparison>{compare(input_of(c))};
}

void comparison_round::begin_lists(const context& c) {
  stage_ = stage::listing;
  began_ = c.now;
  accounts_.clear();
  sources_.clear();
  for (const auto& name : c.sale.accounts) {
    auto& list = accounts_.emplace_back(account_payments{.account = name, .listed_at = c.now.wall});
    auto& progress = sources_.emplace_back();
    auto account = c.node.accounts.find(name);
    if (account == c.node.accounts.end()) {
      list.outcome = list_outcome::away;
      list.failure = "this node's configuration does not have it";
      progress.is_done = true;
      continue;
    }
    list.redirects = account->second.redirects;
    list.has_caught_up = c.now.host >= c.node.caught_up_at(name);
    if (!list.redirects)
      progress.pages.emplace(domain::list_query{
          domain::list_query::kind::all, sale_name(c.sale.id(), c.sale.status.sale_key), {}, c.now.wall});
  }
}

void comparison_round::advance_sale_list(const context& c, account_payments& list, source& progress) {
  if (auto query = progress.pages->next(c.now.host))
    c.out.emplace_back(list_call{self_, list.account, std::move(*query)});
  if (!progress.pages->outcome() || progress.is_probing)
    return;
  list.outcome = *progress.pages->outcome();
  list.failure = progress.pages->failure();
  if (list.outcome != list_outcome::listed) {
    list.payments.clear();
    list.has_caught_up = false;
  }
  // A proxy also answers 404 while the provider behind it is down, but it cannot answer a read.
  progress.is_probing = list.outcome == list_outcome::not_offered && c.sale.status.awaits_list;
  progress.is_done = !progress.is_probing;
  if (progress.is_probing)
    c.out.emplace_back(read_call{self_, list.account, probe_id(self_.event), {}});
}

void comparison_round::advance_account_list(const context& c, account_payments& list, source& progress) {
  auto account = c.node.accounts.find(list.account);
  if (account == c.node.accounts.end()) {
    failure_ = error{errc::node_not_ready, "the payment accounts changed; try again"};
    return;
  }
  auto& follower =
      c.node.followers.try_emplace(list.account, account->second, c.node.every, ++c.node.last_serial, c.now)
          .first->second;
  auto created = c.sale.created.value_or(c.now.wall);
  bool includes_lost = domain::follows_restore(*c.node.catalogue, created);
  bool is_applied_again = includes_lost && created >= c.node.catalogue->restored_at;
  follower.watch(self_.event, {is_applied_again ? created - lost_event_age_max : created, includes_lost,
                               c.sale.status.is_over(c.now.wall)});
  account_follower::freshness wanted;
  if (is_thorough_)
    wanted.changes = began_.host;
  if (c.sale.status.awaits_list && list.has_caught_up)
    wanted.everything = c.node.caught_up_at(list.account);
  auto listing = follower.listing_of(self_.event, wanted);
  if (!listing)
    return;
  progress.is_done = true;
  list.outcome = listing->outcome;
  list.failure = std::move(listing->failure);
  list.listed_at = listing->began;
  list.has_caught_up = list.has_caught_up && c.sale.status.awaits_list;
  if (list.outcome != list_outcome::listed)
    return;
  sale_filter filter{c};
  for (const auto& payment : follower.payments())
    if (filter.passes(payment.first, payment.second.metadata))
      list.payments.insert(list.payments.end(), payment);
}

void comparison_round::take(const context& c, const page_listed& in) {
  auto list = std::ranges::find(accounts_, in.call.account, &account_payments::account);
  if (stage_ != stage::listing || list == accounts_.end())
    return;
  sale_filter filter{c};
  for (const auto& entry : in.page.payments)
    if (entry.reservation && filter.passes(*entry.reservation, entry.metadata))
      list->payments[*entry.reservation].take(entry, true);
  constexpr std::chrono::microseconds parsing_cost{10};
  c.sale.cost += parsing_cost * static_cast<std::int64_t>(in.page.payments.size());
  sources_[static_cast<std::size_t>(list - accounts_.begin())].pages->take(c.now.host, in.page);
}

void comparison_round::take(const context& c, const snapshot_taken& in) {
  if (!in.sale) {
    failure_ = in.sale.why();
    return;
  }
  sale_ = *in.sale;
  c.sale.cost += sale_->cost;
  c.sale.created = sale_->records.created;
  auto needed = accounts_of(*sale_, c);
  bool began_to_wait = sale_->found.awaits_list && !c.sale.status.awaits_list;
  c.sale.status.awaits_list = sale_->found.awaits_list;
  auto is_listed = [this](const std::string& name) {
    return std::ranges::find(accounts_, name, &account_payments::account) != accounts_.end();
  };
  bool has_all_lists = std::ranges::all_of(needed, is_listed);
  c.sale.accounts = std::move(needed);
  is_thorough_ = is_thorough_ || sale_->found.awaits_list;
  if (!has_all_lists || began_to_wait) {
    stage_ = stage::starting;
    return;
  }
  std::erase_if(accounts_, [&](const auto& list) { return !c.sale.accounts.contains(list.account); });
  begin_reads(c);
}

void comparison_round::begin_reads(const context& c) {
  constexpr std::size_t background_reads_max = 100;
  stage_ = stage::reading;
  auto wanted = reads_wanted(input_of(c));
  for (std::size_t i = 0; i < wanted.size(); ++i) {
    auto& payments = accounts_[wanted[i].account].payments;
    if (auto known = payments.find(wanted[i].reservation); known != payments.end())
      known->second.read_for.reset();
    if (is_thorough_ || i < background_reads_max)
      unread_.push_back(std::move(wanted[i]));
  }
}

void comparison_round::take(const context& c, const payment_read& in) {
  const auto& answer = in.answer;
  auto list = std::ranges::find(accounts_, in.call.account, &account_payments::account);
  if (list == accounts_.end())
    return;
  auto account = static_cast<std::size_t>(list - accounts_.begin());
  if (stage_ == stage::listing) { // the probe
    sources_[account].is_done = true;
    list->has_caught_up = answer.payment.has_value();
    if (!answer.payment) {
      list->outcome = list_outcome::away;
      list->failure = "it returns neither its payment list nor single payments";
    }
    return;
  }
  auto sent = std::ranges::find_if(
      reading_, [&](const auto& r) { return r.account == account && r.reservation == in.call.reservation; });
  if (sent == reading_.end())
    return;
  auto read = std::move(*sent);
  reading_.erase(sent);
  if (answer.fault == domain::call_fault::busy && throttle_.note_refusal(c.now.host, answer.come_back))
    return unread_.push_front(std::move(read));
  if (!describes_payment(answer))
    return fail_read(read, answer.detail.empty() ? "it did not return a payment" : answer.detail);
  throttle_.note_success();
  list->payments[read.reservation].take(answer, read.booking_changed);
  if (auto follower = c.node.followers.find(list->account); follower != c.node.followers.end())
    follower->second.remember(read.reservation, answer, read.booking_changed);
}

/// The list's word on such a payment may be outdated, so it is not compared. The others are.
void comparison_round::fail_read(const wanted_read& read, const std::string& why) {
  constexpr unsigned failed_reads_max = 3;
  accounts_[read.account].failure = why;
  accounts_[read.account].payments[read.reservation].is_stale = true;
  if (++failed_reads_ < failed_reads_max)
    return;
  for (const auto& rest : std::exchange(unread_, {}))
    accounts_[rest.account].payments[rest.reservation].is_stale = true;
}

comparison_input comparison_round::input_of(const context& c) const {
  return {sale_,
          accounts_,
          c.sale.sent,
          sale_name(c.sale.id(), c.sale.status.sale_key),
          c.now.wall,
          c.node.catalogue->restored_at,
          c.sale.status.is_over(c.now.wall)};
}

} // namespace sluice::reconciliation
