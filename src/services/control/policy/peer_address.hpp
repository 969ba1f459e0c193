// Which peer addresses a node may advertise, as far as their text tells. A wrong host shows only when it is dialled.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::control {

/// Why other nodes cannot dial `address`; empty: they may be able to.
std::string why_undialable(std::string_view address);

struct address_situation {
  std::string address{};                 // --peer-address, or else the bound --peer-listen
  bool is_explicit = false;              // it comes from --peer-address
  bool is_new = false;                   // the data folder belongs to no node yet
  bool joins = false;                    // --join is set
  bool has_peers = false;                // the data folder lists other nodes
  std::optional<std::string> previous{}; // the address at the last start, if it was stored
};

struct address_decision {
  enum class action : std::uint8_t { accept, warn, refuse };
  action what = action::accept;
  std::string message{}; // cause and fix
};

/// An undialable address stops a node that would bring it into a cluster. A node that has run with it before, or that
/// runs alone, only gets a warning.
address_decision decide_address(const address_situation& situation);

/// Why the member of this name and address must refuse a node that joins at `joining_address`; empty: no reason.
std::string why_not_admit(std::string_view joining_address, const std::string& member_name,
                          std::string_view member_address);

} // namespace sluice::control
