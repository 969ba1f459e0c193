// For the events that this node leads: copies the block list to them, and looks for a client that dominates the sale.
#pragma once

#include "platform/auth/credentials.hpp"
#include "platform/rpc/command_port.hpp"
#include "platform/views/read_models.hpp"

#include <chrono>
#include <map>
#include <memory>
#include <vector>

namespace sluice::admission {

/// The block list as events keep it. Its digest is 0 if it is empty.
domain::set_blocked_clients blocked_clients(const views::ban_list& bans, std::string_view secret, wall_time now);

/// Not thread-safe.
class client_watch {
public:
  client_watch(const views::read_models& models, rpc::command_port& commands) : models_{models}, commands_{commands} {}

  /// Call once a second.
  void step(std::chrono::steady_clock::time_point now, const std::vector<std::shared_ptr<views::event_view>>& led,
            const std::shared_ptr<const auth::credentials>& secrets);

private:
  void measure(const std::shared_ptr<views::event_view>& event);

  const views::read_models& models_;
  rpc::command_port& commands_;
  std::shared_ptr<const views::ban_list> bans_; // `blocked_` was made from these two
  std::shared_ptr<const auth::credentials> secrets_;
  domain::set_blocked_clients blocked_;
  std::map<event_number, std::chrono::steady_clock::time_point> measured_;
};

} // namespace sluice::admission
