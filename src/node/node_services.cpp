// Questions that this node answers itself, instead of an entity: from its own bridges and from other nodes.
#include "audit/fairness.hpp"
#include "audit/order_log.hpp"
#include "audit/verify.hpp"
#include "cluster/partition/entry.hpp"
#include "cluster/partition/wire.hpp"
#include "codec/document.hpp"
#include "codec/message.hpp"
#include "control/backup.hpp"
#include "node/node.hpp"
#include "version/version.hpp"

#include <spdlog/spdlog.h>

#include <thread>

namespace sluice::node {

bool node::inspect(std::function<void()> work) {
  constexpr std::size_t waiting_max = 200; // each may take seconds
  return inspector_.run(std::move(work), waiting_max);
}

/// What this node answers, beside questions about its place in the cluster (see src/control).
void node::answer_questions() {
  using text_done = std::function<void(std::optional<std::string>)>;
  questions_->answer_with<question::verify>([this](const question::verify& q, text_done done) {
    if (pass_on(q, done))
      return;
    read_feed(q.event, std::move(done), [this, q](const event_feed& feed) {
      auto view = models_.find(q.event);
      auto plan = view ? view->plan() : nullptr;
      return plan ? verify_event(feed, *view, *plan, facts_seal_from(q.older)).json : std::string{};
    });
  });
  questions_->answer_with<question::audit>([this](const question::audit& q, text_done done) {
    if (!pass_on(q, done))
      read_feed(q.event, std::move(done),
                [q](const event_feed& feed) { return audit_event(feed, facts_seal_from(q.older)); });
  });
  questions_->answer_with<question::fairness>([this](const question::fairness& q, text_done done) {
    if (!pass_on(q, done))
      read_feed(q.event, std::move(done), [this, q](const event_feed& feed) {
        auto view = models_.find(q.event);
        auto plan = view ? view->plan() : nullptr;
        return plan ? fairness_of(feed, plan->definition().id) : std::string{};
      });
  });
  questions_->answer_with<question::order_log>([this](const question::order_log& q, text_done done) {
    if (!pass_on(q, done))
      read_feed(q.event, std::move(done), [this, q](const event_feed& feed) {
        auto view = models_.find(q.event);
        auto plan = view ? view->plan() : nullptr;
        auto secrets = bridge_services_->secrets();
        if (!plan || !secrets)
          return std::string{};
        http::order_secrets order{*secrets->keys};
        return order_log_page(feed, plan->definition().id, order, q.after);
      });
  });
  questions_->answer_with<question::order_proof>([this](const question::order_proof& q, text_done done) {
    if (!pass_on(q, done))
      read_feed(q.event, std::move(done), [this, q](const event_feed& feed) { return order_->proof(feed, q.ticket); });
  });
  questions_->answer_with<question::facts>([this](const question::facts& q, text_done done) {
    pages_.run([this, q, done = std::move(done)] {
      log_->drain_feed();
      done(facts_page(*store_, q));
    });
  });
  questions_->answer_with<question::entity>([this](const question::entity& q, const text_done& done) {
    auto handle = routes_->local().handle_of(routes_->partition_of({q.body.event()}));
    if (!handle)
      return done(std::nullopt);
    caf::anon_send(handle, actors::inspect_entity{partition::decode(q.body), done});
  });
  questions_->answer_with<question::charge_kept>(
      [this](const question::charge_kept& q, text_done done) { cards_->answer(q.body, std::move(done)); });
  answer_backups();
}

/// Forwards a question if another node leads the event's partition: this node may know better than the asker where the
/// event is. False: this node should answer it.
template <class Question>
bool node::pass_on(Question q, const questions::on_answer<Question>& done) {
  constexpr std::uint32_t hops_max = 4;
  auto partition = routes_->partition_of(q.event);
  auto leader = routes_->leader_of(partition);
  if (!leader || leader == identity_.self || q.hops >= hops_max)
    return false;
  ++q.hops;
  questions_->ask_leader(partition, q, done);
  return true;
}

/// Only the leader of the event's partition knows for certain where the event has been; any other node passes on nothing.
/// `done` must not block.
void node::find_feed(event_number event, std::function<void(std::optional<event_feed>)> done) {
  auto partition = routes_->partition_of(event);
  auto handle = routes_->local().handle_of(partition);
  if (!handle)
    return done(std::nullopt);
  auto look = [this, event, partition, done = std::move(done)](const partition::core& core) {
    if (!core.leading() || !core.slots().is_here(event))
      return done(std::nullopt); // a retry goes to the right node
    event_feed feed;
    feed.store = store_.get();
    feed.event = event;
    feed.partition = partition;
    if (const auto* s = core.slots().find(event)) {
      feed.since = s->since;
      feed.before = s->stays;
    }
    feed.ask_leader = [this](const question::facts& q) { return questions_->wait_for_leader(q.at, q); };
    feed.catch_up = [this] { log_->drain_feed(); };
    done(std::move(feed));
  };
  caf::anon_send(handle, actors::look_inside{std::move(look)});
}

/// Calls `read` with the event's feed, on the inspector thread.
void node::read_feed(event_number event, std::function<void(std::optional<std::string>)> done,
                     std::function<std::string(const event_feed&)> read) {
  find_feed(event, [this, done = std::move(done), read = std::move(read)](std::optional<event_feed> found) {
    if (!found)
      return done(std::nullopt);
    bool has_begun = inspect([feed = std::move(*found), done, read] {
      std::string text;
      try {
        text = read(feed);
      } catch (const std::exception& e) {
        spdlog::warn("feed.incomplete partition={} event={} why={}; try again once `sluicectl cluster status` says all "
                     "is well",
                     feed.partition.value, feed.event.value, e.what());
      }
      done(std::move(text));
    });
    if (!has_begun)
      done(std::nullopt);
  });
}

std::filesystem::path node::backup_folder() const {
  auto folder = config_.backup_folder.empty() ? config_.data / "backups" : std::filesystem::path{config_.backup_folder};
  return std::filesystem::absolute(folder);
}

void node::make_backup(std::function<void(std::string, std::string)> done) {
  if (backing_up_.exchange(true))
    return done({}, "this node is already making a backup; try again when it is done");
  backups_.run([this, done = std::move(done)] {
    backup_request request;
    request.folder = backup_folder();
    auto founding = cluster_->stored_founding();
    request.cluster = founding.cluster;
    request.epoch = founding.epoch;
    request.partitions = identity_.partitions;
    request.version = program_version();
    request.reader = ++backups_begun_ * 1024 + identity_.self.value; // differs between nodes, too
    request.leaders = questions_.get();
    std::string manifest;
    std::string error;
    try {
      manifest = sluice::node::make_backup(request);
    } catch (const std::exception& e) {
      error = e.what();
    }
    backing_up_ = false;
    done(std::move(manifest), std::move(error));
  });
}

/// The leader's side of a backup: takes a new checkpoint, and hands out its parts.
void node::answer_backups() {
  questions_->answer_with<question::backup_part>(
      [this](const question::backup_part& q, const std::function<void(std::optional<std::string>)>& done) {
        if (cluster_->desk().transfer() == nullptr)
          return done(std::nullopt);
        // Checkpoints are pinned by node id. Each backup gets an id that no node has, since several may run at once.
        node_id reader{0x8000'0000u | static_cast<std::uint32_t>(q.body.pull() & 0x7FFF'FFFF)};
        cluster_->desk().transfer()->read(reader, q.body, done);
      });
  questions_->answer_with<question::begin_backup>([this](const question::begin_backup& q, const on_begun& done) {
    auto handle = routes_->local().handle_of(q.at);
    if (!handle)
      return done(std::nullopt);
    auto look = [this, at = q.at, done](const partition::core& core) {
      if (core.leading())
        await_checkpoint(at, core.applied(), done);
      else
        done(std::nullopt);
    };
    caf::anon_send(handle, actors::look_inside{std::move(look)});
    caf::anon_send(handle, actors::checkpoint_please{}); // its index is at least the one seen by `look`
  });
}

void node::await_checkpoint(partition_id at, log_index wanted, const on_begun& done) {
  inspect([this, at, wanted, done] {
    auto until = std::chrono::steady_clock::now() + std::chrono::seconds{20};
    while (std::chrono::steady_clock::now() < until && !stopping_) {
      auto all = seen();
      if (at.value < all.size())
        if (const auto& s = all[at.value]; s.checkpoint_index >= wanted && !s.checkpointing)
          return done({{s.checkpoint, s.checkpoint_index, s.checkpoint_term}});
      std::this_thread::sleep_for(milliseconds{20});
    }
    done(std::nullopt);
  });
}

namespace {

/// The text that the HTTP API answers with; empty: there is no answer.
questions::on_answer<question::verify> as_text(std::function<void(std::string)> done) {
  return [done = std::move(done)](std::optional<std::string> text) { done(std::move(text).value_or("")); };
}

std::string text_of(const std::optional<facts_seal>& seal) {
  return seal ? to_text(*seal) : std::string{};
}

} // namespace

http::node_services node::services() {
  http::node_services s;
  s.version = program_version();
  s.name = identity_.name;
  s.not_ready = [this] { return not_ready(); };
  s.payments_away_since = [this] { return cluster_->payments_away_since(); };
  s.standing_still = [this] { return cluster_->standing_still(); };
  s.stands_still = [this](event_number event) { return cluster_->stands_still(event); };
  s.warnings = [this] { return warnings(); };
  s.is_removed = [this] { return cluster_->is_removed(); };
  s.name_card = [this](std::string number, milliseconds longest, std::function<void(std::string)> done) {
    cards_->name_card(std::move(number), longest, std::move(done));
  };
  s.metrics = [this](bool with_money) { return metrics(with_money); };
  s.verify = [this](std::uint32_t event, const std::optional<facts_seal>& older,
                    std::function<void(std::string)> done) {
    questions_->ask_leader(routes_->partition_of({event}), question::verify{{event}, 0, text_of(older)},
                           as_text(std::move(done)));
  };
  s.audit = [this](std::uint32_t event, const std::optional<facts_seal>& older, std::function<void(std::string)> done) {
    questions_->ask_leader(routes_->partition_of({event}), question::audit{{event}, 0, text_of(older)},
                           as_text(std::move(done)));
  };
  s.fairness = [this](std::uint32_t event, std::function<void(std::string)> done) {
    questions_->ask_leader(routes_->partition_of({event}), question::fairness{{event}, 0}, as_text(std::move(done)));
  };
  s.order_log = [this](event_number event, log_index after, std::function<void(std::string)> done) {
    questions_->ask_leader(routes_->partition_of(event), question::order_log{event, 0, after},
                           as_text(std::move(done)));
  };
  s.order_proof = [this](event_number event, ticket_number ticket, std::function<void(std::string)> done) {
    questions_->ask_leader(routes_->partition_of(event), question::order_proof{event, 0, ticket},
                           as_text(std::move(done)));
  };
  s.feed = feed_.get();
  s.complaint_about_receiver = [this](const std::string& url) {
    return complaint_about_receiver(url, config_.webhook_hosts);
  };
  s.ask_sale = [this](const http::sale_request& asked, const on_report& done) { ask_sale(asked, done); };
  s.describe_cluster = [this](std::function<void(std::string)> done) { done(cluster_->describe()); };
  s.transfer = [this](partition_id p, node_id to, rpc::on_done done) { cluster_->transfer(p, to, std::move(done)); };
  s.move = [this](event_number event, partition_id to, const rpc::on_moved& done) {
    if (backing_up_)
      return done(rpc::move_state::impossible, "this node is making a backup; try again when it is done");
    cluster_->move(event, to, done);
  };
  s.place = [this](event_number event, std::function<void(std::optional<rpc::event_place>)> done) {
    cluster_->place(event, std::move(done));
  };
  s.renew_keys = [this](const std::string& wrapped) {
    auto opened = http::unseal(identity_.seal_key, wrapped);
    return opened ? http::seal(identity_.seal_key, http::key_ring::renewed(*opened)) : std::string{};
  };
  s.rebalance = [this](rpc::on_done done) { cluster_->rebalance(std::move(done)); };
  s.spread = [this](const std::string& slug, std::uint32_t revision, std::function<void()> done) {
    cluster_->spread(slug, revision, std::move(done));
  };
  s.edge_reports = [this](std::size_t most, std::function<void(std::vector<std::string>)> done) {
    edge_watch_->reports(most, std::move(done));
  };
  s.why_not_replace = [this] { return cluster_->why_not_replace(); };
  s.may_remove = [this](node_id n, rpc::on_done done) { cluster_->may_remove(n, std::move(done)); };
  s.list_entities = [this](bool with_users, std::function<void(std::string)> done) {
    list_entities(with_users, std::move(done));
  };
  s.inspect_entity = [this](const entity_ref& of, std::function<void(std::string)> done) {
    question::entity q;
    partition::encode(of, q.body);
    auto ask = [this, event = of.event, q, done = std::move(done)] {
      questions_->ask_leader(routes_->partition_of(event), q, as_text(done));
    };
    if (!of.event)
      return ask();
    cluster_->place(of.event, [ask](const auto&) { ask(); }); // teaches the router where the event is
  };
  s.make_backup = [this](std::function<void(std::string, std::string)> done) { make_backup(std::move(done)); };
  s.list_backups = [this](std::function<void(std::string)> done) {
    inspect([this, done = std::move(done)] { done(list_backups(backup_folder())); });
  };
  s.inspect_log = [this](partition_id partition, std::optional<log_index> after, std::size_t limit) {
    return inspect_log(partition, after, limit);
  };
  return s;
}

/// Lists the entities active on this node, up to 1000. Without `with_users`, sessions do not name their user.
void node::list_entities(bool with_users, std::function<void(std::string)> done) {
  struct gathering {
    std::mutex lock;
    std::vector<entity_ref> all;
    std::size_t missing = 0;
  };

  auto g = std::make_shared<gathering>();
  g->missing = partitions_.size();
  if (partitions_.empty())
    return done(R"({"active":0,"entities":[]})");
  auto collect = [g, with_users, done](std::vector<entity_ref> some) {
    if (!with_users)
      for (auto& e : some)
        e.user.clear();
    std::lock_guard lock{g->lock};
    g->all.insert(g->all.end(), some.begin(), some.end());
    if (--g->missing > 0)
      return;
    std::string text;
    codec::json_writer w{text};
    w.begin_object().field("active", g->all.size()).key("entities").begin_array();
    constexpr std::size_t most = 1'000;
    for (std::size_t i = 0; i < g->all.size() && i < most; ++i)
      w.string(to_string(g->all[i]));
    w.end_array().end_object();
    done(std::move(text));
  };
  for (const auto& p : partitions_)
    caf::anon_send(p, actors::list_entities{collect});
}

namespace {

/// One step of a slot's move as JSON, such as {"slot":999,"step":"taken"}.
std::string describe_step(std::string_view body) {
  proto::PartitionStep step;
  std::string text;
  codec::json_writer w{text};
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

void describe_command(const partition::logged_command& c, codec::json_writer& w) {
  w.begin_object().field("to", c.ack ? "outbox" : c.is_step ? "slots" : to_string(c.to)).key("command");
  w.raw(c.ack ? "{}" : c.is_step ? describe_step(c.body) : codec::describe_message(c.body)).end_object();
}

} // namespace

/// Log entries after `after`, or the latest ones without it, as JSON. Read from this node's own replica.
std::string node::inspect_log(partition_id partition, std::optional<log_index> after, std::size_t limit) {
  std::string text;
  codec::json_writer w{text};
  w.begin_object().field("partition", partition.value).key("entries").begin_array();
  log_index first = 0;
  log_index last = 0;
  {
    std::lock_guard lock{seen_lock_};
    if (partition.value < seen_.size()) {
      first = seen_[partition.value].consensus.first_index;
      last = seen_[partition.value].consensus.last_index;
    }
  }
  auto from = std::max(first, after || last < limit ? after.value_or(0) + 1 : last - limit + 1);
  for (const auto& e : store_->read_log(partition, from, from + limit - 1, 1024 * 1024)) {
    w.begin_object().field("index", e.index).field("term", e.term);
    w.field("kind", e.kind == 1 ? "commands" : e.kind == 0 ? "noop" : "members");
    if (auto entry = e.kind == 1 ? partition::decode_entry(*e.payload) : std::nullopt) {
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
