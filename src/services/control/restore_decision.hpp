// Decides whether a start restores a backup. A restore founds a new cluster that sells the same seats as the old one, so it
// must be asked for on the command line; a setting that was left behind must never cause one.
#pragma once

#include <cstdint>
#include <string>

namespace sluice::control {

struct restore_inputs {
  bool on_command_line = false; // --restore
  bool in_file = false;         // `restore` in the configuration file
  bool exits_after = false;     // --exit-after-restore
  bool joins = false;           // `join` is set, in either place
  bool has_data = false;        // the data folder already belongs to a node
};

struct restore_decision {
  enum class action : std::uint8_t { none, restore, ignore, refuse };

  action what = action::none;
  std::string message = {}; // of `ignore` and `refuse`: the cause and the fix
};

restore_decision decide_restore(const restore_inputs& in);

} // namespace sluice::control
