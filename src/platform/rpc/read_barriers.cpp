#include "platform/rpc/read_barriers.hpp"

namespace sluice::rpc {

void read_barriers::confirm(scope of, on_reply done) {
  constexpr std::chrono::seconds timeout{5};
  bool is_event = std::holds_alternative<event_number>(of);
  auto event = is_event ? std::get<event_number>(of) : event_number{};
  auto partition = is_event ? routes_.partition_of(event) : std::get<partition_id>(of);
  std::unique_lock lock{lock_};
  auto number = ++last_number_;
  waiting_.emplace(number, waiting{std::chrono::steady_clock::now() + timeout, std::move(done)});
  lock.unlock();
  if (!routes_.local().handle_of(partition))
    return finish(number, false);
  routes_.local().ask(partition, {{entity_ref::of_event(event), routes_.origin_of(port_, number), {}, true}});
}

bool read_barriers::tick(std::chrono::steady_clock::time_point now) {
  std::vector<std::uint64_t> late;
  std::unique_lock lock{lock_};
  for (auto next = waiting_.begin(); next != waiting_.end() && next->second.deadline <= now; ++next)
    late.push_back(next->first);
  bool has_more = waiting_.size() > late.size();
  lock.unlock();
  for (auto number : late)
    finish(number, false);
  return has_more;
}

void read_barriers::take(std::vector<partition::answer_out> answers, std::vector<partition::refusal_out> refusals) {
  for (const auto& a : answers)
    finish(actors::router::number_of(a.to), true);
  for (const auto& r : refusals)
    finish(actors::router::number_of(r.to), false);
}

void read_barriers::finish(std::uint64_t number, bool is_confirmed) {
  std::unique_lock lock{lock_};
  auto known = waiting_.extract(number);
  lock.unlock();
  if (known && is_confirmed)
    known.mapped().done(domain::done{});
  else if (known)
    known.mapped().done(domain::refusal{errc::node_not_ready, "the event is changing its leader; try again", {}});
}

} // namespace sluice::rpc
