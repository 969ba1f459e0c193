// What a slice of streams needs from the serving boards. All I/O threads share an event's locks, so a thread takes each
// once for the slice, and encodes and writes outside them.
#pragma once

#include "platform/auth/tokens.hpp"
#include "platform/rpc/requester.hpp"
#include "platform/views/read_models.hpp"

#include <map>
#include <vector>

namespace sluice::http {

class board_reader {
public:
  virtual ~board_reader() = default;
  /// Runs under the event's lock; keep it short.
  virtual void read_board(const views::serving_board& board, steady_time now, wall_time wall) = 0;
  virtual void on_event_removed() = 0;
};

/// Keeps pointers to its arguments until `run`.
class board_batch {
public:
  void read(views::event_view& event, board_reader& reader) { events_[&event].readers.push_back(&reader); }

  /// A visitor who was away is back by that.
  void note_presence(views::event_view& event, const auth::claims& who) { events_[&event].present.push_back(&who); }

  void run(rpc::requester& partitions) const;

private:
  struct requests {
    std::vector<board_reader*> readers;
    std::vector<const auth::claims*> present;
  };

  std::map<views::event_view*, requests> events_;
};

} // namespace sluice::http
