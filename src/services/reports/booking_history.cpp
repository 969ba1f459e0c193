#include "services/reports/booking_history.hpp"

#include "base/core/overloaded.hpp"
#include "domain/billing/apportion.hpp"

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

item_list items_without(item_list items, const item_list& returned) {
  for (auto gone : returned)
    for (auto& item : items)
      if (item.block == gone.block && item.seat == gone.seat && item.type == gone.type && item.price == gone.price) {
        auto count = std::min(item.quantity, gone.quantity);
        item.quantity -= count;
        gone.quantity -= count;
      }
  std::erase_if(items, [](const auto& item) { return item.quantity == 0; });
  return items;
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
            return m.what == "assigned" || m.what.starts_with("dispute") ? &m.reservation : nullptr;
          },
          [](const domain::items_exchanged& m) { return m.reservation ? &*m.reservation : nullptr; },
          [](const domain::contact_noted& m) { return m.reservation ? &*m.reservation : nullptr; },
          [](const auto&) { return nullptr; },
      },
      f);
}

void booking_history::take(wall_time at, const domain::fact& f) {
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
    whole.refund.amount = booking_.amount;
    whole.refund.parts = domain::parts_of(items_);
    whole.refund.source = domain::refund_source::buyer;
    whole.refund.created = at;
    on(at, whole);
    has_implied_refund_ = true;
  }
  if (!has_implied_refund_)
    return;
  refunds_.front().state = state;
  payouts_.follow_refund(at, refunds_.front(), false);
}

void booking_history::confirm(wall_time at, const domain::reservation_moved& m) {
  booking_ = m;
  booked_at_ = at;
  items_ = domain::items_of(m.parts);
  if (m.currency.empty()) { // below feature level 4, which recorded no categories either
    booking_.currency = placed_->definition.currency;
    for (auto& item : items_) {
      const auto& block = placed_->blocks.at(item.block.value - 1);
      item.category = item.area ? block.category : block.seats.at(item.seat).category;
    }
  }
  auto shares = spread_over(m.amount, items_);
  for (const auto& item : items_)
    add(at, product_of(item), {.sold = item.quantity, .gross = std::exchange(shares[product_of(item)], 0)});
}

void booking_history::on(wall_time at, const domain::refund_moved& m) {
  auto known = std::ranges::find(refunds_, m.refund.number, &domain::refund_record::number);
  if (known == refunds_.end())
    refunds_.push_back(m.refund);
  else
    *known = m.refund;
  has_implied_refund_ = false;
  payouts_.follow_refund(at, m.refund, !m.by.empty());
  if (!m.is_new)
    return;
  auto returned = m.cancels ? items_ : domain::items_of(m.refund.parts);
  for (const auto& item : returned)
    add(at, product_of(item), {.returned = item.quantity});
  refund(at, m.refund.amount, returned.empty() ? given_up_ : value_of(returned));
  given_up_.clear();
  if (!returned.empty())
    set_items(items_without(items_, returned), domain::ticket_status::refunded);
}

void booking_history::refund(wall_time at, std::int64_t amount, const amounts& first) {
  auto own = std::min(amount, sum_of(first));
  for (const auto& [of, share] : apportion(own, first))
    add(at, of, {.refunded = share});
  for (const auto& [of, share] : apportion(amount - own, revenue_))
    add(at, of, {.refunded = share});
}

void booking_history::on(wall_time at, const domain::items_exchanged& m) {
  auto gave = domain::items_of(m.gave);
  auto took = domain::items_of(m.took);
  auto value = value_of(gave);
  auto kept = std::max<std::int64_t>(sum_of(value) - m.refund, 0);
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
  if (m.what == "assigned")
    booking_.user = m.user;
  else if (m.what.starts_with("dispute"))
    is_disputed_ = m.what == "disputed" || m.what == "dispute_lost";
}

void booking_history::on(wall_time, const domain::contact_noted& m) {
  contact_ = {m.email, false, m.name, m.claims};
}

booking_history::amounts booking_history::value_of(const item_list& items) const {
  auto value = prices_in(items);
  for (auto& [of, amount] : value) {
    auto left = revenue_.find(of);
    amount = std::min(amount, left == revenue_.end() ? 0 : left->second);
  }
  return value;
}

void booking_history::set_items(item_list items, domain::ticket_status of_removed) {
  tickets_.replace(domain::parts_of(items_), domain::parts_of(items), of_removed);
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

std::string_view booking_history::payment() const {
  if (booking_.box_office)
    return word_of(booking_.box_office->paid_by);
  bool is_unrecorded = booking_.method == domain::payment_method::free && booking_.amount > 0; // below feature level 5
  return word_of(is_unrecorded ? domain::payment_method::card : booking_.method);
}

std::vector<domain::issued_ticket> booking_history::valid_tickets() const {
  auto all = tickets_.list(domain::parts_of(items_));
  std::erase_if(all, [](const auto& ticket) { return ticket.status != domain::ticket_status::valid; });
  return all;
}

std::vector<movement> booking_history::movements() const {
  auto all = movements_;
  for (const auto& [of, amount] : revenue_)
    if (is_disputed_ && amount > 0)
      all.push_back({booked_at(), of, {.disputed = amount}});
  return all;
}

} // namespace sluice::reports
