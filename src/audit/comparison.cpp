#include "audit/comparison.hpp"

#include "core/hash.hpp"
#include "core/text_id.hpp"
#include "core/wall_clock.hpp"
#include "core/wall_correction.hpp"
#include "domain/money.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>

namespace sluice::node {

namespace {

bool is_undone(domain::reservation_state s) {
  return s == domain::reservation_state::failed || s == domain::reservation_state::refunded;
}

class comparer {
public:
  comparer(const http::event_view& event, const http::plan_view& plan, comparison& to)
      : event_{event}, plan_{plan}, to_{to} {}

  void compare_stock() {
    for (const auto& [block, difference] : to_.recount.misfits) {
      const auto& id = plan_.block(block).id;
      add({fmt::format("stock-{}-{:04x}", id, hash_of(difference) & 0xFFFF),
           "STOCK",
           fmt::format("block {}: {}", id, difference),
           "check `sluicectl verify` and `sluicectl reservations`. If this node's disk is at fault, replace the node; otherwise remove the affected seats from the event's file, and accept the mismatch",
           {block}});
    }
  }

  /// How many more seats, and how much more money, the event counts than its reservations add up to.
  void compare_sums(std::int64_t seats, std::int64_t amount) {
    if (seats != 0 || amount != 0)
      add({fmt::format("sums_{}_{}", seats, amount), "SUMS",
           fmt::format("the event's totals differ from its reservations by {} seats and {}", seats, money(amount)),
           "rely on `sluicectl reservations`, not on the event's statistics. If this node's disk is at fault, replace the node; otherwise accept the mismatch"});
  }

  void compare_payment(const booking& b, const provider_payment& p) {
    const auto& r = b.last;
    auto id = to_text(r.reservation);
    bool is_confirmed = r.state == domain::reservation_state::confirmed;
    bool is_captured = p.state == domain::payment_state::captured;
    mismatch m{{},
               {},
               fmt::format("reservation {} of {} is {}, but {} at the provider", id, money(r.amount), word_of(r.state),
                           word_of(p.state)),
               {}};
    m.reservation = r.reservation;
    m.user = r.user;
    if (is_confirmed && !is_captured) {
      m.kind = "NOT_PAID";
      m.mend = p.state == domain::payment_state::refunded && !r.user.empty() ? mismatch::repair::cancel
                                                                             : mismatch::repair::none;
      m.remedy = m.mend == mismatch::repair::cancel ? "cancel the reservation, so that its seats go back on sale"
                                                    : "its seats stay sold; ask the provider, then accept the mismatch";
    } else if (is_confirmed && p.amount.value_or(r.amount) != r.amount) {
      m.kind = "WRONG_AMOUNT";
      m.detail += " with " + money(*p.amount);
      m.remedy = "settle the difference at the provider, or accept the mismatch";
    } else if (is_captured && is_undone(r.state)) {
      m.kind = "NOT_REFUNDED";
      m.remedy = "the customer has paid and has no seats: refund the payment at the provider";
    } else {
      return;
    }
    m.id = fmt::format("{}-{}", m.kind, id);
    add(std::move(m));
  }

  void add_lost_sale(const reservation_id& id, const provider_payment& p) {
    auto places = p.metadata.substr(std::min(p.metadata.find(';'), p.metadata.size()), 300);
    mismatch m{"LOST_SALE-" + to_text(id),
               "LOST_SALE",
               fmt::format("the provider took {} for reservation {}, which is not known here{}",
                           money(p.amount.value_or(0)), to_text(id), is_utf8(places) ? places : ""),
               {}};
    m.reservation = id;
    m.amount = p.amount.value_or(0);
    m.parts = parts_in(p.metadata, plan_);
    for (const auto& part : m.parts)
      m.stops.push_back(part.block);
    if (m.parts.empty()) {
      for (const auto& block : plan_.placed().blocks)
        m.stops.push_back(block.number);
      m.remedy =
          "its seats are not in the event: apply the file as it was when they were sold, or refund the payment at the provider";
    } else if (!to_.book.accepted.contains(m.id) &&
               std::all_of(m.parts.begin(), m.parts.end(), [this](const auto& part) { return claim(part); })) {
      m.mend = mismatch::repair::book;
      m.remedy = "book its seats as sold";
    } else {
      m.remedy =
          "its seats are taken. If they are only held, repair once that hold has ended; if they are sold, refund one of the two payments at the provider";
    }
    add(std::move(m));
  }

  void add_unlisted() {
    if (to_.book.has_unlisted)
      add(unlisted_payments(plan_));
  }

private:
  void add(mismatch m) {
    if (!to_.book.accepted.contains(m.id))
      to_.mismatches.push_back(std::move(m));
  }

  std::string money(std::int64_t amount) const {
    const auto& currency = plan_.definition().currency;
    return domain::amount_text(amount, currency) + " " + currency;
  }

  /// Whether the part is free, and no other lost sale has it.
  bool claim(const domain::wanted_part& part) {
    auto [known, is_new] = free_.try_emplace(part.block);
    auto& left = known->second;
    if (is_new)
      event_.with_block(part.block, [&](const http::block_view& b) { left = b; });
    if (left.counts.available < part.quantity)
      return false;
    left.counts.available -= part.quantity;
    return std::all_of(part.seats.begin(), part.seats.end(), [&](seat_index s) {
      return s < left.seats.size() &&
             std::exchange(left.seats[s], domain::seat_status::confirmed) == domain::seat_status::available;
    });
  }

  const http::event_view& event_;
  const http::plan_view& plan_;
  comparison& to_;
  std::map<block_number, http::block_view> free_;
};

} // namespace

bool takes_money(const domain::event_definition& d) {
  return std::any_of(d.categories.begin(), d.categories.end(), [](const auto& c) { return c.price > 0; });
}

bool has_payments(const http::event_view& event, const http::plan_view& plan) {
  return takes_money(plan.definition()) || event.with_board([](const auto& b) { return b.figures().revenue > 0; });
}

mismatch unlisted_payments(const http::plan_view& plan) {
  mismatch m{"unlisted", "UNCHECKED",
             std::string{unlisted_mark} +
                 "the event was restored from a cluster below feature level 4, whose payments the provider's list "
                 "cannot show, so seats may have been sold after the backup",
             fmt::format("in the provider's own records, find the payments made since the backup. Refund them, or take "
                         "their seats out of the event's file. Then resume the sale with `sluicectl reconcile {} "
                         "--accept unlisted --reason TEXT`",
                         plan.definition().id)};
  for (const auto& block : plan.placed().blocks)
    m.stops.push_back(block.number);
  return m;
}

comparison compare_sale(const event_feed& feed, const http::event_view& event, const http::plan_view& plan,
                        provider_books& provider) {
  // The provider first: whatever it lists was in the log before, and whatever was settled before it was asked is in its list.
  auto asked_at = wall_now();
  auto listed = has_payments(event, plan) ? provider.list(sale_name(event, plan)) : provider_list{};
  auto board = event.with_board([](const http::serving_board& b) { return std::pair{b.version(), b.figures()}; });
  comparison made;
  made.provider = listed.is;
  made.provider_failure = listed.failure;
  std::pair<std::int64_t, std::int64_t> sums; // as of the board
  made.recount = verify_event(feed, event, plan, {}, [&](const told_fact& f) {
    made.book.take(f.at, *f.what);
    made.first = made.first == 0 ? f.index : made.first;
    if (f.index <= board.first)
      sums = {made.book.sold, made.book.revenue};
  });
  comparer c{event, plan, made};
  c.add_unlisted();
  c.compare_stock();
  c.compare_sums(static_cast<std::int64_t>(board.second.sold) - sums.first, board.second.revenue - sums.second);
  if (listed.is != provider_list::outcome::listed)
    return made;
  std::size_t inquiries_left = 100;
  auto read_at = wall_now();
  for (const auto& b : made.book.all()) {
    auto known = listed.payments.find(b.last.reservation);
    auto payment = known == listed.payments.end() ? std::nullopt : std::optional{known->second};
    bool is_paid = b.last.state == domain::reservation_state::confirmed && b.last.amount > 0;
    bool has_metadata = !b.last.currency.empty();
    bool is_newer_than_list = b.changed >= asked_at && !is_far_ahead(b.changed, read_at);
    if (is_newer_than_list || !has_metadata || !(is_paid || is_undone(b.last.state)))
      continue;
    // Lists may lag behind: where the state differs, the payment itself is asked for.
    if (is_paid != (payment && payment->state == domain::payment_state::captured) && inquiries_left > 0) {
      auto state = provider.state_of(b.last.reservation);
      if (!state) {
        made.provider = provider_list::outcome::away;
        break;
      }
      --inquiries_left;
      payment = {*state, {}, {}};
    }
    if (payment)
      c.compare_payment(b, *payment);
  }
  for (const auto& [id, payment] : listed.payments)
    if (payment.state == domain::payment_state::captured && made.book.find(id) == nullptr)
      c.add_lost_sale(id, payment);
  return made;
}

} // namespace sluice::node
