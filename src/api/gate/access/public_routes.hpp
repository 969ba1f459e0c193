// Which of a node's routes visitors may reach through the gate.
#pragma once

#include <string_view>

namespace sluice::gate {

/// Whether the gate forwards this target, as a node would receive it. This is an allow list, so a route that is added
/// to the nodes stays closed until it is listed here and in the samples of tools/gate. No listed path may lead to a
/// route that needs an operator's key: a node accepts such keys without TLS from a gate on its own machine.
bool is_public_route(std::string_view origin_form);

} // namespace sluice::gate
