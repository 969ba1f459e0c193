#include "cluster/partition/entry.hpp"

#include "cluster/partition/wire.hpp"

#include <algorithm>

namespace sluice::partition {

namespace {

// The messages of log_entry.proto that every command passes through. Their texts point to a proposal or into an entry's
// bytes; the generated classes would allocate eight times for each command.

struct entity_record {
  event_number event;
  std::uint32_t kind = 0;
  block_number block;
  std::string_view user;

  static void fields(auto& m, auto& f) { f(1, m.event)(2, m.kind)(3, m.block).bytes(4, m.user); }
};

struct origin_record : origin {
  static void fields(auto& m, auto& f) { f(1, m.node).fixed(2, m.incarnation).fixed(3, m.request); }
};

struct note_record : note_source {
  static void fields(auto& m, auto& f) { f(1, m.partition)(2, m.sequence); }
};

struct command_record {
  std::optional<entity_record> to;
  std::string_view request_id;
  std::optional<origin_record> from;
  std::string_view body;
  std::optional<note_record> note;
  note_source ack;
  bool is_step = false;

  static void fields(auto& m, auto& f) {
    f(1, m.to).bytes(2, m.request_id)(3, m.from).bytes(4, m.body)(5, m.note);
    f(6, m.ack.sequence)(7, m.ack.partition)(8, m.is_step);
  }
};

struct fault_of_entry {
  log_index index = 0;
  entity_record unit;
  std::string_view cause;

  static void fields(auto& m, auto& f) { f(1, m.index)(2, m.unit).bytes(3, m.cause); }
};

struct entry_record {
  entry_time now;
  std::vector<command_record> commands = {};
  std::vector<fault_of_entry> suspends = {};

  static void fields(auto& m, auto& f) { f(1, m.now.log)(2, m.now.wall)(3, m.now.level)(4, m.commands)(5, m.suspends); }
};

// Of peer.proto.

struct forwarded_commands {
  partition_id partition;
  std::vector<command_record> commands;
  std::vector<std::string> request_ids;

  static void fields(auto& m, auto& f) { f(1, m.partition)(2, m.commands)(180, m.request_ids); }
};

struct peer_item {
  std::optional<forwarded_commands> commands;

  static void fields(auto& m, auto& f) { f(2, m.commands); }
};

entity_ref entity_from(const entity_record& r) {
  return {r.event, static_cast<entity_kind>(r.kind), r.block, std::string{r.user}};
}

command_record record_of(const proposal& p) {
  command_record c;
  if (p.ack) {
    c.ack = *p.ack;
    return c;
  }
  c.is_step = p.is_step;
  if (!p.is_step)
    c.to = {p.to.event, static_cast<std::uint32_t>(p.to.kind), p.to.block, p.to.user};
  c.request_id = p.request_id;
  if (p.from.node)
    c.from = {p.from};
  c.body = p.body;
  if (p.note)
    c.note = {*p.note};
  return c;
}

logged_command command_from(const command_record& c) {
  logged_command command;
  if (c.ack.sequence != 0) {
    command.ack = c.ack;
    return command;
  }
  command.is_step = c.is_step;
  if (!c.is_step)
    command.to = entity_from(c.to.value_or(entity_record{}));
  command.body = c.body;
  if (c.from)
    command.from = *c.from;
  if (c.note)
    command.note = *c.note;
  return command;
}

} // namespace

std::string encode_forwarded(partition_id to, const std::vector<proposal>& proposals,
                             std::span<const std::string> request_ids) {
  peer_item item{{{to, {}, {request_ids.begin(), request_ids.end()}}}};
  item.commands->commands.reserve(proposals.size());
  for (const auto& p : proposals)
    item.commands->commands.push_back(record_of(p));
  return sluice::wire::write(item);
}

std::string encode_entry(const entry_time& now, const std::vector<proposal>& proposals) {
  entry_record entry{now};
  entry.commands.reserve(proposals.size());
  std::size_t size = 32;
  for (const auto& p : proposals)
    if (!p.is_step || !p.body.empty()) { // an empty step only asks for an entry, for its stamps
      entry.commands.push_back(record_of(p));
      size += p.bytes();
    }
  std::string bytes;
  bytes.reserve(size);
  sluice::wire::writer{bytes}.content(entry);
  return bytes;
}

std::string encode_decision(const std::vector<entry_fault>& suspends) {
  proto::LogEntry out;
  for (const auto& fault : suspends)
    encode(fault, *out.add_suspends());
  return out.SerializeAsString();
}

/// Fields are written in the order of their numbers, and every other entry has a feature level.
bool is_decision(std::string_view bytes) {
  constexpr int length_delimited = 2;
  return bytes.starts_with(static_cast<char>(proto::LogEntry::kSuspendsFieldNumber << 3 | length_delimited));
}

proposal release_of(const entry_fault& suspended) {
  proto::PartitionStep step;
  encode(entry_fault{suspended.index, suspended.unit}, *step.mutable_release());
  proposal p;
  p.is_step = true;
  p.body = step.SerializeAsString();
  return p;
}

std::optional<log_entry> decode_entry(std::shared_ptr<const std::string> bytes) {
  entry_record in;
  if (!sluice::wire::read(*bytes, in))
    return std::nullopt;
  log_entry entry{in.now, {}, std::move(bytes)};
  entry.now.level = std::max(entry.now.level, 1u);
  entry.commands.reserve(in.commands.size());
  for (const auto& c : in.commands)
    entry.commands.push_back(command_from(c));
  for (const auto& fault : in.suspends)
    entry.suspends.push_back({fault.index, entity_from(fault.unit), std::string{fault.cause}});
  return entry;
}

} // namespace sluice::partition
