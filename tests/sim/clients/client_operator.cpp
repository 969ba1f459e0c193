#include "sim/clients/client_operator.hpp"

#include "sim/clients/origins.hpp"

namespace sluice::simulation {

void client_operator::begin() {
  if (has_clients(run_))
    think();
}

void client_operator::think() {
  run_.time.after(dice_.about(4 * second), [this] {
    if (!run_.stormy)
      return;
    think();
    auto event = operators_.shows()[dice_.below(operators_.shows().size())].number;
    if (!event)
      return;
    auto client = origin_of("user" + std::to_string(dice_.between(1, run_.settings.users)));
    if (dice_.below(4) == 0)
      client.host.reset();
    domain::remove_client command{client, {}, "operator", "removal-" + std::to_string(++requests_)};
    net_.call(
        entity_ref::of_event(event), [command] { return command; }, [](const outcome&) {});
  });
}

} // namespace sluice::simulation
