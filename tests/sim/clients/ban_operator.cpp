#include "sim/clients/ban_operator.hpp"

#include <algorithm>

namespace sluice::simulation {

namespace {

constexpr std::size_t at_a_time = 3;

/// One run in eight: the others, and with them the seeds that are kept, go as they went before there was such an operator.
bool is_here(const scene& run) {
  return run.options.seed % 8 == 5 && run.settings.level_4_from == 0;
}

} // namespace

void ban_operator::begin() {
  if (is_here(run_))
    think();
}

void ban_operator::think() {
  run_.time.after(run_.dice.about(400 * ms), [this] {
    if (!run_.stormy)
      return;
    auto settled =
        std::count_if(clients_.begin(), clients_.end(), [](const auto& c) { return c.second != known::unclear; });
    if (static_cast<std::size_t>(settled) < at_a_time)
      clients_.emplace("user:pest" + std::to_string(++met_), known::free);
    auto one = clients_.begin();
    std::advance(one, run_.dice.below(clients_.size()));
    if (one->second != known::unclear)
      change(one->first, one->second);
    think();
  });
}

void ban_operator::change(const std::string& client, known from) {
  clients_[client] = known::unclear; // whoever gets no answer never knows, and leaves it at that
  auto once = "ban-" + std::to_string(++requests_);
  auto learn = [this, client](known now) {
    return [this, client, now](const outcome& o) {
      if (o.as<domain::done>() != nullptr)
        clients_[client] = now;
      else if (!o.is_unknown)
        run_.fail("catalogue", client + " can be neither blocked nor let go");
    };
  };
  if (from == known::free)
    return net_.call(
        entity_ref::of_catalogue(),
        [client, once] {
          constexpr std::int64_t end_of_2099 = 4'102'444'800'000;
          return domain::ban_client{{client, wall_time_from_ms(end_of_2099), "resells", "operator"}, once};
        },
        learn(known::blocked));
  net_.call(
      entity_ref::of_catalogue(),
      [client, once] {
        return domain::lift_ban{client, "operator", once};
      },
      learn(known::free));
}

void ban_operator::check(const domain::catalogue_update& published) const {
  for (const auto& [client, state] : clients_) {
    bool is_listed = std::any_of(published.bans.begin(), published.bans.end(),
                                 [&name = client](const auto& b) { return b.client == name; });
    if (state != known::unclear && is_listed != (state == known::blocked))
      run_.fail("catalogue", client + (is_listed ? " was let go, and is still blocked" : " was blocked, and is not"));
  }
}

} // namespace sluice::simulation
