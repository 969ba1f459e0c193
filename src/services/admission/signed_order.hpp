// The Merkle tree over a queue's entries, which is read from the event's feed.
#pragma once

#include "base/core/hash/merkle_tree.hpp"
#include "platform/indexing/event_feed.hpp"

#include <functional>
#include <map>
#include <string>
#include <vector>

namespace sluice::admission {

/// What stays in memory between two readings: under two bytes for each entry of a crowd.
struct order_tree {
  /// A run that spans more log entries keeps its own, so that no proof has to search a long part of the feed.
  static constexpr log_index dense_span = 256;

  struct entry {
    ticket_number ticket;
    sha256_digest leaf;
  };

  struct run {
    ticket_number first;
    log_index index = 0;             // of that one
    std::vector<entry> entries = {}; // empty once it is full, if it is dense
  };

  merkle_tree marks;
  std::vector<run> runs; // of the tree
  std::string first_statement;
  log_index read = 0;
};

/// Brings the tree up to date, and reads the few runs that a question needs again. All functions throw std::runtime_error if the
/// feed cannot be read.
class signed_order {
public:
  using marker = std::function<std::string(const domain::user_joined&)>;

  signed_order(order_tree& tree, const indexing::event_feed& feed, marker mark_of);

  std::size_t size() const { return tree_.marks.size(); }

  /// Empty until there is one.
  const std::string& first_statement() const { return tree_.first_statement; }

  /// How many entries have this number or a lower one.
  std::size_t count_up_to(ticket_number ticket);

  sha256_digest root(std::size_t size) { return tree_.marks.root(size, leaves()); }

  std::vector<sha256_digest> path(std::size_t index, std::size_t size) {
    return tree_.marks.path(index, size, leaves());
  }

private:
  using entry = order_tree::entry;

  entry entry_of(const domain::user_joined& joined) const;
  const std::vector<entry>& run(std::size_t number);
  merkle_tree::leaf_source leaves();

  order_tree& tree_;
  const indexing::event_feed& feed_;
  marker mark_of_;
  std::map<std::size_t, std::vector<entry>> runs_;
};

} // namespace sluice::admission
