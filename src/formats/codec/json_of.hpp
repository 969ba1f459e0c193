// Protobuf as JSON, for people; ids show as base64. Hashes of keys and tokens, cards and the like are left out, whatever message has
// them: nobody's role is to see those.
#pragma once

#include <google/protobuf/message.h>

#include <string>

namespace sluice::codec {

std::string json_of(const google::protobuf::Message& message);

/// Of bytes that are a `Proto`.
template <class Proto>
std::string json_of(const std::string& bytes) {
  Proto p;
  return p.ParseFromString(bytes) ? json_of(p) : "{}";
}

} // namespace sluice::codec
