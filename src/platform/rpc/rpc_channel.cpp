#include "platform/rpc/rpc_channel.hpp"

#include "actors/cluster_router.hpp"
#include "actors/peer_desk.hpp"

namespace sluice::rpc {

partition_id rpc_channel::partition_of(event_number event) const {
  return routes_.partition_of(event);
}

std::uint32_t rpc_channel::partitions() const {
  return routes_.assigned().partitions();
}

std::optional<node_id> rpc_channel::destination_for(partition_id partition) const {
  if (auto leader = routes_.leader_of(partition))
    return leader;
  if (routes_.local().handle_of(partition))
    return self_;
  return std::nullopt;
}

bool rpc_channel::is_led_elsewhere(partition_id partition) const {
  auto leader = routes_.leader_of(partition);
  return leader && leader != self_;
}

void rpc_channel::set_handler(std::string_view name, encoded_handler handler) {
  handlers_[std::string{name}] = std::move(handler);
}

void rpc_channel::answer(const std::string& name, const std::string& text, on_bytes done) const {
  auto known = handlers_.find(name);
  if (known == handlers_.end())
    return done({}); // a call that only newer versions know
  known->second(text, std::move(done));
}

void rpc_channel::send(node_id to, const std::string& name, const std::string& text,
                       std::function<void(std::optional<std::string>)> done, std::chrono::milliseconds timeout) {
  if (to == self_)
    return answer(name, text, std::move(done));
  peers_->ask(to, name, text, std::move(done), timeout);
}

} // namespace sluice::rpc
