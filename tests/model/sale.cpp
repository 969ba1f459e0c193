#include "model/sale.hpp"

#include "model/rules.hpp"
#include "support/machine_host.hpp"

#include <utility>

namespace sluice::model {

sale::sale(dice d, std::uint32_t feature_level) : node{feature_level}, show{d, node.now()}, level{feature_level} {
  for (const auto* date : dates)
    on[date] = {};
  if (level >= domain::group_rules_level && d.chance(35))
    show.add_group_rules(d);
  expect(api.send({"PUT", "/admin/v1/series/play?confirm=true", show.file()}).is_ok(), "the series file is accepted");
  node.add_mail_server();
  node.machines().delays_notes = d.chance(50);
}

bool sale::is_being_rebooked(const booking* b) const {
  return std::ranges::any_of(holds, [&](const hold& h) {
    return h.replaces != nullptr && (b == nullptr || h.replaces == b) && may_be_live(h);
  });
}

std::int64_t sale::cancel_tickets(booking& b) {
  auto refund = b.give_back(on[b.date].cancelled_among(b.tickets)).refund;
  if (b.has_moved_online_payment() && level >= domain::open_money_level)
    b.forward(refund);
  return refund;
}

void sale::settle() {
  node.pass(std::chrono::milliseconds{1'200}, std::chrono::milliseconds{100});
  holds.remove_if([this](hold& h) { return !h.reservation.empty() && follow_payment(h); });
  for (auto& h : holds)
    if (auto cancelled = on[h.date].cancelled_among(h.tickets); h.reservation.empty() && !cancelled.empty())
      h.tickets = without(h.tickets, h.replaces != nullptr ? h.tickets : cancelled);
  follow_extras();
  for (const auto* date : dates)
    follow_waiting_list(date);
}

bool sale::loses_admission(const booking& b, const ticket_list& given) const {
  auto returned = admissions_among(given).size();
  return returned > 0 && returned == admissions_among(booked(b.date, b.user)).size();
}

void sale::take_parking(booking& b) {
  if (b.give_back(matching(b.tickets, "park")).gave.empty())
    return;
  for (auto& h : holds)
    if (h.replaces == &b) {
      h.replaced_extras = matching(h.replaced, "park");
      bool keeps_parking = h.date == b.date && !h.replaced_extras.empty() && count(h.tickets, "park") > 0;
      h.loses_extras = h.loses_extras || keeps_parking;
    }
}

void sale::spare_used_parking(const std::string& date, const std::string& user) {
  auto is_own = [&](const booking& b) { return b.date == date && b.user == user && count(b.tickets, "park") > 0; };
  auto has_parked = [&](const booking& b) { return is_own(b) && b.has_parked; };
  if (!admissions_among(booked(date, user)).empty() || std::ranges::none_of(bookings, has_parked))
    return;
  on[date].may_lack_admission.insert(user);
  for (auto& b : bookings)
    if (is_own(b) && !b.has_parked)
      take_parking(b);
}

void sale::follow_extras() {
  auto has_admission = [this](const auto& of) { return !admissions_among(booked(of.date, of.user)).empty(); };
  for (auto& b : bookings) {
    if (auto& excused = on[b.date].may_lack_admission; has_admission(b))
      excused.erase(b.user);
    else if (!excused.contains(b.user) && count(b.tickets, "park") > 0)
      take_parking(b);
    b.has_parked = b.has_parked && count(b.tickets, "park") > 0;
  }
  for (auto& h : holds) {
    h.loses_extras = h.loses_extras || (count(h.tickets, "park") == std::ssize(h.tickets) && !has_admission(h) &&
                                        !on[h.date].may_lack_admission.contains(h.user));
    if (h.loses_extras && h.reservation.empty())
      h.tickets.clear();
  }
}

bool sale::follow_payment(hold& h) {
  auto shown = api.get("/admin/v1/reservations/" + h.reservation);
  auto state = shown["state"].text();
  if (state == "PAYING")
    return false;
  auto cancelled = h.loses_extras ? h.tickets : on[h.date].cancelled_among(h.tickets);
  if (state == "FAILED") {
    expect(!is_before(h.pay_before) || !cancelled.empty(), "a checkout lasts until its deadline", h.reservation);
    expect_equal(provider.payments[h.reservation].balance(), 0, "a failed purchase costs nothing", h.reservation);
    h.reservation.clear();
    return false;
  }
  auto& made = bookings.emplace_back(booking{h.reservation, h.date, h.user, h.party, show.payment, h.tickets});
  if (!cancelled.empty()) {
    made.give_back(h.replaces != nullptr ? made.tickets : cancelled);
  } else if (auto* old = h.replaces) {
    auto left = without(h.replaced, h.replaced_extras);
    auto done = old->give_back(without(left, on[old->date].cancelled_among(left)));
    expect(std::ranges::none_of(done.gave, &ticket::is_used), "a buyer cannot rebook a used ticket", old->id);
    if (!admissions_among(done.gave).empty())
      spare_used_parking(old->date, old->user);
    made.replaced_refund = done.is_known ? std::optional{done.refund} : std::nullopt;
    if (old->date == h.date)
      made.party.insert(old->party.begin(), old->party.end());
  }
  return true;
}

void sale::follow_waiting_list(const std::string& date) {
  auto& list = on[date].waiting_list;
  std::vector<const waiting_entry*> served;
  for (auto& entry : list) {
    if (entry.state != "WAITING")
      continue;
    const auto& token = on[date].tokens[entry.user];
    json_value shown;
    for (const auto& own : api.read({"GET", "/api/v1/events/" + date + "/waiting-list", {}, token})["entries"].items())
      if (own["entryId"].json() == entry.id)
        shown = own;
    if (shown["state"].text() != "CLOSED") // it goes on if the sale opens again
      entry.state = shown["state"].text();
    if (entry.state == "OFFERED") {
      entry.offer = shown["offer"]["holdId"].text();
      auto& offer = holds.emplace_back(
          hold{entry.offer, date, entry.user, {entry.user}, token, {}, shown["offer"]["expiresAt"].time()});
      offer.tickets = tickets_in(api.read({"GET", offer.path(), {}, token})["items"]);
      check_prices(offer.tickets);
    } else if (entry.state == "EXCHANGED" && entry.exchanges != nullptr) {
      expect(entry.has_seen_terms, "nobody is swapped into times that they have not seen", entry.user);
      auto done = entry.exchanges->exchange(
          entry.gives, tickets_in(api.get("/admin/v1/reservations/" + entry.exchanges->id)["items"]));
      check_prices(done.took, done.gave);
    } else {
      expect_equal(entry.state, "WAITING", "people stay on a waiting list until they leave it", entry.user);
      continue;
    }
    api.note("the entry of " + entry.user + " is " + entry.state);
    served.push_back(&entry);
  }
  for (const auto* entry : served)
    for (const auto* earlier = list.data(); earlier != entry; ++earlier)
      expect(!can_use(*this, date, *earlier, entry->quantity - count(entry->gives, "floor")),
             "a waiting list is served in order", earlier->user);
}

ticket_list sale::booked(const std::string& date, const std::string& user) const {
  ticket_list all;
  for (const auto& b : bookings)
    if (b.date == date && (user.empty() || b.user == user))
      append(all, b.tickets);
  return all;
}

ticket_list sale::booked_or_held(const std::string& date, const std::string& user) const {
  auto all = booked(date, user);
  for (const auto& h : holds)
    if (h.date == date && (user.empty() || h.user == user) && may_be_live(h))
      append(all, h.tickets);
  return all;
}

std::int64_t sale::free_floor_places(const std::string& date, bool within_room) const {
  auto off_sale = on.at(date).floor_off_sale;
  for (const auto& b : bookings)
    off_sale -= b.date == date ? std::min(b.house_places, off_sale) : 0;
  auto taken = booked_or_held(date);
  auto own = show.capacities.at("floor") - off_sale - count(taken, "floor");
  auto in_room = series::room_capacity - count(taken, "floor") - count(taken, "talk");
  return show.has_group_rules && within_room ? std::min(own, in_room) : own;
}

void sale::check_prices(const ticket_list& took, ticket_list gave) const {
  auto is_like = [](const ticket& a, const ticket& b) { return a.category() == b.category() && a.type == b.type; };
  ticket_list bought;
  for (const auto& t : took) {
    auto same = std::ranges::find_if(gave, [&](const ticket& old) { return is_like(old, t) && old.price == t.price; });
    if (same != gave.end())
      gave.erase(same);
    else
      bought.push_back(t);
  }
  for (const auto& t : bought)
    expect_equal(t.price, show.price_of(t), "a ticket costs its price", t.place);
  expect(std::ranges::find_first_of(bought, gave, is_like) == bought.end(), "a move within a category keeps its price");
}

} // namespace sluice::model
