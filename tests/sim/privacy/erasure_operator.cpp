#include "sim/privacy/erasure_operator.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/privacy/free_text.hpp"
#include "domain/model/privacy/personal_fields.hpp"
#include "domain/session/privacy/session_transfer.hpp"
#include "formats/codec/event.hpp"
#include "formats/codec/fact.hpp"
#include "formats/codec/session.hpp"
#include "services/privacy/feed_rewriter.hpp"
#include "sluice/feed.pb.h"
#include "sluice/log_entry.pb.h"

#include <algorithm>

namespace sluice::simulation {

namespace {

std::set<std::string> names_in(const domain::event& machine) {
  std::set<std::string> names;
  const auto& room = machine.room();
  for (ticket_number t{1}; t <= room.book().last(); ++t.value)
    names.emplace(room.book().user_of(t));
  for (const auto& [ticket, party] : room.together().all())
    names.insert(party.others.begin(), party.others.end());
  for (const auto& [id, entry] : machine.head().owners.restored)
    names.insert(entry.user);
  for (const auto& listed : machine.head().waitlists.lists.ask({.limit = domain::ask_waiting_list::limit_max}).entries)
    names.insert(listed.entry.user);
  return names;
}

} // namespace

void erasure_operator::begin() {
  if (run_.options.seed % 4 == 1 && run_.options.level_max >= domain::erasure_level && !run_.options.speed &&
      run_.options.spike == 0)
    run_.time.after(run_.settings.storm / 4, [this] { think(); });
}

void erasure_operator::think() {
  if (!run_.stormy)
    return;
  if (const auto& events = checkers_.events(); !events.empty() && run_.level() >= domain::erasure_level) {
    erase(*std::next(events.begin(), static_cast<std::ptrdiff_t>(dice_.below(events.size()))));
    if (dice_.below(4) == 0)
      trim_log();
  }
  run_.time.after(dice_.about(700 * ms), [this] { think(); });
}

/// Each command has all who have retired, so that it repeats earlier ones and erases partners together.
void erasure_operator::erase(event_number event) {
  auto user = "user" + std::to_string(1 + dice_.below(run_.settings.users));
  if (checkers_.stock.has_any(event, user) ? dice_.coin() : dice_.below(8) == 0)
    checkers_.erased.retire(event, user);
  domain::erase_users command{{}, 1, "operator"};
  for (const auto& [who, person] : checkers_.erased.all())
    if (who.first == event && (person.erased_in == 0 || dice_.below(4) == 0))
      command.users.push_back({who.second, person.alias});
  if (command.users.empty())
    return;
  net_.call(
      entity_ref::of_event(event), [command] { return command; },
      [this](const outcome& o) {
        if (const auto* result = o.as<domain::erasure_reply>())
          run_.counts[deed::erasure_blocked] += result->blocked.size();
      });
}

void erasure_operator::trim_log() {
  partition_id partition{static_cast<std::uint32_t>(dice_.below(run_.settings.partitions))};
  for (auto& node : home_.nodes())
    if (auto* r = node.up() ? node.find(partition) : nullptr; r != nullptr && r->core().leading()) {
      proto::PartitionStep step;
      step.mutable_erasure()->set_token(1);
      partition::proposal p;
      p.is_step = true;
      p.body = step.SerializeAsString();
      node.clock().after(0, [r, p] { r->handle(partition::propose{{p}}); });
    }
}

// ---- in the end -----------------------------------------------------------------------------------------------------

void erasure_operator::check_disks() {
  if (checkers_.erased.all().empty())
    return;
  for (auto& node : home_.nodes())
    for (auto partition : node.disk().partitions()) {
      const auto* r = node.up() ? node.find(partition) : nullptr;
      if (r == nullptr || !r->core().status().consensus.members.voters.contains(node.id()))
        continue;
      for (const auto& of : node.disk().stored_entities(partition))
        if (r->core().knows(of.event))
          check_state(node.disk(), partition, of);
      check_feed(node.disk(), partition);
    }
}

bool erasure_operator::is_erased(event_number event, const std::string& name) const {
  return checkers_.erased.name_in_engine(event, name) != name;
}

void erasure_operator::check_state(sim_disk& disk, partition_id partition, const entity_ref& of) {
  std::set<std::string> names;
  auto pieces = disk.peek(partition, of);
  if (of.kind == entity_kind::event) {
    names = names_in(codec::load(of, pieces, static_cast<const domain::event*>(nullptr)));
  } else if (of.kind == entity_kind::session && !pieces.empty()) {
    auto machine = codec::load(of, pieces, static_cast<const domain::session*>(nullptr));
    names = domain::partners_in(machine.state());
    names.insert(of.user);
    // The door's staff may have sent the tickets to a new address since.
    for (const auto& [id, r] : machine.state().reservations)
      if (domain::is_alias(of.user) && (!r.contact.name.empty() || r.contact.email.starts_with("buyer")))
        run_.fail("erasure", to_string(of) + " still has the name or address of " + to_text(id));
    // An erasure below that level keeps them.
    if (domain::is_alias(of.user) && run_.level() >= domain::free_text_level && run_.settings.level_6_from == 0)
      check_reasons(of, machine.state());
  }
  for (const auto& name : names)
    if (is_erased(of.event, name))
      run_.fail("erasure", "the checkpoint of " + to_string(of) + " still names " + name);
}

void erasure_operator::check_reasons(const entity_ref& of, const domain::session_state& state) {
  for (const auto& [id, r] : state.reservations)
    for (const auto& refund : r.refunds)
      if (!refund.reason.empty() && refund.reason != domain::erased_text &&
          checkers_.erased.predates_erasure(id, refund.number))
        run_.fail("erasure", to_string(of) + " still has the reason of " + domain::refund_id(id, refund));
}

/// The rewritten records are kept apart, since the other checkers compare the replicas' feeds.
void erasure_operator::check_feed(sim_disk& disk, partition_id partition) {
  std::map<log_index, std::string> rewritten;
  auto keep = [&](const std::vector<storage::feed_write>& records) {
    for (const auto& r : records)
      rewritten[r.index] = r.record;
  };
  privacy::rewrite_feed({disk, partition, keep, [](auto, const auto&) { return std::string{"mark"}; }},
                        disk.checkpoint_index(partition));
  std::set<erased_people::key> named;  // after the rewrite
  std::set<erased_people::key> erased; // here; in the partitions that an event has left, a node's driver does it
  disk.scan_feed(partition, 0, [&](log_index index, std::string_view bytes) {
    proto::FeedRecord before;
    proto::FeedRecord after;
    before.ParseFromString(std::string{bytes});
    after.ParseFromString(rewritten.contains(index) ? rewritten[index] : std::string{bytes});
    if (before.items_size() != after.items_size())
      run_.fail("erasure", "a rewritten record has another number of facts");
    for (int i = 0; i < before.items_size() && !run_.failed(); ++i) {
      event_number event{before.items(i).event()};
      auto was = codec::decode_fact(before.items(i).fact()).value();
      auto is = codec::decode_fact(after.items(i).fact()).value();
      if (const auto* erasure = std::get_if<domain::users_erased>(&was))
        for (const auto& r : erasure->users)
          erased.insert({event, r.user});
      auto users = domain::users_in(was);
      for (std::size_t n = 0; const auto* name : domain::users_in(is)) {
        named.insert({event, *name});
        if (checkers_.erased.person_behind(*name) != checkers_.erased.person_behind(*users.at(n++)))
          run_.fail("erasure", "a rewritten record is about somebody else");
      }
    }
    return !run_.failed();
  });
  for (const auto& who : erased)
    if (named.contains(who))
      run_.fail("erasure",
                "the rewritten feed of partition " + std::to_string(partition.value) + " names " + who.second);
}

} // namespace sluice::simulation
