// Finds the version of an event that an import replaces, so that the import can keep its ids.
#pragma once

#include "domain/model/definition/event_definition.hpp"
#include "sluicectl/cli/admin_api.hpp"

#include <optional>
#include <string>

namespace sluice::ctl {

struct earlier_event {
  domain::event_definition definition;
  std::string source; // for messages: a path, or the node
  bool has_time_zone = true;
  bool has_start = true;
};

/// Reads an event file, which may still lack prices. Throws if it has other errors.
earlier_event read_earlier_event(const std::string& path);

/// `imported`, which has either seats or areas, with everything that it does not describe taken from `earlier`: its settings
/// and rules, and if the currency is the same its ticket types and its other stock.
domain::event_definition with_settings_of(const domain::event_definition& earlier, domain::event_definition imported);

/// The event with this id on the node, if there is a key for one; else in the file `output`, if that exists.
class earlier_event_finder {
public:
  earlier_event_finder(settings s, const std::string& output);

  std::optional<earlier_event> find(const std::string& id);

private:
  std::optional<earlier_event> ask_node(const std::string& id);

  settings settings_;
  bool asks_node_ = true;
  std::optional<earlier_event> in_output_;
};

} // namespace sluice::ctl
