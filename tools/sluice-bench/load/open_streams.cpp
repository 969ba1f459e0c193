#include "sluice-bench/load/open_streams.hpp"

#include <stdexcept>

namespace sluice::bench {

open_streams::open_streams(const target& to, const std::string& event, const std::vector<token_holder>& people)
    : sockets_{people.size(), false, *this}, has_heard_(people.size()) {
  for (lane_number opened = 0; const auto& p : people) {
    sockets_.open(opened, to.at);
    sockets_.send(opened++,
                  "GET /api/v1/events/" + event + "/queue/stream?token=" + p.token + " HTTP/1.1\r\nHost: " + to.host +
                      "\r\n\r\n",
                  true);
    bool ends_batch = opened % crowd_sockets::connect_batch == 0 || opened == people.size();
    if (ends_batch && await_hearers(opened, std::chrono::seconds{30}) < opened)
      throw std::runtime_error{"one of the first " + std::to_string(opened) + " streams sent no position"};
  }
}

std::size_t open_streams::hear(std::string word, nanoseconds timeout) {
  word_ = std::move(word);
  has_heard_.assign(size(), false);
  hearers_ = 0;
  return await_hearers(size(), timeout);
}

std::size_t open_streams::await_hearers(std::size_t count, nanoseconds timeout) {
  for (auto deadline = clock::now() + timeout; hearers_ < count && clock::now() < deadline;)
    sockets_.serve(std::chrono::milliseconds{100});
  return hearers_;
}

void open_streams::answered(lane_number lane, const answer& refusal) {
  throw std::runtime_error{"stream " + std::to_string(lane + 1) + " was refused: " + std::string{refusal.body}};
}

void open_streams::heard(lane_number lane, std::string_view event, std::string_view data) {
  if (has_heard_[lane] || (event != word_ && data.find(word_) == std::string_view::npos))
    return;
  has_heard_[lane] = true;
  ++hearers_;
}

} // namespace sluice::bench
