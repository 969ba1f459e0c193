#include "domain/model/payment/payment_types.hpp"

#include "base/core/text/text_id.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <initializer_list>

namespace sluice::domain {

namespace {

template <class Enum>
std::string_view word_at(Enum value, std::initializer_list<std::string_view> words) {
  auto index = static_cast<std::size_t>(value);
  return index < words.size() ? words.begin()[index] : std::string_view{};
}

std::string stamped_id(const reservation_id& reservation, std::uint32_t number, wall_time stamp) {
  constexpr int base = 36;
  auto id = to_text(reservation) + "-" + std::to_string(number);
  if (stamp == wall_time{})
    return id;
  std::array<char, 16> digits{};
  auto written =
      std::to_chars(digits.data(), digits.data() + digits.size(), static_cast<std::uint64_t>(to_ms(stamp)), base);
  return id.append("_").append(digits.data(), written.ptr);
}

} // namespace

std::string_view word_of(payment_method m) {
  return word_at(m, {"free", "card", "redirect", "external", "box_office"});
}

std::string_view word_of(account_mode m) {
  return word_at(m, {"unknown", "test", "live"});
}

std::string_view word_of(call_fault f) {
  return word_at(f, {"none", "busy", "key_refused", "invalid", "stored_error"});
}

std::string_view word_of(refund_state s) {
  return word_at(s, {"", "PENDING", "SUCCEEDED", "FAILED", "UNCERTAIN", "RESOLVED", "OWED"});
}

std::string_view word_of(refund_source s) {
  return word_at(s, {"", "buyer", "operator", "event", "provider", "shop"});
}

std::string_view word_of(dispute_state s) {
  return word_at(s, {"NONE", "OPEN", "WON", "LOST", "INQUIRY"});
}

wall_time refund_stamp(const entry_time& now) {
  return now.level >= refund_stamp_level ? now.wall : wall_time{};
}

std::string refund_id(const reservation_id& reservation, const refund_record& refund) {
  return stamped_id(reservation, refund.number, refund.stamp);
}

std::string replacement_id(const reservation_id& reservation, const refund_record& refund) {
  return stamped_id(reservation, refund.replaced_by, refund.replacement_stamp);
}

std::int64_t refunded_amount(const std::vector<refund_record>& refunds) {
  std::int64_t sum = 0;
  for (const auto& refund : refunds)
    if (refund.replaced_by == 0)
      sum += refund.amount;
  return sum;
}

void take_unassigned(std::vector<refund_record>& refunds, std::int64_t amount) {
  for (auto& refund : refunds) {
    auto taken = std::min(refund.unassigned, amount);
    refund.unassigned -= taken;
    amount -= taken;
  }
}

std::int64_t unused_dispute_amount(const std::vector<refund_record>& refunds, std::int64_t lost) {
  for (const auto& refund : refunds)
    lost -= refund.withheld + (refund.is_paid_by_dispute() ? refund.amount : 0);
  return std::max<std::int64_t>(lost, 0);
}

std::string clipped(std::string_view text, std::size_t most) {
  if (text.size() <= most)
    return std::string{text};
  while (most > 0 && (static_cast<unsigned char>(text[most]) & 0xC0) == 0x80)
    --most;
  return std::string{text.substr(0, most)};
}

} // namespace sluice::domain
