#include "actors/request_scope.hpp"

#include "base/core/text/text_id.hpp"
#include "base/logging/logging.hpp"

namespace sluice::actors {

void log_forwarded_request(std::string_view id, node_id from, std::string_view what) {
  if (is_valid_name(id))
    logging::info("request.forwarded request-id={} from-node={} {}", id, from.value, what);
}

} // namespace sluice::actors
