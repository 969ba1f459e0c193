#include "services/privacy/erasure_service.hpp"

#include "actors/cluster_router.hpp"
#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"
#include "base/logging/logging.hpp"
#include "domain/model/privacy/retention.hpp"
#include "platform/rpc/command_port.hpp"

#include <algorithm>

namespace sluice::privacy {

erasure_service::erasure_service(context node)
    : node_{std::move(node)}, driver_{*this, [] { return hex(crypto::random_bytes<16>()); }} {}

void erasure_service::tick() {
  std::uint64_t commands = 0;
  for (const auto& replica : node_.statuses.all())
    commands += replica.commands_total;
  is_in_rush_ = rush_.is_rush(commands, std::chrono::steady_clock::now());
  purging_.run([this] { purge(); }, 1);
  if (node_.leads(entity_ref::of_catalogue().event))
    driving_.run([this] { drive(); }, 1);
}

void erasure_service::stop() {
  stopping_ = true;
  stop_.request_stop();
  tracing_.stop();
  driving_.stop();
  purging_.stop();
  partitions_.stop();
}

void erasure_service::purge() {
  if (auto delay = purges_.step(is_in_rush_))
    purging_.run_after(
        *delay, [this] { purge(); }, 1);
}

void erasure_service::drive() {
  using clock = std::chrono::steady_clock;
  if (!driver_.is_paused())
    look_at_retention();
  if (!driver_.is_paused() || clock::now() >= resume_at_) { // a tick does not cut a pause short
    pause_ = {};
    auto failure = driver_.step(clock::now());
    resume_at_ = clock::now() + pause_;
    if (!failure.empty() && !stopping_ && std::exchange(last_failure_, failure) != failure)
      logging::warn("erasure.delayed {}; it is tried again", failure);
  }
  if (driver_.is_paused())
    driving_.run_after(
        resume_at_ - clock::now(), [this] { drive(); }, 1);
}

/// Only the event knows its last sale and whether the period was applied. Asking wakes it, so that is done seldom.
void erasure_service::look_at_retention() {
  auto now = std::chrono::steady_clock::now();
  auto wall = wall_now();
  std::erase_if(retention_looks_, [this](const auto& look) { return !node_.models.exists(look.first); });
  for (const auto& event : node_.models.polled(polled_)) {
    auto plan = event->summary();
    auto ends = plan && !is_rehearsal(event->number()) ? domain::retention_ends(plan->definition()) : std::nullopt;
    if (!ends || wall < *ends || stopping_)
      continue;
    auto period = plan->definition().retention_seconds;
    auto pause = std::min<std::chrono::seconds>(std::chrono::seconds{period / 24}, std::chrono::hours{6});
    auto& look = retention_looks_[event->number()];
    if (look.period_seconds == period && now < look.at + pause)
      continue;
    look = {now, period};
    driver_.apply_retention(event->number(), plan->definition().id, wall);
  }
  driver_.apply_retention_of_deleted(wall);
}

void erasure_service::trace(const std::string& user, on_traces done) {
  constexpr std::size_t waiting_max = 20; // each reads all feeds
  if (!tracing_.run([this, user, done] { done(traces_of(user)); }, waiting_max))
    done(error{errc::overloaded, "too many erasures are being checked; request them one after the other"});
}

result<std::vector<rpc::customer_trace>> erasure_service::traces_of(const std::string& user) {
  std::set<event_number> events;
  for (partition_id p{0}; p.value < partitions(); ++p.value) {
    rpc::calls::mentions::search search{p, 0, user, {}};
    do {
      auto page = find(search);
      if (!page)
        return error{errc::node_not_ready, "the leader of partition " + std::to_string(p.value) +
                                               " does not answer; nothing was erased, try again"};
      for (const auto& found : page->found)
        events.insert(found.event);
      search.after = page->next;
    } while (search.after != 0);
  }
  auto known = catalogue();
  std::vector<rpc::customer_trace> traces;
  for (auto event : events) {
    auto& t = traces.emplace_back(rpc::customer_trace{event_id_of(*known, event), !exists(event), false, {}, event});
    if (t.is_deleted)
      continue;
    auto entry = node_.models.entry(t.event_id);
    t.has_begun = entry && entry->starts_at <= wall_now();
    auto reply = node_.commands.send(entity_ref::of_session(event, user), domain::ask_obstacles{});
    const auto* open = std::get_if<domain::obstacles_reply>(&reply);
    if (open == nullptr)
      return error{errc::node_not_ready, "the event " + t.event_id + " does not answer; nothing was erased, try again"};
    t.open = *open;
  }
  return traces;
}

// ---- cluster_access -------------------------------------------------------------------------------------------------

/// An event sells before the catalogue hears that it is defined, so the registration counts.
bool erasure_service::exists(event_number event) const {
  auto known = catalogue();
  return std::ranges::count(known->events, event, &domain::catalogue_entry::number) > 0;
}

domain::reply erasure_service::tell_catalogue(const domain::catalogue_message& command) {
  if (const auto* request = std::get_if<domain::request_erasure>(&command))
    return node_.commands.send(entity_ref::of_catalogue(), *request);
  if (const auto* settled = std::get_if<domain::settle_erasure>(&command))
    return node_.commands.send(entity_ref::of_catalogue(), *settled);
  return node_.commands.send(entity_ref::of_catalogue(), std::get<domain::begin_purge>(command));
}

/// A batch holds up its partition, which may also have an event on sale. The pause leaves that nine tenths of the time.
domain::reply erasure_service::erase(event_number event, const domain::erase_users& command) {
  auto began = std::chrono::steady_clock::now();
  auto reply = node_.commands.send(entity_ref::of_event(event), command);
  auto is_neighbour = [&](const auto& other) {
    return other->number() != event && node_.routes.partition_of(other->number()) == node_.routes.partition_of(event);
  };
  if (command.users.size() > 1 && !stopping_ && std::ranges::any_of(node_.models.active(), is_neighbour))
    pause_ =
        std::min<std::chrono::nanoseconds>(9 * (std::chrono::steady_clock::now() - began), std::chrono::seconds{1});
  return reply;
}

domain::reply erasure_service::ask_retention(event_number event) {
  return node_.commands.send(entity_ref::of_event(event), domain::ask_retention{});
}

domain::reply erasure_service::note_retention(event_number event, ticket_number last_entry) {
  return node_.commands.send(entity_ref::of_event(event), domain::note_retention{last_entry});
}

domain::reply erasure_service::redact_letters() {
  return node_.commands.send(entity_ref::of_consumers(), domain::redact_letters{});
}

result<rpc::calls::mentions::page> erasure_service::find(const rpc::calls::mentions::search& search) {
  auto answer = node_.calls.wait_for_leader(search.partition, rpc::calls::mentions{{search}});
  if (!answer)
    return answer.why();
  return std::move(answer->record);
}

bool erasure_service::log_step(const rpc::calls::erasure_step::request& step) {
  return bool{node_.calls.wait_for_leader(step.partition, rpc::calls::erasure_step{{step}})};
}

} // namespace sluice::privacy
