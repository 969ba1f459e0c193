#include "model/state.hpp"

#include "model/violation.hpp"

#include <algorithm>
#include <utility>

namespace sluice::model {

std::int64_t booking::refund(std::int64_t due, bool is_paid_out) {
  due = std::min(due, amount - refunded - withheld);
  if (dispute == "LOST") {
    withheld += due;
    return 0;
  }
  refunded += due;
  if (payment == "external" || (is_paid_out && !has_provider()))
    paid_by_hand += due;
  return due;
}

ticket_list booking::remove(const ticket_list& named) {
  auto gone = take_out(tickets, named);
  expect_equal(names_of(gone), names_of(named), "a ticket is given back only once", id);
  house_places -= std::min(house_places, count(gone, "floor"));
  return gone;
}

outcome booking::give_back(const ticket_list& named, std::optional<std::int64_t> chosen, bool is_paid_out) {
  outcome done{remove(ticket_list{named})}; // `named` can be `tickets`
  has_chosen_refund = has_chosen_refund || chosen;
  done.refund = refund(chosen.value_or(total(done.gave)), is_paid_out);
  expect_equal(done.refund, chosen.value_or(done.refund), "a refund is at most what is left", id);
  return done;
}

outcome booking::exchange(const ticket_list& named, const ticket_list& after, bool is_paid_out) {
  outcome done{remove(named), without(after, tickets)};
  expect(total(done.took) <= total(done.gave), "an exchange costs nothing", id);
  append(tickets, done.took);
  done.refund = refund(total(done.gave) - total(done.took), is_paid_out);
  return done;
}

void booking::set_dispute(const std::string& state) {
  dispute = state;
  if (!is_disputed())
    refunded += std::exchange(withheld, 0);
}

void date_state::keep_off_sale(const ticket_list& tickets) {
  floor_off_sale += count(tickets, "floor");
  for (const auto& t : tickets)
    if (t.is_seat())
      seats_off_sale.insert(t.place);
}

ticket_list date_state::cancelled_among(const ticket_list& tickets) const {
  auto cancelled = tickets;
  std::erase_if(cancelled, [this](const ticket& t) { return !is_cancelled && !cancelled_areas.contains(t.place); });
  return cancelled;
}

} // namespace sluice::model
