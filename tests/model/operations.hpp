// What people do. Each operation sends requests, and changes the model as the manual and the responses say. Sluice may refuse a request,
// unless it has promised otherwise.
#pragma once

#include "model/sale.hpp"

namespace sluice::model {

struct operation {
  const char* name;
  int weight; // how often it is chosen
  void (*run)(sale&, dice&);
};

using operation_list = std::vector<operation>;

operation_list purchase_operations();
operation_list change_operations();
operation_list money_operations();
operation_list provider_operations();
operation_list event_operations();

/// Staff reconcile a booking that is unclear, and say what its refunds in the dashboard were for.
void clear_up(sale& s, dice& d, booking& b);
/// The last step of a story: the organiser erases the buyers, and deletes the dates.
void erase_and_delete(sale& s);

// The organiser corrects the file's areas.
void leave_area_out(sale& s, dice& d);
void cut_capacity(sale& s, dice& d);
void move_floor(sale& s, dice& d);

/// The floor's list. Unless `old` is null, the entry gives some of its tickets.
void join_waiting_list(sale& s, dice& d, booking* old);

/// Often, a buyer who has parking uses it now: just before a change, or in the middle of one.
void maybe_park(sale& s, dice& d, booking& b);

/// Reconciliation reads the payment.
void reconcile(sale& s, booking& b);

/// A reissue ends the buyer's tokens. They enter again where they hold seats, and the shop gives them tokens elsewhere.
void sign_in_again(sale& s, const std::string& user);

inline booking* live_booking(sale& s, dice& d) {
  return d.pick(s.bookings, [](const booking& b) { return !b.tickets.empty(); });
}

/// One whose buyer has a token.
inline booking* own_booking(sale& s, dice& d) {
  return d.pick(s.bookings,
                [&](const booking& b) { return !b.tickets.empty() && s.on[b.date].tokens.contains(b.user); });
}

/// At least one.
inline ticket_list some_of(ticket_list tickets, dice& d) {
  while (tickets.size() > 1 && d.chance(55))
    tickets.erase(tickets.begin() + d.below(std::ssize(tickets)));
  return tickets;
}

/// Up to so many seats that nobody has, or else any tickets.
inline ticket_list free_seats(const sale& s, dice& d, const std::string& date, std::size_t wanted) {
  auto taken = s.booked_or_held(date);
  ticket_list seats;
  for (int number = 1; number <= 8 && seats.size() < wanted; ++number)
    if (auto seat = "A-1-" + std::to_string(number); count(taken, seat) == 0)
      seats.push_back({seat, "adult"});
  return seats.empty() ? s.show.random_tickets(d) : seats;
}

/// As many free seats, any other tickets, or the same places with another ticket type.
inline ticket_list instead_of(ticket_list tickets, const sale& s, dice& d, const std::string& date) {
  if (s.show.has_group_rules && d.chance(25)) // extras that cost as much
    return ticket_list(static_cast<std::size_t>(total(tickets) / s.show.prices.at("parking") + 1), {"park", "adult"});
  if (d.chance(s.show.percent_careful))
    return free_seats(s, d, date, tickets.size());
  if (!d.chance(10))
    return s.show.random_tickets(d);
  tickets.front().type = tickets.front().type == "child" ? "adult" : "child";
  return tickets;
}

} // namespace sluice::model
