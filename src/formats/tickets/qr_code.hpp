// QR codes, as modules and as images.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace sluice::tickets {

/// A square of modules, with the quiet zone around it.
class qr_matrix {
public:
  /// Its width is 0 if the text is empty or does not fit.
  explicit qr_matrix(std::string_view text);

  int width() const { return width_; }

  /// Calls `draw(x, y, length)` for each horizontal run of dark modules, row by row.
  template <class Draw>
  void each_run(const Draw& draw) const {
    for (int y = 0; y < width_; ++y)
      for (int x = 0; x < width_; ++x) {
        int start = x;
        while (x < width_ && is_dark(x, y))
          ++x;
        if (x > start)
          draw(start, y, x - start);
      }
  }

private:
  bool is_dark(int x, int y) const {
    return modules_[static_cast<std::size_t>(y) * static_cast<std::size_t>(width_) + static_cast<std::size_t>(x)];
  }

  int width_ = 0;
  std::vector<bool> modules_;
};

/// Black on white with the quiet zone, one unit for each module, and a single path. Empty if the text is empty or does not fit.
std::string qr_svg(std::string_view text);
/// The same as PNG, which mail programs show.
std::string qr_png(std::string_view text);

} // namespace sluice::tickets
