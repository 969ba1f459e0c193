#include "sim/clients/client.hpp"

#include <algorithm>

namespace sluice::simulation {

namespace {

constexpr std::uint32_t tries_max = 4;

/// Without a backoff, the retries alone can keep a slow partition's queue full for ever. The first ones are quick, since
/// a simulated queue may have room for one command, and a claim window may last one second.
int backoff_factor(std::uint32_t refusals) {
  constexpr std::uint32_t quick_retries = 8;
  constexpr std::uint32_t doublings_max = 4;
  return 1 << (std::clamp(refusals, quick_retries, quick_retries + doublings_max) - quick_retries);
}

} // namespace

void network::call(entity_ref to, maker make, handler done) {
  auto x = std::make_shared<exchange>();
  x->to = std::move(to);
  x->to.user = checkers_.erased.person_behind(x->to.user);
  x->make = std::move(make);
  x->done = std::move(done);
  send(x);
}

void network::ask(entity_ref to, test::any_message m, handler done) {
  auto x = std::make_shared<exchange>();
  x->to = std::move(to);
  x->to.user = checkers_.erased.person_behind(x->to.user);
  if (const auto* asked = m.get_if<domain::ask_ticket>()) {
    auto renamed = *asked;
    renamed.user = checkers_.erased.name_in_engine(x->to.event, renamed.user);
    m = std::move(renamed);
  }
  x->make = [m = std::move(m)] { return m; };
  x->done = std::move(done);
  x->is_query = true;
  send(x);
}

void network::send(const exchange_pointer& x) {
  auto attempt = ++x->tries;
  x->node = home_.some_node().id();
  const auto& plan = run_.settings;
  auto copies = run_.strikes(fault::repeated_request, plan.request_repeated) ? 2 : 1;
  for (int copy = 0; copy < copies; ++copy) {
    auto m = std::make_shared<const test::any_message>(x->make());
    checkers_.asked.invoked(x->to, *m);
    auto takes = run_.dice.between(0, plan.request_time);
    if (copy > 0 && run_.dice.coin())
      takes = run_.dice.between(0, 8 * second); // a proxy in between that tries again much later
    if (!run_.strikes(fault::lost_request, plan.request_lost))
      run_.time.after(takes, [this, x, m, attempt, node = x->node] { arrive(x, m, attempt, node); });
  }
  run_.time.after(plan.client_patience, [this, x, attempt] {
    if (!x->answered && x->tries == attempt)
      again(x, 0);
  });
}

void network::arrive(const exchange_pointer& x, const std::shared_ptr<const test::any_message>& m,
                     std::uint32_t attempt, node_id node) {
  if (checkers_.erased.brings_back(x->to, *m))
    return;
  home_.node(node).request(checkers_.erased.address_for(x->to, *m), m, x->is_query,
                           [this, x, attempt](const node_answer& a) {
                             if (run_.strikes(fault::lost_answer, run_.settings.answer_lost))
                               return;
                             run_.time.after(run_.dice.between(0, run_.settings.request_time),
                                             [this, x, a, attempt] { back(x, a, attempt); });
                           });
}

void network::back(const exchange_pointer& x, const node_answer& a, std::uint32_t attempt) {
  if (x->answered)
    return;
  if (!a.reply) {
    if (x->tries != attempt)
      return;
    if (!run_.stormy && a.why == errc::overloaded)
      ++x->shed;
    again(x, run_.dice.between(20, 300) * ms * backoff_factor(x->shed));
    return;
  }
  x->answered = true;
  x->done({a.reply, false});
}

void network::again(const exchange_pointer& x, micros wait) {
  if (x->tries - x->shed >= tries_max) {
    x->answered = true; // whatever comes now, nobody listens
    x->done({nullptr, true});
    return;
  }
  run_.time.after(wait, [this, x, tries = x->tries] {
    if (!x->answered && x->tries == tries)
      send(x);
  });
}

} // namespace sluice::simulation
