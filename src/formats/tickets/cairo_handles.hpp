// Owners for the objects of Cairo, the drawing library.
#pragma once

#include <cairo.h>

#include <memory>
#include <string>

namespace sluice::tickets {

struct cairo_release {
  void operator()(cairo_surface_t* surface) const { cairo_surface_destroy(surface); }

  void operator()(cairo_t* canvas) const { cairo_destroy(canvas); }
};

using surface_handle = std::unique_ptr<cairo_surface_t, cairo_release>;
using canvas_handle = std::unique_ptr<cairo_t, cairo_release>;

/// A `cairo_write_func_t` whose closure is a `std::string`.
inline cairo_status_t append_to_string(void* text, const unsigned char* bytes, unsigned size) {
  static_cast<std::string*>(text)->append(reinterpret_cast<const char*>(bytes), size);
  return CAIRO_STATUS_SUCCESS;
}

} // namespace sluice::tickets
