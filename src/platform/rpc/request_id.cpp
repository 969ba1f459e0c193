#include "platform/rpc/request_id.hpp"

#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"

namespace sluice::rpc {

std::string new_request_id() {
  return hex(crypto::random_bytes<8>());
}

} // namespace sluice::rpc
