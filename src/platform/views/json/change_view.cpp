#include "platform/views/json/change_view.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/billing/booking_number.hpp"
#include "platform/views/json/item_view.hpp"

#include <algorithm>
#include <array>
#include <charconv>

namespace sluice::views {

namespace {

constexpr int expectation_base = 36;

std::string_view refund_payer(domain::payment_method method) {
  return method == domain::payment_method::external     ? "shop"
         : method == domain::payment_method::box_office ? "boxOffice"
                                                        : "provider";
}

void begin_replaces(json::json_writer& w, const domain::replaced_items& old, std::int64_t refund) {
  std::uint32_t quantity = 0;
  for (const auto& part : old.parts)
    quantity += part.count();
  w.key("replaces").begin_object().field("reservationId", to_text(old.reservation));
  w.field("bookingNumber", domain::booking_number_of(old.reservation)).field("quantity", quantity);
  w.field("refund", refund).field("currency", old.currency);
}

} // namespace

std::string expectation_text(std::uint64_t fingerprint) {
  std::array<char, 16> digits{};
  return {digits.data(),
          std::to_chars(digits.data(), digits.data() + digits.size(), fingerprint, expectation_base).ptr};
}

std::optional<std::uint64_t> expectation_from(std::string_view text) {
  std::uint64_t fingerprint = 0;
  auto [end, why] = std::from_chars(text.data(), text.data() + text.size(), fingerprint, expectation_base);
  return why == std::errc{} && end == text.data() + text.size() ? std::optional{fingerprint} : std::nullopt;
}

void write_overrides(json::json_writer& w, const domain::override_set& overrides) {
  if (overrides.empty())
    return;
  w.key("overrides").begin_array();
  for (const auto& name : domain::override_names)
    if (overrides.*name.flag)
      w.string(name.word);
  w.end_array();
}

void write_overrides(json::json_writer& w, const domain::needed_overrides& needs) {
  write_overrides(w, needs.which);
  if (!needs.rule.empty())
    w.field("brokenRule", needs.rule);
  if (needs.waived > 0)
    w.field("waived", needs.waived);
}

void write_preview(json::json_writer& w, const plan_view& plan, const domain::change_preview& preview) {
  w.field("event", plan.definition().id);
  write_items(w, plan, preview.gives, "gives");
  write_items(w, plan, preview.takes, "takes");
  auto keeps = preview.keeps;
  std::erase_if(keeps, [&](const domain::priced_part& part) {
    return std::ranges::count(preview.also_removes, part.block, &domain::priced_part::block) > 0;
  });
  write_items(w, plan, keeps, "keeps");
  if (!preview.also_removes.empty()) {
    write_items(w, plan, preview.also_removes, "alsoRemoves");
    w.field("alsoRefunds", preview.also_refunds);
  }
  w.field("charge", preview.charge).field("refund", preview.refund).field("currency", preview.currency);
  if (preview.moved > 0)
    w.field("moved", preview.moved);
  if (preview.credited > 0)
    w.field("credited", preview.credited);
  for (auto [name, amount] :
       {std::pair{"waiting", preview.waiting}, {"assigned", preview.assigned}, {"unassigned", preview.unassigned}})
    if (amount > 0)
      w.field(name, amount);
  if (preview.refund > 0)
    w.field("refundBy", preview.has_original_payment ? "original" : refund_payer(preview.method));
  w.field("cancels", !preview.gives.empty() && preview.takes.empty() && keeps.empty());
  w.field("voidsCheckIn", preview.voids_check_in || preview.also_voids_check_in);
  write_overrides(w, preview.needs);
}

void write_replaces(json::json_writer& w, const domain::replaced_items& old) {
  begin_replaces(w, old, old.refund);
  w.end_object();
}

void write_replaces(json::json_writer& w, const domain::rebooking& rebooking) {
  bool has_failed = rebooking.state > domain::rebooking_state::done;
  begin_replaces(w, rebooking.old, has_failed ? 0 : rebooking.refunded.value_or(rebooking.old.refund));
  w.field("state", word_of(rebooking.state));
  if (!rebooking.failure.empty())
    w.field("failure", rebooking.failure);
  w.end_object();
}

} // namespace sluice::views
