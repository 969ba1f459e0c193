#include "model/rules.hpp"

#include <array>

namespace sluice::model {

namespace {

struct buyer_rule {
  std::string name; // as a preview words it
  std::int64_t limit;
  std::int64_t (*usage)(const ticket_list&, const std::string& user);
};

const std::array<buyer_rule, 4> buyer_rules{{
    {"of circle per user", 2, [](const ticket_list& all, const std::string&) { return count(all, "circle"); }},
    {"credits", 2,
     [](const ticket_list& all, const std::string&) { return count(all, "talk") + 2 * count(all, "tour"); }},
    {"clashes", 0,
     [](const ticket_list& all, const std::string&) {
       return std::min<std::int64_t>(count(all, "talk") * count(all, "tour"), 1);
     }},
    {"not open to", 0,
     [](const ticket_list& all, const std::string& user) { return is_member(user) ? 0 : count(all, "tour"); }},
}};

/// A party may share its tickets in any way. So the limits hold if no group of people has more than its members' limits together.
void check_limit(sale& s, const std::string& date, const people& group) {
  std::int64_t room = 0;
  for (const auto& user : group)
    room += s.highest_limit + s.on[date].overridden[{"limit", user}];
  for (const auto& b : s.bookings)
    if (b.date == date && std::ranges::includes(group, b.party))
      room -= std::ssize(admissions_among(b.tickets));
  expect(room >= 0, "nobody has more than the limit", *group.begin());
}

void check_buyers(sale& s, const std::string& date) {
  std::set<people> groups;
  for (const auto& b : s.bookings) {
    if (b.date != date || b.tickets.empty())
      continue;
    for (auto group : std::set{groups})
      if (std::ranges::find_first_of(group, b.party) != group.end()) {
        group.insert(b.party.begin(), b.party.end());
        groups.insert(group);
      }
    groups.insert(b.party);
    auto own = s.booked(date, b.user);
    for (const auto& rule : buyer_rules)
      expect(!s.show.has_rules || rule.usage(own, b.user) <= rule.limit + s.on[date].overridden[{rule.name, b.user}],
             "a rule holds unless an override named it", b.user + ": " + rule.name);
  }
  for (const auto& group : groups)
    check_limit(s, date, group);
}

std::int64_t in_room(const ticket_list& tickets) {
  return count(tickets, "floor") + count(tickets, "talk");
}

void check_stock(sale& s, const std::string& date) {
  auto& overridden = s.on[date].overridden;
  auto all = s.booked(date);
  std::map<std::string, std::int64_t> sold;
  for (const auto& t : all)
    expect(++sold[t.place] <= (t.is_seat() ? 1 : s.show.capacities[t.place] + overridden[{t.place, {}}]),
           "nothing is oversold", t.place);
  expect(!s.show.has_group_rules || in_room(all) <= series::room_capacity + overridden[{"room", {}}],
         "a shared capacity holds", date);
  expect(count(all, "child") <= series::child_quota, "a quota holds", date);
  auto open_places = s.show.capacities["talk"] - series::talk_reserved + overridden[{"reserved", {}}];
  for (const auto& b : s.bookings)
    open_places -= b.date == date && !is_member(b.user) ? count(b.tickets, "talk") : 0;
  expect(!s.show.has_rules || open_places >= 0, "reserved places go to their group", date);
}

void check_categories(sale& s, const std::string& date) {
  auto shown = s.api.get("/api/v1/events/" + date + "/availability");
  for (const auto& area : shown["areas"].items())
    for (const auto& category : shown["categories"].items())
      expect(category["id"].text() != ticket{area["id"].text(), {}}.category() ||
                 category["available"].number() >= area["available"].number(),
             "a category has the places of its areas", area["id"].text());
}

/// People are not told their share of a party's tickets, so it can be all of them.
std::int64_t largest_share(const sale& s, const std::string& date, const std::string& user) {
  std::int64_t share = 0;
  for (const auto& b : s.bookings)
    share += b.date == date && b.party.contains(user) ? std::ssize(admissions_among(b.tickets)) : 0;
  for (const auto& h : s.holds)
    share += h.date == date && h.party.contains(user) && s.may_be_live(h) ? std::ssize(admissions_among(h.tickets)) : 0;
  return share;
}

/// An override covers one change: what is returned afterwards makes no room for more.
void expire_overrides(sale& s, const std::string& date) {
  for (auto& [subject, extra] : s.on[date].overridden) {
    if (extra == 0)
      continue;
    const auto& [name, user] = subject;
    auto excess = extra;
    if (name == "limit")
      excess = largest_share(s, date, user) - s.highest_limit;
    else if (name == "room")
      excess = in_room(s.booked_or_held(date)) - series::room_capacity;
    else if (s.show.capacities.contains(name))
      excess = count(s.booked_or_held(date), name) - s.show.capacities[name];
    else if (const auto* rule = std::ranges::find(buyer_rules, name, &buyer_rule::name); rule != buyer_rules.end())
      excess = rule->usage(s.booked_or_held(date, user), user) - rule->limit;
    extra = std::clamp<std::int64_t>(excess, 0, extra);
  }
}

} // namespace

void check_rules(sale& s) {
  for (const auto* date : dates) {
    check_buyers(s, date);
    check_stock(s, date);
    if (s.show.has_group_rules)
      check_categories(s, date);
    expire_overrides(s, date);
    for (const auto& entry : s.on[date].waiting_list)
      expect(!can_use(s, date, entry, s.free_floor_places(date)), "a free place goes to the waiting list", entry.user);
  }
}

void record_overrides(sale& s, booking& b, const ticket_list& took, const std::string& overrides,
                      const json_value& preview) {
  auto has = [&](const char* name) { return overrides.find(name) != std::string::npos; };
  auto covers = [&](const std::string& rule) {
    return has("limits") && (!preview || preview.json().find(rule) != std::string::npos);
  };
  auto& overridden = s.on[b.date].overridden;
  for (auto limit = s.highest_limit; limit > 0; --limit)
    if (covers("at most " + std::to_string(limit) + " per user")) {
      overridden[{"limit", b.user}] += std::ssize(took);
      break;
    }
  for (const auto& rule : buyer_rules)
    if (covers(rule.name))
      overridden[{rule.name, b.user}] += std::max<std::int64_t>(rule.usage(took, b.user), 1);
  if (covers("requires") && count(took, "park") > 0 && admissions_among(s.booked(b.date, b.user)).empty())
    s.on[b.date].may_lack_admission.insert(b.user);
  if (has("capacity"))
    overridden[{"room", {}}] += in_room(took);
  if (covers("reserved") || has("capacity"))
    overridden[{"reserved", {}}] += count(took, "talk");
  if (has("capacity"))
    for (const auto& t : took)
      ++overridden[{t.place, {}}];
  else if (has("offSale") && preview)
    b.house_places += std::clamp<std::int64_t>(-s.free_floor_places(b.date, false), 0, count(took, "floor"));
}

bool can_use(const sale& s, const std::string& date, const waiting_entry& entry, std::int64_t places) {
  const auto& state = s.on.at(date);
  if (entry.state != "WAITING" || entry.quantity > places || entry.exchanges != nullptr || state.is_stopped ||
      state.is_cancelled)
    return false;
  for (const auto& [number, party] : state.queue_entries)
    if (party.size() > 1 && party.contains(entry.user))
      return false; // a member is skipped while the party's leader is inside
  return std::ssize(admissions_among(s.booked_or_held(date, entry.user))) + entry.quantity <= s.show.limit;
}

void check_refusal(const sale& s, const response& refusal, const std::string& date, const ticket_list& wanted,
                   const ticket_list& gives) {
  expect(refusal["detail"].text().find("being rebooked") == std::string::npos || s.is_being_rebooked(nullptr),
         "a pin ends with its purchase");
  auto others = s.booked_or_held(date);
  take_out(others, gives);
  auto may_be_taken = [&](const ticket& t) {
    return !t.is_seat() || count(others, t.place) > 0 || s.on.at(date).seats_off_sale.contains(t.place);
  };
  if (refusal.code() == "SEAT_NOT_AVAILABLE")
    expect(std::ranges::any_of(wanted, may_be_taken), "a seat that is refused belongs to somebody else");
  if (refusal.code() == "REQUIREMENT_MISSING")
    expect(admissions_among(wanted).empty(), "parking can be bought together with an admission");
  if (refusal.code() == "TICKET_TYPE_SOLD_OUT")
    expect(count(others, "child") + count(wanted, "child") > series::child_quota,
           "a quota refuses only what exceeds it");
}

} // namespace sluice::model
