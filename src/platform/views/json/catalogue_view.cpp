#include "platform/views/json/catalogue_view.hpp"

#include "base/json/document.hpp"

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace sluice::views {

namespace {

/// The `"name":value` texts of a JSON object without white space. Parsing it would take ten times as long.
std::vector<std::string_view> member_texts(std::string_view object) {
  std::vector<std::string_view> members;
  std::size_t begin = 1;
  int depth = 0;
  bool is_in_string = false;
  for (std::size_t at = 1; at < object.size(); ++at) {
    char c = object[at];
    if (is_in_string) {
      at += c == '\\' ? 1 : 0;
      is_in_string = c != '"';
    } else if (c == '"') {
      is_in_string = true;
    } else if (depth == 0 && (c == ',' || c == '}')) {
      members.push_back(object.substr(begin, at - begin));
      begin = at + 1;
    } else {
      depth += c == '{' || c == '[' ? 1 : c == '}' || c == ']' ? -1 : 0;
    }
  }
  return members;
}

using cell_writer = std::function<void(json::json_writer&, const json::document& row, const std::string& name,
                                       const json::document& value)>;

/// One array for each member that any row has, with null where a row lacks it.
void write_columns(json::json_writer& w, const std::vector<json::document>& rows, const cell_writer& write_cell) {
  std::set<std::string> names;
  for (const auto& row : rows)
    for (const auto& member : row.fields)
      names.insert(member.name);
  w.begin_object();
  for (const auto& name : names) {
    w.key(name).begin_array();
    for (const auto& row : rows)
      if (const auto* value = row.find(name))
        write_cell(w, row, name, *value);
      else
        w.null();
    w.end_array();
  }
  w.end_object();
}

/// Writes the cells of areas with references to what they share.
class area_packer {
public:
  explicit area_packer(const std::vector<json::document>& groups) : groups_{groups} {
    for (const auto& group : groups)
      group_indexes_.emplace(group.text_of("id"), group_indexes_.size());
  }

  void write_cell(json::json_writer& w, const json::document& area, const std::string& name,
                  const json::document& value) {
    if (name == "groups")
      write_group_steps(w, value);
    else if (name == "slots")
      write_slot_indexes(w, value);
    else if (auto shared = start_from_group(area, name); !shared.empty() && value.text.starts_with(shared))
      w.begin_array().string(value.text.substr(shared.size())).end_array();
    else
      w.raw(json::canonical_json(value));
  }

  void write_slots(json::json_writer& w) const {
    w.begin_array();
    for (const auto& slot : slots_)
      w.raw(slot);
    w.end_array();
  }

private:
  /// A section's id and name mostly begin with those of its course.
  std::string_view start_from_group(const json::document& area, const std::string& name) const {
    const auto* groups = name == "id" || name == "name" ? area.find("groups") : nullptr;
    return groups == nullptr ? std::string_view{}
                             : groups_[group_indexes_.at(groups->items.front().text)].text_of(name);
  }

  void write_group_steps(json::json_writer& w, const json::document& ids) {
    w.begin_array();
    for (const auto& id : ids.items) {
      auto index = static_cast<std::int64_t>(group_indexes_.at(id.text));
      w.integer(index - std::exchange(last_group_, index));
    }
    w.end_array();
  }

  void write_slot_indexes(json::json_writer& w, const json::document& slots) {
    w.begin_array();
    for (const auto& slot : slots.items) {
      auto [known, is_new] = slot_indexes_.emplace(json::canonical_json(slot), slots_.size());
      if (is_new)
        slots_.push_back(known->first);
      w.number(known->second);
    }
    w.end_array();
  }

  const std::vector<json::document>& groups_;
  std::map<std::string_view, std::size_t> group_indexes_;
  std::int64_t last_group_ = 0;
  std::map<std::string, std::size_t> slot_indexes_;
  std::vector<std::string_view> slots_; // the keys of `slot_indexes_`, by index
};

} // namespace

std::string packed_catalogue(std::string_view description) {
  auto event = json::parse_json(description, {.values_max = description.size(), .keys_max = description.size()});
  if (!event || event->find("areas") == nullptr)
    return {};
  const std::vector<json::document> none;
  const auto& groups = event->find("groups") != nullptr ? event->find("groups")->items : none;
  std::string text;
  json::json_writer w{text};
  write_columns(w.begin_object().key("groups"), groups,
                [](auto& to, const auto&, const auto&, const auto& value) { to.raw(json::canonical_json(value)); });
  area_packer packer{groups};
  write_columns(w.key("areas"), event->find("areas")->items, std::bind_front(&area_packer::write_cell, &packer));
  packer.write_slots(w.key("slots"));
  w.end_object();
  return text;
}

std::string with_linked_catalogue(std::string_view description, std::string_view tag) {
  std::string text;
  json::json_writer w{text};
  w.begin_object();
  for (auto member : member_texts(description))
    if (!member.starts_with(R"("areas":)") && !member.starts_with(R"("groups":)"))
      w.raw(member);
  w.key("areas").raw("[]").field("catalogue", tag).end_object();
  return text;
}

} // namespace sluice::views
