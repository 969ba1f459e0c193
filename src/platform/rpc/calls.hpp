// What the declarations of calls between nodes have in common. A call is a struct with its arguments, its `name` on the
// wire, its `timeout` and the type of its `answer`. Each service declares its calls in <service>_calls.hpp.
#pragma once

#include "base/core/ids.hpp"
#include "base/core/result.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

namespace sluice::rpc::calls {

using namespace std::chrono_literals;

constexpr std::chrono::milliseconds default_timeout = 5s;
/// For calls that read a whole log. The loss of the called node is detected much earlier.
constexpr std::chrono::milliseconds report_timeout = 10min;

/// The answer to a call that only triggers an action.
struct accepted {};

/// An answer that the caller passes on without interpreting it: JSON for a client, or a serialised message. Never empty.
struct document {
  std::string text;
};

/// For code below this module, which reports a failure as an empty string.
inline result<document> document_or_error(std::string text) {
  if (text.empty())
    return error{errc::not_found, "the node has no such data"};
  return document{std::move(text)};
}

/// Arguments or an answer in Protobuf's wire format (base/core/wire/wire_format.hpp).
template <class Record>
struct packed {
  Record record;

  static void fields(auto& m, auto& f) { f(1, m.record); }
};

} // namespace sluice::rpc::calls

namespace sluice::rpc {

// The errors of the transport. A called node's own error arrives as `declined`, unless call_encoding can carry it.

inline error no_reply() {
  return {errc::timed_out, "the node did not reply in time"};
}

inline error no_leader() {
  return {errc::not_leader, "the partition has no known leader"};
}

inline error declined() {
  return {errc::node_not_ready, "the node could not answer the call"};
}

inline bool is_transport_error(const error& e) {
  return e == no_reply() || e == no_leader() || e == declined();
}

/// For handlers of calls that only a partition's leader can answer.
inline error not_the_leader() {
  return {errc::not_leader, "this node does not lead the partition"};
}

} // namespace sluice::rpc
