// Stripe's lists: newest first, filtered by creation time, and paged by the ids of objects.
#pragma once

#include "sandbox-provider/dialects/stripe_objects.hpp"
#include "sandbox-provider/dialects/stripe_params.hpp"

namespace sluice::sandbox::dialects::stripe {

/// The parameter `expand`. In a list, each path begins with "data.", which the result lacks.
expansions read_expansions(params& p, object_kind kind, bool is_list = false);

api_reply list_objects(const api_call& call, params& p, object_kind kind);
api_reply list_events(const api_call& call, params& p);

} // namespace sluice::sandbox::dialects::stripe
