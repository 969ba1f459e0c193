// Erasing one customer, or everybody in an event. User ids travel in bodies, so that they stay out of access logs, and only
// a dry run names the person.
#include "api/http/admin/customer_access.hpp"
#include "api/http/admin/erasure_subject.hpp"
#include "api/http/feed_calls.hpp"
#include "base/core/text/edited_text.hpp"
#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/times.hpp"
#include "domain/model/catalogue/client_name.hpp"
#include "domain/model/privacy/erasure_progress.hpp"
#include "platform/rpc/customers.hpp"
#include "platform/views/issuers.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

std::string_view erasure_state_of(const domain::erasure& e) {
  if (e.is_finished())
    return "FINISHED";
  if (e.round != 0)
    return "PURGING";
  return e.blocked > 0 ? "BLOCKED" : "ERASING";
}

void write_erasure(json::json_writer& w, const domain::erasure& e, const domain::catalogue_update& catalogue) {
  constexpr std::array<std::string_view, 3> kinds{"CUSTOMER", "EVENT", "RETENTION"};
  const auto& request = e.request;
  w.begin_object().field("id", request.id).field("kind", kinds.at(static_cast<std::size_t>(request.kind)));
  if (!request.event_id.empty())
    w.field("event", request.event_id);
  w.field("by", request.by).field("requestedAt", json::to_text(e.requested));
  w.field("state", erasure_state_of(e)).field("blockedCustomers", e.blocked);
  if (e.round != 0)
    w.field("deadline", json::to_text(domain::deadline_of(e)));
  write_texts(w, "waitingForNodes", domain::awaited_nodes(catalogue, e));
  if (e.is_finished())
    w.field("finishedAt", json::to_text(e.finished));
  w.end_object();
}

void answer_erasure(bridge& b, const call_ptr& c, unsigned status, const domain::erasure& e) {
  std::string text;
  json::json_writer w{text};
  write_erasure(w, e, *b.services().models.catalogue());
  b.answer_json(c, status, std::move(text));
}

struct obstacle_text {
  std::string_view word;
  std::string_view phrase;
};

std::vector<obstacle_text> obstacle_texts(const domain::obstacles_reply& open) {
  std::vector<obstacle_text> texts;
  auto add = [&](bool is_open, obstacle_text text) {
    if (is_open)
      texts.push_back(text);
  };
  add(open.hold, {"HOLD", "seats are held (wait until the hold is paid or expires)"});
  add(open.payment, {"PAYMENT", "a payment is not settled (wait for the provider)"});
  add(open.refund, {"REFUND", "a refund is pending or owed (see `sluicectl refund list`)"});
  add(open.dispute, {"DISPUTE", "a dispute is open (wait for its outcome)"});
  add(open.offer, {"OFFER", "a waiting list has made an offer (wait, or remove the entry)"});
  return texts;
}

/// Empty: nothing is open.
std::string why_blocked(const std::vector<rpc::customer_trace>& traces) {
  constexpr std::size_t text_max = 1'000;
  std::string text;
  for (const auto& t : traces)
    for (const auto& obstacle : obstacle_texts(t.open))
      if (text.size() < text_max)
        text.append(text.empty() ? "nothing was erased: in " : "; in ")
            .append(t.event_id)
            .append(" ")
            .append(obstacle.phrase);
  return text;
}

/// `user`: who would be erased; empty: nobody, or everybody in an event. `former` is set after a search.
void answer_traces(bridge& b, const call_ptr& c, const std::vector<rpc::customer_trace>& traces,
                   const std::string& user = {}, const std::string& issuer = {},
                   const std::optional<std::vector<person>>& former = {}) {
  std::string text;
  json::json_writer w{text};
  w.begin_object();
  if (!user.empty())
    w.field("userId", user);
  if (!issuer.empty())
    w.field("issuer", issuer);
  if (former) {
    write_texts(w, "notSearched", std::vector<std::string>{"CLAIMS", "NOTES"});
    w.key("formerAddressOf").begin_array();
    for (const auto& one : *former)
      w.begin_object().field("userId", one.user).field("issuer", one.issuer).end_object();
    w.end_array();
  }
  w.key("events").begin_array();
  for (const auto& t : traces) {
    w.begin_object().field("event", t.event_id).field("deleted", t.is_deleted);
    w.field("validTickets", t.has_begun ? 0 : t.open.tickets).key("open").begin_array();
    for (const auto& obstacle : obstacle_texts(t.open))
      w.string(obstacle.word);
    w.end_array();
    if (t.open.other_money)
      w.field("openMoney", true);
    w.end_object();
  }
  w.end_array().field("blocked", !why_blocked(traces).empty()).end_object();
  b.answer_json(c, 200, std::move(text));
}

void log_erasure(bridge& b, const call_ptr& c, domain::request_erasure request) {
  request.id = base32(crypto::random_bytes<10>());
  request.salt = hex(crypto::random_bytes<16>());
  request.by = c->key_name;
  b.partitions().propose(entity_ref::of_catalogue(), request, [&b, c](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    answer_erasure(b, c, 202, std::get<domain::erasure_listed>(reply).entry);
  });
}

struct customer_erasure {
  std::string user;
  bool is_dry_run = false;
  bool is_exact = false; // `user` is a user id, even if no event has it
  std::string issuer = {};
  std::optional<std::vector<person>> former = {}; // set after a search: they had the text as their address
};

/// Whether the user is on the block list or in an erasure that is not yet applied.
bool is_in_catalogue(const domain::catalogue_update& catalogue, const std::string& user) {
  return std::ranges::count(catalogue.bans, domain::user_client(user), &domain::ban::client) > 0 ||
         std::ranges::any_of(catalogue.erasures.all, [&](const auto& e) { return e.request.user == user; });
}

void erase_customer(bridge& b, const call_ptr& c, const customer_erasure& wish);

/// Only a dry run searches. Otherwise a repeated erasure of the user id ann@example.org would erase whoever has that address.
void search_for_customer(bridge& b, const call_ptr& c, const customer_erasure& wish, bool is_partial = false) {
  if (!wish.is_dry_run)
    return b.fail(c, errc::not_found,
                  "no customer has exactly this user id, so nothing was erased; a dry run finds the user id by an "
                  "e-mail address or a reservation. Somebody who was erased earlier is not found");
  auto text = trimmed(wish.user);
  if (text.empty())
    return answer_traces(b, c, {});
  auto on_found = [&b, c, text, wish, is_partial](const std::string& json) {
    const auto& issuer = wish.issuer;
    auto user = erasure_subject(text, json);
    // A surname, or a telephone number in another form. Such a match is refused with the way to erase it.
    if (!user && user.why().code == errc::not_found && !is_partial && text.find('@') == std::string::npos)
      return search_for_customer(b, c, wish, true);
    if (user && (issuer.empty() || issuer == user->issuer))
      return erase_customer(b, c, {user->user, true, true, user->issuer, former_holders(json)});
    if (user || user.why().code == errc::not_found)
      return answer_traces(b, c, {}, {}, {}, former_holders(json));
    b.fail(c, user.why());
  };
  b.services().node.customers->search({.text = text, .is_partial = is_partial, .finds_former_addresses = true},
                                      or_fail<std::string>(b, c, on_found));
}

void erase_customer(bridge& b, const call_ptr& c, const customer_erasure& wish) {
  using traces = std::vector<rpc::customer_trace>;
  auto on_traced = [&b, c, wish](const traces& all) {
    const auto& models = b.services().models;
    auto found = all;
    auto issuer = views::keep_person(models, found, wish.issuer);
    if (!issuer)
      return b.fail(c, issuer.why());
    if (found.empty() && !accept_issuer(b, c, wish.issuer))
      return;
    if (found.empty() && !all.empty() && !wish.is_exact)
      return b.fail(c, errc::not_found,
                    "only other issuers have this user id, so nothing was erased; see `sluicectl find`");
    if (found.empty() && !wish.is_exact && !is_in_catalogue(*b.services().models.catalogue(), wish.user))
      return search_for_customer(b, c, wish);
    if (wish.is_dry_run)
      return answer_traces(b, c, found, wish.user, *issuer, wish.former);
    if (auto why = why_blocked(found); !why.empty())
      return b.fail(c, errc::erasure_blocked, why);
    domain::request_erasure request{{}, domain::erasure_kind::customer, wish.user, {}, {}, {}, {}};
    bool may_get_namesake = !issuer->empty() && views::all_issuers(models).size() > 1;
    if (may_get_namesake || found.size() < all.size()) {
      request.issuer = *issuer;
      std::ranges::transform(found, std::back_inserter(request.events), &rpc::customer_trace::event);
    }
    log_erasure(b, c, std::move(request));
  };
  b.services().node.erasures->trace(wish.user, or_fail<traces>(b, c, on_traced));
}

/// Deleted events that had the same id are included.
void erase_everybody(bridge& b, const call_ptr& c, const std::string& id, bool is_dry_run) {
  const auto& models = b.services().models;
  domain::request_erasure request{{}, domain::erasure_kind::event, {}, id, {}, {}, {}};
  std::vector<rpc::customer_trace> traces;
  for (auto catalogue = models.catalogue(); const auto& former : catalogue->former_events)
    if (former.slug == id) {
      request.events.push_back(former.number);
      traces.push_back({id, true});
    }
  if (models.exists(id)) {
    auto event = models.find(id);
    auto plan = event ? event->summary() : nullptr;
    if (!plan)
      return b.fail(c, errc::node_not_ready, "the event is not loaded yet; try again");
    auto [phase, sold] = event->with_board([](const views::serving_board& board) {
      return std::pair{board.figures().phase, board.figures().sold};
    });
    if (phase != domain::event_phase::closed)
      return b.fail(c, errc::event_in_sale, "close the event before everybody in it is erased");
    request.events.push_back(event->number());
    traces.push_back(
        {id, false, plan->definition().starts_at <= b.clock().wall(), {.tickets = static_cast<std::uint32_t>(sold)}});
  }
  if (traces.empty())
    return b.fail(c, errc::event_unknown, "there is no event with this id, and no deleted one");
  is_dry_run ? answer_traces(b, c, traces) : log_erasure(b, c, std::move(request));
}

void request_erasure(bridge& b, const call_ptr& c) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::string user;
  std::string issuer;
  std::string event;
  bool is_dry_run = false;
  bool force = false;
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  r.read("userId", user).read("issuer", issuer).read("event", event).read("dryRun", is_dry_run).read("force", force);
  if (mistakes.empty() && user.empty() == event.empty())
    r.fail("userId", "give either this, or `event` to erase everybody in an event");
  else if (!user.empty() && !is_valid_user(user))
    r.fail("userId", "must be 1 to 128 bytes of UTF-8 without control characters");
  else if ((force || !issuer.empty()) && !event.empty())
    r.fail(force ? "force" : "issuer", "applies only to `userId`");
  r.finish();
  if (!b.accept(c, mistakes))
    return;
  user.empty() ? erase_everybody(b, c, event, is_dry_run) : erase_customer(b, c, {user, is_dry_run, force, issuer});
}

void list_erasures(bridge& b, const call_ptr& c) {
  auto catalogue = b.services().models.catalogue();
  std::string text;
  json::json_writer w{text};
  w.begin_object().key("erasures").begin_array();
  const auto& all = catalogue->erasures.all;
  std::for_each(all.rbegin(), all.rend(), [&](const domain::erasure& e) { write_erasure(w, e, *catalogue); });
  w.end_array().end_object();
  b.answer_json(c, 200, std::move(text));
}

void show_erasure(bridge& b, const call_ptr& c) {
  auto catalogue = b.services().models.catalogue();
  if (const auto* e = catalogue->erasures.find(c->parameters.front()))
    return answer_erasure(b, c, 200, *e);
  b.fail(c, errc::not_found,
         "there is no such erasure; those that finished long ago are only in the cluster's audit log");
}

} // namespace

std::vector<route> erasure_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  using role = domain::key_role;
  return {
      {post, "/admin/v1/erasures", kind::json, role::admin, request_erasure},
      {get, "/admin/v1/erasures", kind::none, role::viewer, list_erasures},
      {get, "/admin/v1/erasures/{erasure}", kind::none, role::viewer, show_erasure},
  };
}

} // namespace sluice::http::routes
