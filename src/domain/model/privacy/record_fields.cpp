#include "domain/model/privacy/record_fields.hpp"

#include <concepts>

namespace sluice::domain {

namespace {

template <class Record, class... Listed>
concept record_among = (std::same_as<Record, Listed> || ...);

struct personal_field_table {
  /// Audit entries are in audit_fields.cpp, and `users_erased` loses its names when it has been applied.
  record_fields operator()(
      record_among<event_changed, cluster_changed, sale_checked, users_erased, users_admitted, turn_claimed,
                   ticket_ended, stock_defined, stock_moved, seats_named, presence_changed, turns_kept, places_drawn,
                   order_stated, visits_renewed, payment_stepped, rules_defined, off_sale_changed> auto&) const {
    return {};
  }

  record_fields
  operator()(record_among<user_called, items_held, user_rescheduled, ticket_scanned, tickets_requested,
                          waiting_entry_moved, holder_messaged, selection_saved, group_grant_changed, areas_moved,
                          awaited_area_changed, identity_noted, selection_booked> auto& r) const {
    return {{&r.user}};
  }

  record_fields operator()(user_joined& r) const {
    record_fields found{{&r.user}};
    for (auto& member : r.party)
      found.users.push_back(&member);
    return found;
  }

  record_fields operator()(reservation_moved& r) const {
    return {{&r.user}, {r.refund ? &r.refund->reason : nullptr, r.box_office ? &r.box_office->reason : nullptr}};
  }

  record_fields operator()(payment_noted& r) const {
    bool has_reason =
        r.what == "assigned" || r.what == "received" || r.what == "reversed" || r.what == "rebooking_resolved";
    return {{&r.user}, {has_reason ? &r.detail : nullptr}};
  }

  record_fields operator()(refund_moved& r) const { return {{&r.user}, {&r.refund.reason, &r.note}}; }

  record_fields operator()(items_exchanged& r) const { return {{&r.user}, {&r.reason}}; }

  record_fields operator()(contact_noted& r) const { return {{&r.user}, {}, &r}; }
};

} // namespace

record_fields personal_fields_of(fact& record) {
  auto found = std::visit(personal_field_table{}, record);
  for (auto* fields : {&found.users, &found.texts})
    std::erase_if(*fields, [](const std::string* field) { return field == nullptr || field->empty(); });
  return found;
}

} // namespace sluice::domain
