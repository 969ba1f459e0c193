#include "services/admission/client_watch.hpp"

#include "base/core/hash/hash.hpp"
#include "base/core/wire/wire_format.hpp"
#include "services/abuse/client_hash.hpp"

#include <algorithm>

namespace sluice::admission {

domain::set_blocked_clients blocked_clients(const views::ban_list& bans, std::string_view secret, wall_time now) {
  constexpr std::size_t blocks_max = 20'000;
  abuse::client_hash hash{secret};
  domain::set_blocked_clients command;
  for (const auto& ban : bans.all())
    if (ban.until > now && command.blocks.size() < blocks_max)
      for (const auto& client : hash.of_listed(ban.client))
        command.blocks.push_back({client, ban.until});
  if (!command.blocks.empty())
    command.digest = hash_of(wire::write(command)) | 1U;
  return command;
}

void client_watch::step(std::chrono::steady_clock::time_point now,
                        const std::vector<std::shared_ptr<views::event_view>>& led,
                        const std::shared_ptr<const auth::credentials>& secrets) {
  if (!secrets || led.empty())
    return;
  auto wall = led.front()->clock().wall();
  bool has_expired = std::ranges::any_of(blocked_.blocks, [wall](const auto& block) { return block.until <= wall; });
  if (auto bans = models_.bans(); bans != bans_ || secrets != secrets_ || has_expired) {
    bans_ = bans;
    secrets_ = secrets;
    blocked_ = blocked_clients(*bans, secrets->cluster_keys.front(), wall);
  }
  std::erase_if(measured_, [now](const auto& last) { return now - last.second >= std::chrono::seconds{10}; });
  for (const auto& event : led) {
    auto [needs_blocks, has_joins] = event->with_board([this](const views::serving_board& board) {
      const auto& f = board.figures();
      return std::pair{f.blocks_digest != blocked_.digest && (f.waiting > 0 || f.blocks_digest != 0),
                       f.last_ticket && f.phase != domain::event_phase::closed};
    });
    if (needs_blocks)
      commands_.post(entity_ref::of_event(event->number()), blocked_, [](const domain::reply&) {});
    auto plan = event->summary();
    if (!has_joins || event->is_idle() || !plan || !views::can_be_dominated(plan->definition()))
      event->clients().set_dominant_share(0);
    else if (measured_.try_emplace(event->number(), now).second)
      measure(event);
  }
}

void client_watch::measure(const std::shared_ptr<views::event_view>& event) {
  commands_.post(entity_ref::of_event(event->number()), domain::ask_clients{}, [event](const domain::reply& reply) {
    const auto* told = std::get_if<domain::clients_reply>(&reply);
    if (told == nullptr)
      return;
    std::uint32_t share = 0;
    for (const auto& client : told->clients)
      share = std::max(share, views::dominant_share(client, told->total));
    event->clients().set_dominant_share(share);
  });
}

} // namespace sluice::admission
