#include "sluicectl/events/event_templates.hpp"

#include "base/json/document.hpp"

#include <absl/strings/str_join.h>
#include <absl/strings/str_replace.h>

namespace sluice::ctl {

namespace {

constexpr const char* head = R"(# yaml-language-server: $schema=@schema
# Edit this file and apply it again at any time: only the differences take effect.
id: @id
name: @name
timeZone: @zone
)";

constexpr const char* ticket_sale = R"(@opens

currency: @currency
categories:
  - {id: standard, name: Standard, price: @price}
areas:
  - {id: general, name: General admission, category: standard, capacity: @places}
# For numbered seats, replace `areas` by an imported plan (sluicectl event import-plan), or by:
# sections: [{name: Stalls, blocks: [{id: A, category: standard, rows: 10, seatsPerRow: 20}]}]

tickets: true          # with QR codes for the door
buyerName: required    # the door can then find a guest by name
contact: required      # the address to which the tickets are mailed
cancelUntil: 48h       # before the start; or never
limitPerUser: 6
)";

constexpr const char* flash_sale = R"(sale: {opensAt: @start, closesAt: never}
preQueueSeconds: 1800  # everybody who comes in the half hour before gets a random position
raffle: true

currency: @currency
categories:
  - {id: standard, name: Standard, price: @price}
areas:                 # one for each size or colour
  - {id: item, name: @name, category: standard, capacity: @places}

contact: required
cancelUntil: never
limitPerUser: 1
holdTtlSeconds: 120    # short, since somebody who has gone keeps an item from the queue for so long
admission: {claimWindowSeconds: 60, admitByStock: true}
)";

constexpr const char* courses = R"(wording: courses
@opens
@ifOpenspreQueueSeconds: 1800  # everybody who comes in the half hour before opensAt gets a random position
@ifOpensraffle: true

# Replace these two lists by your catalogue (sluicectl event import-areas), with: include: courses.yaml
categories: [{id: course, price: 0}]
areas:
  - {id: CS101, name: Programming, category: course, capacity: @places, credits: 3, slots: [Mon 09:00-10:30], waitingList: true}

creditsPerUser: 18
keepActiveAfterBooking: true
contact: required
)";

constexpr const char* gate = R"(gate: renewed          # a visit lasts while the visitor uses the site
admission:
  maxActiveUsers: @places
  usersPerMinute: 600
  activeTtlSeconds: 60     # a place is free again after so long without a request
  maxVisitSeconds: 1800
  claimWindowSeconds: 30
)";

const char* identity_lines(const new_event& e) {
  if (!e.login.empty())
    return "identity: signed       # people sign in, so limits count for each person\nidentityProvider: {login: @login}\n";
  if (e.kind == "courses")
    return "# Your portal joins for each student, with an API key. With a login of the node, write instead:\n"
           "# identity: signed, and identityProvider: {login: NAME}\nidentity: keyed\n";
  return "";
}

} // namespace

std::string event_template(const new_event& e, const std::string& schema_url) {
  std::string text = head;
  text += e.kind == "series"
              ? "dates:                 # each becomes an event\n  - " + absl::StrJoin(e.starts, "\n  - ") + '\n'
              : "startsAt: @start\n";
  text += e.kind == "gate" ? gate : e.kind == "courses" ? courses : e.kind == "flash-sale" ? flash_sale : ticket_sale;
  text.append("\n").append(identity_lines(e));
  auto quoted = [](const std::string& value) {
    std::string written;
    json::json_writer{written}.string(value);
    return written;
  };
  return absl::StrReplaceAll(
      text, {{"@schema", schema_url},
             {"@id", quoted(e.id)},
             {"@name", quoted(e.name)},
             {"@zone", e.time_zone},
             {"@start", e.starts.front()},
             {"@opens",
              e.opens.empty()
                  ? "# sale: {opensAt: YYYY-MM-DD HH:MM}   # without it, the sale opens at once; it closes at the start"
                  : "sale: {opensAt: " + e.opens + "}   # it closes at the start"},
             {"@ifOpens", e.opens.empty() ? "# " : ""},
             {"@currency", e.currency},
             {"@price", e.price},
             {"@places", e.places},
             {"@login", e.login}});
}

} // namespace sluice::ctl
