#include "services/control/restore_decision.hpp"

namespace sluice::control {

restore_decision decide_restore(const restore_inputs& in) {
  using action = restore_decision::action;
  if (in.on_command_line && in.exits_after) {
    if (in.has_data)
      return {action::refuse, "cannot restore: the data folder already belongs to a node; restore into an empty one"};
    return {action::restore};
  }
  if (in.on_command_line) {
    if (in.has_data)
      return {action::ignore, "the data folder already belongs to a node. Remove --restore from the command line: on "
                              "an empty disk it would start a second cluster from the old backup"};
    if (in.joins)
      return {action::refuse,
              "--restore starts a new cluster, but `join` names an existing one. To join it, remove --restore. If all "
              "of its nodes are lost, add --exit-after-restore for one run, then start the node without both options"};
    return {action::restore};
  }
  if (!in.in_file)
    return {};
  if (in.has_data || in.joins)
    return {action::ignore, "`restore` in the configuration file has no effect; remove the line"};
  return {action::refuse,
          "the data folder is empty and the configuration file sets `restore`, which may be left over from an earlier "
          "restore. Remove the line. If the cluster still runs, set `join` and a token from `sluicectl cluster "
          "replace`. If all of its nodes are lost, run this once as the node's user, then start the node: sluiced "
          "--config FILE --restore BACKUP --exit-after-restore"};
}

} // namespace sluice::control
