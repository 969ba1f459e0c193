// The organiser edits, stops and cancels dates, the door scans tickets, and time passes.
#include "model/operations.hpp"
#include "model/views.hpp"

namespace sluice::model {

namespace {

void pass_time(sale& s, dice& d) {
  std::chrono::seconds time{d.one_of({5, 20, 45})}; // less than an offer lasts, so that its owner sees it
  s.api.note(std::to_string(time.count()) + " s pass");
  s.node.pass(time, std::chrono::seconds{1});
}

void edit_series(sale& s, dice& d) {
  auto edited = s.show;
  if (d.chance(50))
    edited.prices[d.one_of({"stalls", "circle", "standing"})] = d.one_of({800, 2'000, 3'998});
  else if (d.chance(30))
    edited.fee = d.one_of({0, 100, 150});
  else if (d.chance(50))
    edited.limit = d.one_of({2, 3, 4});
  else
    ++edited.capacities["floor"];
  if (s.api.send({"PUT", "/admin/v1/series/play", edited.file()}).is_ok())
    s.show = edited;
  s.highest_limit = std::max(s.highest_limit, s.show.limit);
}

void stop_or_resume(sale& s, dice& d) {
  auto act = [&](const std::string& action) {
    return s.api.send({"POST", "/admin/v1/events/friday/actions/" + action}).is_ok();
  };
  auto& is_stopped = s.on["friday"].is_stopped;
  is_stopped = is_stopped ? !(act("resume") || act("open")) : act(d.one_of({"pause", "close"}));
}

void withhold_or_release(sale& s, dice& d) {
  auto& friday = s.on["friday"];
  auto t = s.show.random_tickets(d).front();
  if (!t.is_seat())
    t.place = "floor";
  bool withholds = d.chance(70);
  request call{"POST", std::string{"/admin/v1/events/friday/seats/"} + (withholds ? "withhold" : "release")};
  call.body[t.is_seat() ? "seats" : "places"] =
      json_array({t.is_seat() ? json_string(t.place) : R"({"area":"floor","quantity":1})"});
  if (!s.api.send(call).is_ok())
    return;
  if (withholds)
    friday.keep_off_sale({t});
  else if (t.is_seat())
    friday.seats_off_sale.erase(t.place);
  else if (friday.floor_off_sale > 0)
    --friday.floor_off_sale;
  if (!withholds && !t.is_seat()) // it may be one that a guest has
    for (auto& b : s.bookings)
      b.house_places = 0;
}

/// With an empty `area`, the whole date.
void cancel_sales(sale& s, const std::string& date, const std::string& area) {
  auto path = "/admin/v1/events/" + date + (area.empty() ? "/actions" : "/areas/" + area) + "/cancel";
  auto& state = s.on[date];
  if (state.is_cancelled || s.show.missing.contains(area))
    return;
  auto preview = s.api.send({"POST", path + "/preview"});
  expect(s.api.send({"POST", path, {{"reason", R"("illness")"}, {"expect", preview["expect"].json()}}}).is_ok(),
         "a preview makes every check of its commit");
  state.is_cancelled = area.empty();
  state.cancelled_areas.insert(area);
  auto sold = std::ssize(state.cancelled_among(s.booked(date)));
  std::int64_t refunded = 0;
  for (auto& b : s.bookings)
    refunded += b.date == date ? s.cancel_tickets(b) : 0;
  expect_equal(preview["sold"].number(), sold, "a cancellation does what its preview said", "sold");
  if (preview["refund"] && std::ranges::none_of(s.bookings, &booking::is_unclear))
    expect_equal(preview["refund"].number(), refunded, "a cancellation does what its preview said", "refund");
}

std::vector<json_value> tickets_of(sale& s, const booking* b) {
  return s.api.get("/admin/v1/reservations/" + b->id + "/tickets")["tickets"].items();
}

void scan_ticket(sale& s, dice& d, booking* b, const json_value& shown) {
  auto code = shown["code"].json();
  bool is_valid = std::ranges::any_of(
      tickets_of(s, b), [&](const json_value& t) { return t["code"].json() == code && t["status"].text() == "VALID"; });
  request call{"POST",
               d.one_of({"/admin/v1/events/", "/api/v1/door/events/"}) + b->date + "/check-ins",
               {{"code", code}, {"scanId", json_string(s.api.new_key())}}};
  if (shown["area"].text() == "park") {
    expect(!s.api.send(call).is_ok(), "an extra admits nobody", b->id);
    call.body["redeem"] = R"("extras")";
  }
  if (!s.api.send(call).is_ok())
    return expect(!is_valid || s.is_being_rebooked(b), "a valid ticket admits", b->id);
  auto t = std::ranges::find(b->tickets, shown[shown["seat"] ? "seat" : "area"].text(), &ticket::place);
  expect(is_valid && t != b->tickets.end() && !t->is_used, "only a valid ticket admits, and only once", b->id);
  call.path += "/undo";
  bool stands = !(d.chance(30) && s.api.send(call).is_ok());
  t->is_used = stands && t->is_seat();
  b->has_parked = b->has_parked || (stands && t->place == "park");
}

/// Scans a ticket that was printed now, or before the booking changed.
void scan(sale& s, dice& d) {
  if (auto* b = live_booking(s, d); b != nullptr && d.chance(60))
    for (const auto& t : tickets_of(s, b))
      if (t["code"])
        s.printed_tickets.emplace_back(b, t);
  if (const auto* printed = d.pick(s.printed_tickets))
    scan_ticket(s, d, printed->first, printed->second);
}

void send_tickets(sale& s, dice& d) {
  const auto* b = own_booking(s, d);
  if (b == nullptr)
    return;
  json_fields address{{"email", R"("new@example.org")"}};
  if (d.chance(30))
    s.api.send({"POST", "/api/v1/reservations/" + b->id + "/mail", address, s.on[b->date].tokens[b->user]});
  else {
    std::string action = d.one_of({"/mail", "/reissue"});
    s.api.send({"POST", "/admin/v1/reservations/" + b->id + action, address});
    if (action == "/reissue")
      sign_in_again(s, b->user);
  }
}

} // namespace

void maybe_park(sale& s, dice& d, booking& b) {
  if (count(b.tickets, "park") == 0 || !d.chance(40))
    return;
  for (const auto& t : tickets_of(s, &b))
    if (t["code"] && t["area"].text() == "park")
      return scan_ticket(s, d, &b, t);
}

operation_list event_operations() {
  return {
      {"let time pass", 4, pass_time},
      {"edit the series", 2, edit_series},
      {"leave an area out", 1, leave_area_out},
      {"cut a capacity", 1, cut_capacity},
      {"move the floor", 2, move_floor},
      {"stop or resume the sale", 1, stop_or_resume},
      {"withhold or release stock", 2, withhold_or_release},
      {"cancel a date", 1, [](sale& s, dice& d) { cancel_sales(s, d.one_of(dates), {}); }},
      {"cancel an area", 1,
       [](sale& s, dice& d) {
         cancel_sales(s, "friday", d.one_of({"talk", "tour"}));
       }},
      {"scan a ticket", 3, scan},
      {"send tickets again", 1, send_tickets},
      {"read all views", 2,
       [](sale& s, dice& d) {
         for (auto& b : s.bookings)
           clear_up(s, d, b);
         check_views(s);
       }},
  };
}

} // namespace sluice::model
