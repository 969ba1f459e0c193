// A shelf in memory whose last calls can be undone, as a crash does.
#pragma once

#include "base/storage/shelf.hpp"

#include <map>

namespace sluice::test {

class memory_shelf final : public storage::shelf {
public:
  void put(const items& all) override {
    auto& before = undo_.emplace_back();
    for (const auto& [key, value] : all) {
      before.emplace(key, get(key));
      values_[key] = value;
    }
  }

  void apply(const changes& all) override {
    auto& before = undo_.emplace_back();
    for (const auto& [key, value] : all) {
      before.emplace(key, get(key));
      if (value)
        values_[key] = *value;
      else
        values_.erase(key);
    }
  }

  void scan(const std::string& prefix, std::string_view from, const visitor& visit) const override {
    auto at = values_.lower_bound(prefix + std::string{from});
    while (at != values_.end() && at->first.starts_with(prefix) && visit(at->first.substr(prefix.size()), at->second))
      ++at;
  }

  void erase(const std::string& prefix) override {
    auto& before = undo_.emplace_back();
    for (auto at = values_.lower_bound(prefix); at != values_.end() && at->first.starts_with(prefix);
         at = values_.erase(at))
      before.emplace(at->first, at->second);
  }

  std::optional<std::string> get(const std::string& key) const override {
    auto known = values_.find(key);
    return known == values_.end() ? std::nullopt : std::optional{known->second};
  }

  void lose_last(std::size_t calls) {
    for (; calls > 0 && !undo_.empty(); --calls, undo_.pop_back())
      for (const auto& [key, value] : undo_.back())
        if (value)
          values_[key] = *value;
        else
          values_.erase(key);
  }

private:
  std::map<std::string, std::string> values_;
  std::vector<std::map<std::string, std::optional<std::string>>> undo_;
};

} // namespace sluice::test
