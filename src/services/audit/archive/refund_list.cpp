#include "services/audit/archive/refund_list.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "domain/model/billing/booking_number.hpp"
#include "platform/views/json/fact_view.hpp"
#include "platform/views/json/views.hpp"

namespace sluice::audit {

namespace {

/// Empty: the word selects no state.
std::set<domain::refund_state> refund_states_called(const std::string& word) {
  using enum domain::refund_state;
  auto wanted = ascii_lower_case(word);
  if (wanted == "owed")
    return {failed, uncertain, payout_due};
  std::set<domain::refund_state> found;
  for (auto state : {pending, succeeded, failed, uncertain, resolved, payout_due})
    if (wanted.empty() || wanted == ascii_lower_case(word_of(state)))
      found.insert(state);
  return found;
}

void write_listed_refund(json::json_writer& w, const bookings::booking& b, const domain::refund_record& refund,
                         const views::plan_view& plan) {
  const auto& r = b.last;
  w.begin_object().field("reservationId", to_text(r.reservation)).field("event", plan.definition().id);
  w.field("userId", views::buyer_of(r.user)).field("bookingNumber", domain::booking_number_of(r.reservation));
  w.field("currency", r.currency.empty() ? plan.definition().currency : r.currency);
  w.field("updatedAt", json::to_text(b.changed));
  if (r.box_office)
    views::write_box_office(w, *r.box_office, views::detail_level::operators);
  views::write_refund(w.key("refund"), plan, r.reservation, r.box_office, refund, views::detail_level::operators);
  w.end_object();
}

} // namespace

result<std::string> list_refunds(const archive& all, const views::plan_view& plan, const rpc::sale_request& asked) {
  auto states = refund_states_called(asked.state);
  if (states.empty())
    return error{
        errc::bad_value,
        "state must be PENDING, SUCCEEDED, FAILED, UNCERTAIN, RESOLVED, or owed for OWED, FAILED and UNCERTAIN"};
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("timeZone", plan.definition().time_zone).key("refunds").begin_array();
  std::uint64_t listed = 0;
  std::optional<std::uint64_t> next;
  all.each(asked.after, all.with_refunds(), [&](std::uint64_t number, const bookings::booking& b) {
    bool is_full = listed >= asked.count;
    for (const auto& refund : b.refunds) {
      if (!states.contains(refund.state))
        continue;
      if (is_full) {
        next = number;
        return false;
      }
      write_listed_refund(w, b, refund, plan);
      ++listed;
    }
    return true;
  });
  w.end_array();
  if (next)
    w.field("next", *next);
  w.end_object();
  return text;
}

} // namespace sluice::audit
