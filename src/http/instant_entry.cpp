#include "http/instant_entry.hpp"

#include "core/hash.hpp"
#include "core/text_id.hpp"
#include "crypto/crypto.hpp"
#include "http/routes.hpp"
#include "http/ticket_calls.hpp"
#include "views/site_access.hpp"

#include <memory>
#include <utility>

namespace sluice::http {

namespace {

/// Whether the event lets anybody join without showing or receiving anything. A buyer's browser needs the waiting page,
/// which keeps the tokens for the purchase.
bool takes_unnamed_visitors(const call& c) {
  using enum domain::identity_mode;
  const auto& d = c.plan->definition();
  bool is_buyers_page = d.sells() && c.req.accept.find("text/html") != std::string::npos;
  return (d.identity == anonymous || d.identity == trusted) && !is_buyers_page;
}

/// A new visit counts as a join, and must not avoid a challenge.
bool passes_abuse_checks(bridge& b, call& c, const std::string& user) {
  using policy = domain::challenge_policy;
  if (b.filter().needs_challenge(c, policy::at_join, user) || b.filter().needs_challenge(c, policy::on_score, user))
    return false;
  auto fields = c.limit_fields; // `check` replaces them
  bool passes = !b.filter().check(c, domain::limited_call::join, user);
  c.limit_fields = std::move(fields);
  return passes;
}

/// Joins, waits briefly for the admission rate, and claims. Parallel requests of one client do this for the same user,
/// and so get the same visit.
class entry_attempt : public std::enable_shared_from_this<entry_attempt> {
public:
  entry_attempt(bridge& b, call_ptr c, const newcomers::client& client, std::string user, bool is_first,
                std::function<void(const instant_visit&)> done)
      : bridge_{b}, call_{std::move(c)}, client_{client}, is_first_{is_first}, done_{std::move(done)} {
    joiner_.user = std::move(user);
  }

  void join() {
    routes::propose_join(bridge_, call_, joiner_, [self = shared_from_this()](const domain::reply& reply, log_index) {
      const auto* joined = std::get_if<domain::ticket_reply>(&reply);
      if (joined == nullptr)
        return self->give_up();
      self->call_->who.user = self->joiner_.user;
      self->call_->who.ticket = joined->ticket;
      self->call_->event->heard_of(joined->ticket);
      if (joined->state == domain::ticket_state::waiting)
        return self->wait();
      self->claim();
    });
  }

private:
  void wait() {
    if (!call_->event->with_board([](const serving_board& board) { return is_within_rate(board, 1); }))
      return leave();
    await_turn(bridge_, call_, instant_entry_wait, [self = shared_from_this()](const ticket_view&) { self->claim(); });
  }

  void claim() {
    domain::claim_turn command{joiner_.user, call_->who.ticket, admission_id{random_bytes<16>()}};
    bridge_.partitions().propose(routes::event_of(call_), command,
                                 [self = shared_from_this()](const domain::reply& reply, log_index version) {
                                   if (const auto* visit = std::get_if<domain::visit_reply>(&reply))
                                     return self->finish(visit->ticket, version);
                                   self->leave();
                                 });
  }

  void finish(ticket_number ticket, log_index version) {
    call_->event->new_visitors().began(client_, {joiner_.user, ticket, version});
    // A token also opens its user's holds and reservations, so requests that share the visit get only the pass.
    done_({ticket, is_first_ ? routes::queue_token(bridge_, call_, joiner_, ticket) : std::string{}});
  }

  /// Nobody has this entry's token, so its turn would block a place until the claim window ends.
  void leave() {
    bridge_.partitions().propose(routes::event_of(call_), domain::leave{joiner_.user, call_->who.ticket},
                                 [self = shared_from_this()](const domain::reply&, log_index) { self->give_up(); });
  }

  void give_up() {
    bridge_.filter().uncount(*call_);
    call_->event->new_visitors().forget(client_, joiner_.user);
    done_({});
  }

  bridge& bridge_;
  call_ptr call_;
  newcomers::client client_;
  routes::joiner joiner_;
  bool is_first_; // of the requests that share the visit
  std::function<void(const instant_visit&)> done_;
};

} // namespace

newcomers::client gate_client(const caller& who, const request& r) {
  return {who.address ? who.address->network(32, 64) : client_address{}, hash_of(r.user_agent)};
}

void enter_at_once(bridge& b, const call_ptr& c, const caller& who, std::function<void(const instant_visit&)> done) {
  if (!takes_unnamed_visitors(*c))
    return done({});
  auto& event = *c->event;
  auto is_running = [&event](const newcomers::visit& v) {
    return event.with_board(
        [&](const serving_board& board) { return board.version() < v.claimed_in || board.is_inside(v.ticket); });
  };
  auto client = gate_client(who, c->req);
  auto new_user = "v-" + base32(random_bytes<15>());
  auto visit = event.new_visitors().assign(client, new_user, c->plan->definition().admission.users_per_minute,
                                           b.clock().steady(), is_running);
  if (!visit)
    return done({});
  if (visit->ticket)
    return done({visit->ticket});
  bool is_first = visit->user == new_user;
  if (is_first && !passes_abuse_checks(b, *c, new_user)) {
    event.new_visitors().forget(client, new_user);
    return done({});
  }
  std::make_shared<entry_attempt>(b, c, client, visit->user, is_first, std::move(done))->join();
}

} // namespace sluice::http
