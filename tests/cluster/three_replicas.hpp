// Three replicas of one partition on a table, that hear each other.
#pragma once

#include "cluster/partition_fixture.hpp"

#include <array>

namespace sluice::partition::test {

class three_replicas {
public:
  explicit three_replicas(config settings = {}) {
    for (auto& r : all_) {
      auto number = static_cast<std::uint32_t>(&r - all_.data() + 1);
      settings.consensus.self = {number};
      settings.consensus.seed = 7 + number;
      r = std::make_unique<replica>(settings, disk{}, true, std::set<node_id>{{1}, {2}, {3}});
      r->pass_on_all_replicas = [this](milliseconds time) { pass(time); };
    }
    pass(2s);
  }

  replica& at(node_id n) { return *all_.at(n.value - 1); }

  /// The one that leads, by its own word and by that of most.
  replica& leader() {
    std::map<node_id, int> votes;
    for (auto& r : all_)
      ++votes[r->core().status().consensus.leader];
    for (auto [node, count] : votes)
      if (node && count > 1) {
        REQUIRE(at(node).core().leading());
        return at(node);
      }
    FAIL("nobody leads");
    return *all_[0];
  }

  std::vector<replica*> followers() {
    std::vector<replica*> found;
    for (auto& r : all_)
      if (r.get() != &leader())
        found.push_back(r.get());
    return found;
  }

  void pass(milliseconds time) {
    for (; time > 0ms; time -= 1ms) {
      for (auto& r : all_)
        if (!r->ended)
          r->pass(1ms);
      for (auto& r : all_)
        carry(*r);
    }
  }

  const replica* cut_off = nullptr; // hears nobody, and nobody hears it
  bool compare = true;              // state hashes reach the others

private:
  void carry(replica& from) {
    auto hear = [&](replica& to, input what) {
      if (&from == cut_off || &to == cut_off || to.ended)
        return;
      to.handle(std::move(what));
      to.settle();
    };
    for (auto& s : std::exchange(from.sends, {}))
      hear(at(s.to), received{{from.self(), 1, std::move(s.body)}});
    for (const auto& f : std::exchange(from.fetches, {}))
      from.bring(f, at(f.from).stored());
    for (const auto& h : std::exchange(from.hashes, {}))
      for (auto& to : all_)
        if (to.get() != &from && compare)
          hear(*to, compare_state{from.self(), h.index, h.hash});
  }

  std::array<std::unique_ptr<replica>, 3> all_;
};

} // namespace sluice::partition::test
