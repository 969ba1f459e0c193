// Admin routes for what keeps robots and greedy clients off: reports, and the list of those who are blocked.
#include "api/http/admin/customer_access.hpp"
#include "api/http/feed_calls.hpp"
#include "api/http/routes.hpp"
#include "base/core/text/letters.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "domain/model/catalogue/client_name.hpp"
#include "platform/rpc/buyers.hpp"
#include "platform/rpc/request_id.hpp"
#include "platform/views/issuers.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>

namespace sluice::http::routes {

namespace {

void reports(bridge& b, const call_ptr& c) {
  constexpr std::uint64_t usual = 20;
  constexpr std::uint64_t most = 100;
  auto limit = query_number(c->req, "limit", usual);
  if (!limit)
    return b.fail(c, limit.why());
  b.services().node.inspection->abuse_reports(std::min(*limit, most), [&b, c](const std::vector<std::string>& all) {
    std::string text;
    json::json_writer w{text};
    w.begin_object().key("nodes").begin_array();
    for (const auto& report : all)
      w.raw(report);
    w.end_array().end_object();
    asio::post(b.context(), [&b, c, text = std::move(text)]() mutable { b.answer_json(c, 200, std::move(text)); });
  });
}

void write_fields(json::json_writer& w, const domain::ban& ban) {
  w.field("client", ban.client).field("until", json::to_text(ban.until));
  w.field("reason", ban.reason).field("by", ban.by);
  if (!ban.issuer.empty())
    w.field("issuer", ban.issuer);
}

/// The list's own entry; empty: there is none, or its time is over.
std::optional<domain::ban> entry_of(bridge& b, const std::string& key) {
  auto bans = b.services().models.bans();
  for (const auto& ban : bans->all())
    if (ban.key() == key && ban.until > b.clock().wall())
      return ban;
  return std::nullopt;
}

void list_blocked(bridge& b, const call_ptr& c) {
  std::string text;
  json::json_writer w{text};
  w.begin_object().key("blocked").begin_array();
  for (auto bans = b.services().models.bans(); const auto& ban : bans->all())
    if (ban.until > b.clock().wall()) {
      w.begin_object();
      write_fields(w, ban);
      w.end_object();
    }
  w.end_array().end_object();
  b.answer_json(c, 200, std::move(text));
}

/// What the body asks for. Empty: the call was answered.
std::optional<domain::ban> ban_in(bridge& b, const call_ptr& c) {
  constexpr std::int64_t usual = 3'600;
  constexpr std::int64_t longest = 366 * 86'400;
  auto body = json_body(c->req, b.limits());
  if (!body)
    return reject(b, c, body.why());
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  domain::ban ban;
  std::string client;
  std::int64_t seconds = usual;
  bool wide = false;
  r.read("client", client, true).read("reason", ban.reason).read("wide", wide).read("issuer", ban.issuer);
  r.read("seconds", seconds, 1, longest);
  r.finish();
  ban.client = views::client_text(client);
  if (!client.empty() && ban.client.empty())
    r.fail(
        "client",
        "must be an address (203.0.113.7), a network (203.0.113.0/24), user:ID, device:ID as listed by `sluicectl edge show`, or hash:ID as listed by `sluicectl fairness`");
  else if (!wide && views::is_wide_network(ban.client))
    r.fail(
        "client",
        "is a network that many users share, such as a mobile carrier's: block single clients, or confirm that you mean the whole network (\"wide\": true, --wide)");
  if (!ban.issuer.empty() && domain::user_of_client(ban.client).empty())
    r.fail("issuer", "applies only to user:ID");
  if (ban.reason.size() > 200 || hidden_in(ban.reason))
    r.fail("reason", "must be at most 200 bytes of text");
  if (!b.accept(c, mistakes))
    return std::nullopt;
  ban.until = b.clock().wall() + std::chrono::seconds{seconds};
  ban.by = c->key_name;
  return ban;
}

/// What an operator may not expect of a new entry.
std::vector<std::string> doubts_about(bridge& b, const domain::ban& ban) {
  std::vector<std::string> doubts;
  if (b.services().abuse.has_unnamed_proxy && !domain::is_user_client(ban.client))
    doubts.emplace_back(
        "requests arrive through a proxy that is not trusted, so this node cannot see their client addresses and does not block them: start every node with --trusted-proxy and the proxy's address");
  auto before = entry_of(b, ban.key());
  if (before && before->until > ban.until)
    doubts.push_back("was blocked until " + json::to_text(before->until) +
                     (before->reason.empty() ? "" : " (" + before->reason + ")") + "; the new block replaces that one");
  return doubts;
}

/// Tells the events in which the user waits, one after the other.
void pause_offers(bridge& b, const call_ptr& c, std::vector<domain::buyer_holdings> holdings, wall_time until,
                  const std::function<void()>& then) {
  std::erase_if(holdings, [](const auto& own) { return own.entries.empty(); });
  if (holdings.empty())
    return then();
  auto own = std::move(holdings.back());
  holdings.pop_back();
  b.partitions().propose(entity_ref::of_event(own.event), domain::pause_offers{own.user, until},
                         [&b, c, holdings, until, then](const domain::reply& reply, log_index) {
                           if (const auto* why = std::get_if<domain::refusal>(&reply))
                             return b.fail(c, *why);
                           pause_offers(b, c, holdings, until, then);
                         });
}

void add_block(bridge& b, const call_ptr& c, const domain::ban& ban, const named_customer& user) {
  domain::ban_client command{ban, rpc::new_request_id(),
                             (ban.reason.empty() ? "" : ban.reason + ", ") + "until " + json::to_text(ban.until)};
  std::string text;
  json::json_writer w{text};
  write_fields(w.begin_object(), ban);
  w.key("warnings").begin_array();
  for (const auto& doubt : doubts_about(b, ban))
    w.string(doubt);
  if (user.is_incomplete)
    w.string("not all waiting lists could be searched, so the user may still get offers; block them again");
  w.end_array().end_object();
  b.partitions().propose(entity_ref::of_catalogue(), command,
                         [&b, c, text, user, until = ban.until](const domain::reply& reply, log_index) {
                           if (const auto* why = std::get_if<domain::refusal>(&reply))
                             return b.fail(c, *why);
                           pause_offers(b, c, user.holdings, until, [&b, c, text] { b.answer_json(c, 201, text); });
                         });
}

void block(bridge& b, const call_ptr& c) {
  auto ban = ban_in(b, c);
  if (!ban)
    return;
  auto user = domain::user_of_client(ban->client);
  if (user.empty())
    return add_block(b, c, *ban, {});
  find_named_customer(b, c, user, ban->issuer, [&b, c, ban = *ban](const named_customer& found) mutable {
    if (views::all_issuers(b.services().models).size() > 1 && !entry_of(b, ban.key()))
      ban.issuer = found.issuer;
    add_block(b, c, ban, found);
  });
}

void lift_block(bridge& b, const call_ptr& c, const std::string& key) {
  b.partitions().propose(entity_ref::of_catalogue(), domain::lift_ban{key, c->key_name, rpc::new_request_id()},
                         [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

/// The block goes last, so that a call that has failed can be repeated.
void unblock_user(bridge& b, const call_ptr& c, const std::string& client) {
  domain::namesakes blocked;
  for (auto bans = b.services().models.bans(); const auto& ban : bans->all())
    if (ban.client == client && ban.until > b.clock().wall() && !entry_of(b, client))
      blocked.add(ban.issuer);
  auto issuer = blocked.choose(c->req.parameter("issuer").value_or(""));
  if (!issuer)
    return b.fail(c, issuer.why());
  auto key = domain::ban::key_of(client, *issuer);
  if (!entry_of(b, key))
    return b.fail(c, errc::not_found, "this client is not blocked");
  auto resume = [&b, c, client, key](rpc::found_holdings& found) {
    if (found.is_incomplete)
      logging::warn(
          "edge.unblock-incomplete request-id={}: a waiting list may still skip the user; block and unblock them again",
          c->request_id);
    std::erase_if(found.all, [&](const auto& own) {
      auto own_key = domain::ban::key_of(client, views::issuer_of(b.services().models, own.event));
      return !b.services().models.exists(own.event) || (own_key != key && entry_of(b, own_key)) ||
             (client != key && entry_of(b, client));
    });
    pause_offers(b, c, std::move(found.all), {}, [&b, c, key] { lift_block(b, c, key); });
  };
  await_holdings(b, c, domain::user_of_client(client), resume);
}

void unblock(bridge& b, const call_ptr& c) {
  auto client = views::client_text(c->parameters.front());
  if (!domain::user_of_client(client).empty())
    return unblock_user(b, c, client);
  if (auto named = b.filter().clients_named(client); named.size() == 1 && !entry_of(b, client))
    if (auto hashed = views::hashed_client_text(named.front()); entry_of(b, hashed))
      return lift_block(b, c, hashed); // a removal has blocked it
  auto range = net::address_range::from(client);
  auto bans = b.services().models.bans();
  const auto* wider = range ? bans->find({}, {}, range->first, b.clock().wall()) : nullptr;
  if (wider != nullptr && !entry_of(b, client))
    return b.fail(c, errc::not_found, "this client is blocked as part of " + wider->client);
  lift_block(b, c, client);
}

} // namespace

std::vector<route> edge_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto operator_ = domain::key_role::operator_;
  return {
      {get, "/admin/v1/edge", kind::none, operator_, reports},
      {get, "/admin/v1/blocklist", kind::none, operator_, list_blocked},
      {post, "/admin/v1/blocklist", kind::json, operator_, block},
      {delete_, "/admin/v1/blocklist/{client}", kind::none, operator_, unblock},
  };
}

} // namespace sluice::http::routes
