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

template <class T>
std::string write(const T& value) {
  std::string bytes;
  writer{bytes}.content(value);
  return bytes;
}

template <class T>
[[nodiscard]] bool read(std::string_view bytes, T& to, bool dates = false) {
  return reader{bytes, dates}.read(to);
}

} // namespace sluice::wire
