// Which of sluiced's options a cluster shares, and how they are written in a file.
#pragma once

#include "platform/configuration/config_lines.hpp"

#include <map>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::configuration {

/// By name, such as "public-url" or "payment.shop.secret-file". The value of an option that names a file is the file's content.
using values = std::map<std::string, std::string>;

/// The options of the sections [payment.NAME] or [login.NAME].
std::vector<std::string> section_options(std::string_view kind);

struct option_name {
  std::string kind; // these two are empty outside sections
  std::string section;
  std::string option;
};

option_name split_name(const std::string& name);

/// A name that is shared is also a safe file name.
bool is_shared(const std::string& name);
/// It is shared, but a node may have good reasons for a value of its own.
bool may_differ(const std::string& name);
bool names_file(const std::string& name);

/// Gives each file without content the one in `present`. Returns why a cluster cannot share these values; empty: it can.
std::string complete(values& wanted, const values& present);

/// The full name of each line's option. A section's header has "payment.shop.", and other lines have none.
std::vector<std::string> names_of(const std::vector<config_line>& lines);

/// The text of a configuration file.
std::string file_for(const values& all);

} // namespace sluice::configuration
