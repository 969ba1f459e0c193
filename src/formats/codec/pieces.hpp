// What the checkpoints of this room share. A record that cannot be read is a bug: checkpoints carry checksums.
#pragma once

#include "base/core/assert.hpp"
#include "base/core/wire/record.hpp"
#include "base/core/wire/wire_format.hpp"

#include <string>
#include <utility>

namespace sluice::codec {

template <class Record>
Record read_piece(const std::string& bytes) {
  Record r{};
  SLUICE_ASSERT(wire::read(bytes, r), "a checkpoint's piece cannot be read");
  return r;
}

/// The state of an entity that has only one piece; a new one if there is none yet.
template <class State>
State read_only_piece(const loaded_pieces& pieces) {
  return pieces.empty() ? State{} : read_piece<State>(pieces.front().second);
}

/// A piece that is encoded now.
inline record_piece piece_of(std::uint32_t number, std::string bytes) {
  return {number, [owned = std::move(bytes)] { return owned; }};
}

} // namespace sluice::codec
