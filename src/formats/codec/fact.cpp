#include "formats/codec/fact.hpp"

#include "base/core/wire/wire_format.hpp"
#include "formats/codec/written_seats.hpp"

namespace sluice::codec {

std::string encode(const domain::fact& f) {
  return wire::write(f);
}

std::optional<domain::fact> decode_fact(std::string_view bytes) {
  std::optional<domain::fact> found{std::in_place};
  if (!wire::read(bytes, *found))
    found.reset();
  return found;
}

} // namespace sluice::codec
