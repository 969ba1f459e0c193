// People who reach the nodes without a proxy. Like a browser, each has an address, a private cache and up to two connections: a stream
// takes over the one that served the last request.
#include "sluice-bench/scenarios/onsale_connections.hpp"
#include "sluice-bench/scenarios/onsale_requests.hpp"

#include <map>

namespace sluice::bench::onsale {

namespace {

class direct_network final : public network, crowd_listener {
public:
  direct_network(const crowd_plan& plan, const ledger& book, crowd_share share, network_listener& listener)
      : plan_{plan}, listener_{listener},
        browsers_(share.size()), connections_{plan, book.run(), 2 * share.size(), *this} {
    for (person_index who = 0; who < browsers_.size(); ++who)
      browsers_[who].call_lane = 2 * who;
  }

  const answer* call(const person& p, time_point now) override {
    auto& b = browsers_[p.index];
    b.was_idle = connections_.is_open(b.call_lane) && now - b.last_call >= idle_timeout;
    b.last_call = now;
    b.step = p.step;
    if (!connections_.is_open(b.call_lane))
      connections_.connect(b.call_lane, connections_.node_for(p), 0x7F01'0000 + p.number);
    auto tag = b.etags.find(p.step);
    auto fields = tag == b.etags.end() ? "" : "If-None-Match: " + tag->second + "\r\n";
    connections_.send(b.call_lane, request_of(plan_, p, fields), is_stream(p.step));
    return nullptr;
  }

  void abort_call(person_index who) override { connections_.disconnect(browsers_[who].call_lane); }

  void close_stream(person_index who) override { connections_.disconnect(browsers_[who].call_lane ^ 1U); }

  void prioritise(person_index who) override {
    connections_.prioritise(2 * who);
    connections_.prioritise(2 * who + 1);
  }

  bool serve() override { return connections_.serve(); }

private:
  static constexpr std::chrono::seconds idle_timeout{70}; // a little less than a node's

  struct browser {
    lane_number call_lane = 0;
    std::optional<measure> step; // of the call under way
    bool was_idle = false;       // the call uses a connection that its node may be closing for idleness
    time_point last_call;
    std::map<measure, std::string> etags; // of what a page reads repeatedly, and may find unchanged
  };

  void answered(lane_number lane, const answer& a) override {
    connections_.recount(lane);
    auto& b = browsers_[lane / 2];
    auto step = std::exchange(b.step, std::nullopt);
    if (step == measure::event || step == measure::availability)
      if (auto tag = header_field(a, "ETag"); !tag.empty())
        b.etags[*step] = tag;
    listener_.answered(lane / 2, a);
  }

  void heard(lane_number lane, std::string_view event, std::string_view data) override {
    auto& b = browsers_[lane / 2];
    bool is_first = lane == b.call_lane;
    if (is_first) {
      close_stream(lane / 2);
      b.call_lane ^= 1U;
      b.step.reset();
    }
    listener_.heard(lane / 2, event, data, is_first);
  }

  void lost(lane_number lane) override {
    connections_.recount(lane);
    auto& b = browsers_[lane / 2];
    auto cause = connections_.cause_of_loss(lane);
    if (lane != b.call_lane)
      listener_.stream_lost(lane / 2, cause);
    else if (std::exchange(b.step, std::nullopt))
      listener_.call_lost(lane / 2, b.was_idle && cause == loss::unexplained ? loss::idle_connection : cause);
  }

  const crowd_plan& plan_;
  network_listener& listener_;
  std::vector<browser> browsers_;
  node_connections connections_;
};

} // namespace

std::unique_ptr<network> make_direct_network(const crowd_plan& plan, const ledger& book, crowd_share share,
                                             network_listener& listener) {
  return std::make_unique<direct_network>(plan, book, share, listener);
}

} // namespace sluice::bench::onsale
