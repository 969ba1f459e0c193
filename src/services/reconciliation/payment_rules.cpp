#include "services/reconciliation/payment_rules.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/billing/tax_statement.hpp"
#include "domain/model/money.hpp"
#include "domain/model/session/reservation.hpp"
#include "domain/session/open_money/provider_refunds.hpp"

#include <algorithm>

namespace sluice::reconciliation {

namespace {

using domain::payment_state;
using domain::refund_state;
using domain::reservation_state;

/// How much the provider must have returned, and how much it may have.
struct refund_range {
  std::int64_t least = 0;
  std::int64_t most = 0;
  std::int64_t from_dashboard = 0; // of `most`
};

refund_range refunds_of(const booking& b, bool with_dashboard) {
  auto state = b.last.state;
  if (b.refunds.empty() && state != reservation_state::confirmed) // without records, all of it goes back
    return {state == reservation_state::refunded || state == reservation_state::failed ? b.last.amount : 0,
            b.last.amount};
  refund_range range;
  for (const auto& r : b.refunds) {
    if (r.state == refund_state::failed || r.replaced_by != 0 || (domain::is_unassignable(r) && !with_dashboard))
      continue;
    auto amount = r.amount - (with_dashboard ? 0 : r.unassigned);
    range.least += r.state == refund_state::succeeded ? amount : 0;
    range.most += amount;
    range.from_dashboard += r.source == domain::refund_source::provider ? amount : 0;
  }
  return range;
}

/// A released adapter lists only one amount, which may or may not shrink with a refund.
bool reports_refunds(const provider_payment& p) {
  return p.report.refunded || p.state == payment_state::refunded;
}

/// How much of the reservation's amount the provider does not have.
std::int64_t missing_of(const booking& b, const provider_payment& p) {
  if (p.state == payment_state::refunded)
    return b.last.amount;
  return b.last.amount - p.report.amount.value_or(b.last.amount) + p.report.refunded.value_or(0);
}

domain::note_provider_change change_of(const booking& b, domain::payment_report report) {
  domain::note_provider_change change{b.last.reservation, std::move(report),
                                      static_cast<std::uint32_t>(b.refunds.size())};
  change.revision_known = b.revision;
  return change;
}

/// A refund that was paid by hand, or by a lost dispute, explains nothing at the provider.
std::int64_t recorded_total(const booking& b) {
  auto total = refunds_of(b, true).most;
  if (!domain::was_settled_by_hand(b.refunds, b.revision))
    for (const auto& r : b.refunds)
      total -= r.state == refund_state::resolved && r.replaced_by == 0 && !r.may_be_at_provider() ? r.amount : 0;
  return total;
}

/// A dispute that was lost below feature level 8 has no amount, which matters only if it has left something.
bool has_new_dispute_amount(const booking& b, const provider_payment& p) {
  auto amount = std::min(p.report.dispute_amount(), 2 * b.last.amount);
  return p.has_read_dispute && p.report.dispute == b.dispute && amount > 0 && amount != b.dispute_amount &&
         (b.dispute_amount > 0 || amount < b.last.amount - p.report.refunded.value_or(0));
}

/// The dispute's state at the provider; none: unknown. A list's entry may be old, so one that a read has not confirmed
/// changes no decided dispute, and turns no open one into an inquiry.
domain::dispute_state reported_dispute(const booking& b, const provider_payment& p) {
  using enum domain::dispute_state;
  bool is_unconfirmed = p.read_for && !p.has_read_dispute;
  bool may_be_old = is_decided(b.dispute) || (b.dispute == open && p.report.dispute == inquiry);
  return is_unconfirmed && may_be_old ? none : p.report.dispute;
}

class payment_comparer {
public:
  payment_comparer(const booking& b, const provider_payment& p) : b_{b}, p_{p} {}

  std::vector<mismatch> run() && {
    if (!p_.state)
      add("UNKNOWN_STATE", states() + ", a state that Sluice does not know",
          "look the payment up at the provider, then accept the mismatch");
    else if (b_.last.state == reservation_state::confirmed)
      compare_confirmed();
    else if (auto moved = b_.split().moved;
             moved > 0 && reports_refunds(p_) && missing_of(b_, p_) > b_.last.amount - moved)
      add("PROVIDER_REFUND",
          subject() + " was refunded " + money(missing_of(b_, p_) - b_.last.amount + moved) +
              " outside Sluice, which pays for another booking",
          "accept the mismatch to let the buyer keep both" + moved_value_remedy());
    else if (p_.state == payment_state::captured && b_.last.state != reservation_state::refund_pending)
      compare_refunds(refunds_of(b_, true));
    if (is_disputed())
      add("DISPUTED",
          subject() + (dispute() == domain::dispute_state::open ? " is disputed" : " was lost in a dispute") + round(),
          "answer the dispute at the provider if it is open. If the reservation still has seats, free them with `sluicectl refund "
          "create ID --all-seats --amount 0 --reason TEXT`; without `--amount 0`, that refunds what a lost dispute has left. " +
              (moved_bookings().empty() ? "" : "It also pays for the tickets of " + moved_bookings() + ". ") +
              "Then accept the mismatch");
    else if (dispute() == domain::dispute_state::inquiry)
      add("DISPUTED", subject() + " has an inquiry from the buyer's bank" + round(),
          "answer the inquiry at the provider, or refund the reservation before it becomes a dispute. Then accept the mismatch");
    return std::move(found_);
  }

private:
  void compare_confirmed() {
    const auto& r = b_.last;
    auto own = refunds_of(b_, false);
    if (p_.state != payment_state::captured) {
      if (p_.state != payment_state::refunded || own.most < r.amount)
        add_not_paid();
      return;
    }
    auto missing = missing_of(b_, p_);
    auto amount = p_.report.amount.value_or(r.amount);
    const auto& currency = p_.report.currency.empty() ? r.currency : p_.report.currency;
    if (currency != r.currency || amount > r.amount || (reports_refunds(p_) && amount != r.amount)) {
      add("WRONG_AMOUNT", states() + " with " + money_text(amount, provider_text(currency, 3)),
          "settle the difference at the provider, or accept the mismatch");
    } else if (auto unassigned = b_.split().unassigned; unassigned > 0 || (missing > own.most && reports_refunds(p_))) {
      add_provider_refund(std::max(missing - own.most, unassigned), own.from_dashboard);
    } else if (missing > own.most) {
      // Without Sluice's own refunds, so that one of those does not make an accepted difference look new.
      auto sent = own.most - own.from_dashboard;
      auto& m = add("WRONG_AMOUNT", states() + " with " + money(r.amount - missing + sent),
                    sent > 0 ? "Sluice's own refunds of " + money(sent) + " are not subtracted here; " : "");
      m.remedy += "settle the difference at the provider, or accept the mismatch, which records it as a refund";
      m.on_accept = change_of(b_, {.refunded = missing});
    } else {
      compare_refunds(own);
    }
  }

  /// `assigned`: of earlier such refunds. It tells this mismatch from an accepted one of the same amount.
  void add_provider_refund(std::int64_t amount, std::int64_t assigned) {
    bool can_assign = b_.split().unassigned > 0 || std::ranges::none_of(b_.refunds, domain::is_unassignable);
    auto& m =
        add("PROVIDER_REFUND",
            subject() + " was refunded " + money(amount) + " outside Sluice" +
                (assigned > 0 ? ", after " + money(assigned) + " earlier" : ""),
            can_assign ? "say what it was for with `sluicectl refund assign " + to_text(b_.last.reservation) +
                             "`; until then, the seats stay sold and other refunds of the booking wait"
                       : "the refund is recorded, and the seats stay sold. To return seats without more money, use "
                         "`sluicectl refund create ID --seat SEAT --amount 0 --reason TEXT`. Then accept the "
                         "mismatch, if it remains");
    m.remedy += moved_value_remedy();
    if (can_assign)
      m.on_accept = change_of(b_, {});
  }

  std::string moved_bookings() const {
    std::string bookings;
    for (const auto& r : b_.refunds)
      if (r.moved > 0 && r.rebooked_to)
        bookings += (bookings.empty() ? "" : " or ") + to_text(*r.rebooked_to);
    return bookings;
  }

  std::string moved_value_remedy() const {
    auto bookings = moved_bookings();
    return b_.split().moved <= 0
               ? ""
               : ". If the refund was for the moved booking " + bookings +
                     ", and that has no such refund yet, refund it by the same amount, and use `sluicectl refund retry`. If that stops with REFUNDED_AT_PROVIDER, use `refund resolve`";
  }

  void add_not_paid() {
    bool can_cancel = p_.state == payment_state::refunded && !b_.last.user.empty() && !is_disputed();
    auto& m = add("NOT_PAID", states(),
                  can_cancel ? "cancel the reservation, so that its seats go back on sale"
                             : "its seats stay sold; ask the provider, then accept the mismatch");
    m.fix = can_cancel ? mismatch::repair::cancel : mismatch::repair::none;
    if (p_.state == payment_state::refunded)
      m.on_accept = change_of(b_, {}); // the refund was goodwill
  }

  void compare_refunds(refund_range expected) {
    auto missing = missing_of(b_, p_);
    bool is_whole = expected.least == b_.last.amount;
    if (missing >= expected.least || (!reports_refunds(p_) && missing == 0 && !is_whole))
      return;
    if (is_whole && missing == 0)
      add("NOT_REFUNDED", states(), "the customer has paid and has no seats: refund the payment at the provider");
    else
      add("NOT_REFUNDED",
          subject() + " has " + money(expected.least - missing) + " more at the provider than its refunds leave",
          "refund that amount at the provider");
  }

  domain::dispute_state dispute() const {
    auto reported = reported_dispute(b_, p_);
    return reported == domain::dispute_state::none ? b_.dispute : reported;
  }

  bool is_disputed() const { return forbids_refunds(dispute()); }

  /// Keeps an accepted dispute from hiding the next one.
  std::string round() const {
    auto reopened = b_.disputes_reopened + (is_decided(b_.dispute) && !is_decided(dispute()) ? 1 : 0);
    return reopened == 0 ? "" : " (round " + std::to_string(reopened + 1) + ")";
  }

  std::string money(std::int64_t amount) const { return money_text(amount, b_.last.currency); }

  std::string subject() const { return "reservation " + to_text(b_.last.reservation) + " of " + money(b_.last.amount); }

  std::string states() const {
    return subject() + " is " + std::string{word_of(b_.last.state)} + ", but " +
           (p_.state ? std::string{word_of(*p_.state)} : provider_text(p_.state_text, 64)) + " at the provider";
  }

  mismatch& add(std::string_view kind, std::string detail, std::string remedy) {
    return found_.emplace_back(mismatch{.id = std::string{kind} + "-" + to_text(b_.last.reservation),
                                        .kind = kind,
                                        .detail = std::move(detail),
                                        .remedy = std::move(remedy),
                                        .reservation = b_.last.reservation,
                                        .user = b_.last.user});
  }

  const booking& b_;
  const provider_payment& p_;
  std::vector<mismatch> found_;
};

bool is_recorded(const booking& b, const domain::refund_report& reported) {
  auto record = std::ranges::find(b.refunds, reported.provider_id, &domain::refund_record::provider_id);
  if (reported.provider_id.empty() || record == b.refunds.end())
    record = std::ranges::find_if(b.refunds, [&](const domain::refund_record& r) {
      return r.number == reported.number && (reported.provider_id.empty() || r.provider_id.empty());
    });
  if (record == b.refunds.end())
    return reported.state == refund_state::failed;
  if (record->state == refund_state::resolved) // an operator may have taken it for paid, and it can still fail
    return reported.state != refund_state::failed || record->replaced_by != 0;
  return record->state == reported.state;
}

} // namespace

std::string money_text(std::int64_t amount, const std::string& currency) {
  return domain::amount_text(amount, currency) + " " + currency;
}

std::string provider_text(std::string_view text, std::size_t length_max) {
  text = text.substr(0, length_max);
  bool has_controls = std::ranges::any_of(text, [](unsigned char c) { return c < 0x20 || c == 0x7F; });
  return is_utf8(text) && !has_controls ? std::string{text} : std::string{};
}

bool has_listed_payment(const booking& b) {
  return b.last.amount > 0 && !b.last.currency.empty() && !domain::is_paid_outside(b.last.method);
}

bool is_comparable(const booking& b) {
  return b.last.state != reservation_state::paying && b.last.state != reservation_state::stuck;
}

std::vector<mismatch> differences(const booking& b, const provider_payment& p) {
  return payment_comparer{b, p}.run();
}

bool has_unexplained_refund(const booking& b, const provider_payment& p) {
  std::int64_t unexplained = 0;
  for (const auto& r : b.refunds)
    if (domain::is_unassignable(r) && r.state != refund_state::failed)
      unexplained += r.amount;
    else if (r.source == domain::refund_source::admin && r.amount == 0)
      unexplained -= std::clamp<std::int64_t>(domain::price_of(r.parts) - r.moved, 0, unexplained);
  return unexplained > 0 || b.split().unassigned > 0 || missing_of(b, p) > refunds_of(b, true).most;
}

std::optional<domain::note_provider_change> unrecorded_change(const booking& b, const provider_payment& p) {
  bool has_session = !b.last.user.empty();
  bool was_paid = p.state == payment_state::captured || p.state == payment_state::refunded;
  if (!has_session || !was_paid || b.last.state == reservation_state::failed)
    return std::nullopt;
  auto refunded = p.state == payment_state::refunded ? b.last.amount : p.report.refunded.value_or(0);
  bool has_records = !b.refunds.empty() || b.last.state == reservation_state::confirmed;
  auto dispute = reported_dispute(b, p);
  bool has_new_dispute = dispute != b.dispute && dispute != domain::dispute_state::none;
  bool has_news =
      has_new_dispute || has_new_dispute_amount(b, p) || refunded > recorded_total(b) ||
      (has_records && !std::ranges::all_of(p.report.refunds, [&](const auto& r) { return is_recorded(b, r); }));
  if (!has_news)
    return std::nullopt;
  auto change = change_of(b, p.report);
  change.report.dispute = dispute;
  change.dispute_known = b.dispute;
  if (p.state == payment_state::refunded)
    change.report.refunded = refunded;
  return change;
}

} // namespace sluice::reconciliation
