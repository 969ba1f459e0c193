// Tickets, as requests name them and responses list them.
#pragma once

#include "model/api_client.hpp"

namespace sluice::model {

using people = std::set<std::string>;

struct ticket {
  std::string place; // a seat such as A-1-2, or an area
  std::string type;
  std::int64_t price = 0; // with the fee
  std::int64_t fee = 0;
  bool is_used = false; // tracked only for seats, since an area's places cannot be told apart

  bool is_seat() const { return place.find('-') != std::string::npos; }

  std::string category() const {
    return place == "park"        ? "parking"
           : place == "talk"      ? "lecture"
           : !is_seat()           ? "standing"
           : place.front() == 'A' ? "stalls"
                                  : "circle";
  }
};

using ticket_list = std::vector<ticket>;

ticket_list tickets_in(const json_value& items);
std::string items_json(const ticket_list& tickets);

/// Sorted, so that equal lists have equal texts.
std::string names_of(const ticket_list& tickets);
std::string priced_names_of(const ticket_list& tickets);

std::int64_t total(const ticket_list& tickets, std::int64_t ticket::*amount = &ticket::price);
/// Those with this place, ticket type or category.
ticket_list matching(const ticket_list& tickets, std::string_view name);

inline std::int64_t count(const ticket_list& tickets, std::string_view name) {
  return std::ssize(matching(tickets, name));
}

/// Without the extra, parking.
ticket_list admissions_among(ticket_list tickets);

void append(ticket_list& to, const ticket_list& more);
/// Removes and returns those of `named` that `from` has. Among equal places and types, it takes the cheapest.
ticket_list take_out(ticket_list& from, const ticket_list& named);
/// Also compares prices.
ticket_list without(ticket_list all, const ticket_list& some);

} // namespace sluice::model
