// An event file may name an image beside it: the organiser's logo.
#pragma once

#include "base/json/document.hpp"

#include <string>
#include <vector>

namespace sluice::ctl {

/// Puts the image itself into the event, where the file at `path` names one.
void take_in_logo(json::document& event, const std::string& path, std::vector<json::document_error>& errors);

} // namespace sluice::ctl
