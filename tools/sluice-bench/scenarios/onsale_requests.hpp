// The requests of the buyer page. tests/browser/cdn_test.py compares them with those of the real page.
#pragma once

#include "sluice-bench/scenarios/onsale_person.hpp"

#include <span>

namespace sluice::bench::onsale {

constexpr std::chrono::seconds progress_every{6};
constexpr std::chrono::seconds progress_hidden_every{15};
constexpr std::chrono::seconds availability_every{10}; // in a visible page

/// A buyer's requests, from the turn to the tickets.
std::span<const measure> purchase_steps();

bool is_stream(measure step);
/// The response is the same for everybody, and says that shared caches may keep it.
bool is_cacheable(measure step);

/// The request for the person's step. `fields`: further header lines, each with its line end.
std::string request_of(const crowd_plan& plan, const person& p, std::string_view fields);

} // namespace sluice::bench::onsale
