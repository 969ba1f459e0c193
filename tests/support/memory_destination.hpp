// A backup's destination in memory.
#pragma once

#include "services/backup/engine/destination.hpp"

#include <map>
#include <set>

namespace sluice::test {

class memory_destination : public backup::destination {
public:
  void put(const std::string& name, const std::string& bytes) override { files[name] = bytes; }

  std::optional<std::string> get(const std::string& name) override {
    auto found = files.find(name);
    return found == files.end() ? std::nullopt : std::optional{found->second};
  }

  std::vector<std::string> list(const std::string& folder) override {
    std::set<std::string> names;
    for (auto at = files.lower_bound(folder); at != files.end() && at->first.starts_with(folder); ++at) {
      auto slash = at->first.find('/', folder.size());
      names.insert(at->first.substr(folder.size(), slash == std::string::npos ? slash : slash + 1 - folder.size()));
    }
    return {names.rbegin(), names.rend()};
  }

  void remove(const std::string& name) override { files.erase(name); }

  std::map<std::string, std::string> files;
};

} // namespace sluice::test
