// QR codes as SVG.
#pragma once

#include <string>
#include <string_view>

namespace sluice::tickets {

/// Black on white with the quiet zone, one unit for each module, and a single path. Empty if the text is empty or does not fit.
std::string qr_svg(std::string_view text);

} // namespace sluice::tickets
