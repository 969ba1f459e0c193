// Decides what happens to one request for a path behind a queue. A pure state machine: `doorkeeper` makes the calls that it
// asks for, and reports their results.
//
// Invariants: a request is forwarded only if a node admitted it, if no node can tell and one admitted its visitor lately, or
// if no node answers and the event fails open. A request that is not forwarded gets no 2xx, and an unsafe one no redirect.
// A request joins at most once.
#pragma once

#include <cstdint>

namespace sluice::gate {

enum class client_kind : std::uint8_t {
  page,    // a browser's navigation: a person sees the response
  script,  // any other request of a browser: it has the page's cookie or nothing
  program, // an API client, for which the gate joins the queue
};

struct request_facts {
  client_kind kind = client_kind::program;
  bool is_safe = true;
  bool has_place = false;      // it shows a queue token, or the gate remembers one for it
  bool cannot_be_held = false; // it asks to be held, but is too large or could take effect twice
  bool fails_open = false;     // the event's `gateWhenDown`
  bool can_return = false;     // it asks to be held, or repeats a secret by which the gate finds its place
  bool was_admitted = false;   // see recent_visitors
  bool names_browser = true;   // its User-Agent does; feed readers and Java accept HTML too
};

/// The result of a call to the nodes.
enum class node_reply : std::uint8_t {
  unreachable,
  busy, // or a response that makes no sense
  admitted,
  waiting,    // it has a place, and its turn has not come
  postponed,  // its turn has come, but cannot be claimed before the sale opens
  no_place,   // none, or one that has ended
  unattended, // no place either, and no person waits for the response
  blocked,
  overshared, // too many clients use its visit
  no_event,
  refused,  // for another reason, which the node's response names
  withheld, // no join was sent: its address has taken too many places without using their tokens
};

enum class access_step : std::uint8_t {
  // Calls to the nodes.
  check,
  join,
  claim,
  // Outcomes.
  forward,
  forward_admitted, // by an earlier check
  forward_unchecked,
  to_waiting_page,
  too_early, // 429 with the place's token
  deferred,  // 429 with a token that gets a place when it comes back
  relay,     // the node's refusal
  refuse_unattended,
  refuse_form,
  refuse_hold,
  refuse_blocked,
  refuse_overshared,
  refuse_no_event,
  refuse_unavailable,
};

class access_check {
public:
  explicit access_check(const request_facts& request) : request_{request} {}

  access_step step() const { return step_; }

  bool is_decided() const { return step_ > access_step::claim; }

  /// Takes the result of the call that `step` named. `may_hold`: the request can still wait for its turn.
  void on(node_reply reply, bool may_hold);

private:
  access_step after_check(node_reply reply) const;
  access_step after_join(node_reply reply) const;
  access_step after_claim(node_reply reply, bool may_hold) const;
  access_step without_visit(bool is_unattended) const;

  request_facts request_;
  access_step step_ = access_step::check;
  bool has_joined_ = false;
};

} // namespace sluice::gate
