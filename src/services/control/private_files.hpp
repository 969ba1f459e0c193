// Lets only the user that a node runs as read its files: they contain keys, customers' names and purchases.
#pragma once

#include <cstddef>
#include <filesystem>
#include <string>

namespace sluice::control {

/// Makes new files of this process inaccessible to other users. Call it before any file is created.
void make_files_private();

/// Removes the access that an earlier version or a copy left to other users: to the data folder, its files and the
/// backups. A data folder that has files but no store may not be the node's alone, so it keeps its mode. Returns how
/// many paths were closed; those that belong to another user cannot be, and are logged.
std::size_t close_to_others(const std::filesystem::path& data, const std::filesystem::path& backups);

/// The first path in the data folder or its store that this process may not access, and why; empty: it may access all.
std::string not_for_us(const std::filesystem::path& data);

} // namespace sluice::control
