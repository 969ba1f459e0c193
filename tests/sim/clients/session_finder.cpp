#include "sim/clients/session_finder.hpp"

#include <utility>

namespace sluice::simulation {

void call_owner(network& net, const checkers& all, const reservation_id& id, const std::string& searched_owner,
                network::maker make, network::handler done) {
  if (!all.money.can_find_owner(id))
    return net.call(entity_ref::of_session(id.event(), searched_owner), std::move(make), std::move(done));
  net.ask(entity_ref::of_event(id.event()), domain::ask_owner{id},
          [&net, event = id.event(), command = std::move(make), heard = std::move(done)](const outcome& o) {
            if (const auto* owner = o.as<domain::owner_reply>())
              net.call(entity_ref::of_session(event, owner->user), command, heard);
            else
              heard(o);
          });
}

} // namespace sluice::simulation
