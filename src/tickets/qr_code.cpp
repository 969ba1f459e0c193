#include "tickets/qr_code.hpp"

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
  auto is_dark = [&](int x, int y) { return x < code->width && (code->data[y * code->width + x] & 1) != 0; };
  auto size = std::to_string(code->width + 2 * quiet_zone);
  auto svg = R"(<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 )" + size + ' ' + size +
             R"(" shape-rendering="crispEdges"><rect width="100%" height="100%" fill="#fff"/><path fill="#000" d=")";
  for (int y = 0; y < code->width; ++y)
    for (int x = 0; x < code->width; ++x) {
      int start = x;
      while (is_dark(x, y))
        ++x;
      if (x == start)
        continue;
      auto run = std::to_string(x - start);
      svg.append("M").append(std::to_string(start + quiet_zone)).append(" ").append(std::to_string(y + quiet_zone));
      svg.append("h").append(run).append("v1h-").append(run).append("z");
    }
  return svg + R"("/></svg>)";
}

} // namespace sluice::tickets
