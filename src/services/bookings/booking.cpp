#include "services/bookings/booking.hpp"

#include "domain/model/session/reservation.hpp"

#include <algorithm>
#include <utility>

namespace sluice::bookings {

namespace {

void take_out(domain::reservation_moved& r, const std::vector<domain::priced_part>& returned) {
  auto items = domain::items_of(r.parts);
  for (auto gone : domain::items_of(returned))
    for (bool is_exact : {true, false}) // records from below feature level 4 have no prices
      for (auto& item : items)
        if (item.block == gone.block && item.seat == gone.seat &&
            (!is_exact || (item.type == gone.type && item.price == gone.price && item.includes == gone.includes))) {
          auto count = std::min(item.quantity, gone.quantity);
          item.quantity -= count;
          gone.quantity -= count;
        }
  r.parts = domain::parts_of(std::move(items));
  r.seats = domain::count_of(r.parts);
}

void update(booking& b, const domain::reservation_moved& m) {
  auto before = std::exchange(b.last, m);
  if (m.parts.empty())
    b.last.parts = std::move(before.parts);
}

void update(booking& b, const domain::refund_moved& m) {
  auto known = std::ranges::find(b.refunds, m.refund.number, &domain::refund_record::number);
  if (known == b.refunds.end()) {
    take_unassigned(b.refunds, m.refund.assigned);
    b.refunds.push_back(m.refund);
  } else {
    *known = m.refund;
  }
  b.revision = m.revision;
  if (m.is_new && !m.cancels) // a cancelled reservation keeps its last seats, and its new state follows in this entry
    take_out(b.last, m.refund.parts);
}

void update(booking& b, const domain::items_exchanged& m) {
  b.last.parts = m.parts;
  b.last.seats = domain::count_of(m.parts);
}

void update(booking& b, const domain::payment_noted& m) {
  b.last.user = m.user;
  if (m.ref != domain::provider_ref{})
    b.last.ref = m.ref;
  auto before = b.dispute;
  if (m.what == "disputed")
    b.dispute = domain::dispute_state::open;
  else if (m.what == "dispute_inquiry")
    b.dispute = domain::dispute_state::inquiry;
  else if (m.what == "dispute_won")
    b.dispute = domain::dispute_state::won;
  else if (m.what == "dispute_lost")
    b.dispute = domain::dispute_state::lost;
  b.disputes_reopened += is_decided(before) && !is_decided(b.dispute) ? 1 : 0;
  if (m.revision != 0) {
    b.revision = m.revision;
    b.dispute_amount = m.amount;
  }
}

} // namespace

void booking::take(wall_time at, const domain::fact& f) {
  std::visit(
      [this, at](const auto& m) {
        if constexpr (requires { update(*this, m); }) {
          update(*this, m);
          changed = at;
        }
      },
      f);
  if (const auto* stepped = std::get_if<domain::payment_stepped>(&f))
    step = *stepped;
  if (const auto* noted = std::get_if<domain::contact_noted>(&f))
    contact = {noted->email, false, noted->name, noted->claims, {}, noted->phone};
  if (const auto* noted = std::get_if<domain::payment_noted>(&f);
      noted != nullptr && (noted->what == "received" || noted->what == "reversed") && last.box_office) {
    auto& sale = *last.box_office;
    sale.is_unpaid = noted->what == "reversed";
    sale.received = domain::payout_record{noted->paid_at != wall_time{} ? noted->paid_at : at, noted->by};
    if (sale.is_unpaid)
      sale.received.reset();
    sale.original = noted->original;
    sale.received_as = noted->received_as;
  }
}

std::vector<domain::open_item> booking::open_items(const event_filter& needs_payments) const {
  auto items = domain::open_items(
      {last.reservation.event(), last.amount, split(), refunds, last.box_office, dispute, dispute_amount});
  std::erase_if(items, [&](const domain::open_item& item) {
    return item.kind == domain::open_kind::moved && needs_payments &&
           !needs_payments(refunds.at(item.refund - 1).rebooked_to.value().event());
  });
  return items;
}

domain::reservation_reply booking::describe() const {
  return {.reservation = last.reservation,
          .hold = last.hold,
          .state = last.state,
          .reason = last.reason,
          .parts = last.parts,
          .amount = last.amount,
          .currency = last.currency,
          .created = created,
          .changed = changed,
          .method = last.method,
          .account = last.account,
          .ref = last.ref,
          .order_id = last.order_id,
          .refunds = refunds,
          .dispute = dispute,
          .restored = last.restored,
          .box_office = last.box_office,
          .has_paid_prices = last.has_paid_prices,
          .is_from_selection = last.is_from_selection,
          .dispute_amount = dispute_amount};
}

const reservation_id* reservation_in(const domain::fact& f) {
  if (const auto* exchanged = std::get_if<domain::items_exchanged>(&f))
    return exchanged->reservation ? &*exchanged->reservation : nullptr;
  return std::visit(
      [](const auto& m) -> const reservation_id* {
        if constexpr (requires { requires std::same_as<decltype(m.reservation), reservation_id>; })
          return &m.reservation;
        else
          return nullptr;
      },
      f);
}

} // namespace sluice::bookings
