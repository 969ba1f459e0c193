#include "services/backup/discarded_changes.hpp"

#include "base/core/overloaded.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "base/storage/rocks_store.hpp"
#include "domain/model/privacy/audit_fields.hpp"
#include "domain/model/privacy/personal_fields.hpp"
#include "formats/codec/event.hpp"
#include "formats/codec/fact.hpp"
#include "formats/codec/message.hpp"
#include "platform/views/json/fact_view.hpp"
#include "services/backup/engine/offline_replica.hpp"
#include "services/backup/engine/restore_error.hpp"
#include "services/backup/scratch_folder.hpp"
#include "services/backup/stored_events.hpp"
#include "services/reconciliation/payment_rules.hpp"
#include "sluice/feed.pb.h"

namespace sluice::backup {

namespace {

std::string item_names(const std::vector<domain::priced_part>& parts, const domain::placed_event& placed) {
  std::string text;
  for (const auto& item : domain::items_of(parts)) {
    const auto* block = item.block.value <= placed.blocks.size() ? &placed.blocks.at(item.block.value - 1) : nullptr;
    text += text.empty() ? " " : ",";
    if (block != nullptr && item.area)
      text += block->id + ':' + std::to_string(item.quantity);
    else
      text += block != nullptr && item.seat < block->seats.size() ? block->seats[item.seat].id : "?";
    if (!item.type.empty())
      text += '@' + item.type;
  }
  return text;
}

/// Empty: nobody would repeat it, like a join or a hold.
std::string describe_change(const domain::fact& record, const domain::placed_event& placed) {
  auto of = [&](const reservation_id& id) { return views::type_of(record) + ' ' + to_text(id); };
  return std::visit<std::string>(
      overloaded{
          [&](const domain::reservation_moved& r) {
            using enum domain::reservation_state;
            return r.state != confirmed && r.state != cancelled && r.state != refunded
                       ? ""
                       : of(r.reservation) + item_names(r.parts, placed) + ", " +
                             reconciliation::money_text(r.amount, r.currency) +
                             (r.box_office ? ", " + std::string{word_of(r.box_office->paid_by)} : "");
          },
          [&](const domain::items_exchanged& e) {
            return e.reservation ? of(*e.reservation) + item_names(e.gave, placed) + " for" + item_names(e.took, placed)
                                 : "";
          },
          [&](const domain::refund_moved& r) {
            return of(r.reservation) + item_names(r.refund.parts, placed) + ", " +
                   reconciliation::money_text(r.refund.amount, r.currency);
          },
          [&](const domain::tickets_requested& t) {
            return t.is_reissue ? "reservation.reissued " + to_text(t.reservation) : of(t.reservation);
          },
          [&](const domain::ticket_scanned& t) { return of(t.reservation); },
          [&](const domain::payment_noted& p) { return of(p.reservation); },
          [&](const domain::waiting_entry_moved&) { return views::type_of(record); },
          [&](const domain::group_grant_changed& g) { return views::type_of(record) + ' ' + g.group; },
          [&](const domain::off_sale_changed& c) {
            auto text = views::type_of(record);
            for (const auto& seat : c.seats)
              text += ' ' + seat;
            for (const auto& [area, quantity] : c.places)
              text += ' ' + area + ':' + std::to_string(quantity);
            return text;
          },
          [](const domain::event_changed& c) { return c.by.empty() ? "" : "event.changed " + c.what + ", by " + c.by; },
          [](const domain::cluster_changed& c) {
            return c.by.empty() || c.what == "settings changed"
                       ? "" // those stay
                       : c.what + (domain::has_public_subject(c.what) ? ' ' + c.subject : "") + ", by " + c.by;
          },
          [](const auto&) { return ""; },
      },
      record);
}

} // namespace

discarded_changes::discarded_changes(opened_backup& backup, storage::log_store& store, replay_outcome& replayed,
                                     std::filesystem::path scratch)
    : store_{store}, replayed_{replayed}, scratch_{std::move(scratch)} {
  const auto& source = backup.source;
  if (source.until == wall_time::max())
    return;
  each_stored_event(store, replayed, [this](const stored_event& e) {
    events_[e.view.number()] = {e.partition, e.plan.placed()};
  });
  for (auto id = std::ranges::find(source.lineage, source.cluster); id != source.lineage.end(); ++id) {
    restore_source rest{*id, source.lineage};
    auto after = *id == source.cluster ? std::nullopt : std::optional{source.until};
    while (rest.until > source.until && list_cluster(backup.files, *id).has_base(rest.until))
      try {
        read(backup.files, rest, after);
        break;
      } catch (const restore_error& e) {
        if (rest.until == wall_time::max())
          replayed.warnings.push_back("the list of discarded changes is incomplete, and their seats may be on sale: " +
                                      std::string{e.what()});
        rest.until = e.possible_until < rest.until ? e.possible_until.value_or(source.until) : source.until;
      }
  }
}

/// `after`: for a later cluster, whose log has other indexes.
void discarded_changes::read(destination& from, const restore_source& source, std::optional<wall_time> after) {
  scratch_folder folder{scratch_};
  storage::rocks_store store{{folder.path()}};
  auto end = replay_backup(from, source, store);
  if (!end.catalogue.sealed_settings.empty() && end.cluster_key == replayed_.cluster_key)
    latest_settings_ = end.catalogue.sealed_settings;
  std::map<event_number, domain::placed_event> plans;
  each_stored_event(store, end, [&](const stored_event& e) { plans[e.view.number()] = e.plan.placed(); });
  for (const auto& [number, placed] : plans)
    if (std::ranges::count(replayed_.catalogue.events, placed.definition.id, &domain::catalogue_entry::slug) == 0)
      later_events_[number] = placed;
  for (const auto& [number, event] : events_)
    plans.try_emplace(number, event.placed);
  for (const auto& former : end.catalogue.former_events)
    plans[former.number].definition.id = former.slug;
  for (partition_id partition{0}; partition.value < end.indexes.size(); ++partition.value)
    store.scan_feed(
        partition, after ? 0 : replayed_.indexes.at(partition.value), [&](log_index index, std::string_view bytes) {
          proto::FeedRecord record;
          record.ParseFromArray(bytes.data(), static_cast<int>(bytes.size()));
          auto at = wall_time_from_ms(record.wall_time_ms());
          for (int i = 0; i < record.items_size() && at > after && index <= end.indexes[partition.value]; ++i) {
            event_number event{record.items(i).event()};
            auto fact = is_rehearsal(event) ? std::nullopt : codec::decode_fact(record.items(i).fact());
            if (const auto* erasure = fact ? std::get_if<domain::users_erased>(&*fact) : nullptr)
              for (const auto& [user, alias] : erasure->users)
                erased_.insert(user);
            auto text = fact ? describe_change(*fact, plans[event]) : "";
            if (const auto& id = plans[event].definition.id; !text.empty())
              text.insert(0, json::to_text(at) + ' ' + (id.empty() ? "-" : id) + ' ');
            if (fact && (!text.empty() || std::holds_alternative<domain::contact_noted>(*fact)))
              changes_.try_emplace({at, partition, index, i}, change{event, std::move(*fact), std::move(text)});
          }
          return true;
        });
}

std::vector<std::string> discarded_changes::lines(bool with_users) const {
  std::vector<std::string> all;
  for (const auto& [order, c] : changes_) {
    if (c.text.empty())
      continue;
    all.push_back(c.text);
    if (!with_users)
      continue;
    for (auto record = c.record; const auto* user : domain::users_in(record))
      if (!erased_.contains(*user))
        all.back() += ", user " + *user;
  }
  return all;
}

/// Earlier ones could lack the backup and the alerts, or have a key that is retired. Below their feature level, only the node's
/// folder gets them, from which it shares them after the activation.
std::optional<domain::share_settings> discarded_changes::keep_latest_settings() {
  auto& catalogue = replayed_.catalogue;
  if (latest_settings_.empty() || latest_settings_ == catalogue.sealed_settings)
    return std::nullopt;
  catalogue.sealed_settings = latest_settings_;
  domain::share_settings command{latest_settings_, catalogue.settings_revision, "kept by a restore"};
  return catalogue.feature_level < command.level() ? std::nullopt : std::optional{command};
}

void discarded_changes::protect() {
  std::map<event_number, safeguards> needed;
  for (const auto& [order, c] : changes_)
    if (events_.contains(c.event) || later_events_.contains(c.event))
      needed[c.event].add(c.record);
  partition_map assigned{static_cast<std::uint32_t>(replayed_.indexes.size())};
  std::map<partition_id, offline_replica> replicas;
  auto replica_of = [&](partition_id p) -> auto& {
    return replicas.try_emplace(p, store_, p, assigned).first->second;
  };
  if (auto command = keep_latest_settings())
    replica_of({0}).append(entity_ref::of_catalogue(), codec::encode(*command), command->level());
  for (const auto& [number, guards] : needed) {
    if (!events_.contains(number)) {
      const auto& placed = later_events_.at(number);
      domain::register_event command{placed.definition.id, {}, number, true};
      if (!guards.withholdings(placed).empty() && replayed_.catalogue.feature_level >= command.level())
        replica_of({0}).append(entity_ref::of_catalogue(), codec::encode(command), command.level());
      continue;
    }
    const auto& event = events_.at(number);
    auto& replica = replica_of(event.partition);
    for (const auto& command : guards.withholdings(event.placed))
      replica.append(entity_ref::of_event(number), codec::encode(command), command.level());
    if (guards.reissues().empty())
      continue;
    auto ref = entity_ref::of_event(number);
    auto restored = codec::load(ref, store_.load(event.partition, ref), static_cast<const domain::event*>(nullptr));
    for (const auto& [user, command] : guards.reissues()) {
      auto reply = restored.ask({}, domain::ask_owner{command.reservation}); // `user` may have been assigned later
      const auto* owner = std::get_if<domain::owner_reply>(&reply);
      replica.append(entity_ref::of_session(number, owner != nullptr ? owner->user : user), codec::encode(command),
                     command.level());
    }
  }
  for (auto& [partition, replica] : replicas)
    replica.take_checkpoint();
  replayed_.catalogue_index = store_.recover({0}).checkpoint.value().index;
}

} // namespace sluice::backup
