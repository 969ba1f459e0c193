// What a shared cache in front of the gate may store. Pure functions.
#pragma once

#include "api/gate/proxy/head_rules.hpp"

namespace sluice::gate {

/// Whether the response is a style sheet, script, image, font, media file or download, by its media type. Behind a queue,
/// only these may be shared: a cached page would renew no visit, and would reach people who are not admitted.
bool is_static_file(const head& request, const web::response_header<>& response);

/// Keeps shared caches from storing the response. The directives for the browser's own cache stay.
void make_private(web::fields& response);

} // namespace sluice::gate
