#include "services/reports/booking_history.hpp"

#include "base/core/overloaded.hpp"
#include "domain/model/billing/apportion.hpp"
#include "domain/model/placed_lookups.hpp"
#include "domain/model/stock/parts.hpp"

#include <algorithm>

namespace sluice::reports {

namespace {

using amounts = std::map<product, std::int64_t>;
using item_list = std::vector<domain::line_item>;
using domain::apportion;
using domain::sum_of;

product product_of(const domain::line_item& item) {
  return {item.category, item.type};
}

amounts prices_in(const item_list& items) {
  amounts prices;
  for (const auto& item : items)
    prices[product_of(item)] += item.price * item.quantity;
  return prices;
}

/// By price; by quantity where the records have no prices.
amounts spread_over(std::int64_t amount, const item_list& items) {
  auto weights = prices_in(items);
  if (sum_of(weights) == 0)
    for (const auto& item : items)
      weights[product_of(item)] += item.quantity;
  return apportion(amount, std::move(weights));
}

std::string_view cause_of_drop(const domain::refund_record& refund) {
  return refund.is_dependant                             ? "requirement"
         : refund.rebooked_to                            ? "rebooked"
         : refund.source == domain::refund_source::event ? "cancelled"
         : refund.source == domain::refund_source::buyer ? "returned"
                                                         : "removed";
}

bool is_cancellation(domain::reservation_state state) {
  using enum domain::reservation_state;
  return state == cancelled || state == refund_pending || state == refunded;
}

} // namespace

sales_figures& sales_figures::operator+=(const sales_figures& more) {
  sold += more.sold;
  returned += more.returned;
  exchanged += more.exchanged;
  gross += more.gross;
  refunded += more.refunded;
  moved += more.moved;
  disputed += more.disputed;
  return *this;
}

const reservation_id* history_of(const domain::fact& f) {
  return std::visit<const reservation_id*>(
      overloaded{
          [](const domain::reservation_moved& m) {
            bool is_without_record = is_cancellation(m.state) && !m.refund;
            return m.state == domain::reservation_state::confirmed || is_without_record ? &m.reservation : nullptr;
          },
          [](const domain::refund_moved& m) { return &m.reservation; },
          [](const domain::ticket_scanned& m) { return &m.reservation; },
          [](const domain::tickets_requested& m) { return m.is_reissue ? &m.reservation : nullptr; },
          [](const domain::payment_noted& m) {
            bool is_about_money = m.what == "received" || m.what == "reversed" || m.what == "adjusted";
            return m.what == "assigned" || is_about_money || m.what.starts_with("dispute") ? &m.reservation : nullptr;
          },
          [](const domain::items_exchanged& m) { return m.reservation ? &*m.reservation : nullptr; },
          [](const domain::contact_noted& m) { return m.reservation ? &*m.reservation : nullptr; },
          [](const auto&) { return nullptr; },
      },
      f);
}

void booking_history::take(wall_time at, const domain::fact& f) {
  if (const auto* noted = std::get_if<domain::payment_noted>(&f); noted != nullptr && noted->what == "reversed")
    reverse_payment(at);
  if (!was_confirmed() || !std::holds_alternative<domain::reservation_moved>(f))
    view_.take(at, f);
  std::visit(
      [this, at](const auto& m) {
        if constexpr (requires { this->on(at, m); })
          on(at, m);
      },
      f);
}

void booking_history::on(wall_time at, const domain::reservation_moved& m) {
  if (m.state == domain::reservation_state::confirmed && !was_confirmed())
    return confirm(at, m);
  if (!is_cancellation(m.state) || !was_confirmed())
    return;
  // Below feature level 5, a cancellation has no record of its refund.
  auto state = m.state == domain::reservation_state::refund_pending ? domain::refund_state::pending
                                                                    : domain::refund_state::succeeded;
  if (!items_.empty()) {
    domain::refund_moved whole{
        .reservation = m.reservation, .user = {}, .currency = {}, .refund = {}, .is_new = true, .cancels = true};
    whole.refund.number = 1;
    whole.refund.amount = booking().amount;
    whole.refund.parts = domain::parts_of(items_);
    whole.refund.source = domain::refund_source::buyer;
    whole.refund.created = at;
    take(at, whole);
    has_implied_refund_ = true;
  }
  if (!has_implied_refund_)
    return;
  view_.refunds.front().state = state;
  payouts_.follow_refund(at, refunds().front(), {});
}

void booking_history::confirm(wall_time at, const domain::reservation_moved& m) {
  bought_ = m.parts;
  booked_at_ = at;
  items_ = domain::items_of(m.parts);
  if (m.currency.empty()) { // below feature level 4, which recorded no categories either
    view_.last.currency = placed_->definition.currency;
    for (auto& item : items_) {
      const auto& block = placed_->blocks.at(item.block.value - 1);
      item.category = item.area ? block.category : block.seats.at(item.seat).category;
    }
    view_.last.parts = domain::parts_of(items_);
  }
  auto shares = spread_over(m.amount, items_);
  bool is_moved = m.box_office && m.box_office->paid_by == domain::tender::moved;
  for (const auto& item : items_) {
    sales_figures sale{.sold = item.quantity};
    (is_moved ? sale.moved : sale.gross) = std::exchange(shares[product_of(item)], 0);
    add(at, product_of(item), sale);
  }
}

void booking_history::on(wall_time at, const domain::refund_moved& m) {
  has_implied_refund_ = false;
  payouts_.follow_refund(at, m.refund, m.by);
  if (m.refund.is_taken_over())
    for (const auto& [of, share] :
         spread_over(m.refund.amount, domain::items_of(m.refund.parts.empty() ? bought_ : m.refund.parts)))
      add(at, of, {.refunded = -share, .moved = -share});
  if (!m.is_new && !m.before && m.refund.credited > 0) // a refund of a payment that was reversed
    for (const auto& [of, share] : spread_over(m.refund.credited, domain::items_of(bought_)))
      add(at, of, {.gross = -share, .refunded = -share});
  if (!m.is_new)
    return;
  auto returned = m.cancels ? items_ : domain::items_of(m.refund.parts);
  for (const auto& item : returned)
    add(at, product_of(item), {.returned = item.quantity});
  deduct(at, m.refund, returned.empty() ? given_up_ : value_of(returned));
  given_up_.clear();
  if (returned.empty())
    return;
  drops_.push_back({at, domain::parts_of(returned), cause_of_drop(m.refund), m.refund.reason, m.refund.by});
  set_items(m.cancels ? item_list{} : domain::items_of(booking().parts), domain::ticket_status::refunded);
}

void booking_history::deduct(wall_time at, const domain::refund_record& refund, amounts first) {
  auto take_as = [&](std::int64_t sales_figures::*column, std::int64_t sign, std::int64_t amount) {
    auto add_shares = [&](const amounts& shares) {
      for (const auto& [of, share] : shares) {
        sales_figures figures;
        figures.*column = sign * share;
        add(at, of, figures);
        first[of] = std::max<std::int64_t>(first[of] - share, 0);
      }
    };
    if (amount == 0)
      return;
    auto own = std::clamp<std::int64_t>(amount, 0, sum_of(first));
    add_shares(apportion(own, first));
    add_shares(amount > 0 && sum_of(revenue_) > 0 ? apportion(amount - own, revenue_)
                                                  : spread_over(amount - own, domain::items_of(bought_)));
  };
  take_as(&sales_figures::moved, -1, refund.moved);
  take_as(payment() == word_of(domain::tender::moved) ? &sales_figures::moved : &sales_figures::gross, -1,
          refund.credited);
  take_as(&sales_figures::refunded, 1, refund.amount);
}

void booking_history::on(wall_time at, const domain::items_exchanged& m) {
  auto gave = domain::items_of(m.gave);
  auto took = domain::items_of(m.took);
  auto value = value_of(gave);
  const auto& sale = booking().box_office;
  auto credited =
      sale && sale->is_unpaid ? std::max<std::int64_t>(domain::price_of(m.gave) - domain::price_of(m.took), 0) : 0;
  auto kept = std::max<std::int64_t>(sum_of(value) - m.refund - credited, 0);
  auto leaving = apportion(kept, value);
  auto arriving = spread_over(kept, took);
  for (const auto& item : gave) {
    auto share = std::exchange(leaving[product_of(item)], 0);
    value[product_of(item)] -= share;
    add(at, product_of(item), {.exchanged = -std::int64_t{item.quantity}, .moved = -share});
  }
  for (const auto& item : took)
    add(at, product_of(item), {.exchanged = item.quantity, .moved = std::exchange(arriving[product_of(item)], 0)});
  given_up_ = std::move(value);
  drops_.push_back({at, m.gave, "exchanged", m.reason, m.by, m.took});
  set_items(domain::items_of(m.parts), domain::ticket_status::exchanged);
}

void booking_history::on(wall_time at, const domain::ticket_scanned& m) {
  if (auto* ticket = tickets_.find(domain::parts_of(items_), m.ticket))
    ticket->used = m.undone ? std::nullopt : std::optional{domain::check_in{m.scan_id, m.by, at}};
}

void booking_history::on(wall_time, const domain::tickets_requested& m) {
  if (m.is_reissue)
    tickets_.reissue(domain::parts_of(items_));
}

void booking_history::on(wall_time at, const domain::payment_noted& m) {
  payouts_.follow_dispute(at, m);
  if (m.what.starts_with("dispute"))
    follow_withdrawals(at, m);
  if (m.what != "adjusted")
    return;
  // What is regained goes to the tickets that lack their price, and is lost again in proportion.
  auto lacking = prices_in(items_);
  for (auto& [of, amount] : lacking)
    amount = std::max<std::int64_t>(amount - revenue_[of], 0);
  auto size = std::abs(m.amount);
  auto shares = m.amount > 0 && sum_of(lacking) >= size ? apportion(size, std::move(lacking))
                                                        : spread_over(size, domain::items_of(bought_));
  for (const auto& [of, share] : shares)
    add(at, of, {.refunded = m.amount > 0 ? -share : share});
}

void booking_history::reverse_payment(wall_time at) {
  auto lines = ledger_of(view_.describe(), bought_, booked_at(), {});
  if (lines.empty())
    return;
  domain::ledger_line reversal{
      at, "payment_reversal", lines.front().payment, {}, lines.front().by}; // it corrects that clerk's total
  for (const auto& line : lines)
    reversal.amount.add(line.amount, -1);
  reversed_.insert(reversed_.end(), lines.begin(), lines.end());
  reversed_.push_back(std::move(reversal));
}

void booking_history::follow_withdrawals(wall_time at, const domain::payment_noted& m) {
  auto add_line = [&](std::string_view kind, std::int64_t amount) {
    if (amount != 0)
      withdrawals_.push_back({.at = at,
                              .kind = kind,
                              .payment = "disputed",
                              .amount = {{{{}, amount}}, {}},
                              .provider_id = m.ref.payment});
  };
  disputed_at_ = at;
  if (!withdrawals_.empty() && withdrawals_.back().amount.gross() < 0)
    add_line("withdrawal_reversal", -withdrawals_.back().amount.gross());
  auto amount = m.amount > 0 ? m.amount : booking().amount - view_.split().refunded;
  if (m.what == "disputed") // an appeal withdraws nothing more
    add_line("withdrawal", amount == lost_ || (m.amount == 0 && lost_ > 0) ? 0 : -amount);
  else
    lost_ = m.what == "dispute_lost" ? amount : 0;
}

std::vector<domain::ledger_line> booking_history::ledger(bool with_open_disputes) const {
  auto lines = ledger_of(view_.describe(), bought_, booked_at(), payouts_.entries());
  lines.insert(lines.begin(), reversed_.begin(), reversed_.end());
  if (with_open_disputes)
    lines.insert(lines.end(), withdrawals_.begin(), withdrawals_.end());
  return lines;
}

booking_history::amounts booking_history::value_of(const item_list& items) const {
  auto value = prices_in(items);
  for (auto& [of, amount] : value) {
    auto left = revenue_.find(of);
    amount = std::min(amount, left == revenue_.end() ? 0 : std::max<std::int64_t>(left->second, 0));
  }
  return value;
}

void booking_history::set_items(item_list items, domain::ticket_status of_removed) {
  domain::extra_areas extras; // an exchange passes a check-in on only among extras, or among admissions
  if (of_removed == domain::ticket_status::exchanged)
    for (const auto* side : {&items_, &items})
      for (const auto& item : *side)
        if (const auto* area = item.area ? domain::area_at(*placed_, item.block) : nullptr;
            area != nullptr && extra_group_of(placed_->definition, *area) != nullptr)
          extras.push_back(item.block);
  tickets_.replace(domain::parts_of(items_), domain::parts_of(items), of_removed, extras);
  items_ = std::move(items);
}

void booking_history::add(wall_time at, const product& of, const sales_figures& figures) {
  if (figures == sales_figures{})
    return;
  revenue_[of] += figures.revenue();
  if (movements_.empty() || movements_.back().at != at || movements_.back().of != of)
    movements_.push_back({at, of, {}});
  movements_.back().figures += figures;
}

std::vector<domain::issued_ticket> booking_history::valid_tickets() const {
  auto all = tickets_.list(domain::parts_of(items_));
  std::erase_if(all, [](const auto& ticket) { return ticket.status != domain::ticket_status::valid; });
  return all;
}

std::vector<movement> booking_history::movements() const {
  auto all = movements_;
  if (!forbids_refunds(view_.dispute))
    return all;
  auto disputed = revenue_;
  if (auto moved = view_.split().moved; moved > 0) // the other booking does not know of the dispute
    for (const auto& [of, share] : spread_over(moved, domain::items_of(bought_)))
      disputed[of] += share;
  auto at_stake = std::max<std::int64_t>(sum_of(disputed), 0); // one product can have less than nothing
  if (view_.dispute_amount > 0)
    at_stake = std::min(at_stake, view_.dispute_amount);
  std::erase_if(disputed, [](const auto& share) { return share.second <= 0; });
  if (at_stake < sum_of(disputed))
    disputed = apportion(at_stake, std::move(disputed));
  for (const auto& [of, amount] : disputed)
    if (amount > 0)
      all.push_back({booked_at(), of, {.disputed = amount}});
  return all;
}

} // namespace sluice::reports
