#include "sim/sales/check_messages.hpp"

#include "base/core/text/text_id.hpp"

namespace sluice::simulation {

void message_checker::on(const entry_stamp&, event_number event, const domain::reservation_moved& f) {
  auto& holders = sales_[event].holders;
  if (f.state != domain::reservation_state::confirmed)
    holders.erase(f.reservation);
  else if (!f.user.empty() && !domain::is_restored_owner(f.user)) // below feature level 5, a restored one has none
    holders.emplace(f.reservation, f.user);
}

void message_checker::on(const entry_stamp&, event_number event, const domain::event_changed& f) {
  auto& s = sales_[event];
  if (f.what == "holders_messaged")
    s.messages.push_back({f.detail.find(':') == std::string::npos ? s.holders : decltype(s.holders){}});
  s.finished += f.what == "holders_reached" ? 1 : 0;
}

void message_checker::on(const entry_stamp& at, event_number event, const domain::holder_messaged& f) {
  auto& s = sales_[event];
  ++run_.counts[deed::holder_messaged];
  if (s.checked == s.messages.size())
    return fail_at(run_, "messages", at, event, f.user + " gets a message that nobody wrote");
  auto& sent = s.messages[s.checked];
  if (!sent.told.insert(f.reservation).second)
    return fail_at(run_, "messages", at, event, f.user + " gets a message twice");
  auto holder = s.holders.find(f.reservation);
  const auto& user = holder == s.holders.end() ? f.user : holder->second; // an erasure changes the one in the record
  std::erase_if(sent.owed, [&user](const auto& owed) { return owed.second == user; });
}

void message_checker::on(const entry_stamp& at, event_number event, const domain::areas_moved& f) {
  ++run_.counts[deed::area_moved];
  auto is_booked = [&f](const domain::area_move& move) { return std::ranges::count(f.booked, move.block) == 1; };
  if (f.moves.empty() || !std::ranges::all_of(f.moves, is_booked))
    fail_at(run_, "messages", at, event, f.user + " is told of other times for an area that they have not booked");
}

void message_checker::end_entry(const entry_stamp& at, event_number event) {
  for (auto& s = sales_[event]; s.checked < s.finished; ++s.checked)
    for (const auto& [id, user] : s.messages.at(s.checked).owed)
      if (s.holders.contains(id))
        return fail_at(run_, "messages", at, event, "a message has not reached " + user + ", who has " + to_text(id));
}

} // namespace sluice::simulation
