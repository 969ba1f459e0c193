#include "node/services/inspection_service.hpp"

#include "actors/cluster_router.hpp"
#include "base/json/document.hpp"
#include "cluster/partition/entry.hpp"
#include "cluster/partition/wire.hpp"
#include "formats/codec/message.hpp"

#include <algorithm>
#include <memory>
#include <mutex>

namespace sluice::node {

namespace {

/// One step of a slot's move as JSON, such as {"slot":999,"step":"taken"}.
std::string describe_step(std::string_view body) {
  proto::PartitionStep step;
  std::string text;
  json::json_writer w{text};
  w.begin_object();
  if (step.ParseFromArray(body.data(), static_cast<int>(body.size()))) {
    w.field("slot", step.slot());
    if (step.has_leaves())
      w.field("step", "leaves").field("to", step.leaves().to());
    else if (step.has_arrives())
      w.field("step", "arrives").field("from", step.arrives().from()).field("fenced", step.arrives().fenced());
    else if (step.has_part())
      w.field("step", "part").field("pieces", step.part().pieces_size()).field("last", step.part().next().empty());
    else if (step.has_taken())
      w.field("step", "taken");
    else if (step.has_stays())
      w.field("step", "stays").field("fenced", step.stays().fenced());
    else if (step.has_claimed())
      w.field("step", "claimed").field("by", step.claimed().by());
    else if (step.has_founded_anew())
      w.field("step", "founded-anew").field("founding", step.founded_anew().founding());
  }
  w.end_object();
  return text;
}

void describe_command(const partition::logged_command& c, json::json_writer& w) {
  w.begin_object().field("to", c.ack ? "outbox" : c.is_step ? "slots" : to_string(c.to)).key("command");
  w.raw(c.ack ? "{}" : c.is_step ? describe_step(c.body) : codec::describe_message(c.body)).end_object();
}

std::string entity_list(const std::vector<entity_ref>& all) {
  constexpr std::size_t listed_max = 1'000;
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("active", all.size()).key("entities").begin_array();
  for (std::size_t i = 0; i < all.size() && i < listed_max; ++i)
    w.string(to_string(all[i]));
  w.end_array().end_object();
  return text;
}

} // namespace

inspection_service::inspection_service(const parts& p) : parts_{p} {
  p.calls.answer_with<rpc::calls::entity>([this](const rpc::calls::entity& q, const auto& done) {
    auto replica = parts_.routes.local().handle_of(parts_.routes.partition_of({q.body.event()}));
    if (!replica)
      return done(rpc::not_the_leader());
    auto reply = [done](std::string json) { done(rpc::calls::document_or_error(std::move(json))); };
    caf::anon_send(replica, actors::inspect_entity{partition::decode(q.body), std::move(reply)});
  });
}

void inspection_service::list_entities(bool with_users, rpc::on_text done) {
  struct gathering {
    std::mutex lock;
    std::vector<entity_ref> all;
    std::size_t missing = 0;
  };

  std::vector<actors::partition_actor> replicas;
  for (std::uint32_t p = 0; p < parts_.routes.assigned().partitions(); ++p)
    if (auto replica = parts_.routes.local().handle_of({p}))
      replicas.push_back(std::move(replica));
  if (replicas.empty())
    return done(entity_list({}));
  auto g = std::make_shared<gathering>();
  g->missing = replicas.size();
  auto collect = [g, with_users, done = std::move(done)](std::vector<entity_ref> some) {
    if (!with_users)
      for (auto& e : some)
        e.user.clear();
    std::lock_guard lock{g->lock};
    g->all.insert(g->all.end(), some.begin(), some.end());
    if (--g->missing == 0)
      done(entity_list(g->all));
  };
  for (const auto& replica : replicas)
    caf::anon_send(replica, actors::list_entities{collect});
}

void inspection_service::entity(const entity_ref& of, rpc::on_text done) {
  rpc::calls::entity q;
  partition::encode(of, q.body);
  auto reply = [done = std::move(done)](result<rpc::calls::document> state) {
    if (!state)
      return done(error{errc::not_found, "it is not active on this node"});
    done(std::move(state->text));
  };
  auto ask = [this, event = of.event, q, reply] {
    parts_.calls.ask_leader(parts_.routes.partition_of(event), q, reply);
  };
  if (!of.event)
    return ask();
  parts_.peers.place(of.event, [ask](const auto&) { ask(); }); // teaches the router where the event is
}

std::string inspection_service::log(partition_id partition, std::optional<log_index> after, std::size_t limit) {
  auto replica = parts_.statuses.of(partition);
  log_index first = replica ? replica->consensus.first_index : 0;
  log_index last = replica ? replica->consensus.last_index : 0;
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("partition", partition.value).key("entries").begin_array();
  auto from = std::max(first, after || last < limit ? after.value_or(0) + 1 : last - limit + 1);
  for (const auto& e : parts_.store.read_log(partition, from, from + limit - 1, 1024 * 1024)) {
    w.begin_object().field("index", e.index).field("term", e.term);
    w.field("kind", e.kind == 1 ? "commands" : e.kind == 0 ? "noop" : "members");
    if (auto entry = e.kind == 1 ? partition::decode_entry(e.payload) : std::nullopt) {
      w.field("logTimeMs", to_ms(entry->now.log)).field("wallTimeMs", to_ms(entry->now.wall));
      w.key("commands").begin_array();
      for (const auto& c : entry->commands)
        describe_command(c, w);
      w.end_array();
    }
    w.end_object();
  }
  w.end_array().end_object();
  return text;
}

} // namespace sluice::node
