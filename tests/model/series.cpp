#include "model/series.hpp"

#include "base/json/times.hpp"

namespace sluice::model {

namespace {

std::string json_time(std::int64_t time) {
  return json_string(json::to_text(wall_time_from_ms(time)));
}

std::string areas_of(const series& s) {
  std::map<std::string, json_fields> areas{{"floor", {{"waitingList", "true"}}}};
  if (!s.floor_slot.empty())
    areas["floor"]["slots"] = json_array({json_string(s.floor_slot)});
  if (s.has_rules) {
    auto reserved = json_object({{"for", R"(["members"])"}, {"places", std::to_string(series::talk_reserved)}});
    areas["talk"] = {{"credits", "1"}, {"slots", R"(["Mon 09:00-10:30"])"}, {"reserved", json_array({reserved})}};
    areas["tour"] = {{"credits", "2"}, {"slots", R"(["Mon 10:00-11:30"])"}, {"eligible", R"(["members"])"}};
  }
  if (s.has_group_rules) {
    areas["park"] = {{"groups", R"(["extras"])"}, {"limitPerUser", R"("none")"}};
    areas["floor"]["groups"] = areas["talk"]["groups"] = R"(["room"])";
    if (areas["tour"].erase("eligible") > 0)
      areas["tour"]["groups"] = R"(["club"])";
  }
  std::vector<std::string> all;
  for (const auto& [id, capacity] : s.capacities) {
    areas[id].insert({{"id", json_string(id)},
                      {"category", json_string(ticket{id, {}}.category())},
                      {"capacity", std::to_string(capacity)}});
    if (!s.missing.contains(id))
      all.push_back(json_object(areas[id]));
  }
  return json_array(all);
}

} // namespace

series::series(dice& d, std::int64_t now)
    : payment{d.one_of({"card", "card", "redirect", "external"})}, limit{d.one_of({2, 2, 4, 8})}, fee{d.one_of(
                                                                                                      {0, 150})},
      has_rules{d.chance(50)}, keeps_visits{d.chance(30)}, presale_ends{d.chance(20) ? now + 50'000 : 0},
      cancel_until{now + d.one_of({-60'000, 100'000, 86'400'000, 86'400'000, 86'400'000})},
      percent_careful{d.one_of({0, 30, 90})}, demand{d.one_of<std::vector<std::string>>(
                                                  {{"A", "B"},
                                                   {"floor", "floor", "floor", "A"},
                                                   {"talk", "tour", "B"},
                                                   {"A", "A", "B", "floor", "talk", "tour"}})} {}

void series::add_group_rules(dice& d) {
  has_group_rules = true;
  prices["parking"] = d.one_of({600, 6'000});
  capacities["park"] = 4;
  demand.insert(demand.end(), {"park", "park", "talk"});
}

json_fields series::file() const {
  std::vector<std::string> categories;
  json_fields child_prices;
  for (const auto& [id, price] : prices) {
    json_fields category{{"id", json_string(id)}, {"price", std::to_string(price)}};
    if (has_rules && id == "circle")
      category["limitPerUser"] = "2";
    categories.push_back(json_object(category));
    child_prices[id] = std::to_string(price / 2);
  }
  auto child = json_object(
      {{"id", R"("child")"}, {"quota", std::to_string(child_quota)}, {"prices", json_object(child_prices)}});
  json_fields file{
      {"id", R"("play")"},
      {"name", R"("Play")"},
      {"timeZone", R"("UTC")"},
      {"currency", R"("EUR")"},
      {"identity", R"("keyed")"},
      {"dates", R"([{"id":"friday","startsAt":"2040-06-22T20:00"},{"id":"saturday","startsAt":"2040-06-23T20:00"}])"},
      {"sections", R"([{"id":"hall","blocks":[{"id":"A","category":"stalls","rows":1,"seatsPerRow":8},)"
                   R"({"id":"B","category":"circle","rows":1,"seatsPerRow":6}]}])"},
      {"areas", areas_of(*this)},
      {"categories", json_array(categories)},
      {"ticketTypes", json_array({R"({"id":"adult"})", child})},
      {"buyerGroups", R"([{"id":"members","codes":["CLUB-27"]}])"},
      {"admission", R"({"usersPerMinute":60000,"activeTtlSeconds":200})"},
      {"holdTtlSeconds", "60"},
      {"offerSeconds", "50"},
      {"checkoutSeconds", "80"},
      {"partySize", "2"},
      {"tax", "7"},
      {"tickets", "true"},
      {"contact", R"("optional")"},
      {"limitPerUser", std::to_string(limit)},
      {"cancelUntil", json_time(cancel_until)},
      {"keepActiveAfterBooking", keeps_visits ? "true" : "false"},
  };
  if (payment != "card")
    file["payment"] = json_string(payment == "redirect" ? "stripe" : payment);
  if (fee > 0)
    file["bookingFee"] = json_object({{"amount", std::to_string(fee)}, {"tax", "19"}});
  if (has_rules)
    file["creditsPerUser"] = "2";
  if (has_group_rules)
    file["groups"] = json_array({R"({"id":"extras","extra":true,"requires":["admission"]})",
                                 R"({"id":"club","eligible":["members"]})",
                                 json_object({{"id", R"("room")"}, {"capacity", std::to_string(room_capacity)}})});
  if (presale_ends != 0)
    file["sale"] = R"({"phases":[{"id":"presale","eligible":["members"]},{"id":"general","opensAt":)" +
                   json_time(presale_ends) + "}]}";
  return file;
}

std::int64_t series::price_of(const ticket& t) const {
  return prices.at(t.category()) / (t.type == "child" ? 2 : 1) + (t.place == "park" ? 0 : fee);
}

ticket_list series::random_tickets(dice& d) const {
  ticket_list wanted;
  for (auto left = d.one_of({1, 1, 1, 2, 2, 3, 4}); left > 0; --left) {
    ticket t{demand[d.below(std::ssize(demand))], d.chance(20) ? "child" : "adult"};
    if (!capacities.contains(t.place))
      t.place += "-1-" + std::to_string(1 + d.below(t.place == "A" ? 8 : 6));
    if (!t.is_seat() || count(wanted, t.place) == 0)
      wanted.push_back(t);
  }
  return wanted;
}

} // namespace sluice::model
