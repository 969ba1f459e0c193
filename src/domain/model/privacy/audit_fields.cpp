#include "domain/model/privacy/audit_fields.hpp"

#include <algorithm>
#include <array>

namespace sluice::domain {

namespace {

struct audit_entry_kind {
  std::string_view what;
  std::string_view personal_from = {}; // in the detail; empty: all of it is public
};

// clang-format off
constexpr auto public_audit_entries = std::to_array<audit_entry_kind>({
    // Counts or a group, and then people or free text
    {"calls kept off", ";"}, {"the gate let everybody pass", ": "}, {"group granted", ": "}, {"group revoked", ": "},
    {"withhold", ": "}, {"release", ": "}, {"webhook paused", ": "},
    // Events
    {"defined"}, {"checked"}, {"admission"}, {"steered"}, {"capped"}, {"phase"}, {"rescheduled"}, {"raffle_removed"},
    {"raffle_reopened"}, {"area_cancelled"}, {"area_cancellation_finished"}, {"warmed_up"}, {"warm_up_failed"},
    {"mismatch"}, {"agreed"}, {"customers erased"}, {"client_removed"}, {"hold_ended"},
    // Bookings, whose reasons have a field of their own
    {"box office booking"}, {"exchange"}, {"rebooking failed"}, {"refund"}, {"refund failed"}, {"refund paid out"},
    {"refund resolved"}, {"refund retried"}, {"refund sent to the original payment"}, {"refund uncertain"},
    {"refunded at the provider"},
    // The cluster
    {"founded"}, {"recovered without a majority"}, {"node joined"}, {"node replaced"}, {"node activated"},
    {"node drained"}, {"node removed"}, {"join token made"}, {"replication changed"}, {"feature level raised"},
    {"leader moved"}, {"leaders spread"}, {"event moved"}, {"event released"}, {"event removed"}, {"backup made"},
    {"key added"}, {"key removed"}, {"staff added"}, {"staff removed"}, {"staff signed out"}, {"report read"},
    {"customer exported"}, {"customer signed out"}, {"erasure requested"}, {"erasure finished"},
    // Delivery
    {"webhook added"}, {"webhook changed"}, {"webhook rewound"}, {"webhook resumed"}, {"webhook deleted"},
    {"webhook switched off"}, {"consumer added"}, {"consumer changed"}, {"consumer rewound"}, {"consumer deleted"},
    {"dead letters retried"}, {"dead letters discarded"},
});

// clang-format on

const audit_entry_kind* public_audit_entry(std::string_view what) {
  const auto* found = std::ranges::find(public_audit_entries, what, &audit_entry_kind::what);
  return found != public_audit_entries.end() ? found : nullptr;
}

} // namespace

bool has_public_subject(std::string_view what) {
  return public_audit_entry(what) != nullptr;
}

std::string_view public_detail(std::string_view what, std::string_view detail) {
  const auto* kind = public_audit_entry(what);
  if (kind == nullptr)
    return {};
  return kind->personal_from.empty() ? detail : detail.substr(0, detail.find(kind->personal_from));
}

} // namespace sluice::domain
