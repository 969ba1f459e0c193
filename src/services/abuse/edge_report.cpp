#include "services/abuse/edge_report.hpp"

#include "base/core/time/wall_clock.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"

#include <algorithm>

namespace sluice::abuse {

std::string edge_report(const abuse::state& state, const views::read_models& models, const std::string& node,
                        std::size_t most) {
  std::string text;
  json::json_writer w{text};
  auto begin = [&](const edge_book::total& t) {
    auto event = models.find(t.event);
    auto plan = event ? event->summary() : nullptr;
    w.begin_object().field("event", plan ? std::string_view{plan->definition().id} : std::string_view{});
    w.field("deed", edge_deed_words[static_cast<std::size_t>(t.deed)]).field("why", t.why).field("calls", t.calls);
  };
  w.begin_object().field("node", node).key("totals").begin_array();
  for (const auto& t : state.book.totals()) {
    begin(t);
    w.end_object();
  }
  w.end_array().key("clients").begin_array();
  for (const auto& c : state.book.busiest(most, wall_now())) {
    begin(c);
    w.field("client", c.who)
        .field("address", c.address)
        .field("since", json::to_text(c.since))
        .field("last", json::to_text(c.last))
        .end_object();
  }
  w.end_array().key("warnings").begin_array();
  if (state.has_unnamed_proxy)
    w.string(
        "requests arrive through a proxy on this machine that is not trusted, so rate limits by address, network and device do not count them: start the node with --trusted-proxy 127.0.0.1");
  if (state.provider && state.provider->is_away())
    w.string(
        "the CAPTCHA provider does not respond, or rejects --challenge-secret (the log says which): the built-in proof of work is used instead");
  auto is_here = [](const edge_book::client& c) {
    return c.deed == edge_deed::limited && (c.who == "127.0.0.1" || c.who == "::1/64");
  };
  auto all = state.book.busiest(1'000, wall_now());
  if (std::any_of(all.begin(), all.end(), is_here))
    w.string(
        "requests from this machine are being rate-limited: if they arrive through a proxy, configure it to send X-Forwarded-For, and name it with --trusted-proxy");
  w.end_array().end_object();
  return text;
}

} // namespace sluice::abuse
