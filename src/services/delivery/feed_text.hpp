// Offsets and ids of facts, as clients see them.
#pragma once

#include "base/core/result.hpp"
#include "platform/feed/merge.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sluice::delivery {

/// Opaque, and safe in URLs. It names the cluster and has a checksum: one that was cut or mistyped never skips facts.
std::string offset_text(const feed_offset& offset, std::string_view cluster);
result<feed_offset> offset_from(std::string_view text, std::string_view cluster);

/// "f_3_1x_0_mb3k2j9a". It has no full stop, which a webhook's signature uses as its separator.
std::string fact_text(const feed::fact_id& id);
std::optional<feed::fact_id> fact_id_from(std::string_view text);

} // namespace sluice::delivery
