// Descriptions and pictures. The catalogue stores each once, and events refer to it by its digest.
#pragma once

#include "base/core/time/time.hpp"
#include "domain/model/feature_level.hpp"

#include <map>
#include <memory>
#include <set>
#include <string>
#include <utility>
#include <variant>
#include <vector>

namespace sluice::domain {

/// Command to the catalogue, before an event is defined with this asset.
struct keep_asset {
  std::string digest;
  std::string content = {}; // empty: the sender expects it to be there, and gets `not_found` otherwise

  static constexpr std::uint32_t wire_number = 259;

  static void fields(auto& m, auto& f) { f(1, m.digest)(2, m.content); }

  static std::uint32_t level() { return assets_level; }
};

/// Query to the catalogue.
struct ask_asset {
  std::string digest;

  static constexpr std::uint32_t wire_number = 260;

  static void fields(auto& m, auto& f) { f(1, m.digest); }
};

using catalogue_query = std::variant<ask_asset>;

struct asset_entry {
  std::string digest;
  std::uint32_t piece = 0;              // of the checkpoint, from 1
  wall_time kept_until{};               // even if no event uses it
  std::vector<std::string> events = {}; // those that use it

  static void fields(auto& m, auto& f) { f(1, m.digest)(2, m.piece)(3, m.kept_until)(4, m.events); }

  friend bool operator==(const asset_entry&, const asset_entry&) = default;
};

/// Each content is a checkpoint piece of its own, so other changes of the catalogue do not write it again.
class asset_store {
public:
  using contents_by_piece = std::map<std::uint32_t, std::shared_ptr<const std::string>>;

  static constexpr std::size_t bytes_max = std::size_t{256} << 20;
  static constexpr std::size_t count_max = 30'000;
  /// An event is in another log, and reports its assets after they were stored.
  static constexpr std::chrono::hours grace_period{24};

  /// False: the store is full, or lacks an asset that came without its content.
  bool keep(const keep_asset& c, wall_time now);

  /// From now on, the event uses only these.
  void set_uses(const std::string& event, const std::vector<std::string>& digests, wall_time now);

  /// Null if there is none.
  const std::string* find(const std::string& digest) const;

  const contents_by_piece& contents() const { return contents_; }

  void load(std::uint32_t piece, std::string content) {
    contents_[piece] = std::make_shared<const std::string>(std::move(content));
  }

  /// The pieces that were added or removed since the last call.
  std::set<std::uint32_t> take_changed() { return std::exchange(changed_, {}); }

  static void fields(auto& m, auto& f) { f.values(1, m.entries_, &asset_entry::digest); }

  friend bool operator==(const asset_store& a, const asset_store& b) { return a.entries_ == b.entries_; }

private:
  void remove_unused(wall_time now);

  std::map<std::string, asset_entry> entries_;
  contents_by_piece contents_;
  std::set<std::uint32_t> changed_;
};

} // namespace sluice::domain
