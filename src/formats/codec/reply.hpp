// Replies as bytes: what a leader's node sends to the bridge that asked.
#pragma once

#include "base/core/wire/wire_format.hpp"
#include "domain/model/replies.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::codec {

/// As RefusalReply has it: blocks and seats side by side.
struct written_refusal {
  errc why{};
  std::string detail;
  std::vector<block_number> blocks;
  std::vector<seat_index> seats;
  std::optional<domain::broken_rule> rule;
  error_cause cause = error_cause::none;

  static void fields(auto& m, auto& f) { f(1, m.why)(2, m.detail)(3, m.blocks)(4, m.seats)(100, m.rule)(300, m.cause); }
};

std::string encode(const domain::reply& r);

/// Empty when the bytes are no reply of this version. Total: a peer may send anything.
std::optional<domain::reply> decode_reply(std::string_view bytes);

/// False for what no entity answers.
bool makes_sense(const domain::reservation_reply& r);

} // namespace sluice::codec

template <>
struct sluice::wire::form<sluice::domain::refusal> {
  using type = codec::written_refusal;
  static type of(const domain::refusal& r);
  static bool into(type&& from, domain::refusal& to);
};
