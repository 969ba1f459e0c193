// The steps that previews and commits of all kinds share.
#pragma once

#include "domain/model/changes/change_terms.hpp"
#include "domain/model/replies.hpp"

#include <optional>

namespace sluice::domain {

refusal outdated_refusal();

/// The answer that ends the command before its first change: the preview, or the refusal of a commit that would differ from
/// its preview. Empty: go ahead.
std::optional<reply> stop_before_commit(const change_terms& terms, change_preview outcome);

} // namespace sluice::domain
