// The parameters of POST /v1/checkout/sessions.
#pragma once

#include "sandbox-provider/dialects/stripe_params.hpp"

namespace sluice::sandbox::dialects::stripe {

inline constexpr std::int64_t amount_max = 99'999'999;

/// The checkout that the parameters describe, without an id. Throws api_error, also for a parameter that nobody has read.
checkout read_session(params& p, wall_time now, bool is_managed_by_default);

} // namespace sluice::sandbox::dialects::stripe
