#include "services/selections/selection_book.hpp"

#include "base/core/overloaded.hpp"
#include "domain/event/queue/join_rules.hpp"
#include "services/selections/current_selection.hpp"

#include <algorithm>
#include <iterator>

namespace sluice::selections {

std::vector<std::string> selecting_buyer::groups() const {
  std::vector<std::string> all{joined_groups.begin(), joined_groups.end()};
  for (const auto& [group, given] : grants)
    all.push_back(group);
  return all;
}

std::vector<domain::line_item> selecting_buyer::booked() const {
  std::vector<domain::line_item> all;
  for (const auto& [id, items] : bookings)
    std::ranges::copy_if(items, std::back_inserter(all), [](const auto& item) { return item.quantity > 0; });
  return all;
}

selection_book::selection_book(const domain::event_definition& definition) {
  for (auto& group : domain::groups_without_codes(definition))
    claimed_groups_.insert(std::move(group));
}

void selection_book::set_groups(const std::string& user, const std::vector<std::string>& groups, bool is_signed_out) {
  if (groups.empty() && !is_signed_out && !buyers_.contains(user))
    return;
  auto& buyer = buyers_[user];
  std::erase_if(buyer.joined_groups, [this](const auto& group) { return claimed_groups_.contains(group); });
  buyer.joined_groups.insert(groups.begin(), groups.end());
  buyer.is_signed_out = is_signed_out;
}

void selection_book::take_refund(const domain::refund_moved& m) {
  auto& items = buyers_[m.user].bookings[m.reservation];
  for (const auto& part : m.refund.parts)
    buyers_[m.user].dropped.insert(part.block);
  for (auto gone : domain::items_of(m.refund.parts))
    for (auto& item : items)
      if (item.block == gone.block && item.seat == gone.seat) {
        auto count = std::min(item.quantity, gone.quantity);
        item.quantity -= count;
        gone.quantity -= count;
      }
}

void selection_book::take(wall_time at, const domain::fact& f) {
  std::visit(overloaded{
                 [&](const domain::user_joined& m) { set_groups(m.user, m.groups, false); },
                 [&](const domain::identity_noted& m) { set_groups(m.user, m.groups, m.is_signed_out); },
                 [&](const domain::group_grant_changed& m) {
                   if (m.is_granted)
                     buyers_[m.user].grants[m.group] = {at, m.by};
                   else
                     buyers_[m.user].grants.erase(m.group);
                 },
                 [&](const domain::contact_noted& m) { buyers_[m.user].has_address |= !m.email.empty(); },
                 [&](const domain::selection_saved& m) {
                   follow_selection(buyers_[m.user].selection, f);
                   buyers_[m.user].is_signed_out = false;
                   buyers_[m.user].dropped.clear();
                 },
                 [&](const domain::selection_booked& m) {
                   auto& buyer = buyers_[m.user];
                   follow_selection(buyer.selection, f);
                   buyer.told = m.areas;
                   std::erase_if(buyer.told, [](const auto& area) { return area.refusal == errc::ok; });
                 },
                 [&](const domain::reservation_moved& m) {
                   if (m.state != domain::reservation_state::confirmed)
                     return;
                   follow_selection(buyers_[m.user].selection, f);
                   buyers_[m.user].bookings[m.reservation] = domain::items_of(m.parts);
                 },
                 [&](const domain::items_exchanged& m) {
                   if (!m.reservation)
                     return;
                   buyers_[m.user].bookings[*m.reservation] = domain::items_of(m.parts);
                   for (const auto& part : m.gave)
                     buyers_[m.user].dropped.insert(part.block);
                 },
                 [&](const domain::refund_moved& m) {
                   if (m.is_new)
                     take_refund(m);
                 },
                 [](const auto&) {},
             },
             f);
}

} // namespace sluice::selections
