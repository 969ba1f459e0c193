#include "actors/peer_desk.hpp"

#include "actors/entity_shell.hpp"
#include "actors/log_guard.hpp"
#include "actors/partition.hpp"
#include "actors/request_scope.hpp"
#include "actors/slot_source.hpp"
#include "base/core/wire/packed_bytes.hpp"
#include "base/logging/logging.hpp"
#include "cluster/link/frame.hpp"
#include "cluster/partition/wire.hpp"
#include "cluster/wire.hpp"
#include "formats/codec/publication.hpp"
#include "sluice/peer.pb.h"

#include <utility>

namespace sluice::actors {

namespace {

/// Compress Raft messages from this size on: they let a follower catch up. New entries are smaller and more urgent.
constexpr std::size_t packed_from = 128 * 1024;
/// Each part of a slot becomes one entry in the receiving partition's log.
constexpr std::size_t slot_part_bytes = 512 * 1024;
constexpr std::size_t slots_given_max = 256;

host_time host_now() {
  return host_time{
      std::chrono::duration_cast<std::chrono::microseconds>(std::chrono::steady_clock::now().time_since_epoch())};
}

} // namespace

peer_desk::peer_desk(cluster_router& routes, storage::log_store* store, node_pools& pools, hooks how)
    : routes_{routes}, store_{store}, pools_{pools}, how_{std::move(how)} {}

peer_desk::~peer_desk() {
  stop();
}

void peer_desk::connect(link::links& links) {
  links_ = &links;
  if (store_ == nullptr)
    return;
  snapshot_transfer::hooks h;
  h.send = [&links](node_id to, const std::string& item) { return links.send(to, item); };
  h.fetched = [this](partition_id partition, partition::fetched what) {
    tell(partition, fetched_back{std::make_shared<partition::fetched>(std::move(what))});
  };
  h.given_up = how_.given_up;
  h.now = host_now;
  transfer_ = std::make_unique<snapshot_transfer>(*store_, pools_.transfers, std::move(h));
}

void peer_desk::stop() {
  reader_.stop();
  slot_reader_.stop();
  if (transfer_)
    transfer_->stop();
}

template <class Message>
void peer_desk::tell(partition_id partition, Message message) {
  if (auto handle = routes_.local().handle_of(partition))
    caf::anon_send(handle, std::move(message));
}

// ---- called by this node's replicas ----------------------------------------------------------------------------------

void peer_desk::send(partition_id partition, node_id to, const raft::message& m) {
  auto bytes = wire::encode_raft_item(partition, m);
  if (bytes.size() >= packed_from) {
    proto::PeerItem item;
    packed_ += bytes.size();
    item.set_packed(pack(bytes));
    packed_to_ += item.packed().size();
    bytes = item.SerializeAsString();
  }
  links_->send(to, bytes);
}

void peer_desk::load(partition_id partition, const raft::load& what) {
  reader_.run([this, partition, what] {
    auto done = std::make_shared<raft::loaded>();
    done->load_id = what.id;
    for (const auto& e : store_->read_log(partition, what.first, what.last, what.max_bytes))
      done->entries.push_back(entry_from(e));
    tell(partition, loaded_back{std::move(done)});
  });
}

void peer_desk::fetch(partition_id partition, const partition::fetch_out& what) {
  logging::info("snapshot.fetch partition={} index={} term={} from={}", partition.value, what.ref.index, what.ref.term,
                what.from.value);
  transfer_->fetch(partition, what);
}

void peer_desk::begun(partition_id partition, std::uint64_t attempt) {
  if (transfer_)
    transfer_->begun(partition, attempt);
}

void peer_desk::leads(partition_id partition, log_term term) {
  routes_.leader_is(partition, term, routes_.local().node());
  proto::PeerItem item;
  item.mutable_leading()->set_partition(partition.value);
  item.mutable_leading()->set_term(term);
  links_->send_to_all(item.SerializeAsString());
}

void peer_desk::follows(partition_id partition, log_term term, node_id leader) {
  routes_.leader_is(partition, term, leader);
}

void peer_desk::compare(partition_id partition, const partition::hash_out& hash) {
  proto::PeerItem item;
  auto& h = *item.mutable_voter_hash();
  h.set_partition(partition.value);
  h.set_index(hash.index);
  h.set_hash(hash.hash);
  links_->send_to_all(item.SerializeAsString());
}

void peer_desk::report(partition_id partition, const partition::fault_report& what) {
  proto::PeerItem item;
  auto& out = *item.mutable_fault_report();
  out.set_partition(partition.value);
  partition::encode(what.fault, *out.mutable_fault());
  out.set_stage(static_cast<std::uint32_t>(what.stage));
  out.set_commit(what.commit);
  links_->send_to_all(item.SerializeAsString());
}

// ---- slots that move to another partition ----------------------------------------------------------------------------

/// Asks the leader of the slot's old partition: any replica could send the part, but the leader is surely running.
void peer_desk::pull(partition_id partition, const partition::slot_pull& what) {
  auto leader = routes_.leader_of(what.from);
  if (leader == routes_.local().node())
    return give_slot(partition, what, [this, partition, what](std::string step) {
      tell(partition, slot_pulled_back{std::make_shared<partition::slot_pulled>(
                          partition::slot_pulled{what.slot, what.fenced, what.position, std::move(step)})});
    });
  if (!leader)
    return; // the core asks again after 1 s
  proto::PeerItem item;
  auto& out = *item.mutable_pull_slot();
  out.set_slot(what.slot.value);
  out.set_from(what.from.value);
  out.set_to(partition.value);
  out.set_fenced(what.fenced);
  out.set_position(what.position);
  links_->send(leader, item.SerializeAsString());
}

void peer_desk::give_slot(partition_id to, const partition::slot_pull& what, std::function<void(std::string)> done) {
  auto handle = routes_.local().handle_of(what.from);
  if (!handle || store_ == nullptr)
    return done({});
  auto look = [this, to, what, done = std::move(done)](const partition::core& core) {
    auto inside = core.status();
    if (inside.checkpoint_index < what.fenced)
      return done({});
    // Read one part per slot and receiver at a time. A repeated request is dropped, as the first one is being answered.
    {
      std::lock_guard lock{lock_};
      if (!giving_.insert({to, what.slot}).second)
        return;
    }
    auto taken = slot_reader_.run(
        [this, to, what, number = inside.checkpoint, done] {
          auto image = store_->pin(what.from, number); // null: a newer checkpoint is in force
          auto step = image ? read_slot(*image, what, to, slot_part_bytes) : std::string{};
          {
            std::lock_guard lock{lock_};
            giving_.erase({to, what.slot});
          }
          done(std::move(step));
        },
        slots_given_max);
    if (taken)
      return;
    std::lock_guard lock{lock_};
    giving_.erase({to, what.slot});
  };
  caf::anon_send(handle, look_inside{std::move(look)});
}

bool peer_desk::pulled_slot(const proto::PulledSlot& part) {
  if (!may_enter(part))
    return false;
  tell({part.to()}, slot_pulled_back{std::make_shared<partition::slot_pulled>(partition::slot_pulled{
                        {static_cast<std::uint16_t>(part.slot())}, part.fenced(), part.position(), part.step()})});
  return true;
}

void peer_desk::take(partition_id partition, const std::vector<partition::publication_out>& publications) {
  how_.models->take(partition, publications);
  if (!links_->any_open())
    return;
  // Encode all before sending any, so that they share an envelope: the first item wakes the thread that writes it.
  std::vector<std::string> items;
  items.reserve(publications.size());
  for (const auto& p : publications) {
    proto::PeerItem item;
    auto& out = *item.mutable_published();
    out.set_partition(partition.value);
    out.set_index(p.index);
    out.set_publication(codec::encode(unbox(p.body)));
    items.push_back(item.SerializeAsString());
  }
  for (const auto& item : items)
    links_->send_to_all(item);
}

// ---- called by the links ---------------------------------------------------------------------------------------------

void peer_desk::received(node_id from, std::uint64_t incarnation, const std::string& envelope) {
  google::protobuf::Arena arena;
  auto& in = *google::protobuf::Arena::CreateMessage<proto::Envelope>(&arena);
  if (!in.ParseFromString(envelope)) {
    ++nonsense_;
    return;
  }
  std::size_t room = link::frame_max; // bytes that this envelope's compressed items may expand to
  for (auto& item : *in.mutable_items())
    if (!dispatch(from, incarnation, item, room))
      ++nonsense_;
}

bool peer_desk::dispatch(node_id from, std::uint64_t incarnation, proto::PeerItem& item, std::size_t& room) {
  using kind = proto::PeerItem;
  switch (item.body_case()) {
  case kind::kRaft: {
    auto m = wire::decode_raft(item.raft().message());
    if (m)
      tell({item.raft().partition()}, replica_said{from, incarnation, std::make_shared<raft::message>(std::move(*m))});
    return m.has_value();
  }
  case kind::kCommands:
    return routes_.take(from, item.commands());
  case kind::kQuestions:
    return routes_.take(from, item.questions());
  case kind::kAnswers:
    return routes_.take(item.answers());
  case kind::kPublished: {
    auto p = publications_.decode(item.published().publication(), clock::now());
    if (p)
      how_.models->take({item.published().partition()}, {{item.published().index(), *p}});
    return p.has_value();
  }
  case kind::kLeading:
    routes_.leader_is({item.leading().partition()}, item.leading().term(), from);
    return true;
  case kind::kVoterHash:
    tell({item.voter_hash().partition()}, compare_hash{from, item.voter_hash().index(), item.voter_hash().hash()});
    return true;
  case kind::kFaultReport: {
    const auto& r = item.fault_report();
    if (r.stage() > static_cast<std::uint32_t>(partition::fault_stage::checkpointed))
      return false;
    tell({r.partition()},
         partition::fault_reported{
             from, {partition::decode(r.fault()), static_cast<partition::fault_stage>(r.stage()), r.commit()}});
    return true;
  }
  case kind::kPull:
    if (transfer_)
      transfer_->asked(from, item.pull());
    return true;
  case kind::kPart:
    if (transfer_)
      transfer_->got(from, item.part());
    return true;
  case kind::kPullSlot: {
    const auto& p = item.pull_slot();
    if (p.slot() >= slot_count)
      return false;
    partition::slot_pull wanted{{static_cast<std::uint16_t>(p.slot())}, {p.from()}, p.fenced(), p.position()};
    give_slot({p.to()}, wanted, [this, from, to = p.to(), wanted](std::string step) {
      proto::PeerItem back;
      auto& out = *back.mutable_pulled_slot();
      out.set_slot(wanted.slot.value);
      out.set_to(to);
      out.set_position(wanted.position);
      out.set_fenced(wanted.fenced);
      out.set_step(std::move(step));
      links_->send(from, back.SerializeAsString());
    });
    return true;
  }
  case kind::kPulledSlot:
    return pulled_slot(item.pulled_slot());
  case kind::kStatus: {
    if (item.status().feature_level() < domain::oldest_served_level) { // the handshake does not say the version
      links_->reject_process(from, incarnation,
                             "a version before 1.1 cannot run beside version 2; stop all nodes once, and start each "
                             "with the new version");
      return true;
    }
    std::lock_guard lock{lock_};
    heard_[from] = {std::make_shared<const proto::NodeStatus>(std::move(*item.mutable_status())), clock::now()};
    return true;
  }
  case kind::kNodeQuestion:
    answer(from, item.node_question());
    return true;
  case kind::kNodeAnswer: {
    std::function<void(std::optional<std::string>)> done;
    {
      std::lock_guard lock{lock_};
      auto known = asked_.extract(item.node_answer().id());
      if (known)
        done = std::move(known.mapped().done);
    }
    if (done)
      done(std::move(*item.mutable_node_answer()->mutable_text()));
    return true;
  }
  case kind::kPacked: {
    auto bytes = unpack(item.packed(), room);
    proto::PeerItem inner;
    if (!bytes || !inner.ParseFromString(*bytes) || inner.has_packed())
      return false;
    room -= bytes->size();
    return dispatch(from, incarnation, inner, room);
  }
  case kind::kAddresses:
    if (how_.addresses)
      how_.addresses(from, item.addresses());
    return true;
  case kind::kPing:
    return true;
  case kind::BODY_NOT_SET:
    return true; // an item that only newer versions know
  }
  return false;
}

/// The peer may have missed everything so far: tell it which partitions this node leads, and publish everything again.
void peer_desk::opened(node_id to) {
  routes_.line_changed(to);
  for (const auto& [partition, term] : routes_.led_here()) {
    proto::PeerItem item;
    item.mutable_leading()->set_partition(partition.value);
    item.mutable_leading()->set_term(term);
    links_->send_or_break(to, item.SerializeAsString());
    tell(partition, publish_again{});
  }
}

/// The peer's answers were lost while it had no connection to this node, so unanswered requests are sent again. Its
/// last status is dropped, since it may be outdated: the peer may have lost its disk.
void peer_desk::renewed(node_id from) {
  {
    std::lock_guard lock{lock_};
    heard_.erase(from);
  }
  routes_.line_changed(from);
}

void peer_desk::lost(node_id node) {
  routes_.line_changed(node);
  for (std::uint32_t p = 0; p < routes_.assigned().partitions(); ++p)
    tell({p}, node_lost{node});
  std::lock_guard lock{lock_};
  auto soon = clock::now() + answer_patience;
  for (auto& [id, question] : asked_)
    if (question.to == node)
      question.until = std::min(question.until, soon);
}

void peer_desk::asked_to_join(const link::join_request& request, on_joined done) {
  how_.let_in(request, std::move(done));
}

// ---- called by the node ----------------------------------------------------------------------------------------------

void peer_desk::answer(node_id from, const proto::NodeQuestion& question) {
  if (!question.request_id().empty())
    log_forwarded_request(question.request_id(), from, "kind=call call=" + question.what());
  request_scope scope{question.request_id()};
  how_.answer(question.what(), question.argument(), [this, from, id = question.id()](std::string text) {
    proto::PeerItem item;
    item.mutable_node_answer()->set_id(id);
    item.mutable_node_answer()->set_text(std::move(text));
    links_->send(from, item.SerializeAsString());
  });
}

void peer_desk::ask(node_id to, const std::string& what, const std::string& argument,
                    std::function<void(std::optional<std::string>)> done, std::chrono::milliseconds patience) {
  proto::PeerItem item;
  auto& q = *item.mutable_node_question();
  q.set_what(what);
  q.set_argument(argument);
  q.set_request_id(std::string{request_scope::id()});
  {
    std::lock_guard lock{lock_};
    q.set_id(next_question_++);
    asked_[q.id()] = {to, std::move(done), clock::now() + patience};
  }
  if (links_->send(to, item.SerializeAsString()))
    return;
  std::lock_guard lock{lock_};
  asked_[q.id()].until = clock::now(); // the next tick reports it
}

void peer_desk::tick() {
  if (transfer_)
    transfer_->tick();
  publications_.expire(clock::now());
  std::vector<asked> late;
  {
    std::lock_guard lock{lock_};
    auto now = clock::now();
    for (auto at = asked_.begin(); at != asked_.end();) {
      if (at->second.until > now) {
        ++at;
        continue;
      }
      late.push_back(std::move(at->second));
      at = asked_.erase(at);
    }
  }
  for (auto& a : late)
    a.done(std::nullopt);
}

void peer_desk::tell_status(const proto::NodeStatus& status) {
  if (!links_->any_open())
    return;
  proto::PeerItem item;
  *item.mutable_status() = status;
  links_->send_to_all(item.SerializeAsString());
}

std::map<node_id, std::pair<std::shared_ptr<const proto::NodeStatus>, std::chrono::milliseconds>>
peer_desk::statuses() const {
  std::map<node_id, std::pair<std::shared_ptr<const proto::NodeStatus>, std::chrono::milliseconds>> all;
  std::lock_guard lock{lock_};
  for (const auto& [node, h] : heard_)
    all[node] = {h.status, std::chrono::duration_cast<std::chrono::milliseconds>(clock::now() - h.at)};
  return all;
}

} // namespace sluice::actors
