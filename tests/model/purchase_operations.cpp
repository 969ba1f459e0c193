// Buyers hold, pay and wait for places, in several tabs. With external checkout, the shop books for them.
#include "model/operations.hpp"
#include "model/rules.hpp"

namespace sluice::model {

namespace {

/// A buyer who ends their own visit gives up its holds.
void end_visit(sale& s, const hold& visit, const char* method, const char* path) {
  if (s.api.send({method, "/api/v1/events/" + visit.date + path, {}, visit.token}).is_ok())
    for (auto& h : s.holds)
      if (h.date == visit.date && h.visit == visit.visit) {
        h.may_return_until = h.reservation.empty() ? h.may_return_until : std::max(h.may_return_until, h.expires);
        h.expires = 0;
      }
}

/// Returns an empty hold of the visit, or nothing if the user cannot enter now.
std::optional<hold> enter(sale& s, const std::string& date, const std::string& user, const std::string& partner = {}) {
  auto queue = "/api/v1/events/" + date + "/queue";
  request join{"POST", queue, {{"userId", json_string(user)}}};
  people party{user};
  if (is_member(user))
    join.body["accessCode"] = R"("CLUB-27")";
  if (!partner.empty() && party.insert(partner).second)
    join.body["party"] = json_array({json_string(partner)});
  auto joined = s.api.send(join);
  if (!joined.is_ok())
    return std::nullopt;
  expect(is_member(user) || !s.is_before(s.show.presale_ends), "a phase admits only its groups", user);
  party = s.on[date].queue_entries.try_emplace(joined["ticketNumber"].number(), party).first->second;
  s.on[date].tokens[user] = joined["token"].text();
  auto turn = s.api.send({"POST", queue + "/admission", {}, joined["token"].text()});
  if (!turn.is_ok())
    return std::nullopt;
  return hold{{}, date, user, party, turn["admissionToken"].text(), {}, 0, joined["ticketNumber"].number()};
}

/// A visit's party cannot change, so this first ends a visit with other people.
std::optional<hold> enter_with(sale& s, const std::string& date, const std::string& user, const std::string& partner) {
  auto visit = enter(s, date, user);
  if (!visit || visit->party == people{user, partner})
    return visit;
  end_visit(s, *visit, "DELETE", "/queue");
  return enter(s, date, user, partner);
}

json_fields payment_fields(const sale& s, dice& d) {
  json_fields fields{{"method", json_string(s.show.payment)}};
  if (s.show.payment == "card")
    fields["card"] = R"("4242424242424242")";
  if (d.chance(30))
    fields["email"] = R"("buyer@example.org")";
  return fields;
}

void record_payment(sale& s, hold& h, const response& answer) {
  if (!answer.is_ok())
    return expect(!s.is_before(h.reservation.empty() ? h.expires : h.pay_before) ||
                      !s.on[h.date].cancelled_among(h.tickets).empty(),
                  "a hold can be paid until its deadline", h.id);
  h.reservation = answer["reservationId"].text();
  s.node.pass(std::chrono::milliseconds{40}); // for the provider to open its page
  h.pay_before = s.api.get("/admin/v1/reservations/" + h.reservation)["payBefore"].time();
}

void book_in_shop(sale& s, dice& d, hold& h) {
  request order{"POST",
                h.path() + "/book",
                {{"orderId", json_string(s.api.new_key())}, {"amount", std::to_string(total(h.tickets))}}};
  bool is_late = h.reservation.empty() && s.is_after(h.expires) && d.chance(70);
  if (is_late)
    order.body["items"] = items_json(h.tickets);
  auto answer = s.api.send(order);
  record_payment(s, h, answer);
  if (is_late && answer.is_ok()) {
    h.replaces = nullptr;
    h.tickets = tickets_in(answer["items"]);
    s.check_prices(h.tickets);
  }
}

void complete_payment(sale& s, dice& d, hold& h) {
  if (s.show.payment == "external")
    return book_in_shop(s, d, h);
  s.api.note("the provider approves " + h.reservation);
  s.provider.approve(h.reservation);
  if (s.show.payment == "redirect")
    s.api.send({"GET", s.provider.payments[h.reservation].return_path + "?result=success", {}, {}});
}

void pay_for(sale& s, dice& d, hold& h) {
  ++h.attempts;
  if (s.show.payment != "external")
    record_payment(s, h, s.api.send({"POST", h.path() + "/payment", payment_fields(s, d), h.token}));
  else if (d.chance(50))
    record_payment(s, h, s.api.send({"POST", h.path() + "/checkout"}));
  else
    return book_in_shop(s, d, h);
  if (!h.reservation.empty() && d.chance(80))
    complete_payment(s, d, h);
}

/// Holds these tickets or the best seats, and often pays at once.
void hold_tickets(sale& s, dice& d, hold h, const ticket_list& wanted, json_fields body = {}) {
  bool is_best = d.chance(15);
  body[is_best ? "best" : "items"] =
      is_best ? json_object({{"quantity", std::to_string(wanted.size())}}) : items_json(wanted);
  auto answer = s.api.send({"POST", "/api/v1/events/" + h.date + "/holds", body, h.token});
  if (!answer.is_ok() && is_best)
    return;
  if (!answer.is_ok())
    return check_refusal(s, answer, h.date, wanted,
                         h.replaces != nullptr && h.replaces->date == h.date ? h.replaced : ticket_list{});
  h.id = answer["holdId"].text();
  h.expires = answer["expiresAt"].time();
  h.tickets = tickets_in(answer["items"]);
  expect(is_best ? h.tickets.size() == wanted.size() : names_of(h.tickets) == names_of(wanted),
         "people get the tickets that they ask for");
  s.check_prices(h.tickets);
  if (h.replaces != nullptr && s.is_after(s.show.cancel_until))
    expect(h.replaces->date == h.date && h.tickets.size() >= h.replaced.size() &&
               admissions_among(h.tickets).size() >= admissions_among(h.replaced).size() &&
               total(h.tickets) >= answer["replaces"]["refund"].number(),
           "cancelUntil holds", h.id);
  auto& made = s.holds.emplace_back(std::move(h));
  if (made.replaces != nullptr)
    maybe_park(s, d, *made.replaces);
  if (d.chance(70))
    pay_for(s, d, made);
}

std::optional<hold> enter_as_anybody(sale& s, dice& d) {
  const auto* date = d.one_of({"friday", "friday", "friday", "saturday"});
  return enter(s, date, d.one_of(users));
}

void buy(sale& s, dice& d) {
  auto visit = enter_as_anybody(s, d);
  if (!visit)
    return;
  bool adds_parking = s.show.has_group_rules && d.chance(40);
  auto wanted = adds_parking ? free_seats(s, d, visit->date, 1) : s.show.random_tickets(d);
  if (adds_parking && count(wanted, "park") == 0)
    wanted.push_back({"park", "adult"});
  hold_tickets(s, d, *visit, wanted);
}

void buy_as_party(sale& s, dice& d) {
  const auto* leader = d.chance(85) ? "ann" : "bob";
  if (auto visit = enter_with(s, "friday", leader, d.chance(85) ? "cat" : "bob"))
    hold_tickets(s, d, *visit,
                 d.chance(s.show.percent_careful) ? free_seats(s, d, "friday", 1 + d.below(4))
                                                  : s.show.random_tickets(d));
}

void buy_in_one_call(sale& s, dice& d) {
  auto h = s.show.payment != "external" ? enter_as_anybody(s, d) : std::nullopt;
  if (!h)
    return;
  json_fields body{{"items", items_json(s.show.random_tickets(d))}, {"payment", json_object(payment_fields(s, d))}};
  auto answer = s.api.send({"POST", "/api/v1/events/" + h->date + "/reservations", body, h->token});
  if (!answer.is_ok())
    return;
  record_payment(s, *h, answer);
  auto shown = s.api.read({"GET", "/api/v1/reservations/" + h->reservation, {}, h->token});
  h->id = shown["holdId"].text();
  h->tickets = tickets_in(shown["items"]);
  s.check_prices(h->tickets);
  complete_payment(s, d, s.holds.emplace_back(*h));
}

void rebook(sale& s, dice& d) {
  auto* old = own_booking(s, d);
  if (old == nullptr)
    return;
  std::string date = d.chance(40) ? old->date : d.one_of(dates);
  auto h = d.chance(80) ? enter_with(s, date, old->user, old->user) : enter(s, date, old->user);
  if (!h)
    return;
  h->replaces = old;
  auto admissions = admissions_among(old->tickets);
  bool leaves_parking = !admissions.empty() && count(old->tickets, "park") > 0 && d.chance(60);
  h->replaced = leaves_parking ? admissions : some_of(old->tickets, d);
  json_fields replaces{{"reservationId", json_string(old->id)}, {"items", items_json(h->replaced)}};
  if (h->date != old->date)
    replaces["token"] = json_string(s.on[old->date].tokens[old->user]);
  hold_tickets(s, d, *h, instead_of(h->replaced, s, d, date), {{"replaces", json_object(replaces)}});
}

hold* unpaid_hold(sale& s, dice& d) {
  constexpr int attempts_max = 4; // the fifth declined card ends a hold
  return d.pick(s.holds,
                [](const hold& h) { return h.reservation.empty() && !h.tickets.empty() && h.attempts < attempts_max; });
}

void pay(sale& s, dice& d) {
  if (auto* h = unpaid_hold(s, d))
    pay_for(s, d, *h);
}

void end_payment(sale& s, dice& d) {
  auto* h = d.pick(s.holds, [](const hold& one) { return !one.reservation.empty(); });
  if (h == nullptr)
    return;
  if (d.chance(60))
    return complete_payment(s, d, *h);
  h->pay_before = 0;
  if (s.show.payment == "external") {
    s.api.send({"DELETE", h->path() + "/checkout"});
  } else if (s.show.payment == "redirect") {
    s.api.send({"DELETE", "/api/v1/reservations/" + h->reservation + "/payment", {}, h->token});
  } else {
    s.api.note("the bank declines " + h->reservation);
    s.provider.payments[h->reservation].bank = provider_payment::decision::declined;
  }
}

void change_hold(sale& s, dice& d) {
  auto* h = unpaid_hold(s, d);
  if (h == nullptr)
    return;
  if (d.chance(30)) {
    auto by_staff = request{"DELETE", "/admin/v1/events/" + h->date + "/holds/" + h->id};
    if (s.api.send(h->visit % 2 == 1 ? by_staff : request{"DELETE", h->path(), {}, h->token}).is_ok())
      h->expires = 0;
  } else if (d.chance(40)) {
    h->expires = std::max(h->expires, s.api.send({"POST", h->path() + "/extend", {}, h->token})["expiresAt"].time());
  } else {
    auto give = some_of(h->tickets, d);
    auto take = instead_of(give, s, d, h->date);
    auto answer = s.api.send(
        {"POST", h->path() + "/exchange", {{"give", items_json(give)}, {"take", items_json(take)}}, h->token});
    if (!answer.is_ok())
      return check_refusal(s, answer, h->date, take, give);
    take_out(h->tickets, give);
    auto took = without(tickets_in(answer["items"]), h->tickets);
    expect_equal(names_of(took), names_of(take), "people get the tickets that they ask for");
    s.check_prices(took);
    append(h->tickets, took);
  }
}

/// The model's buyers come through their shop's server, whose address does not count.
void remove_client(sale& s, const std::string& date) {
  auto removed = s.api.send({"POST", "/admin/v1/events/" + date + "/clients/remove", {{"client", R"("127.0.0.1")"}}});
  expect_equal(removed["visits"].number(), 0, "removing an address spares the users of a shop", date);
}

void leave(sale& s, dice& d) {
  auto visit = enter_as_anybody(s, d);
  if (visit && visit->visit % 4 == 0)
    remove_client(s, visit->date);
  else if (visit)
    end_visit(s, *visit, "POST", "/queue/complete");
}

void join_any_waiting_list(sale& s, dice& d) {
  join_waiting_list(s, d, d.chance(25) ? own_booking(s, d) : nullptr);
}

/// The buyer names what to give up later, and keeps their position.
void edit_waiting_entry(sale& s, dice& d) {
  auto& friday = s.on["friday"];
  auto* entry = d.pick(friday.waiting_list, [](const waiting_entry& one) { return one.state == "WAITING"; });
  if (entry == nullptr || s.level < domain::eligibility_level)
    return;
  auto* old = d.pick(s.bookings, [entry](const booking& b) {
    return b.date == "friday" && b.user == entry->user && !b.tickets.empty();
  });
  auto gives = old != nullptr ? some_of(old->tickets, d) : ticket_list{};
  request call{"PUT", "/api/v1/events/friday/waiting-list/" + entry->id, {}, friday.tokens[entry->user]};
  if (old != nullptr)
    call.body["give"] = json_object({{"reservationId", json_string(old->id)}, {"items", items_json(gives)}});
  if (s.api.send(call).is_ok())
    std::tie(entry->exchanges, entry->gives) = std::tie(old, gives);
}

void leave_waiting_list(sale& s, dice& d) {
  auto& friday = s.on["friday"];
  auto* entry = d.pick(friday.waiting_list);
  if (entry == nullptr)
    return;
  auto path = "/v1/events/friday/waiting-list/" + entry->id;
  auto call = d.chance(50) ? request{"DELETE", "/admin" + path}
                           : request{"DELETE", "/api" + path, {}, friday.tokens[entry->user]};
  if (!s.api.send(call).is_ok())
    return;
  entry->state = "LEFT";
  for (auto& h : s.holds)
    if (h.id == entry->offer)
      h.expires = 0;
}

} // namespace

void join_waiting_list(sale& s, dice& d, booking* old) {
  auto visit = old != nullptr ? enter(s, old->date, old->user) : enter_as_anybody(s, d);
  if (!visit)
    return;
  waiting_entry entry{{}, visit->user, d.one_of({1, 1, 2}), old};
  json_fields body{{"area", R"("floor")"}, {"quantity", std::to_string(entry.quantity)}, {"ticketType", R"("adult")"}};
  if (old != nullptr) {
    entry.gives = some_of(old->tickets, d);
    body["give"] = json_object({{"reservationId", json_string(old->id)}, {"items", items_json(entry.gives)}});
  }
  entry.id =
      s.api.send({"POST", "/api/v1/events/" + visit->date + "/waiting-list", body, visit->token})["entryId"].json();
  auto& list = s.on[visit->date].waiting_list;
  if (!entry.id.empty() && std::ranges::count(list, entry.id, &waiting_entry::id) == 0)
    list.push_back(entry);
}

void sign_in_again(sale& s, const std::string& user) {
  for (auto& [date, state] : s.on) {
    if (!state.tokens.contains(user))
      continue;
    request issue{"POST", "/api/v1/events/" + date + "/buyer-token", {{"userId", json_string(user)}}};
    state.tokens[user] = s.api.read(issue)["token"].text();
    for (auto& h : s.holds)
      if (h.date == date && h.user == user) {
        auto visit = enter(s, date, user);
        h.token = visit && visit->visit == h.visit ? visit->token : state.tokens[user];
      }
  }
}

operation_list purchase_operations() {
  return {
      {"buy", 12, buy},
      {"buy as a party", 6, buy_as_party},
      {"buy in one call", 4, buy_in_one_call},
      {"rebook", 8, rebook},
      {"pay", 6, pay},
      {"end a payment", 5, end_payment},
      {"change a hold", 3, change_hold},
      {"leave", 1, leave},
      {"join the waiting list", 6, join_any_waiting_list},
      {"edit an entry of the waiting list", 2, edit_waiting_entry},
      {"leave the waiting list", 1, leave_waiting_list},
  };
}

} // namespace sluice::model
