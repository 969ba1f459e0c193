// A row for each queue entry, which keeps it when a draw changes its number.
#pragma once

#include "base/core/ids.hpp"

#include <cstddef>
#include <deque>
#include <utility>
#include <vector>

namespace sluice::audit {

template <class Row>
class entry_table {
public:
  /// An entry whose records have expired has a default row.
  Row& operator[](ticket_number t) {
    for (auto draw = draws_.rbegin(); draw != draws_.rend(); ++draw) {
      if (t.value <= draw->last_before)
        continue;
      if (auto place = t.value - draw->last_before - 1; place < draw->formers.size())
        t = draw->formers[place];
      else
        return row(draw->rows_before + place - draw->formers.size());
    }
    return row(t.value - 1);
  }

  /// These entries get the next numbers. Returns the first of those.
  ticket_number renumber(std::vector<ticket_number> formers) {
    auto last = rows_.size();
    for (const auto& draw : draws_)
      last += draw.formers.size();
    draws_.push_back({last, rows_.size(), std::move(formers)});
    return {static_cast<std::uint32_t>(last + 1)};
  }

private:
  struct renumbering {
    std::size_t last_before = 0; // queue number
    std::size_t rows_before = 0;
    std::vector<ticket_number> formers;
  };

  Row& row(std::size_t index) {
    if (index >= rows_.size())
      rows_.resize(index + 1);
    return rows_[index];
  }

  std::deque<Row> rows_; // in the order of joining
  std::vector<renumbering> draws_;
};

} // namespace sluice::audit
