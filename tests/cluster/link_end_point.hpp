// A node's links on a loopback port, for tests that need real connections.
#pragma once

#include "base/logging/logging.hpp"
#include "cluster/link/links.hpp"
#include "sluice/peer.pb.h"

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <deque>
#include <optional>

namespace sluice::link::test {

/// One node's end, remembering what it heard.
class end_point final : public listener {
public:
  end_point(std::uint32_t number, settings s = {}) : number_{number} {
    // Creates the logger before any thread does, as a node has: ThreadSanitizer cannot see how spdlog synchronises that.
    logging::debug("test.end_point number={}", number);
    s.listen = "127.0.0.1:0";
    lines.emplace(s, *this);
    set_self("the-cluster", 1);
    lines->start();
  }

  ~end_point() override { lines->stop(); }

  void set_self(const std::string& cluster, std::uint32_t epoch, std::uint64_t incarnation = 1) {
    lines->set_self(who(cluster, epoch, incarnation));
  }

  self who(const std::string& cluster, std::uint32_t epoch, std::uint64_t incarnation) const {
    return {{number_}, name(), disk, incarnation, cluster, epoch};
  }

  std::string name() const { return "n" + std::to_string(number_); }

  peer as_peer() const { return {{number_}, name(), "127.0.0.1:" + std::to_string(lines->port()), disk}; }

  void received(node_id from, std::uint64_t, const std::string& envelope) override {
    proto::Envelope e;
    std::lock_guard guard{lock};
    if (!e.ParseFromString(envelope))
      return;
    for (const auto& i : e.items())
      if (i.has_node_answer())
        heard.emplace_back(from, i.node_answer().text());
    wake.notify_all();
  }

  void opened(node_id) override { count(opens); }

  void renewed(node_id) override { count(renewals); }

  void lost(node_id) override { count(losses); }

  void asked_to_join(const join_request& request, on_joined done) override {
    bool is_polite = request.command == "please" && request.token != "stolen";
    done(is_polite ? "welcome" : "", is_polite ? "" : "say please");
  }

  void turned_away(unwelcome why) override {
    std::lock_guard guard{lock};
    turned_away_for = why;
    wake.notify_all();
  }

  void addresses_received(node_id from, const std::string& bytes) override {
    std::lock_guard guard{lock};
    addresses.emplace(from, bytes);
    wake.notify_all();
  }

  template <class Condition>
  bool until(Condition so, std::chrono::milliseconds patience = std::chrono::seconds{5}) {
    std::unique_lock guard{lock};
    return wake.wait_for(guard, patience, so);
  }

  std::uint64_t disk = 7;
  std::mutex lock;
  std::condition_variable wake;
  std::deque<std::pair<node_id, std::string>> heard;
  std::set<std::pair<node_id, std::string>> addresses;
  std::atomic<int> opens = 0;
  std::atomic<int> losses = 0;
  std::atomic<int> renewals = 0;
  unwelcome turned_away_for = unwelcome::no;
  std::optional<links> lines;

private:
  void count(std::atomic<int>& what) {
    std::lock_guard guard{lock};
    ++what;
    wake.notify_all();
  }

  std::uint32_t number_;
};

inline void introduce(end_point& a, end_point& b) {
  a.lines->set_peers({b.as_peer()});
  b.lines->set_peers({a.as_peer()});
}

} // namespace sluice::link::test
