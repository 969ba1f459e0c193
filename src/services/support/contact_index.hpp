// The projection that finds a customer by a part of their name or address.
#pragma once

#include "services/support/customer_index.hpp"

#include <string>
#include <string_view>
#include <vector>

namespace sluice::support {

/// Has no state. It keeps the texts in pages that a search reads in full: a million take some tens of megabytes, and a
/// booking costs one write, where an index of trigrams would need thirty.
class contact_index final : public indexing::projection {
public:
  description describe() const override { return {'N', 1}; }

  bool wants(std::uint32_t wire_number) const override { return wire_number == domain::contact_noted::wire_number; }

  void apply(partition_id partition, std::span<const indexing::feed_item> items, indexing::batch& out) override;
  void rewritten(partition_id partition, std::span<const indexing::feed_item> before,
                 std::span<const indexing::feed_item> after, indexing::batch& out) override;
};

/// The words of a search. A contact matches if it has all of them, in any order and letter case, and with any accents.
class contact_query {
public:
  explicit contact_query(std::string_view text);

  bool matches(const domain::contact_noted& contact) const;
  /// Visits the records that may match, roughly the newest first, until `visit` returns false. `event` 0: all.
  void find(const indexing::section& index, event_number event, const pointer_visitor& visit) const;

private:
  bool is_in(std::string_view folded) const;

  std::vector<std::string> words_; // the longest first
};

} // namespace sluice::support
