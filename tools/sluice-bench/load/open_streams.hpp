// Very many people who watch their place by server-sent events: sockets that only listen.
#pragma once

#include "sluice-bench/load/engine.hpp"
#include "sluice-bench/load/token_loads.hpp"

#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include <netinet/in.h>

namespace sluice::bench {

/// All on the calling thread.
class open_streams {
public:
  /// Opens a stream for each ticket, and waits until every one has told its place.
  open_streams(const target& to, const std::string& event, const std::vector<token_holder>& people);
  ~open_streams();
  open_streams(const open_streams&) = delete;
  open_streams& operator=(const open_streams&) = delete;

  std::size_t size() const { return streams_.size(); }

  /// From now on nobody has heard anything.
  void forget();
  /// How many more have heard `word`, at the latest after `patience`.
  std::size_t hear(std::string_view word, nanoseconds patience);

private:
  struct stream {
    int fd = -1;
    std::string tail; // of what came, as a word may arrive in two pieces
    bool has_heard = false;
  };

  void open(const target& to, const std::string& request);

  int epoll_ = -1;
  std::vector<stream> streams_;
};

} // namespace sluice::bench
