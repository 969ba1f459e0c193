#include "platform/rpc/requester.hpp"

#include "actors/entity_shell.hpp"
#include "actors/request_scope.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <format>

namespace sluice::rpc {

namespace {

constexpr unsigned index_bits = 20;
// The requester reads no clock: all its times come from `tick`.
constexpr auto next_tick = std::chrono::steady_clock::time_point::min();
constexpr auto never = std::chrono::steady_clock::time_point::max();

std::span<const std::string> ids_for(const std::map<partition_id, std::vector<std::string>>& all,
                                     partition_id partition) {
  auto found = all.find(partition);
  return found == all.end() ? std::span<const std::string>{} : found->second;
}

domain::refusal inactive_level_refusal(std::uint32_t needed, std::uint32_t active) {
  return {errc::action_not_allowed,
          std::format("this needs feature level {}, and the cluster is at {}; upgrade all nodes, and see: sluicectl "
                      "cluster status",
                      needed, active),
          {},
          std::nullopt,
          error_cause::feature_level};
}

} // namespace

requester::requester(boost::asio::io_context& context, actors::router& routes, const limits& settings,
                     std::atomic<std::uint64_t>& in_flight)
    : context_{context}, routes_{routes}, settings_{settings}, in_flight_{in_flight}, port_{routes.add_port(*this)} {
  settings_.in_flight_max =
      std::min<std::size_t>(settings_.in_flight_max, 1u << (index_bits - 1)); // the rest: uncounted ones
}

requester::waiting* requester::enter(const entity_ref& to, std::uint32_t level, on_reply done) {
  if (level > known_level_)
    known_level_ = active_level_();
  if (level > known_level_ && known_level_ > 0) {
    if (done)
      done(inactive_level_refusal(level, known_level_), 0);
    return nullptr;
  }
  if (in_flight_.load(std::memory_order_relaxed) >= settings_.in_flight_max) {
    if (done)
      done(domain::refusal{errc::overloaded, "too many requests are under way", {}}, 0);
    return nullptr;
  }
  if (done)
    ++in_flight_;
  wake_();
  if (free_.empty()) {
    free_.push_back(static_cast<std::uint32_t>(requests_.size()));
    requests_.emplace_back();
  }
  auto index = free_.back();
  free_.pop_back();
  auto& w = requests_[index];
  w.number = ++generation_ << index_bits | index;
  w.done = std::move(done);
  w.deadline = never; // until the next tick starts the timeout
  w.retry_at = never;
  w.to = to;
  w.request_id = actors::request_scope::id();
  return &w;
}

requester::waiting* requester::find(std::uint64_t number) {
  auto index = number & ((1u << index_bits) - 1);
  // An origin carries only 56 bits of the number. No answer is in flight long enough for those to repeat.
  constexpr std::uint64_t carried = 0x00FF'FFFF'FFFF'FFFF;
  if (index >= requests_.size() || (requests_[index].number & carried) != number || requests_[index].number == 0)
    return nullptr;
  return &requests_[index];
}

void requester::finish(waiting& w, const domain::reply& reply, log_index version) {
  auto done = std::move(w.done);
  auto request_id = std::move(w.request_id);
  actors::request_scope scope{request_id};
  auto index = static_cast<std::uint32_t>(w.number & ((1u << index_bits) - 1));
  w.number = 0;
  w.done = nullptr;
  w.body.clear();
  free_.push_back(index);
  if (!done)
    return;
  --in_flight_;
  done(reply, version);
}

void requester::send(waiting& w, std::string body, bool is_query) {
  w.body = std::move(body);
  w.is_query = is_query;
  send(w);
}

void requester::send(waiting& w) {
  auto partition = routes_.partition_of(w.to.event);
  w.partition = partition;
  w.route = routes_.route_version(partition);
  auto origin = routes_.origin_of(port_, w.number & 0x00FF'FFFF'FFFF'FFFF);
  if (w.is_query) {
    queries_[partition].push_back({w.to, origin, w.body});
  } else {
    partition::proposal p;
    p.to = w.to;
    p.from = origin;
    p.body = w.body;
    auto& batch = proposals_[partition];
    if (batch.size() == 1)
      batch.reserve(32);
    batch.push_back(std::move(p));
  }
  if (!w.request_id.empty())
    (w.is_query ? query_ids_ : proposal_ids_)[partition].push_back(w.request_id);
  if (!flush_posted_) {
    // Runs after all handlers that are ready, so that their requests leave as one message per partition.
    flush_posted_ = true;
    boost::asio::post(context_, [this] { flush(); });
  }
}

void requester::flush() {
  flush_posted_ = false;
  for (auto& [partition, batch] : proposals_) {
    actors::request_scope scope{ids_for(proposal_ids_, partition)};
    routes_.propose(partition, std::move(batch));
  }
  proposals_.clear();
  proposal_ids_.clear();
  for (auto& [partition, batch] : queries_) {
    actors::request_scope scope{ids_for(query_ids_, partition)};
    routes_.ask(partition, std::move(batch));
  }
  queries_.clear();
  query_ids_.clear();
}

void requester::take(std::vector<partition::answer_out> answers, std::vector<partition::refusal_out> refusals) {
  bool first = false;
  {
    std::lock_guard lock{lock_};
    first = answers_.empty() && refusals_.empty();
    if (answers_.empty())
      answers_ = std::move(answers);
    else
      std::move(answers.begin(), answers.end(), std::back_inserter(answers_));
    std::move(refusals.begin(), refusals.end(), std::back_inserter(refusals_));
  }
  if (first)
    boost::asio::post(context_, [this] { drain(); });
}

void requester::drain() {
  std::vector<partition::answer_out> answers;
  std::vector<partition::refusal_out> refusals;
  {
    std::lock_guard lock{lock_};
    answers.swap(answers_);
    refusals.swap(refusals_);
  }
  for (const auto& a : answers) {
    auto* w = find(actors::router::number_of(a.to));
    if (w == nullptr)
      continue;
    const auto& reply = actors::unbox(a.body);
    if (const auto* refused = std::get_if<domain::refusal>(&reply);
        refused != nullptr && refused->why == errc::not_leader)
      w->retry_at = next_tick; // the leader has yet to hear of the command's feature level
    else
      finish(*w, reply, a.index);
  }
  for (const auto& r : refusals) {
    auto* w = find(actors::router::number_of(r.to));
    if (w == nullptr)
      continue;
    if (r.why == errc::not_leader) // the leader changed or the event moved: retry
      w->retry_at = next_tick;
    else
      finish(*w, domain::refusal{r.why, {}, {}}, 0);
  }
}

/// The request may be lost: the path to its partition changed, or the event moved to another one.
bool requester::is_astray(const waiting& w) const {
  return w.route != routes_seen_[w.partition.value] || w.partition != routes_.partition_of(w.to.event);
}

void requester::tick(std::chrono::steady_clock::time_point now) {
  routes_seen_.clear();
  for (std::uint32_t p = 0; p < routes_.assigned().partitions(); ++p)
    routes_seen_.push_back(routes_.route_version({p}));
  for (std::size_t i = 0; i < requests_.size(); ++i) {
    auto& w = requests_[i];
    if (w.number == 0)
      continue;
    if (w.deadline == never)
      w.deadline = now + settings_.answer_timeout;
    if (w.deadline <= now) {
      finish(w, domain::refusal{errc::timed_out, "no answer in time; try again with the same ids", {}}, 0);
    } else if (w.retry_at <= now || (w.retry_at == never && is_astray(w))) {
      w.retry_at = never;
      send(w);
    }
  }
}

} // namespace sluice::rpc
