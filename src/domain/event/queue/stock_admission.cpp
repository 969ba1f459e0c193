#include "domain/event/queue/stock_admission.hpp"

#include "domain/model/feature_level.hpp"

#include <utility>

namespace sluice::domain {

bool admits_by_stock(const event_definition& d) {
  return d.admission.admit_by_stock && d.admission.mode != admission_mode::off && d.sells();
}

std::uint32_t people_to_admit(const waiting_room& room, const queue_conditions& sale, std::uint32_t level) {
  if (!sale.supply)
    return waiting_room::everybody;
  std::uint64_t each = sale.supply->per_buyer;
  auto seekers = level >= queue_rules_level ? room.seekers() : room.active() - room.holders();
  auto reserved = seekers * each;
  if (sale.supply->available <= reserved)
    return 0;
  return static_cast<std::uint32_t>((sale.supply->available - reserved + each - 1) / each);
}

std::uint32_t servable_entries(const waiting_room& room, const queue_conditions& sale, std::uint32_t level) {
  auto people = people_to_admit(room, sale, level);
  if (people == waiting_room::everybody)
    return 0;
  return 1 + (level >= queue_rules_level ? room.tickets_for(people) : people);
}

void stock_admission::clear() {
  counts_seekers_ = false;
  unasked_.clear();
}

void stock_admission::note_admitted(const event_context& ctx, ticket_number t) {
  if (ctx.is_active(queue_rules_level) && admits_by_stock(ctx.definition()))
    unasked_.push_back(t);
}

bool stock_admission::start_counting(const event_context& ctx, waiting_room& room) {
  bool counts = ctx.is_active(queue_rules_level) && admits_by_stock(ctx.definition());
  if (std::exchange(counts_seekers_, counts) || !counts)
    return false;
  unasked_.clear();
  for (const auto& [number, v] : room.visits()) {
    changed_in_ = ctx.entry(); // the answers come later in this entry
    if (!v.claimed)
      unasked_.push_back(number);
  }
  for (auto t : unasked_)
    room.note_served(t, 0);
  return true;
}

void stock_admission::ask_admitted(event_context& ctx, const waiting_room& room, bool has_owners) {
  auto admitted = std::exchange(unasked_, {});
  if (!has_owners)
    return;
  for (auto t : admitted) {
    ctx.send_to_session(std::string{room.book().user_of(t)}, check_served{t});
    for (const auto& member : room.together().members_of(t))
      ctx.send_to_session(member, check_served{t});
  }
}

} // namespace sluice::domain
