// Decides who may pass to the site: whoever is inside at the event whose line stands before it.
#pragma once

#include "gate/head_rules.hpp"
#include "gate/line_rules.hpp"
#include "gate/node_client.hpp"
#include "gate/used_keys.hpp"
#include "views/unchecked_passes.hpp"

#include <chrono>
#include <functional>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <unordered_map>

namespace sluice::gate {

using said = web::response<web::string_body>;

struct verdict {
  verdict() = default; // it may pass

  explicit verdict(said a) : answer{std::move(a)} {}

  explicit verdict(std::string number) : ticket{std::move(number)} {}

  verdict(std::string number, std::string c, std::string t)
      : ticket{std::move(number)}, cookie{std::move(c)}, token{std::move(t)} {}

  std::optional<said> answer; // instead of the site's; empty: it may pass
  std::string ticket;         // the number of whoever passes; empty: no node named it
  std::string cookie;         // Set-Cookie, for the site's answer
  std::string token;          // the program's place, which its next request shows

  bool passes() const { return !answer; }
};

/// How long a request wants to wait for its turn; not at all without `wait`.
struct patience {
  patience(std::optional<std::chrono::seconds> w, std::function<bool()> g) : wait{w}, has_gone{std::move(g)} {}

  std::optional<std::chrono::seconds> wait;
  std::function<bool()> has_gone; // whoever sent it
};

/// What the threads of a gate share. Thread-safe.
class gate_memory {
public:
  gate_memory();

  /// The same for all requests of a program that shows no ticket, but what is its own alone: a user's token, or an Idempotency-Key.
  /// Empty: it shows neither.
  std::string name_of(std::string_view event, const head& h) const;

  /// The place of a program that shows no ticket itself; empty: it has none yet.
  std::string token_of(const std::string& name) const;
  void note_token(const std::string& name, std::string token);

  // What to do while no node answers, as the event's file had it.
  bool note_when_down(const std::string& event, bool lets_pass); // true: that is a change
  bool passes_when_down(const std::string& event) const;
  /// Who passed while no node answered, until the log has told of them.
  http::unchecked_passes& unasked(const std::string& event);

  /// Whether something is no longer as it was last time; empty at first.
  bool changes(const std::string& subject, const std::string& state);

  /// False: a request with this key was passed on before, or waits.
  bool begin(const std::string& key);
  /// It was never passed on.
  void forget(const std::string& key);

private:
  using clock = std::chrono::steady_clock;

  std::uint64_t hash_for(const std::string& key) const;

  std::string secret_;
  mutable std::mutex lock_;
  std::map<std::string, bool> lets_pass_;                 // by event
  std::map<std::string, http::unchecked_passes> unasked_; // by event; never erased
  std::map<std::string, std::string> states_;
  used_keys begun_{750'000};                            // up to three for each request; about 60 MB when full
  std::unordered_map<std::string, std::string> tokens_; // by name
};

/// Of one thread.
class doorkeeper {
public:
  doorkeeper(node_client& nodes, gate_memory& memory) : nodes_{nodes}, memory_{memory} {}

  /// `address`: who calls; `forwarded_for`: the same with all proxies before us.
  asio::awaitable<verdict> judge(const line_rule& rule, const head& h, std::string address, std::string forwarded_for,
                                 const patience& p);

  /// Before anybody comes: logs what keeps people from passing, and learns what to do when no node answers.
  asio::awaitable<void> look_at(const line_rule& rule);

private:
  struct caller;

  void tell_of_unasked(const std::string& event);
  /// Notes what any answer of `may_pass` says about the nodes and the event.
  void learn_from(const line_rule& rule, const std::optional<node_client::answer>& a);

  node_client::question question(web::verb method, const caller& c, std::string_view path) const;
  asio::awaitable<verdict> enter(const caller& c, std::string token, const patience& p,
                                 std::optional<node_client::answer> joined);
  asio::awaitable<verdict> join(const caller& c, const patience& p);
  asio::awaitable<std::optional<node_client::answer>> may_pass(const caller& c, const std::string& token);
  verdict without_nodes(const caller& c);

  node_client& nodes_;
  gate_memory& memory_;
};

} // namespace sluice::gate
