#include "formats/tickets/qr_code.hpp"

#include <qrencode.h>

#include <memory>

namespace sluice::tickets {

std::string qr_svg(std::string_view text) {
  constexpr int quiet_zone = 4; // modules, as ISO/IEC 18004 requires
  std::unique_ptr<QRcode, decltype(&QRcode_free)> code{
      QRcode_encodeData(static_cast<int>(text.size()), reinterpret_cast<const unsigned char*>(text.data()), 0,
                        QR_ECLEVEL_M),
      QRcode_free};
  if (!code)
    return {};
  auto is_dark = [&](int x, int y) { return (code->data[y * code->width + x] & 1) != 0; };
  auto size = std::to_string(code->width + 2 * quiet_zone);
  auto svg = R"(<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 )" + size + ' ' + size +
             R"(" shape-rendering="crispEdges"><rect width="100%" height="100%" fill="#fff"/><path stroke="#000" d=")";
  // Each run of dark modules is a horizontal line, one module thick.
  for (int y = 0; y < code->width; ++y) {
    svg.append("M").append(std::to_string(quiet_zone)).append(" ").append(std::to_string(y + quiet_zone)).append(".5");
    for (int x = 0; x < code->width;) {
      int start = x;
      while (x < code->width && is_dark(x, y) == is_dark(start, y))
        ++x;
      auto run = std::to_string(x - start);
      svg.append(is_dark(start, y) ? "h" + run : "m" + run + " 0");
    }
  }
  return svg + R"("/></svg>)";
}

} // namespace sluice::tickets
