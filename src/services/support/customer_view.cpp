#include "services/support/customer_view.hpp"

#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "domain/model/billing/booking_number.hpp"
#include "domain/model/definition/lookups.hpp"
#include "platform/views/json/claims_view.hpp"
#include "platform/views/json/fact_view.hpp"
#include "platform/views/json/item_view.hpp"
#include "platform/views/json/open_money_view.hpp"
#include "platform/views/json/settlement_view.hpp"
#include "platform/views/json/views.hpp"

#include <algorithm>

namespace sluice::support {

namespace {

constexpr std::size_t listed_matches_max = 200;

void write_text(json::json_writer& w, std::string_view name, std::string_view text) {
  if (!text.empty())
    w.field(name, text);
}

void write_match(json::json_writer& w, const rpc::customer_match& match, const domain::catalogue_update& catalogue) {
  w.begin_object().field("event", event_id_of(catalogue, match.event));
  auto event = std::ranges::find(catalogue.events, match.event, &domain::catalogue_entry::number);
  if (event == catalogue.events.end())
    w.field("deleted", true);
  else
    w.field("eventName", event->name)
        .field("startsAt", json::to_text(event->starts_at))
        .field("timeZone", event->time_zone);
  w.field("matchedBy", match.matched_by);
  if (match.reservation)
    w.field("reservationId", to_text(*match.reservation))
        .field("bookingNumber", domain::booking_number_of(*match.reservation));
  if (!match.name.empty())
    w.field("name", match.name);
  if (!match.email.empty())
    w.field("email", match.email);
  w.field("at", json::to_text(match.at)).end_object();
}

struct history_writer {
  json::json_writer& w;
  const views::plan_view* plan;

  void item(const domain::line_item& item, bool with_price) const {
    w.begin_object();
    if (plan != nullptr && plan->has(item.block)) {
      const auto& block = plan->block(item.block);
      w.field(block.area ? "area" : "block", block.id).field("name", plan->place_name(item.block));
      if (!item.area && item.seat < block.seats.size()) {
        const auto& seat = block.seats[item.seat];
        w.field("seat", seat.id).field("row", seat.row).field("number", seat.number);
      }
    }
    w.field("quantity", item.quantity);
    if (!item.type.empty()) {
      const auto* type = plan != nullptr ? domain::find_by_id(plan->definition().ticket_types, item.type) : nullptr;
      w.field("ticketType", item.type)
          .field("ticketTypeName", type == nullptr || type->name.empty() ? item.type : type->name);
    }
    if (with_price)
      w.field("price", item.price);
    w.end_object();
  }

  void items(std::string_view name, const std::vector<domain::priced_part>& parts, bool with_prices = false) const {
    w.key(name).begin_array();
    for (const auto& one : domain::items_of(parts))
      item(one, with_prices);
    w.end_array();
  }

  void currency(const std::string& code) const {
    write_text(w, "currency", code.empty() && plan != nullptr ? plan->definition().currency : code);
  }

  void wish(const domain::waiting_wish& wish) const {
    const auto& id = wish.area.empty() ? wish.category : wish.area;
    std::string name;
    if (plan != nullptr && wish.area.empty()) {
      if (const auto* category = domain::find_by_id(plan->definition().categories, id))
        name = category->name;
    } else if (const auto* area = plan != nullptr ? plan->find_place(id) : nullptr) {
      name = area->name;
    }
    w.key("waitingList").begin_object().field(wish.area.empty() ? "category" : "area", id);
    w.field("name", name.empty() ? id : name).field("quantity", wish.quantity).end_object();
  }

  void entry(const history_entry& e) const {
    w.begin_object().field("at", json::to_text(e.at)).field("code", e.code);
    if (e.queue_entry)
      w.field("ticketNumber", e.queue_entry.value);
    if (e.party_size > 0)
      w.field("partySize", e.party_size);
    if (!e.groups.empty())
      views::write_buyer_groups(w, e.groups);
    if (e.hold)
      w.field("holdId", to_text(*e.hold));
    if (e.reservation)
      w.field("reservationId", to_text(*e.reservation));
    if (!e.parts.empty())
      items("items", e.parts);
    if (!e.gave.empty())
      items("gave", e.gave);
    if (e.wish)
      wish(*e.wish);
    if (e.amount) {
      w.field("amount", *e.amount);
      currency(e.currency);
    }
    write_text(w, "reason", e.reason);
    write_text(w, "source", e.source);
    write_text(w, "by", e.by);
    write_text(w, "email", e.email);
    write_text(w, "name", views::shown_name(e));
    views::write_claims(w, e.claims);
    if (e.until != wall_time{})
      w.field("until", json::to_text(e.until));
    w.end_object();
  }

  void refund(const bookings::booking& b, const domain::refund_record& r) const {
    w.begin_object().field("id", domain::refund_id(b.last.reservation, r)).field("state", word_of(r.state));
    w.field("number", r.number).field("amount", r.amount).field("source", word_of(r.source));
    items("items", r.parts);
    views::write_other_amounts(w, r);
    write_text(w, "reason", r.reason);
    write_text(w, "by", r.by);
    write_text(w, "failure", r.failure);
    views::write_settlement(w, b.last.box_office, r);
    write_text(w, "providerId", r.provider_id);
    w.field("createdAt", json::to_text(r.created)).end_object();
  }

  void reservation(const bookings::booking& b) const {
    const auto& r = b.last;
    w.begin_object().field("reservationId", to_text(r.reservation)).field("state", word_of(r.state));
    w.field("bookingNumber", domain::booking_number_of(r.reservation));
    write_text(w, "reason", r.reason);
    items("items", r.parts, true);
    w.field("amount", r.amount);
    currency(r.currency);
    views::write_split(w, b.split());
    views::write_open_items(w, r.reservation, b.refunds, b.open_items());
    views::write_payment_fields(w, r);
    if (b.dispute != domain::dispute_state::none)
      w.field("dispute", word_of(b.dispute));
    if (b.dispute_amount > 0)
      w.field("disputedAmount", b.dispute_amount);
    write_text(w, "email", b.contact.email);
    write_text(w, "name", views::shown_name(b.contact));
    write_text(w, "phone", b.contact.phone);
    views::write_claims(w, b.contact.claims);
    w.key("refunds").begin_array();
    for (const auto& one : b.refunds)
      refund(b, one);
    w.end_array()
        .field("createdAt", json::to_text(b.created))
        .field("updatedAt", json::to_text(b.changed))
        .end_object();
  }
};

} // namespace

std::string event_id_of(const domain::catalogue_update& catalogue, event_number event) {
  if (auto live = std::ranges::find(catalogue.events, event, &domain::catalogue_entry::number);
      live != catalogue.events.end())
    return live->slug;
  auto former = std::ranges::find(catalogue.former_events, event, &domain::former_event::number);
  return former != catalogue.former_events.end() ? former->slug : std::to_string(event.value);
}

void write_gaps(json::json_writer& w, const search_result& found) {
  auto write_list = [&](std::string_view name, const std::set<partition_id>& partitions) {
    w.key(name).begin_array();
    for (auto partition : partitions)
      w.number(partition.value);
    w.end_array();
  };
  write_list("missingPartitions", found.missing);
  write_list("indexingPartitions", found.indexing);
}

std::string search_json(search_result found, const domain::catalogue_update& catalogue) {
  std::ranges::sort(found.matches, std::greater{}, [](const auto& m) { return std::tie(m.at, m.event, m.user); });
  std::vector<std::vector<const rpc::customer_match*>> customers;
  std::set<std::tuple<std::string_view, event_number, std::optional<reservation_id>>>
      listed; // a moved event matches twice
  for (const auto& match : found.matches) {
    if (!listed.emplace(match.user, match.event, match.reservation).second)
      continue;
    if (listed.size() > listed_matches_max) {
      found.is_truncated = true;
      break;
    }
    auto same = std::ranges::find_if(customers, [&](const auto& own) {
      return own.front()->user == match.user && own.front()->issuer == match.issuer;
    });
    (same == customers.end() ? customers.emplace_back() : *same).push_back(&match);
  }
  std::string text;
  json::json_writer w{text};
  w.begin_object().key("customers").begin_array();
  for (const auto& matches : customers) {
    w.begin_object()
        .field("userId", matches.front()->user)
        .field("issuer", matches.front()->issuer)
        .key("matches")
        .begin_array();
    for (const auto* match : matches)
      write_match(w, *match, catalogue);
    w.end_array().end_object();
  }
  write_gaps(w.end_array(), found);
  w.field("truncated", found.is_truncated).end_object();
  return text;
}

std::string history_json(const customer_history& history, const std::string& event, const views::plan_view* plan) {
  std::string text;
  json::json_writer w{text};
  history_writer write{w, plan};
  w.begin_object().field("event", event);
  if (plan == nullptr) {
    w.field("deleted", true).field("timeZone", "UTC");
  } else {
    const auto& d = plan->definition();
    w.field("eventName", d.name).field("startsAt", json::to_text(d.starts_at)).field("timeZone", d.time_zone);
  }
  w.key("reservations").begin_array();
  for (const auto& b : history.bookings())
    write.reservation(b);
  w.end_array().key("history").begin_array();
  for (const auto& entry : history.entries())
    write.entry(entry);
  w.end_array().field("truncated", history.is_truncated()).end_object();
  return text;
}

} // namespace sluice::support
