#include "formats/tickets/qr_code.hpp"

#include "formats/tickets/cairo_handles.hpp"

#include <qrencode.h>

#include <memory>

namespace sluice::tickets {

namespace {

constexpr int quiet_zone = 4; // modules, as ISO/IEC 18004 requires

auto encoded_qr(std::string_view text) {
  return std::unique_ptr<QRcode, decltype(&QRcode_free)>{
      QRcode_encodeData(static_cast<int>(text.size()), reinterpret_cast<const unsigned char*>(text.data()), 0,
                        QR_ECLEVEL_M),
      QRcode_free};
}

} // namespace

qr_matrix::qr_matrix(std::string_view text) {
  auto code = encoded_qr(text);
  if (!code)
    return;
  width_ = code->width + 2 * quiet_zone;
  auto is_inside = [&](int at) { return at >= 0 && at < code->width; };
  for (int y = -quiet_zone; y < code->width + quiet_zone; ++y)
    for (int x = -quiet_zone; x < code->width + quiet_zone; ++x)
      modules_.push_back(is_inside(x) && is_inside(y) && (code->data[y * code->width + x] & 1) != 0);
}

std::string qr_svg(std::string_view text) {
  qr_matrix code{text};
  if (code.width() == 0)
    return {};
  auto size = std::to_string(code.width());
  auto svg = R"(<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 )" + size + ' ' + size +
             R"(" shape-rendering="crispEdges"><rect width="100%" height="100%" fill="#fff"/><path stroke="#000" d=")";
  // Each run is a horizontal line, one module thick.
  int row = 0;
  int end = 0;
  auto skip_to = [&](int x) { svg.append(x > end ? "m" + std::to_string(x - end) + " 0" : ""); };
  code.each_run([&](int x, int y, int length) {
    if (y != row) {
      skip_to(row == 0 ? 0 : code.width() - quiet_zone);
      svg.append("M").append(std::to_string(quiet_zone)).append(" ").append(std::to_string(y)).append(".5");
      end = quiet_zone;
    }
    skip_to(x);
    svg.append("h").append(std::to_string(length));
    row = y;
    end = x + length;
  });
  skip_to(code.width() - quiet_zone);
  return svg + R"("/></svg>)";
}

std::string qr_png(std::string_view text) {
  constexpr int module_pixels = 8;
  qr_matrix code{text};
  if (code.width() == 0)
    return {};
  // An image of one bit is written in shades of grey: white where it is painted.
  auto pixels = code.width() * module_pixels;
  surface_handle image{cairo_image_surface_create(CAIRO_FORMAT_A1, pixels, pixels)};
  canvas_handle canvas{cairo_create(image.get())};
  cairo_paint(canvas.get());
  cairo_scale(canvas.get(), module_pixels, module_pixels);
  cairo_set_operator(canvas.get(), CAIRO_OPERATOR_CLEAR);
  code.each_run([&](int x, int y, int length) { cairo_rectangle(canvas.get(), x, y, length, 1); });
  cairo_fill(canvas.get());
  std::string png;
  cairo_surface_write_to_png_stream(image.get(), append_to_string, &png);
  return png;
}

} // namespace sluice::tickets
