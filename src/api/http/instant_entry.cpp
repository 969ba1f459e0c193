#include "api/http/instant_entry.hpp"

#include "api/http/routes.hpp"
#include "api/http/ticket_calls.hpp"
#include "api/http/unattended.hpp"
#include "base/core/gate_cookies.hpp"
#include "base/core/hash/hash.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "platform/views/site_access.hpp"

#include <algorithm>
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

bool is_challenged(bridge& b, const call& c, const std::string& user) {
  using policy = domain::challenge_policy;
  return b.filter().needs_challenge(c, policy::at_join, user) || b.filter().needs_challenge(c, policy::on_score, user);
}

bool is_within_join_limits(bridge& b, call& c, const std::string& user, bool counts) {
  auto fields = c.extra_fields; // `check` replaces them
  bool passes = !b.filter().check(c, domain::limited_call::join, user, counts);
  c.extra_fields = std::move(fields);
  return passes;
}

/// In a minute, for one address.
std::uint32_t free_passes(bridge& b, const call& c) {
  auto rate = c.plan->definition().admission.users_per_minute;
  auto allowed = c.event->with_board([](const views::serving_board& board) { return board.outline().allowed; });
  return allowed && !b.filter().is_local_test(c) ? std::min(rate, allowed.per_address) : rate;
}

/// Joins, waits briefly for the admission rate, and claims.
class entry_attempt : public std::enable_shared_from_this<entry_attempt> {
public:
  entry_attempt(bridge& b, call_ptr c, const views::newcomers::client& client, std::string user,
                std::function<void(const instant_visit&)> done)
      : bridge_{b}, call_{std::move(c)}, client_{client}, done_{std::move(done)} {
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
    if (!call_->event->with_board([](const views::serving_board& board) { return views::is_within_rate(board, 1); }))
      return leave();
    await_turn(bridge_, call_, views::instant_entry_wait,
               [self = shared_from_this()](const views::ticket_view&) { self->claim(); });
  }

  void claim() {
    domain::claim_turn command{joiner_.user, call_->who.ticket, admission_id{crypto::random_bytes<16>()}};
    bridge_.partitions().propose(routes::event_of(call_), command,
                                 [self = shared_from_this()](const domain::reply& reply, log_index version) {
                                   if (const auto* visit = std::get_if<domain::visit_reply>(&reply))
                                     return self->finish(visit->ticket, version);
                                   if (std::holds_alternative<domain::ticket_reply>(reply))
                                     return self->leave();
                                   self->give_up(); // an earlier request may have begun this visit
                                 });
  }

  void finish(ticket_number ticket, log_index version) {
    call_->event->new_visitors().settle(client_, joiner_.user, {ticket, version});
    done_({true, ticket, routes::queue_token(bridge_, call_, joiner_, ticket)});
  }

  /// Nobody has this entry's token, so its turn would block a place until the claim window ends.
  void leave() {
    bridge_.partitions().propose(routes::event_of(call_), domain::leave{joiner_.user, call_->who.ticket},
                                 [self = shared_from_this()](const domain::reply&, log_index) { self->give_up(); });
  }

  void give_up() {
    bridge_.filter().uncount(*call_);
    call_->event->new_visitors().settle(client_, joiner_.user, {});
    done_({});
  }

  bridge& bridge_;
  call_ptr call_;
  views::newcomers::client client_;
  routes::joiner joiner_;
  std::function<void(const instant_visit&)> done_;
};

} // namespace

views::newcomers::client gate_client(const abuse::caller& who, const net::request& r) {
  return {who.address ? who.address->network(32, 64) : net::client_address{}, hash_of(r.user_agent)};
}

void enter_at_once(bridge& b, const call_ptr& c, const abuse::caller& who,
                   std::function<void(const instant_visit&)> done) {
  auto& event = *c->event;
  const auto& d = c->plan->definition();
  auto probe = c->req.cookie_named(gate_probe_cookie(d.id));
  // Only a value of the form that is given out: for a missing cookie, Caddy sends the same placeholder for everybody.
  bool is_proven = probe.size() == 32 && probe.find_first_not_of("0123456789abcdef") == std::string_view::npos;
  auto user =
      "v-" + (is_proven ? crypto::sha256_hex("probe/" + std::to_string(event.number().value) + '/' + std::string{probe})
                              .substr(0, 32)
                        : base32(crypto::random_bytes<15>()));
  if (!takes_unnamed_visitors(*c) || is_challenged(b, *c, user) || !is_within_join_limits(b, *c, user, false))
    return done({});
  auto& table = event.new_visitors();
  auto client = gate_client(who, c->req);
  auto now = b.clock().steady();
  if (is_unattended(c->req))
    return done({table.take_free_pass(client, free_passes(b, *c), now)});
  if (is_proven && !table.reserve_proven(user, now))
    return done({true});
  auto is_running = [&event](const views::newcomers::visit& v) {
    return event.with_board(
        [&](const views::serving_board& board) { return board.version() < v.claimed_in || board.is_inside(v.ticket); });
  };
  if (!is_proven && !table.reserve(client, user, now, is_running))
    return done({table.take_free_pass(client, free_passes(b, *c), now), {}, {}, hex(crypto::random_bytes<16>())});
  if (!is_within_join_limits(b, *c, user, true)) {
    table.settle(client, user, {});
    return done({});
  }
  std::make_shared<entry_attempt>(b, c, client, std::move(user), std::move(done))->join();
}

} // namespace sluice::http
