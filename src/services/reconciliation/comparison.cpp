#include "services/reconciliation/comparison.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_correction.hpp"
#include "services/reconciliation/metadata.hpp"
#include "services/reconciliation/payment_rules.hpp"
#include "services/reconciliation/repair_stock.hpp"

#include <algorithm>
#include <array>
#include <utility>

namespace sluice::reconciliation {

namespace {

std::vector<block_number> all_blocks(const domain::placed_event& placed) {
  std::vector<block_number> all;
  all.reserve(placed.blocks.size());
  for (const auto& block : placed.blocks)
    all.push_back(block.number);
  return all;
}

/// The ids of STOCK and SUMS contain their difference. That of a payment's mismatch does not, so its detail must match too.
bool is_accepted(const sale_records& records, const mismatch& m) {
  auto known = records.accepted.find(m.id);
  if (known == records.accepted.end())
    return false;
  if (!m.reservation)
    return true;
  return std::ranges::any_of(known->second, [&](const auto& text) { return text.starts_with(m.detail + ": "); });
}

bool is_unfinished(const provider_payment& p) {
  return p.state == domain::payment_state::open || p.state == domain::payment_state::authorised;
}

/// Which payments are compared, and which must be read first.
class selection {
public:
  explicit selection(const comparison_input& in) : in_{in} {}

  /// Calls `visit(account index, booking, payment or null)` for each reservation whose account was listed.
  template <class Visit>
  void each_booking(Visit visit) const {
    for (const auto& b : in_.sale->records.book.all())
      for (std::size_t i = 0; i < in_.accounts.size(); ++i) {
        const auto& list = in_.accounts[i];
        if (list.outcome != list_outcome::listed || list.account != b.last.account.name || !has_listed_payment(b))
          continue;
        auto known = list.payments.find(b.last.reservation);
        visit(i, b, known == list.payments.end() ? nullptr : &known->second);
      }
  }

  /// Calls `visit(account index, id, payment)` for each payment that is or may be of this sale, and has no reservation.
  template <class Visit>
  void each_unknown(Visit visit) const {
    for (std::size_t i = 0; i < in_.accounts.size(); ++i)
      for (const auto& [id, p] : in_.accounts[i].payments)
        if (in_.sale->records.book.find(id) == nullptr && may_be_ours(in_.accounts[i], id, p))
          visit(i, id, p);
  }

  bool is_due(std::size_t account, const booking& b) const {
    bool is_newer_than_list = b.changed > in_.accounts[account].listed_at && !is_far_ahead(b.changed, in_.now);
    return is_comparable(b) && !is_newer_than_list;
  }

  bool needs_read(const booking& b, const provider_payment* p) const {
    if (p == nullptr)
      return b.last.state == domain::reservation_state::confirmed;
    if (p->is_stale || p->read_for == b.changed || !p->state)
      return p->is_stale;
    return !open_differences(b, *p).empty() || unsent_change(b, *p);
  }

  /// Without those that an operator has settled: by accepting them or, after a restore, by naming the refunded items.
  std::vector<mismatch> open_differences(const booking& b, const provider_payment& p) const {
    auto all = differences(b, p);
    std::erase_if(all, [&](const mismatch& m) {
      return is_accepted(in_.sale->records, m) ||
             (in_.is_restored() && m.kind == "PROVIDER_REFUND" && !has_unexplained_refund(b, p));
    });
    return all;
  }

  std::optional<domain::note_provider_change> unsent_change(const booking& b, const provider_payment& p) const {
    auto change = unrecorded_change(b, p);
    auto sent = change ? in_.sent.find(b.last.reservation) : in_.sent.end();
    if (sent != in_.sent.end() && sent->second == sent_change_of(b, *change))
      return std::nullopt;
    return change;
  }

private:
  bool may_be_ours(const account_payments& list, const reservation_id& id, const provider_payment& p) const {
    if (!p.metadata.empty())
      return is_of_sale(p.metadata, in_.sale_name);
    return p.is_stale || (list.redirects && in_.is_restored() && id.event() == in_.sale->placed->number);
  }

  const comparison_input& in_;
};

class comparer {
public:
  explicit comparer(const comparison_input& in) : in_{in}, sale_{*in.sale}, selected_{in} { to_.sale = in.sale; }

  comparison run() && {
    if (sale_.records.has_unlisted)
      add(unlisted_payments(*sale_.placed));
    compare_stock();
    compare_sums();
    selected_.each_booking([this](auto account, const auto& b, const auto* p) { compare_booking(account, b, p); });
    for (const auto& b : sale_.records.book.all())
      if (!has_listed_payment(b))
        note_owner(b);
    // A payment that was refunded in part may have given up some of its seats, so the others claim theirs first.
    for (bool has_refunds : {false, true})
      selected_.each_unknown([&](auto account, const auto& id, const provider_payment& p) {
        if (has_refunds == (p.report.refunded.value_or(0) > 0))
          compare_unknown(in_.accounts[account], id, p);
      });
    for (auto& m : to_.mismatches)
      if (m.fix == mismatch::repair::cancel)
        m.is_certain = stock_.is_resold(domain::wanted_of(sale_.records.book.find(*m.reservation)->last.parts));
    sum_up_accounts();
    return std::move(to_);
  }

private:
  void compare_stock() {
    for (const auto& [block, difference] : sale_.misfits) {
      const auto& id = sale_.placed->blocks.at(block.value - 1).id;
      auto hash = hash_of(difference);
      std::array digest{static_cast<std::uint8_t>(hash >> 8), static_cast<std::uint8_t>(hash)};
      mismatch m{"stock-",
                 "STOCK",
                 "block ",
                 "check `sluicectl verify` and `sluicectl reservations`. If this node's disk is at fault, replace the "
                 "node; otherwise remove the affected seats from the event's file, and accept the mismatch",
                 {block}};
      m.id.append(id).append("-").append(hex(digest));
      m.detail.append(id).append(": ").append(difference);
      add(std::move(m));
    }
  }

  void compare_sums() {
    if (sale_.extra_seats == 0 && sale_.extra_revenue == 0)
      return;
    auto seats = std::to_string(sale_.extra_seats);
    add({"sums_" + seats + "_" + std::to_string(sale_.extra_revenue), "SUMS",
         "the event's totals differ from its reservations by " + seats + " seats and " +
             money_text(sale_.extra_revenue, sale_.placed->definition.currency),
         "rely on `sluicectl reservations`, not on the event's statistics. If this node's disk is at fault, replace "
         "the node; otherwise accept the mismatch"});
  }

  void compare_booking(std::size_t account, const booking& b, const provider_payment* p) {
    const auto& r = b.last;
    // The change feed's hint is lost if the event's leader changes at that moment.
    if (r.state == domain::reservation_state::paying && r.method == domain::payment_method::redirect && p != nullptr &&
        (p->is_stale || p->state == domain::payment_state::authorised))
      to_.hints.push_back({r.user, {r.reservation, r.account.name}});
    if (bool is_due = selected_.is_due(account, b); !is_due || p == nullptr || p->is_stale) {
      to_.is_complete = to_.is_complete && !(is_due && selected_.needs_read(b, p));
      if (is_frozen(b) && may_differ(b, p))
        to_.frozen.insert(r.reservation);
      return;
    }
    auto open = selected_.open_differences(b, *p);
    if (open.empty())
      note_owner(b);
    for (auto& m : open) {
      if (m.fix == mismatch::repair::cancel)
        stock_.release(domain::wanted_of(r.parts));
      if (is_frozen(b) && m.kind != "DISPUTED" && m.kind != "NOT_REFUNDED") {
        to_.frozen.insert(r.reservation);
        m.remedy += ". Until then, the booking is frozen";
      }
      to_.mismatches.push_back(std::move(m));
    }
    if (auto change = p->read_for == b.changed ? selected_.unsent_change(b, *p) : std::nullopt)
      to_.changes.push_back({r.user, std::move(*change)});
  }

  /// A restore freezes all bookings, and comparisons only release them. A later refund in the dashboard freezes nothing.
  bool is_frozen(const booking& b) const {
    bool has_seats = b.last.state == domain::reservation_state::confirmed || !is_comparable(b);
    return in_.is_restored() && has_seats && sale_.found.freezes(b.last.reservation);
  }

  /// For a booking that cannot be compared in this round.
  bool may_differ(const booking& b, const provider_payment* p) const {
    if (std::binary_search(sale_.found.frozen.begin(), sale_.found.frozen.end(), b.last.reservation))
      return true;
    return p != nullptr &&
           (has_unexplained_refund(b, *p) || (p->is_stale && sale_.found.awaits_list && is_comparable(b)));
  }

  /// The seats of a booking that is as the backup had it may have been exchanged since, so they prove nothing.
  void note_owner(const booking& b) {
    if (in_.is_restored() && b.last.state == domain::reservation_state::confirmed && b.changed > in_.restored_at)
      stock_.mark_resold(domain::wanted_of(b.last.parts));
  }

  void compare_unknown(const account_payments& list, const reservation_id& id, const provider_payment& p) {
    if (auto began = time_in(p.metadata); began < in_.restored_at)
      to_.last_lost_payment = std::max(to_.last_lost_payment, began);
    bool is_stray = is_unfinished(p) && in_.is_restored();
    if (p.is_stale || (is_stray && !p.read_for))
      to_.is_complete = false;
    else if (is_stray)
      to_.strays.push_back(payment_to_restore(list, id, p));
    else if (!p.state)
      add_unknown_state(id, p);
    else if (p.state == domain::payment_state::captured)
      add_lost_sale(payment_to_restore(list, id, p), p);
  }

  domain::restore_payment payment_to_restore(const account_payments& list, const reservation_id& id,
                                             const provider_payment& p) const {
    const auto& r = p.report;
    return {.reservation = id,
            .amount = r.amount.value_or(0),
            .currency = r.currency.empty() ? sale_.placed->definition.currency : provider_text(r.currency, 3),
            .method = list.redirects ? domain::payment_method::redirect : domain::payment_method::card,
            .account = {list.account, r.mode},
            .ref = r.ref};
  }

  /// Stops the blocks of the payment's seats, or all of them if those are not known.
  mismatch unknown_payment(std::string_view kind, const reservation_id& id, const provider_payment& p,
                           const std::vector<domain::wanted_part>& parts) const {
    auto places = items_in(p.metadata);
    mismatch m{.id = std::string{kind} + "-" + to_text(id),
               .kind = kind,
               .detail = " for reservation " + to_text(id) + ", which is not known here" + provider_text(places, 300),
               .reservation = id};
    for (const auto& part : parts)
      m.stops.push_back(part.block);
    if (parts.empty())
      m.stops = all_blocks(*sale_.placed);
    return m;
  }

  void add_unknown_state(const reservation_id& id, const provider_payment& p) {
    auto m = unknown_payment("UNKNOWN_STATE", id, p, parts_in(p));
    m.detail.insert(0, "the provider has a payment in the state " + provider_text(p.state_text, 64));
    m.remedy =
        "look the payment up at the provider. If it is paid, remove its seats from the event's file. Then accept "
        "the mismatch";
    add(std::move(m));
  }

  void add_lost_sale(domain::restore_payment lost, const provider_payment& p) {
    lost.parts = parts_in(p);
    auto m = unknown_payment("LOST_SALE", lost.reservation, p, lost.parts);
    m.detail.insert(0, "the provider took " + money_text(lost.amount, lost.currency));
    if (is_accepted(sale_.records, m))
      return;
    auto refunded = p.report.refunded.value_or(0);
    bool is_in_doubt = refunded > 0 && in_.is_restored();
    if (is_in_doubt) // before it is booked, so that it is never without the freeze
      to_.frozen.insert(lost.reservation);
    auto kept = is_in_doubt ? stock_.without_resold(lost.parts, lost.amount, refunded) : lost.parts;
    // After a refund, some of the hold's seats may have a later buyer, whom the hold has kept from claiming them.
    if (refunded == 0 && lost.currency == sale_.placed->definition.currency)
      stock_.end_paid_hold(lost.reservation, kept);
    if (lost.parts.empty() || lost.currency != sale_.placed->definition.currency) {
      m.remedy = std::string{lost.parts.empty() ? "its seats are not in the event" : "the event has another currency"} +
                 ": apply the file as it was when they were sold, or refund the payment at the provider";
    } else if (kept.empty()) {
      m.remedy =
          "it was refunded in part, and all its seats were sold again. If the rest is a fee that you kept, accept the mismatch; otherwise refund it at the provider";
    } else if (stock_.claim(kept)) {
      m.fix = mismatch::repair::book;
      m.remedy = kept == lost.parts ? "book its seats as sold" : "book those of its seats that were not sold again";
      m.is_certain = refunded == 0;
      if (refunded == 0)
        stock_.mark_resold(kept);
      lost.has_all_items = kept == lost.parts;
      lost.paid = places_.value().paid_in(p.metadata);
      lost.parts = std::move(kept);
      m.lost_sale = std::move(lost);
    } else {
      m.remedy =
          "its seats are taken. If they were removed or are kept off sale, put them on sale again, and repair. "
          "If they are only held, repair once that hold has ended. If the booking that has them returned "
          "them after the backup, return them again with `sluicectl refund create ID --seat SEAT --amount 0 --reason TEXT`, and repair. If "
          "their buyer exchanged them, repeat that with `sluicectl reservation exchange`, and repair. If "
          "they are sold twice, refund one of the two payments at the provider";
      if (sale_.extra_seats > 0)
        m.remedy.insert(
            0,
            "the feed lacks bookings that the event has, as after `cluster recover`. If `sluicectl reservation show` finds this one, it is valid: do not refund it, and accept the mismatch. Otherwise ");
    }
    add(std::move(m));
  }

  void sum_up_accounts() {
    bool has_caught_up = to_.is_complete;
    for (const auto& list : in_.accounts) {
      has_caught_up = has_caught_up && list.has_caught_up;
      to_.lacks_a_list = to_.lacks_a_list || list.outcome == list_outcome::not_offered;
      if (list.outcome == list_outcome::listed)
        to_.provider = list_outcome::listed;
      if (to_.provider_failure.empty() && !list.failure.empty())
        to_.provider_failure = (list.account.empty() ? "" : "account " + list.account + ": ") + list.failure;
    }
    if (!to_.provider_failure.empty())
      to_.provider = list_outcome::away;
    else if (to_.lacks_a_list && to_.provider != list_outcome::listed)
      to_.provider = list_outcome::not_offered;
    to_.needs_operator = sale_.found.awaits_list && to_.lacks_a_list && !in_.is_over;
    to_.awaits_list = sale_.found.awaits_list && (!has_caught_up || to_.provider == list_outcome::away);
  }

  void add(mismatch m) {
    if (!is_accepted(sale_.records, m))
      to_.mismatches.push_back(std::move(m));
  }

  std::vector<domain::wanted_part> parts_in(const provider_payment& p) {
    if (!places_)
      places_.emplace(*sale_.placed);
    return places_->parts_in(p.metadata);
  }

  const comparison_input& in_;
  const sale_snapshot& sale_;
  selection selected_;
  comparison to_;
  std::optional<place_finder> places_;
  repair_stock stock_{sale_};
};

} // namespace

std::vector<wanted_read> reads_wanted(const comparison_input& in) {
  selection selected{in};
  std::vector<wanted_read> wanted;
  selected.each_unknown([&](std::size_t account, const reservation_id& id, const provider_payment& p) {
    // Undoing a payment that was captured since it was listed would refund a sale.
    if (p.is_stale || (is_unfinished(p) && in.is_restored()))
      wanted.push_back({account, id, p.report.ref, {}});
  });
  selected.each_booking([&](std::size_t account, const booking& b, const provider_payment* p) {
    if (!selected.is_due(account, b) || !selected.needs_read(b, p))
      return;
    bool has_ref = p != nullptr && b.last.ref == domain::provider_ref{};
    wanted.push_back({account, b.last.reservation, has_ref ? p->report.ref : b.last.ref, b.changed});
  });
  // The oldest first: a recent change is listed again while it is in the overlap, and would be read again.
  std::ranges::stable_sort(wanted, {}, &wanted_read::booking_changed);
  return wanted;
}

comparison compare(const comparison_input& in) {
  return comparer{in}.run();
}

sent_change sent_change_of(const booking& b, const domain::note_provider_change& change) {
  return {b.changed, change.report.refunded, change.report.refunds, change.report.dispute,
          change.report.dispute_amount()};
}

mismatch unlisted_payments(const domain::placed_event& placed) {
  return {std::string{unlisted_id}, "UNCHECKED",
          std::string{unlisted_mark} +
              "the event was restored from a cluster below feature level 4, whose payments the provider's list "
              "cannot show, so seats may have been sold after the backup",
          "in the provider's own records, find the payments made since the backup. Refund them, or take their seats "
          "out of the event's file. Then resume the sale with `sluicectl reconcile " +
              placed.definition.id + " --accept unlisted --reason TEXT`",
          all_blocks(placed)};
}

} // namespace sluice::reconciliation
