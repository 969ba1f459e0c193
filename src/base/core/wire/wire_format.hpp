// Protobuf's wire format for structs that list their fields. A record has
//
//   static void fields(auto& m, auto& f) { f(1, m.user)(2, m.ticket); }
//
// with the numbers of its message in proto/, ascending. The one list writes and reads; tests hold it against the schema.
#pragma once

#include "base/core/wire/wire_reader.hpp"
#include "base/core/wire/wire_writer.hpp"

#include <string>
#include <string_view>

namespace sluice::wire {

/// Space to write into before the size is known. Each thread reuses one buffer, so a small record costs one allocation.
class scratch_buffer {
public:
  scratch_buffer();

  std::string& text() { return text_; }

  /// What was written.
  std::string finish();

private:
  std::string text_;
};

template <class T>
std::string write(const T& value) {
  scratch_buffer bytes;
  writer{bytes.text()}.content(value);
  return bytes.finish();
}

template <class T>
[[nodiscard]] bool read(std::string_view bytes, T& to, bool dates = false) {
  return reader{bytes, dates}.read(to);
}

} // namespace sluice::wire
