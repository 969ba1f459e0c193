// Nodes that compare their clocks over a network with delays, in virtual time.
#pragma once

#include "services/control/policy/clock_agreement.hpp"

#include <chrono>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <random>
#include <utility>
#include <vector>

namespace clock_model {

using namespace std::chrono_literals;
using sluice::host_time;
using sluice::node_id;
using sluice::control::clock_agreement;
using sluice::control::clock_reading;
using sluice::control::clock_report;
using sluice::control::clock_status;
using sluice::control::precise_wall_time;
using std::chrono::microseconds;
using std::chrono::milliseconds;

struct machine {
  microseconds wrong_by{};     // of the wall clock
  microseconds steady_shift{}; // of the steady clock
  std::int64_t drift_ppm = 0;  // of both
  bool is_bridge = false;
  bool is_frozen = false; // its process is stopped; messages wait
  bool is_cut_off = false;
  std::optional<clock_agreement> process;
  std::uint32_t starts = 0;
  microseconds next_step{};
};

class cluster {
public:
  static constexpr milliseconds tick{50};

  /// Nodes 1 to `size`; none runs yet.
  explicit cluster(std::uint32_t size, std::uint64_t seed = 1) : random_{seed} {
    for (std::uint32_t n = 1; n <= size; ++n)
      machines_[n].steady_shift = std::chrono::hours{n * 7};
  }

  machine& operator[](std::uint32_t n) { return machines_.at(n); }

  void start(std::uint32_t n) {
    auto& m = machines_.at(n);
    ++m.starts;
    m.process.emplace(read(n), !m.is_bridge, members_beside(n));
    m.next_step = now_;
  }

  /// Starts all nodes and lets them compare.
  void start_all() {
    for (const auto& [n, m] : machines_)
      start(n);
    run(1s);
  }

  void stop(std::uint32_t n) { machines_.at(n).process.reset(); }

  const clock_status& status(std::uint32_t n) const { return machines_.at(n).process->status(); }

  /// How far the time that the node uses is ahead of the true time.
  milliseconds time_error(std::uint32_t n) const {
    auto used = read(n).steady.time_since_epoch() + machines_.at(n).process->offset();
    return std::chrono::round<milliseconds>(used - (epoch + now_));
  }

  /// Calls `check` after every tick.
  void run(milliseconds duration, const std::function<void()>& check = {}) {
    for (auto end = now_ + duration; now_ < end;) {
      advance_to(now_ + tick);
      for (auto& [n, m] : machines_) {
        microseconds drift = microseconds{tick} * m.drift_ppm / 1'000'000;
        m.wrong_by += drift;
        m.steady_shift += drift;
        if (m.process && !m.is_frozen && m.next_step <= now_)
          step(n);
      }
      if (check)
        check();
    }
  }

  microseconds delay_max{2ms}; // of one message

private:
  static constexpr microseconds epoch = std::chrono::hours{500'000};

  clock_reading read(std::uint32_t n) const {
    const auto& m = machines_.at(n);
    return {host_time{now_ + m.steady_shift}, precise_wall_time{epoch + now_ + m.wrong_by}};
  }

  std::vector<node_id> members_beside(std::uint32_t self) const {
    std::vector<node_id> members;
    for (const auto& [n, m] : machines_)
      if (n != self && !m.is_bridge)
        members.push_back({n});
    return members;
  }

  void advance_to(microseconds end) {
    while (!messages_.empty() && messages_.begin()->first <= end) {
      auto due = messages_.extract(messages_.begin());
      now_ = due.key();
      const auto& to = machines_.at(due.mapped().to);
      if (to.is_frozen)
        messages_.emplace(now_ + tick, std::move(due.mapped()));
      else if (to.process && !to.is_cut_off)
        due.mapped().deliver();
    }
    now_ = end;
  }

  void send(std::uint32_t from, std::uint32_t to, std::function<void()> deliver) {
    microseconds delay{static_cast<std::int64_t>(random_() % static_cast<std::uint64_t>(delay_max.count()))};
    if (!machines_.at(from).is_cut_off)
      messages_.emplace(now_ + delay, message{to, std::move(deliver)});
  }

  void step(std::uint32_t n) {
    auto& m = machines_.at(n);
    m.next_step = now_ + clock_agreement::interval;
    m.process->step(read(n));
    for (auto peer : members_beside(n))
      send(n, peer.value,
           [this, n, peer, asked = read(n).steady, starts = m.starts] { answer(peer, n, asked, starts); });
  }

  void answer(node_id peer, std::uint32_t n, host_time asked, std::uint32_t starts) {
    auto report = machines_.at(peer.value).process->report(read(peer.value));
    send(peer.value, n, [this, n, peer, asked, starts, report] {
      if (auto& m = machines_.at(n); m.starts == starts)
        m.process->on_answer(read(n), peer, asked, report);
    });
  }

  struct message {
    std::uint32_t to = 0;
    std::function<void()> deliver;
  };

  std::mt19937_64 random_;
  microseconds now_{};
  std::map<std::uint32_t, machine> machines_;
  std::multimap<microseconds, message> messages_;
};

} // namespace clock_model
