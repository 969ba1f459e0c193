#include "domain/model/definition/kept_seats.hpp"

#include "domain/model/definition/lookups.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <string_view>
#include <unordered_map>
#include <unordered_set>
#include <utility>

namespace sluice::domain {

namespace {

/// A few names; the others are counted.
std::string some_of(const std::vector<std::string>& names) {
  constexpr std::size_t most = 5;
  std::string text;
  for (std::size_t i = 0; i < names.size() && i < most; ++i)
    text += (i == 0 ? "" : ", ") + names[i];
  return names.size() > most ? text + " and " + std::to_string(names.size() - most) + " more" : text;
}

std::string row_and_number(const placed_seat& seat) {
  return "row " + seat.row + ", seat " + seat.number;
}

class keeper {
public:
  keeper(const placed_event& before, placed_event& made, const taken_stock& taken)
      : before_{before}, made_{made}, were_{names_in(before.definition)}, are_{names_in(made.definition)} {
    for (auto& block : made_.blocks)
      for (auto& seat : block.seats) {
        seat.kept = seat.withheld = false;
        seat.sold_as.clear();
      }
    for (const auto& [block, seats] : taken.seats)
      for (auto seat : seats)
        owned_.push_back({block, seat});
  }

  std::optional<error> run(bool force) {
    if (owned_.empty())
      return std::nullopt;
    for (auto& o : owned_) {
      o.is_kept = !is_at_its_place(o);
      o.tickets = tickets_of(o);
    }
    find_doubles();
    std::vector<std::string> lost;
    for (const auto& o : owned_)
      if (auto why = loss_of(o); !why.empty())
        lost.push_back("'" + was(o).id + "' (" + row_and_number(was(o)) + ": " + why + ")");
    if (!lost.empty() && !force) {
      bool one = lost.size() == 1;
      return error{errc::event_in_sale,
                   std::to_string(lost.size()) + (one ? " seat is" : " seats are") +
                       " held or sold and would be taken from " + (one ? "its owner: " : "their owners: ") +
                       some_of(lost),
                   error_cause::seats_owned};
    }
    for (const auto& o : owned_) {
      auto& seat = now(o);
      if (o.is_kept) {
        seat = was(o);
        seat.retired = seat.kept = true;
        seat.withheld = false;
      }
      if (!o.tickets.empty())
        seat.sold_as = o.tickets.front();
    }
    withhold();
    return std::nullopt;
  }

private:
  struct own {
    block_number block;
    seat_index seat = 0;
    bool is_kept = false; // the definition does not have it where it was sold
    std::vector<std::string> tickets = {};
    std::string double_id = {}; // a seat that would be sold with the same ticket
    bool has_twin = false;      // a seat of the new definition that is probably the same chair
  };

  const placed_block& block_of(const own& o) const { return before_.blocks[o.block.value - 1]; }

  const placed_seat& was(const own& o) const { return block_of(o).seats[o.seat]; }

  placed_seat& now(const own& o) { return made_.blocks[o.block.value - 1].seats[o.seat]; }

  bool is_at_its_place(const own& o) {
    return !now(o).retired && now(o).row == was(o).row && now(o).number == was(o).number;
  }

  // ---- tickets ----

  /// What its ticket may say, the first one as it was sold. Empty where that is what the definition says.
  std::vector<std::string> tickets_of(const own& o) {
    std::vector<std::string> tickets;
    if (!was(o).sold_as.empty())
      tickets.push_back(was(o).sold_as);
    auto names = were_.find(block_of(o).id);
    if (names == were_.end())
      return tickets;
    auto is = are_.find(block_of(o).id);
    if (is != are_.end() && is->second == names->second && (!o.is_kept || !tickets.empty()))
      return tickets;
    const auto& [section, block] = names->second;
    auto whole = ticket_text(section, block, was(o).row, was(o).number);
    // Where no other seat of its section had that row and number the block says nothing: the hall may be cut anew.
    auto shorter = ticket_text(section, {}, was(o).row, was(o).number);
    bool is_enough = places_in(section, shorter) == (was(o).retired ? 0 : 1); // itself
    if (!o.is_kept || !is_enough)
      tickets.push_back(std::move(whole));
    if (is_enough)
      tickets.push_back(std::move(shorter));
    return tickets;
  }

  std::uint32_t places_in(const std::string& section, const std::string& ticket) {
    auto [known, is_new] = in_sections_.try_emplace(section);
    if (is_new)
      for (const auto& block : before_.blocks)
        if (auto names = were_.find(block.id); names != were_.end() && names->second.section == section)
          for (const auto& seat : block.seats)
            if (!seat.retired)
              ++known->second[ticket_text(section, {}, seat.row, seat.number)];
    auto found = known->second.find(ticket);
    return found == known->second.end() ? 0 : found->second;
  }

  /// Calls `found(block, index, owner)` for every listed seat whose ticket would read as that of an owned one.
  template <class Found>
  void each_double(Found found) {
    std::unordered_map<std::string_view, own*> tickets; // looked up only
    for (auto& o : owned_)
      for (const auto& ticket : o.tickets)
        tickets.emplace(ticket, &o);
    if (tickets.empty())
      return;
    for (auto& block : made_.blocks) {
      auto names = are_.find(block.id);
      if (block.retired || names == are_.end())
        continue;
      for (seat_index i = 0; i < block.seats.size(); ++i) {
        const auto& seat = block.seats[i];
        if (seat.retired)
          continue;
        for (std::string_view name : {std::string_view{}, std::string_view{names->second.block}}) {
          auto known = tickets.find(ticket_text(names->second.section, name, seat.row, seat.number));
          if (known != tickets.end() && (known->second->block != block.number || known->second->seat != i))
            found(block, i, *known->second);
        }
      }
    }
  }

  void find_doubles() {
    std::set<std::pair<block_number, seat_index>> owned;
    for (const auto& o : owned_)
      owned.emplace(o.block, o.seat);
    each_double([&](const placed_block& block, seat_index i, own& o) {
      bool is_new = !was_withheld(block.number, i) && !owned.contains({block.number, i});
      if (is_new)
        o.double_id = block.seats[i].id;
    });
  }

  std::string loss_of(const own& o) {
    if (was(o).retired) // it was kept before, or left out by a version that did not look whether it is sold
      return {};
    if (!o.is_kept)
      return o.double_id.empty() ? "" : "'" + o.double_id + "' would have the same ticket";
    if (!now(o).retired)
      return "would be " + row_and_number(now(o));
    if (blocks_.empty())
      for (const auto& block : made_.blocks)
        for (const auto& seat : block.seats)
          if (!seat.retired)
            blocks_.emplace(seat.id, block.id);
    auto found = blocks_.find(was(o).id);
    return found == blocks_.end() ? "left out" : "moved to '" + std::string{found->second} + "'";
  }

  // ---- twins ----

  /// Which seat of the new definition is the chair of a kept one? The hall may be cut into other blocks, the ids may be counted
  /// anew and rows be called otherwise; so whatever may be it is sold to nobody.
  void withhold() {
    each_double([](placed_block& block, seat_index i, own& o) {
      block.seats[i].withheld = true;
      o.has_twin = true;
    });
    using block = const placed_block&;
    using seat = const placed_seat&;
    withhold_like([](block b, seat s) { return ticket_text({}, b.id, s.row, s.number); }, everyone);
    withhold_like([](block b, seat s) { return ticket_text({}, b.section, s.row, s.number); }, newcomers);
    withhold_in_renamed_rows();
    withhold_like([](block, seat s) { return ticket_text({}, {}, s.row, s.number); }, newcomers_for_moved_sections);
    withhold_like([](block, seat s) { return s.id; }, everyone);
    withhold_as_before();
  }

  /// From the next file on a renamed row is like any other: what was withheld for a seat of its number stays so while that one
  /// is kept.
  void withhold_as_before() {
    std::set<std::pair<block_number, std::string_view>> kept;
    for (const auto& o : owned_)
      if (o.is_kept)
        kept.emplace(o.block, was(o).number);
    for (auto& block : made_.blocks)
      for (seat_index i = 0; i < block.seats.size(); ++i)
        if (auto& seat = block.seats[i];
            !seat.retired && was_withheld(block.number, i) && kept.contains({block.number, seat.number}))
          seat.withheld = true;
  }

  /// Each row and each block is looked through once, however many of its seats are sold.
  void withhold_in_renamed_rows() {
    std::map<std::pair<block_number, std::string_view>, std::string_view> rows; // what a row is called by now
    std::map<block_number, std::set<std::pair<std::string_view, std::string_view>>> wanted; // rows and numbers
    for (const auto& o : owned_) {
      if (!o.is_kept)
        continue;
      auto [known, is_new] = rows.try_emplace({o.block, was(o).row});
      if (is_new)
        known->second = renamed(block_of(o).id, was(o).row);
      if (!known->second.empty())
        wanted[o.block].emplace(known->second, was(o).number);
    }
    for (const auto& [block, seats] : wanted)
      for (auto& s : made_.blocks[block.value - 1].seats)
        if (!s.retired && seats.contains({s.row, s.number}))
          s.withheld = true;
  }

  /// The row that is new and stands where this one stood in its block; empty: there is none.
  std::string_view renamed(std::string_view block, std::string_view row) const {
    auto before = rows_of(before_.definition, block);
    auto after = rows_of(made_.definition, block);
    auto at = std::find(before.begin(), before.end(), row);
    auto i = static_cast<std::size_t>(at - before.begin());
    bool is_gone = at != before.end() && std::find(after.begin(), after.end(), row) == after.end();
    bool is_new = is_gone && i < after.size() && std::find(before.begin(), before.end(), after[i]) == before.end();
    return is_new ? after[i] : std::string_view{};
  }

  static std::vector<std::string_view> rows_of(const event_definition& d, std::string_view id) {
    std::vector<std::string_view> rows;
    for (const auto& section : d.sections)
      for (const auto& block : section.blocks)
        if (block.id == id)
          for (const auto& row : block.rows)
            rows.push_back(row.id);
    return rows;
  }

  /// Who may be a twin: seats that were on sale beside the kept one, at the place where they are now, are other chairs.
  enum suspects { everyone, newcomers, newcomers_for_moved_sections };

  template <class Likeness>
  void withhold_like(Likeness key, suspects who) {
    std::unordered_map<std::string, std::vector<own*>> wanted; // looked up only
    for (auto& o : owned_)
      if (o.is_kept &&
          (who != newcomers_for_moved_sections || (!o.has_twin && !is_listed_section(block_of(o).section))))
        wanted[key(block_of(o), was(o))].push_back(&o);
    if (wanted.empty())
      return;
    for (auto& block : made_.blocks)
      for (seat_index i = 0; i < block.seats.size(); ++i) {
        auto& seat = block.seats[i];
        if (seat.retired || (who != everyone && was_there(block.number, i)))
          continue;
        auto found = wanted.find(key(block, seat));
        if (found == wanted.end())
          continue;
        seat.withheld = true;
        for (auto* o : found->second)
          o->has_twin = true;
      }
  }

  bool is_listed_section(std::string_view id) const {
    const auto& all = made_.definition.sections;
    return std::any_of(all.begin(), all.end(), [&](const auto& section) { return section.id == id; });
  }

  const placed_seat* before(block_number block, seat_index i) const {
    bool is_known = block.value <= before_.blocks.size() && i < before_.blocks[block.value - 1].seats.size();
    return is_known ? &before_.blocks[block.value - 1].seats[i] : nullptr;
  }

  bool was_withheld(block_number block, seat_index i) const {
    const auto* was = before(block, i);
    return was != nullptr && was->withheld;
  }

  bool was_there(block_number block, seat_index i) const {
    const auto* was = before(block, i);
    const auto& is = made_.blocks[block.value - 1].seats[i];
    return was != nullptr && !was->retired && !was->withheld && was->row == is.row && was->number == is.number;
  }

  const placed_event& before_;
  placed_event& made_;
  std::map<std::string_view, block_names> were_, are_;
  std::vector<own> owned_;
  // Looked up only:
  std::unordered_map<std::string, std::unordered_map<std::string, std::uint32_t>> in_sections_; // seats by ticket
  std::unordered_map<std::string_view, std::string_view> blocks_; // where the new definition has a seat
};

} // namespace

std::map<std::string_view, block_names> names_in(const event_definition& d) {
  std::map<std::string_view, block_names> names;
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks)
      names.emplace(block.id, block_names{label_of(section), label_of(block)});
  return names;
}

std::optional<error> keep_owned_seats(const placed_event& before, placed_event& made, const taken_stock& taken,
                                      bool force) {
  return keeper{before, made, taken}.run(force);
}

// ---- what is told of it ------------------------------------------------------------------------------------------------

bool has_conflicts(const placed_event& placed) {
  return std::any_of(placed.blocks.begin(), placed.blocks.end(), [](const auto& block) {
    return block.kept > 0 || std::any_of(block.seats.begin(), block.seats.end(),
                                         [](const auto& seat) { return seat.kept || seat.withheld; });
  });
}

std::string describe_conflicts(const placed_event& placed) {
  std::vector<std::string> kept;
  std::vector<std::string> withheld;
  std::vector<std::string> alone;
  std::unordered_set<std::string_view> like; // ids and numbers; looked up only
  for (const auto& block : placed.blocks)
    for (const auto& seat : block.seats)
      if (seat.withheld) {
        withheld.push_back(seat.id + " in " + block.id);
        like.insert({seat.id, seat.number});
      }
  for (const auto& block : placed.blocks)
    for (const auto& seat : block.seats)
      if (seat.kept) {
        kept.push_back(seat.id);
        if (!like.contains(seat.number) && !like.contains(seat.id))
          alone.push_back(seat.id + " (" + block.id + ", " + row_and_number(seat) + ")");
      }
  std::vector<std::string> said;
  auto count = [](const auto& names) { return std::to_string(names.size()); };
  if (!kept.empty())
    said.push_back(
        count(kept) +
        (kept.size() == 1 ? " seat stays with its owner as it was: " : " seats stay with their owners as they were: ") +
        some_of(kept));
  if (!withheld.empty())
    said.push_back(count(withheld) +
                   " not on sale while that lasts, as it may be the same chair: " + some_of(withheld));
  if (!alone.empty())
    said.push_back("no other seat of the file was recognised as " + some_of(alone) +
                   ": see that nobody else gets its chair");
  for (const auto& block : placed.blocks)
    if (block.kept > 0)
      said.push_back(std::to_string(block.kept) + " places of '" + block.id +
                     "' stay with their owners beyond what the file has");
  id_index blocks{placed.blocks};
  for (const auto& area : placed.definition.areas)
    if (const auto* block = blocks.find(area.id); block != nullptr && block->capacity < area.capacity)
      said.push_back("'" + area.id + "' sells " + std::to_string(area.capacity - block->capacity) +
                     " places fewer, as it may be the same room");
  std::string text;
  for (const auto& sentence : said)
    text += (text.empty() ? "" : "; ") + sentence;
  return text;
}

} // namespace sluice::domain
