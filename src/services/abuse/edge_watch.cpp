#include "services/abuse/edge_watch.hpp"

#include "base/core/time/wall_clock.hpp"
#include "platform/rpc/request_id.hpp"
#include "services/abuse/edge_report.hpp"

#include <algorithm>
#include <memory>
#include <mutex>

namespace sluice::abuse {

namespace {

std::chrono::nanoseconds now() {
  return std::chrono::steady_clock::now().time_since_epoch();
}

/// What other nodes say is checked like what clients say: a wrong number must not divide by zero.
spending::spent spent_from(const proto::SpentCalls::Client& c) {
  const auto& table = domain::limit_table;
  domain::call_limit limit;
  limit.most = std::clamp(c.most(), table[2].least, table[2].most);
  limit.seconds = std::clamp(c.seconds(), table[3].least, table[3].most);
  auto method = c.method() == 0 ? domain::limit_method::bucket : domain::limit_method::window;
  return {c.client(), std::min(c.calls(), limit.most), {limit.most, limit.seconds, method}};
}

} // namespace

edge_watch::edge_watch(parts p) : parts_{std::move(p)} {
  parts_.asked->answer_with<rpc::calls::spent>([edge = parts_.edge](const rpc::calls::spent& q, const auto& done) {
    if (auto* state = edge())
      for (const auto& c : q.body.clients())
        state->spent.add(spent_from(c), now());
    done(rpc::calls::accepted{});
  });
  parts_.asked->answer_with<rpc::calls::edge>([p = parts_](const rpc::calls::edge& q, const auto& done) {
    auto* state = p.edge();
    if (state == nullptr)
      return done(rpc::declined());
    done(rpc::calls::document{edge_report(*state, *p.models, p.name, q.most)});
  });
}

void edge_watch::tick() {
  constexpr std::size_t clients_max = 5'000;
  auto* state = parts_.edge();
  if (state == nullptr)
    return;
  audit(*state);
  auto others = parts_.reachable_others();
  auto news = state->spent.news(clients_max, now());
  if (news.empty() || others.empty())
    return;
  rpc::calls::spent q;
  for (const auto& s : news) {
    auto& c = *q.body.add_clients();
    c.set_client(s.client);
    c.set_calls(s.calls);
    c.set_most(s.by.most);
    c.set_seconds(s.by.seconds);
    c.set_method(static_cast<std::uint32_t>(s.by.method));
  }
  for (auto node : others)
    parts_.asked->ask(node, q, [](const auto&) {});
}

void edge_watch::audit(const abuse::state& state) {
  if (clock::now() - audited_ < std::chrono::seconds{5})
    return;
  audited_ = clock::now();
  auto catalogue = parts_.models->catalogue();
  for (const auto& [number, text] : audit_.news(state.book, catalogue->erasures, wall_now())) {
    auto event = parts_.models->find(number);
    auto plan = event ? event->summary() : nullptr;
    parts_.note(
        {"calls kept off", plan ? plan->definition().id : std::string{}, text, parts_.name, rpc::new_request_id()});
  }
}

void edge_watch::reports(std::size_t most, std::function<void(std::vector<std::string>)> done) {
  struct round {
    std::mutex lock;
    std::size_t missing = 0;
    std::vector<std::string> all;
  };

  auto nodes = parts_.reachable_others();
  nodes.insert(nodes.begin(), parts_.self);
  auto r = std::make_shared<round>();
  r->missing = nodes.size();
  for (auto node : nodes)
    parts_.asked->ask(node, rpc::calls::edge{static_cast<std::uint32_t>(most)},
                      [r, done](result<rpc::calls::document> report) {
                        std::unique_lock lock{r->lock};
                        if (report)
                          r->all.push_back(std::move(report->text));
                        if (--r->missing > 0)
                          return;
                        auto all = std::move(r->all);
                        lock.unlock();
                        std::sort(all.begin(), all.end()); // each begins with the node's name
                        done(std::move(all));
                      });
}

} // namespace sluice::abuse
