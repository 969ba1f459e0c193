// The holds whose blocks have not all answered. Empty between log entries.
#pragma once

#include "domain/model/replies.hpp"
#include "domain/model/session/session_messages.hpp"

#include <map>
#include <optional>
#include <string>
#include <utility>
#include <vector>

namespace sluice::domain {

enum class hold_stage : std::uint8_t {
  direct,   // the session has asked the blocks
  at_event, // it has asked the event
  routed,   // the event has replied, and has asked the blocks
};

struct pending_hold {
  hold_spec spec;
  idempotency once = {}; // of `request_hold`
  std::optional<user_total> total = std::nullopt;
  std::optional<replaced_items> replaces = std::nullopt;
  hold_stage stage = hold_stage::direct;
  std::size_t outstanding = 0; // replies
  // What the replies said.
  hold_routed routed = {};
  std::vector<priced_part> held = {};
  std::string currency = {}; // empty: that of the visit
  errc why{errc::ok};
  bool needs_route = false;
  std::uint32_t limit = 0; // of limit_per_user
  std::vector<std::pair<block_number, seat_index>> taken = {};
  std::optional<item_ref> sold_out = std::nullopt; // the first area with too few places
};

class pending_holds {
public:
  auto begin() const { return holds_.begin(); }

  auto end() const { return holds_.end(); }

  bool empty() const { return holds_.empty(); }

  std::size_t size() const { return holds_.size(); }

  bool contains(const hold_id& id) const { return holds_.contains(id); }

  /// Whether this is a copy of a pending command, whose answer goes to the same client.
  bool is_running(const request_hold& c) const;
  bool uses_key(const std::string& key) const;

  void add(pending_hold&& hold);

  /// Each notes a reply. After the last one, it removes the hold and returns it.
  std::optional<pending_hold> on(const part_held& t);
  std::optional<pending_hold> on(const part_refused& t);
  std::optional<pending_hold> on(const hold_routed& t);

private:
  using table = std::map<hold_id, pending_hold>;

  std::optional<pending_hold> count_reply(table::iterator pending);

  table holds_;
};

} // namespace sluice::domain
