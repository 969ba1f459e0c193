#include "actors/log_guard.hpp"

#include "base/core/ids.hpp"
#include "base/core/slot.hpp"
#include "formats/codec/message.hpp"
#include "sluice/log_entry.pb.h"
#include "sluice/peer.pb.h"

#include <algorithm>

namespace sluice::actors {

namespace {

bool may_enter_as_step(const proto::Command& c, std::size_t partitions) {
  proto::PartitionStep step;
  return c.has_note() && step.ParseFromString(c.body()) && step.slot() < slot_count &&
         (step.has_taken() || (step.has_arrives() && step.arrives().from() < partitions) ||
          (step.has_claimed() && step.claimed().by() < partitions));
}

} // namespace

bool is_addressable(const proto::EntityRef& of) {
  return std::any_of(std::begin(entity_kinds), std::end(entity_kinds),
                     [&](entity_kind kind) { return static_cast<std::uint32_t>(kind) == of.kind(); });
}

bool may_enter(const proto::Command& c, std::size_t partitions) {
  if (c.is_step())
    return may_enter_as_step(c, partitions);
  return is_addressable(c.to()) && codec::is_message_for(static_cast<entity_kind>(c.to().kind()), c.body());
}

bool may_enter(const proto::PulledSlot& pulled) {
  if (pulled.slot() >= slot_count)
    return false;
  if (pulled.step().empty())
    return true;
  proto::PartitionStep step;
  if (!step.ParseFromString(pulled.step()) || !step.has_part() || step.slot() != pulled.slot() ||
      step.part().position() != pulled.position() || step.part().fenced() != pulled.fenced())
    return false;
  auto is_ours = [&pulled](std::uint32_t event) { return event != 0 && slot_of({event}).value == pulled.slot(); };
  auto names_ours = [&is_ours](const proto::EntityRef& of) { return is_addressable(of) && is_ours(of.event()); };
  auto all_name_ours = [&names_ours](const auto& all) {
    return std::all_of(all.begin(), all.end(), [&names_ours](const auto& item) { return names_ours(item.entity()); });
  };
  const auto& luggage = step.part().luggage();
  return all_name_ours(step.part().pieces()) && all_name_ours(luggage.deadlines()) &&
         all_name_ours(luggage.open_effects()) &&
         std::all_of(luggage.roster().begin(), luggage.roster().end(), names_ours) &&
         std::all_of(luggage.ended_groups().begin(), luggage.ended_groups().end(), is_ours);
}

} // namespace sluice::actors
