// The providers' lists and single reads, as reconciliation uses them.
#include "sim/provider/sim_provider.hpp"

#include <algorithm>
#include <utility>

namespace sluice::simulation {

using domain::call_fault;
using domain::list_page;
using domain::list_query;

void sim_provider::note_change(const reservation_id& id) {
  changes_.push_back({id, run_.time.now(), run_.wall()});
}

void sim_provider::add_payment(const reservation_id& id, payment p) {
  p.is_added = true;
  p.authorised = std::max(p.authorised, p.captured);
  p.captures = p.captured > 0 ? 1 : 0;
  if (p.account == stripe_account && p.ref.checkout.empty())
    p.ref.checkout = "cs_" + std::to_string(++ids_made_);
  if (!p.account.empty() && p.ref.payment.empty() && (p.authorised > 0 || p.account == toss_account))
    p.ref.payment = "pi_" + std::to_string(++ids_made_);
  ledger_.insert_or_assign(id, std::move(p));
  created_.push_back({id, run_.time.now(), run_.wall()});
  note_change(id);
}

payment& sim_provider::tamper(const reservation_id& id) {
  auto& p = ledger_.at(id);
  p.is_tampered = true;
  note_change(id);
  return p;
}

std::optional<provider_answer> sim_provider::read_failure(const std::string& account) {
  if (is_down() || run_.strikes(fault::provider_error, run_.settings.provider_error / 4, lists_dice_))
    return provider_answer{};
  if (refuses_key(account))
    return error(unauthorised, call_fault::key_refused);
  if (!run_.strikes(fault::provider_busy, run_.settings.provider_busy, lists_dice_))
    return std::nullopt;
  auto busy = error(too_many, call_fault::busy);
  if (lists_dice_.coin())
    busy.come_back = milliseconds{lists_dice_.between(100, 1'500)};
  return busy;
}

void sim_provider::list(const std::string& account, const list_query& query, std::function<void(list_page)> done) {
  run_.time.after(lists_dice_.between(1, 60) * ms, [this, account, query, done = std::move(done)] {
    list_page page;
    if (auto failed = read_failure(account)) {
      page.fault = failed->fault;
      page.come_back = failed->come_back;
      page.failure = "status " + std::to_string(failed->status);
    } else {
      page = page_of(account, query);
    }
    run_.time.after(lists_dice_.spread(1, 600) * ms, [done, page] { done(page); });
  });
}

/// The cursor is a position in `created_` or `changes_`.
list_page sim_provider::page_of(const std::string& account, const list_query& query) {
  bool by_change = account == toss_account || (account == stripe_account && query.what == list_query::kind::changes);
  const auto& entries = by_change ? changes_ : created_;
  auto size = static_cast<std::size_t>(lists_dice_.between(2, 5));
  list_page page;
  page.is = list_page::outcome::listed;
  for (std::size_t i = query.cursor.empty() ? 0 : std::stoul(query.cursor); i < entries.size(); ++i) {
    const auto& entry = entries[i];
    const auto& p = ledger_.at(entry.id);
    bool is_wanted = account.empty() ? p.metadata.starts_with("sale=" + query.sale)
                                     : query.from <= entry.wall && entry.wall <= query.until;
    bool has_appeared = entry.at + list_lag().count() * ms <= run_.time.now();
    if (p.account != account || !is_wanted || !has_appeared || (account == toss_account && p.captured == 0))
      continue;
    if (page.payments.size() == size) {
      page.next = std::to_string(i);
      break;
    }
    auto& listed = page.payments.emplace_back();
    listed.reservation = entry.id;
    listed.is_complete = !by_change;
    listed.report.ref = p.ref;
    listed.report.dispute = p.dispute;
    if (by_change)
      continue;
    if (p.unknown_state.empty())
      listed.state = p.state();
    listed.state_text = p.unknown_state;
    listed.report = say(ok, p).report;
    listed.metadata = p.metadata;
  }
  return page;
}

void sim_provider::read(const std::string& account, std::optional<reservation_id> id, const domain::provider_ref& ref,
                        answer_port done) {
  run_.time.after(lists_dice_.between(1, 60) * ms, [this, account, id, ref, done = std::move(done)] {
    auto found = id ? ledger_.find(*id) : std::find_if(ledger_.begin(), ledger_.end(), [&ref](const auto& known) {
      const auto& own = known.second.ref;
      return ref.payment.empty() ? !ref.checkout.empty() && own.checkout == ref.checkout : own.payment == ref.payment;
    });
    provider_answer a;
    if (auto failed = read_failure(account)) {
      a = std::move(*failed);
    } else if (found == ledger_.end() || found->second.account != account) {
      a = say(not_found, {});
    } else {
      a = say(ok, found->second);
      a.reservation = found->first;
      a.metadata = found->second.metadata;
      a.state_text = found->second.unknown_state;
      if (!a.state_text.empty())
        a.payment.reset();
    }
    run_.time.after(lists_dice_.spread(1, 600) * ms, [done, a] { done(a); });
  });
}

} // namespace sluice::simulation
