// Joining a line: who it is, with whom they come, and what they get.
#include "api/http/gate_cookie.hpp"
#include "api/http/login/buyer_login.hpp"
#include "api/http/login/revocation.hpp"
#include "api/http/public/intent_calls.hpp"
#include "api/http/routes.hpp"
#include "api/http/signed_identity.hpp"
#include "api/http/ticket_calls.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "formats/event_file/event_file.hpp"
#include "platform/views/json/returned_items.hpp"
#include "platform/views/json/wanted_items.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

/// The user id for an event with anonymous visitors. A valid token for this event identifies the visitor; else an
/// Idempotency-Key does, so that a join can be repeated if its answer was lost; else the visitor gets a new random id.
result<std::string> visitor_of(bridge& b, const call_ptr& c) {
  constexpr std::size_t key_bytes_min = 16; // a guessed key would give someone else the same place
  if (auto known = b.auth().recognise(*c))
    return known->user;
  if (!c->req.has_idempotency_key)
    return "v-" + base32(crypto::random_bytes<15>());
  auto key = idempotency_key(c->req);
  if (!key)
    return key;
  if (key->size() < key_bytes_min)
    return error{errc::idempotency_key_invalid,
                 "the Idempotency-Key identifies who joins: use at least 16 random characters"};
  auto user_for = [&](const std::string& prefix) {
    return "v-" + crypto::sha256_hex(prefix + '/' + *key).substr(0, 32);
  };
  const auto& models = b.services().models;
  auto user = user_for(std::to_string(c->event->number().value));
  // The key must not lead a lost phone back to its bookings.
  while (models.ended().serial() != 0 && revocation_at(models, c->event->number(), user).serial != 0)
    user = user_for(user);
  return user;
}

/// Who comes along. Only callers who vouch for user ids can name them.
void read_party(const call_ptr& c, json::object_reader& r, joiner& j) {
  const auto* list = r.take("party", json::document::kind::array);
  if (list == nullptr || list->items.empty())
    return;
  using enum domain::identity_mode;
  auto identity = c->plan->definition().identity;
  if (identity != trusted && identity != keyed)
    r.fail("party", "needs an event whose identity is \"keyed\": people cannot bring others by name alone");
  for (const auto& item : list->items) {
    bool is_new = item.text != j.user && std::find(j.party.begin(), j.party.end(), item.text) == j.party.end();
    if (item.is != json::document::kind::string || !is_valid_user(item.text) || hidden_in(item.text))
      r.fail("party", "must be an array of userIds, 1 to 128 bytes of UTF-8 each");
    else if (!is_new)
      r.fail("party", "names somebody twice; whoever joins is userId, the others are the party");
    else
      j.party.push_back(item.text);
  }
}

/// What to hold at the turn, checked now. Empty: the call was answered.
std::optional<std::string> intent_in(bridge& b, const call_ptr& c, const json::document* intent) {
  constexpr std::size_t intent_max = 1'000; // it travels in the token
  if (intent == nullptr || views::is_blank_selection(*intent))
    return std::string{};
  std::vector<json::document_error> mistakes;
  auto parts = views::wanted_hold_of(*c->plan, *intent, mistakes);
  for (auto& m : mistakes)
    m.pointer.insert(0, "/intent");
  if (!b.accept(c, mistakes))
    return std::nullopt;
  auto text = json::canonical_json(views::in_request_form(*intent));
  if (!parts || text.size() > intent_max) {
    b.fail(c, parts ? errc::too_many_seats : parts.why().code,
           "intent: " + (parts ? std::string{"is too long; name fewer seats or items"} : parts.why().detail));
    return std::nullopt;
  }
  return text;
}

/// Who joins, according to the event's identity mode. Empty: the call was answered.
std::optional<joiner> joiner_of(bridge& b, const call_ptr& c, const auth::user_claim& signed_user) {
  auto body = optional_json_body(c->req, b.limits());
  if (!body)
    return reject(b, c, body.why());
  using enum domain::identity_mode;
  const auto& d = c->plan->definition();
  if (d.identity == keyed && !b.authorise(c, domain::key_role::caller))
    return std::nullopt;
  joiner j;
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  r.read("userId", j.user, d.identity != anonymous && d.identity != signed_);
  // A gate, which does not know the event's identity, sends its key as the user id too.
  bool names_user = !j.user.empty() && j.user != c->req.idempotency_key;
  if (names_user && d.identity == anonymous)
    r.fail(
        "userId",
        "would be ignored, since the event's identity is anonymous: leave it out, or give the event `identity: keyed` and join with a key of role caller");
  else if (names_user && d.identity == signed_ && j.user != signed_user.user)
    r.fail("userId", "would be ignored, since the token names the user: leave it out");
  read_party(c, r, j);
  r.read("accessCode", j.access_code).read("claim", j.claims_turn);
  j.access_code = event_file::access_code(j.access_code);
  const auto* wish = r.take("intent", json::document::kind::object);
  r.finish();
  if (!b.accept(c, mistakes))
    return std::nullopt;
  auto intent = intent_in(b, c, wish);
  if (!intent)
    return std::nullopt;
  j.intent = std::move(*intent);
  j.login = signed_user.login ? signed_user.login : portal_login(b, *c);
  if (d.identity == anonymous) {
    auto visitor = visitor_of(b, c);
    if (!visitor)
      return reject(b, c, visitor.why());
    j.user = std::move(*visitor);
    return j;
  }
  if (d.identity == signed_)
    j.user = signed_user.user;
  j.groups = signed_user.groups;
  j.claims = signed_user.claims;
  if (is_valid_user(j.user))
    return j;
  auto odd = hidden_in(j.user);
  b.fail(c, errc::bad_id,
         std::string{d.identity == signed_ ? "the token's " + d.provider.claim_of_user() + ' ' : "userId "} +
             (odd ? complaint_about(*odd) : "must be 1 to 128 bytes of UTF-8"));
  return std::nullopt;
}

/// Which memory is too full for another waiting visitor, for people; null: there is room.
const char* who_is_full(bridge& b, const entity_ref& line) {
  const auto& shared = b.services().shared;
  if (shared.crowded)
    return "this node's memory";
  auto place = b.partitions().partition_of(line.event).value;
  bool full = place < shared.crowded_partitions.size() && shared.crowded_partitions[place];
  return full ? "the memory or disk of the node that leads this event" : nullptr;
}

/// Tickets that people got when lots were drawn have none: their receipt is that of the one they entered with.
std::string receipt_of(bridge& b, const call_ptr& c, const std::string& user, ticket_number ticket) {
  if (!c->plan->definition().shows_order())
    return {};
  auto raffle = c->event->with_board([](const views::serving_board& board) { return board.figures().raffle; });
  bool was_drawn = ticket > raffle.replaced && ticket <= raffle.given;
  return was_drawn ? std::string{} : b.auth().order().receipt_for(c->event->number(), ticket, user).text();
}

/// The parts of a join's response.
struct join_outcome {
  views::ticket_view told;
  std::string token;
  std::string receipt;
  bool waited = false; // for the turn, as `Prefer: wait` asked
};

void answer_unclaimed(bridge& b, const call_ptr& c, const join_outcome& o) {
  bool waits = o.told.state == domain::ticket_state::waiting;
  answer_ticket(b, c, o.told, waits ? 202 : 200, o.token, o.waited && !waits, o.receipt);
}

/// The join's response, with what a claim's response adds to it.
void answer_claimed(bridge& b, const call_ptr& c, const join_outcome& o, const domain::visit_reply& visit,
                    const domain::reply* held) {
  net::response r;
  r.body.reserve(1'280);
  json::json_writer w{r.body};
  views::write_entry_fields(w.begin_object(), o.told, o.token, o.receipt);
  w.field("admissionToken", b.admit(*c, b.auth().admission_claims(*c, visit)));
  write_intent_outcome(w, *c->plan, held);
  w.end_object();
  if (o.waited)
    r.field("Preference-Applied", "wait");
  if (c->plan->definition().gate != domain::gate_mode::off)
    give_gate_pass(b, c, visit.ticket, r);
  b.answer(c, std::move(r));
}

/// The visitor has joined, and must get the queue token whatever becomes of the claim. Without an admission token in the
/// response, the client claims by itself, and then gets the challenge or the reason.
void claim_with_join(bridge& b, const call_ptr& c, join_outcome outcome) {
  if (b.filter().needs_challenge(*c, domain::challenge_policy::on_score, c->who.user))
    return answer_unclaimed(b, c, outcome);
  auto o = std::make_shared<join_outcome>(std::move(outcome));
  domain::claim_turn command{c->who.user, c->event->current(c->who.ticket), admission_id{crypto::random_bytes<16>()}};
  b.partitions().propose(event_of(c), command, [&b, c, o](const domain::reply& reply, log_index version) {
    const auto* visit = std::get_if<domain::visit_reply>(&reply);
    if (visit == nullptr)
      return answer_unclaimed(b, c, *o);
    o->told.state = domain::ticket_state::active;
    o->told.ends = visit->expires;
    o->told.version = std::max(o->told.version, version);
    hold_intent(b, c, *visit,
                [&b, c, o, begun = *visit](const domain::reply* held) { answer_claimed(b, c, *o, begun, held); });
  });
}

/// At once, or with `Prefer: wait` when the turn comes.
void answer_join(bridge& b, const call_ptr& c, const joiner& j, const domain::ticket_reply& ticket, log_index version) {
  auto v = views::combine(*c->event, ticket, version);
  c->event->heard_of(ticket.ticket);
  c->who.user = j.user;
  c->who.ticket = ticket.ticket;
  c->who.event = c->event->number();
  c->who.intent = j.intent;
  c->who.login = j.login;
  auto answer = [&b, c, version, claims_turn = j.claims_turn, groups = ticket.groups,
                 token = queue_token(b, c, j, ticket.ticket),
                 receipt = receipt_of(b, c, j.user, ticket.ticket)](views::ticket_view told, bool waited) {
    if (domain::is_terminal(told.state)) // was waiting when the event closed
      return b.fail(c, errc::event_closed, "the event is closed");
    told.joined_in = version;
    if (!c->plan->definition().buyer_groups.empty())
      told.groups = groups;
    join_outcome outcome{std::move(told), token, receipt, waited};
    if (claims_turn && outcome.told.state != domain::ticket_state::waiting)
      return claim_with_join(b, c, std::move(outcome));
    answer_unclaimed(b, c, outcome);
  };
  auto wait = preferred_wait(c->req, b.limits().wait_max);
  if (!wait || v.state != domain::ticket_state::waiting)
    return answer(std::move(v), false);
  await_turn(b, c, *wait, [answer](const views::ticket_view& told) { answer(told, true); });
}

/// A ticket that lasts spares its owner the challenge. After its end, a join takes a new place like any other.
void join_again(bridge& b, const call_ptr& c, const auth::claims& known, const std::function<void()>& go_on) {
  auto ticket = c->event->current(known.ticket);
  if (c->plan->definition().challenge != domain::challenge_policy::at_join)
    return go_on();
  b.partitions().ask(event_of(c), domain::ask_ticket{known.user, ticket},
                     [&b, c, user = known.user, go_on](const domain::reply& reply, log_index) {
                       const auto* told = std::get_if<domain::ticket_reply>(&reply);
                       if (told != nullptr && !domain::is_terminal(told->state))
                         return go_on();
                       b.filter().challenge(c, domain::challenge_policy::at_join, user, go_on);
                     });
}

} // namespace

std::string queue_token(bridge& b, const call_ptr& c, const joiner& j, ticket_number ticket) {
  auto who = b.auth().queue_claims(*c, j.user, ticket);
  who.intent = j.intent;
  who.login = j.login;
  return b.auth().tokens().sign(who);
}

void propose_join(bridge& b, const call_ptr& c, const joiner& j, rpc::requester::on_reply done) {
  if (const auto* whose = who_is_full(b, event_of(c)))
    if (auto known = b.auth().recognise(*c);
        !known || known->user != j.user) // a visitor already in line needs no more memory
      return done(domain::refusal{errc::overloaded, std::string{whose} + " is nearly used up; try again later", {}}, 0);
  bool is_proven = c->plan->definition().identity != domain::identity_mode::trusted;
  domain::join command{j.user, is_proven, j.party, j.access_code, j.groups, j.claims};
  b.filter().identify(*c, command);
  if (!b.filter().may_try_code(*c, command))
    return done(domain::refusal{errc::too_many_requests, "too many wrong access codes; try again later", {}}, 0);
  b.partitions().propose(event_of(c), command, std::move(done));
}

namespace {

/// `signed_user`: whom the request's X-User-Token names, if the event needs one.
void join_as(bridge& b, const call_ptr& c, const auth::user_claim& signed_user) {
  auto read = joiner_of(b, c, signed_user);
  if (!read || !b.passes_limits(c, domain::limited_call::join, read->user))
    return;
  auto who = std::make_shared<const joiner>(std::move(*read));
  auto go_on = [&b, c, who] {
    propose_join(b, c, *who, [&b, c, who](const domain::reply& reply, log_index version) {
      if (const auto* why = std::get_if<domain::refusal>(&reply))
        return b.fail(c, *why);
      answer_join(b, c, *who, std::get<domain::ticket_reply>(reply), version);
    });
  };
  using policy = domain::challenge_policy;
  auto known = b.auth().recognise(*c);
  if (known && known->user == who->user)
    return join_again(b, c, *known, go_on);
  bool is_nobody = c->plan->definition().identity == domain::identity_mode::anonymous && !c->req.has_idempotency_key;
  if (is_nobody && b.filter().needs_challenge(*c, policy::at_join, who->user))
    return b.fail(
        c, errc::idempotency_key_missing,
        "this event requires a challenge, which is bound to the Idempotency-Key: send at least 16 random characters");
  b.filter().challenge(c, policy::at_join, who->user, std::move(go_on));
}

} // namespace

void join(bridge& b, const call_ptr& c) {
  if (!b.has_secrets(c))
    return;
  auto identity = c->plan->definition().identity;
  if (identity != domain::identity_mode::keyed) // there, servers call for many
    if (auto refused = b.filter().check(*c, domain::limited_call::join, {}, false))
      return b.answer(c, std::move(*refused));
  if (identity == domain::identity_mode::signed_)
    return with_signed_user(b, c, [&b, c](const auth::user_claim& user) { join_as(b, c, user); });
  join_as(b, c, {});
}

} // namespace sluice::http::routes
