// Buyers, clerks and the shop change bookings: directly, or with a preview that they commit at once or later.
#include "model/operations.hpp"
#include "model/rules.hpp"

namespace sluice::model {

namespace {

struct committed {
  json_value answer;
  json_value preview; // absent if there was none
  std::string overrides;
};

struct change {
  request call;
  bool has_preview = true;
  bool takes_overrides = false;
  std::function<void(const committed&)> on_commit = {};
  std::function<void(const response&)> on_refusal = [](const response&) {};
  booking* checked = nullptr; // staff look at its payment first, since they name an amount or move its value
};

bool commit(sale& s, change c, const json_value& preview) {
  c.call.key = s.api.new_key();
  auto answer = s.api.send(c.call);
  if (!answer.is_ok()) {
    c.on_refusal(answer);
    return false;
  }
  s.commits.push_back(c.call);
  c.on_commit({answer, preview, c.call.body["overrides"] + (c.call.body.contains("ignoreLimits") ? "limits" : "")});
  return true;
}

void submit(sale& s, dice& d, change c) {
  if (c.checked != nullptr)
    clear_up(s, d, *c.checked);
  if (!c.has_preview || d.chance(30)) {
    if (c.takes_overrides && d.chance(25))
      c.call.body["overrides"] =
          json_array({json_string(d.one_of({"offSale", "waitingList", "capacity", "limits", "price"}))});
    commit(s, c, {});
    return;
  }
  auto preview = s.api.send({"POST", c.call.path + "/preview", c.call.body, c.call.token});
  if (!preview.is_ok())
    return c.on_refusal(preview);
  for (const auto* name : {"expect", "overrides"})
    if (preview[name])
      c.call.body[name] = preview[name].json();
  if (d.chance(25))
    s.open_previews.emplace_back([&s, c, preview, d]() mutable {
      if (c.checked != nullptr)
        clear_up(s, d, *c.checked);
      commit(s, c, preview);
    });
  else
    expect(commit(s, c, preview), "a preview makes every check of its commit");
}

void check_preview(const json_value& preview, const outcome& done) {
  constexpr const char* promise = "a commit does what its preview said";
  if (!preview)
    return;
  expect_equal(priced_names_of(tickets_in(preview["gives"])), priced_names_of(done.gave), promise, "gives");
  expect_equal(priced_names_of(tickets_in(preview["takes"])), priced_names_of(done.took), promise, "takes");
  expect_equal(preview["charge"].number(), done.charge, promise, "charge");
  if (done.is_known)
    expect_equal(preview["refund"].number(), done.refund, promise, "refund");
}

bool set_sometimes(json_fields& body, const char* flag, dice& d) {
  return d.chance(20) && body.emplace(flag, "true").second;
}

std::optional<std::int64_t> choose_amount(json_fields& body, const ticket_list& returned, dice& d) {
  if (!returned.empty() && !d.chance(25))
    return std::nullopt;
  auto amount = returned.empty() ? d.one_of({500, 4'000})
                                 : d.one_of<std::int64_t>({0, total(returned) / 2, total(returned) + 500});
  body["amount"] = std::to_string(amount);
  return amount;
}

change by_buyer(sale& s, const booking& b, const std::string& action) {
  return {{"POST", "/api/v1/reservations/" + b.id + action, {}, s.on[b.date].tokens[b.user]}};
}

/// By a clerk, or by the shop, which has no previews.
change by_staff(const booking& b, const std::string& action, dice& d) {
  bool is_shop = b.payment == "external" && d.chance(60);
  auto base = is_shop ? "/api/v1/events/" + b.date + "/orders/" : "/admin/v1/reservations/";
  return {{"POST", base + b.id + action, {{"reason", R"("asked")"}}}, !is_shop};
}

void check_buyers_change(const sale& s, const booking& b, const outcome& done) {
  expect(b.has_provider() && !b.is_disputed() && std::ranges::none_of(done.gave, &ticket::is_used),
         "buyers change only their own undisputed purchases, and no used ticket", b.id);
  bool keeps_as_many =
      done.took.size() >= done.gave.size() && admissions_among(done.took).size() >= admissions_among(done.gave).size();
  expect(!s.is_after(s.show.cancel_until) || (done.refund == 0 && keeps_as_many), "cancelUntil holds", b.id);
}

/// A booking's parking goes in the same refund as its buyer's last admission, and a preview names that of their other bookings.
ticket_list with_own_extras(const sale& s, const booking& b, ticket_list named, const json_value& preview) {
  ticket_list elsewhere;
  if (s.loses_admission(b, named)) {
    elsewhere = without(matching(s.booked(b.date, b.user), "park"), matching(b.tickets, "park"));
    named = admissions_among(named);
    append(named, matching(b.tickets, "park"));
  }
  if (preview)
    expect_equal(names_of(tickets_in(preview["alsoRemoves"])), names_of(elsewhere), "a preview says what else goes",
                 b.id);
  return named;
}

void return_as_buyer(sale& s, dice& d) {
  auto* b = own_booking(s, d);
  if (b == nullptr)
    return;
  bool cancels = d.chance(40);
  auto named = cancels ? b->tickets : some_of(b->tickets, d);
  auto c = by_buyer(s, *b, cancels ? "" : "/returns");
  c.has_preview = !cancels;
  if (cancels)
    c.call.method = "DELETE";
  else
    c.call.body["items"] = items_json(named);
  c.on_refusal = [&s, b](const response& why) {
    expect(why.code() != "CANCELLATION_CLOSED" || !b->has_provider() || !s.is_before(s.show.cancel_until),
           "cancelUntil holds", b->id);
  };
  c.on_commit = [&s, b, named](const committed& made) {
    auto done = b->give_back(with_own_extras(s, *b, named, made.preview));
    check_buyers_change(s, *b, done);
    check_preview(made.preview, done);
  };
  submit(s, d, c);
}

void refund_as_staff(sale& s, dice& d) {
  auto* b = d.chance(85) ? live_booking(s, d) : d.pick(s.bookings);
  if (b == nullptr)
    return;
  auto c = by_staff(*b, "/refunds", d);
  auto& body = c.call.body;
  bool is_whole = set_sometimes(body, "allSeats", d);
  auto named = is_whole ? b->tickets : d.chance(80) ? some_of(b->tickets, d) : ticket_list{};
  if (!is_whole && !named.empty())
    body["items"] = items_json(named);
  auto amount = choose_amount(body, named, d);
  bool keeps_off_sale = set_sometimes(body, "keepOffSale", d);
  bool is_paid_out = c.has_preview && !b->has_moved_online_payment() && set_sometimes(body, "paidOut", d);
  bool keeps_extras = s.show.has_group_rules && c.has_preview && d.chance(25);
  if (keeps_extras)
    body["overrides"] = R"(["limits"])";
  c.checked = amount ? b : nullptr;
  c.on_commit = [=, &s](const committed& made) {
    auto given = is_whole ? b->tickets : named;
    bool has_parking_left = count(s.booked(b->date, b->user), "park") > count(given, "park");
    if (keeps_extras && has_parking_left && s.loses_admission(*b, given)) // it keeps what is booked, not a mere hold
      s.on[b->date].may_lack_admission.insert(b->user);
    auto done =
        b->give_back(keeps_extras || amount ? given : with_own_extras(s, *b, given, made.preview), amount, is_paid_out);
    expect(done.refund == 0 || b->dispute != "OPEN", "a disputed payment is not refunded", b->id);
    check_preview(made.preview, done);
    if (keeps_off_sale)
      s.on[b->date].keep_off_sale(done.gave);
  };
  submit(s, d, c);
}

void exchange_tickets(sale& s, dice& d, booking* b, bool is_buyer) {
  if (b == nullptr)
    return;
  maybe_park(s, d, *b);
  auto give = some_of(b->tickets, d);
  auto take = instead_of(give, s, d, b->date);
  auto c = is_buyer ? by_buyer(s, *b, "/exchange") : by_staff(*b, "/exchange", d);
  c.call.body.insert({{"give", items_json(give)}, {"take", items_json(take)}});
  c.takes_overrides = !is_buyer && c.has_preview;
  bool keeps_off_sale = c.takes_overrides && set_sometimes(c.call.body, "keepOffSale", d);
  bool is_paid_out = c.takes_overrides && !b->has_moved_online_payment() && set_sometimes(c.call.body, "paidOut", d);
  c.on_refusal = [=, &s](const response& why) { check_refusal(s, why, b->date, take, give); };
  c.on_commit = [=, &s](const committed& made) {
    auto done = b->exchange(give, tickets_in(made.answer["items"]), is_paid_out);
    expect_equal(names_of(done.took), names_of(take), "people get the tickets that they ask for");
    bool may_be_waived = made.overrides.find("price") != std::string::npos && total(done.took) == total(done.gave);
    if (!may_be_waived && b->payment != "complimentary")
      s.check_prices(done.took, done.gave);
    if (is_buyer)
      check_buyers_change(s, *b, done);
    check_preview(made.preview, done);
    record_overrides(s, *b, done.took, made.overrides, made.preview);
    if (keeps_off_sale)
      s.on[b->date].keep_off_sale(done.gave);
  };
  submit(s, d, c);
}

change counter_booking(sale& s, dice& d, const std::string& date, const ticket_list& wanted,
                       const std::string& payment) {
  change c{{"POST",
            "/admin/v1/events/" + date + "/reservations",
            {{"items", items_json(wanted)}, {"payment", json_string(payment)}}}};
  c.takes_overrides = true;
  if (d.chance(20))
    c.call.body.insert(
        {{"name", R"("Guest")"}, {"email", R"("guest@example.org")"}, {"orderId", json_string(s.api.new_key())}});
  c.has_preview = !(d.chance(40) && set_sometimes(c.call.body, d.one_of({"ignoreLimits", "offSale"}), d));
  c.on_refusal = [=, &s](const response& why) { check_refusal(s, why, date, wanted, {}); };
  c.on_commit = [=, &s](const committed& made) {
    auto user = made.answer["userId"].text();
    auto& b = s.bookings.emplace_back(
        booking{made.answer["reservationId"].text(), date, user, {user}, payment, tickets_in(made.answer["items"])});
    expect_equal(names_of(b.tickets), names_of(wanted), "people get the tickets that they ask for");
    expect(s.on[date].cancelled_among(wanted).empty(), "nothing that is cancelled is sold");
    if (payment == "complimentary")
      expect_equal(b.amount, 0, "a ticket costs its price", b.id);
    else if (payment != "moved" || made.overrides.find("price") == std::string::npos)
      s.check_prices(b.tickets);
    check_preview(made.preview, {.took = b.tickets, .charge = payment == "moved" ? 0 : b.amount});
    record_overrides(s, b, b.tickets, made.overrides, made.preview);
  };
  return c;
}

void sell_at_counter(sale& s, dice& d, const std::string& payment) {
  const auto* date = d.one_of({"friday", "friday", "friday", "saturday"});
  auto c = counter_booking(s, d, date, s.show.random_tickets(d), payment);
  if (d.chance(70))
    c.call.body["userId"] = json_string(d.one_of(users));
  submit(s, d, c);
}

void rebook_at_counter(sale& s, dice& d, const std::string& payment) {
  auto* old = live_booking(s, d);
  if (old == nullptr)
    return;
  std::string date = d.one_of(dates);
  bool is_whole = d.chance(40);
  auto named = is_whole ? old->tickets : some_of(old->tickets, d);
  auto wanted = instead_of(named, s, d, date);
  json_fields replaces{{"reservationId", json_string(old->id)}};
  if (!is_whole)
    replaces["items"] = items_json(named);
  auto amount = choose_amount(replaces, named, d);
  bool is_paid_out = !old->has_moved_online_payment() && set_sometimes(replaces, "paidOut", d);
  auto c = counter_booking(s, d, date, wanted, payment);
  c.call.body["replaces"] = json_object(replaces);
  c.checked = amount || payment == "moved" ? old : nullptr;
  bool is_for_other = d.chance(15);
  if (is_for_other)
    c.call.body["userId"] = json_string(d.one_of(users));
  c.on_refusal = [=, &s](const response& why) {
    check_refusal(s, why, date, wanted,
                  date != old->date || is_for_other ? ticket_list{}
                  : is_whole                        ? old->tickets
                                                    : named);
  };
  bool keeps_extras = c.call.body.contains("ignoreLimits");
  c.on_commit = [=, &s, book = c.on_commit](const committed& made) {
    const auto& given = is_whole ? old->tickets : named;
    if (keeps_extras && s.loses_admission(*old, given))
      s.on[old->date].may_lack_admission.insert(old->user);
    bool is_plain =
        !amount && !old->has_chosen_refund && old->dispute.empty() && old->source == nullptr && old->credited == 0;
    auto done = payment == "moved" ? old->move(given, made.answer["amount"].number(), amount, is_paid_out)
                                   : old->give_back(given, amount, is_paid_out);
    check_preview(made.preview["replaces"], done);
    book(made);
    auto& b = s.bookings.back();
    b.source = payment == "moved" ? old : nullptr;
    auto fees = total(b.tickets, &ticket::fee);
    auto fees_left = total(done.gave, &ticket::fee) - fees;
    if (b.source != nullptr && is_plain && fees_left >= 0 && fees_left <= done.refund &&
        s.level >= domain::accounting_level)
      b.arriving_fees = fees;
    b.replaced_refund = done.is_known ? std::optional{done.refund} : std::nullopt;
    if (b.date == old->date && b.user == old->user)
      b.party = old->party;
  };
  submit(s, d, c);
}

void commit_preview(sale& s, dice&) {
  if (s.open_previews.empty())
    return;
  s.open_previews.front()();
  s.open_previews.pop_front();
}

/// The model does not change, so the checks after the step find a repeat that has an effect.
void repeat_commit(sale& s, dice& d) {
  const auto* earlier = d.pick(s.commits);
  if (earlier == nullptr)
    return;
  auto again = *earlier;
  for (const auto& b : s.bookings) // staff may have signed the buyer out since
    if (again.path.starts_with("/api/v1/reservations/" + b.id))
      again.token = s.on[b.date].tokens[b.user];
  if (again.method == "DELETE" || d.chance(60))
    return expect(s.api.send(again).is_ok(), "a repeat of a commit succeeds");
  if (again.body.contains("replaces") && again.body["replaces"].find("amount") == std::string::npos)
    again.body["replaces"].insert(1, R"("amount":1,)");
  else if (again.path.ends_with("/refunds"))
    again.body["amount"] = "1";
  else
    again.body[again.body.contains("take") ? "take" : "items"] = R"([{"area":"floor","quantity":5}])";
  expect_equal(s.api.send(again).code(), "IDEMPOTENCY_KEY_REUSED", "a key with another body is refused");
}

} // namespace

operation_list change_operations() {
  return {
      {"return as the buyer", 5, return_as_buyer},
      {"refund", 6, refund_as_staff},
      {"exchange as the buyer", 5, [](sale& s, dice& d) { exchange_tickets(s, d, own_booking(s, d), true); }},
      {"exchange as staff", 5, [](sale& s, dice& d) { exchange_tickets(s, d, live_booking(s, d), false); }},
      {"sell at the counter", 8,
       [](sale& s, dice& d) {
         sell_at_counter(s, d, d.one_of({"cash", "terminal", "complimentary"}));
       }},
      {"sell on invoice", 2, [](sale& s, dice& d) { sell_at_counter(s, d, "invoice"); }},
      {"rebook at the counter", 5,
       [](sale& s, dice& d) {
         rebook_at_counter(s, d, d.one_of({"cash", "terminal", "complimentary", "invoice"}));
       }},
      {"move at the counter", 5, [](sale& s, dice& d) { rebook_at_counter(s, d, "moved"); }},
      {"commit an earlier preview", 4, commit_preview},
      {"repeat a commit", 2, repeat_commit},
  };
}

} // namespace sluice::model
