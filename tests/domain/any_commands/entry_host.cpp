#include "domain/any_commands/entry_host.hpp"

#include "formats/codec/fact.hpp"
#include "formats/codec/message.hpp"

#include <stdexcept>

namespace sluice::test {

namespace {

using piece_table = std::map<std::uint32_t, std::string>;

void store_pieces(const record_pieces& pieces, piece_table& table) {
  for (const auto& piece : pieces)
    if (piece.bytes)
      table[piece.number] = piece.bytes();
    else
      table.erase(piece.number);
}

piece_table whole_state(const actors::entity_shell& shell) {
  piece_table table;
  store_pieces(shell.save_all(), table);
  return table;
}

template <class... Bodies>
bool is_any_of(const std::string& command) {
  auto tag = [&command] { // a varint of one or two bytes
    auto byte = [&command](std::size_t i) { return std::uint32_t{static_cast<unsigned char>(command[i])}; };
    return byte(0) < 128 ? byte(0) : byte(0) - 128 + 128 * byte(1);
  }();
  return ((tag == wire::detail::tag_of(Bodies::wire_number, wire::kind::bytes)) || ...);
}

/// Pulses and notes have no asker. Of two restores or assignments of one reservation in one entry, only the first is answered.
bool needs_answer(const encoded_command& c) {
  using namespace domain;
  return !is_any_of<pulse, count_received, sold_count, event_summary, restore_payment, assign_reservation>(c.body);
}

void collect_outputs(const entity_ref& from, const partition::delivered& d, entry_result& result) {
  for (const auto& note : d.notes) {
    if (!codec::is_message_for(note.to.kind, note.body))
      throw std::logic_error{to_string(from) + " sent a note that cannot be read"};
    result.notes.push_back({note.to, note.body});
  }
  for (const auto& fact : d.facts)
    if (!codec::decode_fact(fact))
      throw std::logic_error{to_string(from) + " wrote a feed record that cannot be read"};
  for (const auto& publication : d.publications)
    if (const auto* placed = std::get_if<domain::event_placed>(&actors::unbox(publication)))
      result.placements.push_back(placed->event);
}

} // namespace

entry_result entry_host::execute(const entry_time& now, const std::vector<encoded_command>& commands) {
  std::set<encoded_command> unanswered; // copies of a command share one answer
  for (const auto& c : commands)
    if (!is_removed(c.to.event) && needs_answer(c))
      unanswered.insert(c);
  run_supersteps(now, commands);
  entry_result result;
  for (const auto& [from, d] : steps_.finish()) {
    entity(from).deadline = d.deadline;
    for (const auto& answer : d.answers) {
      unanswered.erase(commands[answer.ordinal]);
      result.answers.emplace_back(commands[answer.ordinal], actors::unbox(answer.body));
    }
    collect_outputs(from, d, result);
    for (const auto& effect : d.effects)
      if (effect.body.empty())
        open_charges_.erase(effect.key);
      else
        open_charges_[effect.key] = result.charges.emplace_back(from, codec::decode_charge(effect.body).value());
    if (d.forget_group)
      removed_.insert(from.event);
  }
  std::erase_if(entities_, [this](const auto& e) { return is_removed(e.first.event); });
  std::erase_if(open_charges_, [this](const auto& c) { return is_removed(c.second.first.event); });
  for (const auto& c : unanswered)
    if (!is_removed(c.to.event))
      throw std::logic_error{to_string(c.to) + " did not answer " + codec::describe_message(c.body)};
  return result;
}

void entry_host::run_supersteps(const entry_time& now, const std::vector<encoded_command>& commands) {
  partition::log_entry entry{now, {}, nullptr};
  for (const auto& c : commands)
    entry.commands.push_back({c.to, {}, c.body, std::nullopt, std::nullopt});
  auto deliveries = steps_.begin(++index_, std::move(entry), [this](const auto& c) { return is_removed(c.to.event); });
  for (; !deliveries.empty(); deliveries = steps_.next()) {
    if (steps_.ran_away())
      throw std::logic_error{"the entry does not end: " + to_string(deliveries.front().to) + " still gets messages"};
    for (auto& d : deliveries) {
      d.as_of = d.index;
      auto& addressee = entity(d.to);
      addressee.has_changed = true;
      steps_.accept(addressee.shell->deliver(d));
    }
  }
}

void entry_host::checkpoint() {
  for (auto& [ref, e] : entities_)
    if (std::exchange(e.has_changed, false))
      store_pieces(e.shell->save(), e.pieces);
}

void entry_host::reload(const entity_ref& ref, const entry_time& now) {
  auto& e = entity(ref);
  auto loaded = actors::make_entity(ref, {e.pieces.begin(), e.pieces.end()});
  if (whole_state(*loaded) != whole_state(*e.shell))
    throw std::logic_error{to_string(ref) + " was " + e.shell->describe() + ", and is loaded as " + loaded->describe()};
  e.shell = std::move(loaded);
  e.shell->publish_all(now);
}

domain::reply entry_host::ask(const entity_ref& ref, const entry_time& now, const std::string& query) {
  return actors::unbox(entity(ref).shell->ask(now, query));
}

std::vector<entity_ref> entry_host::due(log_time now) const {
  std::vector<entity_ref> refs;
  for (const auto& [ref, e] : entities_)
    if (e.deadline && *e.deadline <= now)
      refs.push_back(ref);
  return refs;
}

std::vector<entity_ref> entry_host::entities() const {
  std::vector<entity_ref> refs;
  refs.reserve(entities_.size());
  for (const auto& [ref, e] : entities_)
    refs.push_back(ref);
  return refs;
}

entry_host::hosted_entity& entry_host::entity(const entity_ref& ref) {
  auto& e = entities_[ref];
  if (!e.shell)
    e.shell = actors::make_entity(ref, {});
  return e;
}

} // namespace sluice::test
