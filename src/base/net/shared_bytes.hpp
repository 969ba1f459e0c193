// Bytes that many responses send without copying them.
#pragma once

#include <memory>
#include <string_view>

namespace sluice::net {

struct shared_bytes {
  std::string_view bytes;
  std::shared_ptr<const void> owner = {}; // keeps them alive; null if they are part of the program
};

} // namespace sluice::net
