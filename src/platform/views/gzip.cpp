#include "platform/views/gzip.hpp"

#include "base/core/assert.hpp"

#include <zlib.h>

namespace sluice::views {

std::string gzipped(std::string_view text, gzip_effort effort) {
  constexpr int gzip_window = 15 + 16;
  constexpr int memory_level = 8;
  int level = effort == gzip_effort::fast ? Z_BEST_SPEED : Z_DEFAULT_COMPRESSION;
  z_stream z{};
  int status = deflateInit2(&z, level, Z_DEFLATED, gzip_window, memory_level, Z_DEFAULT_STRATEGY);
  SLUICE_ASSERT(status == Z_OK, "zlib has no memory");
  std::string out(deflateBound(&z, text.size()), '\0');
  z.next_in = reinterpret_cast<Bytef*>(const_cast<char*>(text.data()));
  z.avail_in = static_cast<uInt>(text.size());
  z.next_out = reinterpret_cast<Bytef*>(out.data());
  z.avail_out = static_cast<uInt>(out.size());
  status = deflate(&z, Z_FINISH);
  out.resize(z.total_out);
  deflateEnd(&z);
  SLUICE_ASSERT(status == Z_STREAM_END, "zlib needed more than its bound");
  out.shrink_to_fit();
  return out;
}

} // namespace sluice::views
