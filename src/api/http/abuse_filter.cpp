#include "api/http/abuse_filter.hpp"

#include "base/core/text/text_id.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "domain/model/definition/lookups.hpp"
#include "platform/views/issuers.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <utility>

namespace sluice::http {

namespace {

/// A poll by POST is an early claim. The built-in limit exempts those, since programs wait for their turn by claiming in a loop.
std::span<const domain::call_limit> limits_for(const call& c, domain::limited_call what) {
  bool is_claim = what == domain::limited_call::poll && c.req.method == net::method::post;
  return is_claim ? c.plan->own_poll_limits() : c.plan->limits_of(what);
}

domain::challenge_policy judged_as(domain::challenge_policy policy) {
  return policy == domain::challenge_policy::dry_run ? domain::challenge_policy::on_score : policy;
}

std::string narrowest_name(const abuse::caller& who) {
  using scope = domain::limit_scope;
  return who.named_by(!who.device.empty() ? scope::device : who.address ? scope::address : scope::identity);
}

bool is_shared(const domain::event_definition& d, const std::optional<net::client_address>& address) {
  return address && std::ranges::any_of(d.shared_addresses, [&](const std::string& text) {
           auto range = net::address_range::from(text);
           return range && range->has(*address);
         });
}

} // namespace

void abuse_filter::set_secrets(const auth::credentials& secrets) {
  call_limits_.emplace(secrets.cluster_keys.front(), services_.abuse.spent, services_.abuse.book, services_.clock);
  works_.emplace(secrets.cluster_keys);
  clients_.emplace(secrets.cluster_keys.front());
}

std::optional<net::client_address> abuse_filter::address_of(const call& c) const {
  auto address = net::real_client(c.req.peer, c.req.forwarded_for, services_.shared.limits.trusted_proxies);
  // Behind a local proxy that is not trusted, all clients would share one address.
  if (!address.is_loopback() || c.req.forwarded_for.empty() || !services_.shared.counts_as_client(c.req.peer))
    return address;
  services_.abuse.has_unnamed_proxy = true;
  return std::nullopt;
}

abuse::caller abuse_filter::caller_of(const call& c, std::string_view identity, domain::limited_call what) const {
  abuse::caller who{c.event ? c.event->number() : event_number{}, identity, {}, {}};
  if (!c.key_name.empty() && what != domain::limited_call::admin)
    return who; // a server: many users share its address and device
  who.address = address_of(c);
  bool needs_device = what != domain::limited_call::poll || !c.plan->own_poll_limits().empty();
  // Phones of one model send the same fields, so the address is part of the device name.
  if (who.address && call_limits_ && needs_device)
    who.device = call_limits_->name_for(
        who.address->network(32, 64).text() + ' ' +
        (is_valid_name(c.req.device) ? c.req.device : c.req.user_agent + ' ' + c.req.accept_language));
  return who;
}

void abuse_filter::record(const abuse::caller& who, const std::string& client, abuse::edge_deed deed,
                          const std::string& why, std::uint64_t calls) {
  services_.abuse.book.note(
      call_limits_->id_of(client), who.event, deed, why, services_.clock.wall(),
      [&] {
        return std::pair{client, who.from()};
      },
      calls);
}

void abuse_filter::sample(const call& c) {
  constexpr unsigned one_of = 64;
  if (auto& proxies = services_.abuse.proxies; proxies.needs_addresses(c.began) && c.key_name.empty())
    proxies.note(net::real_client(c.req.peer, c.req.forwarded_for, services_.shared.limits.trusted_proxies), c.began);
  if (!call_limits_ || ++sampled_ % one_of != 0)
    return;
  auto who = caller_of(c, {});
  if (who.address)
    record(who, who.named_by(domain::limit_scope::address), abuse::edge_deed::seen, "calls of any kind, about", one_of);
}

std::optional<net::response> abuse_filter::check_block_list(const call& c, const abuse::caller& who) {
  auto bans = services_.models.bans();
  if (bans->empty())
    return std::nullopt;
  auto now = services_.clock.wall();
  const auto* ban = bans->find(who.identity, who.device, who.address, now,
                               who.identity.empty() ? "" : views::issuer_of(services_.models, who.event));
  if (ban == nullptr && who.address && clients_)
    ban = bans->find(clients_->of_address(*who.address), now);
  if (ban == nullptr)
    return std::nullopt;
  record(who, ban->client, abuse::edge_deed::blocked, "on the block list");
  return net::problem(errc::client_blocked,
                      "blocked until " + json::to_text(ban->until) +
                          ". Contact the organiser for the reason, or to have the block lifted",
                      c.request_id, c.req.path, {}, ban->until - now);
}

std::optional<net::response> abuse_filter::check(call& c, domain::limited_call what, std::string_view identity,
                                                 bool counts) {
  using enum domain::limited_call;
  auto limits = limits_for(c, what);
  bool can_be_blocked = what == join || what == hold || what == pay;
  if (!call_limits_ || (limits.empty() && !can_be_blocked))
    return std::nullopt;
  bool watches = counts && judged_as(c.plan->definition().challenge) == domain::challenge_policy::on_score;
  if (limits.empty() && !watches && services_.models.bans()->empty())
    return std::nullopt;
  auto who = caller_of(c, identity, what);
  if (can_be_blocked)
    if (auto blocked = check_block_list(c, who))
      return blocked;
  if (watches && (what == join || what == hold) && c.key_name.empty())
    abuse::note_deed(*call_limits_, services_.abuse.beat, who, what);
  if (limits.empty())
    return std::nullopt;
  auto told = call_limits_->count(limits, who, counts);
  bool is_usual = views::is_only_built_in(limits);
  if ((counts || told.beyond != nullptr) && !is_usual)
    c.extra_fields = std::move(told.fields);
  if (told.beyond == nullptr) {
    if (counts && !is_usual) {
      c.counted = what;
      c.counted_as = identity;
      c.counted_by = told.counted;
    }
    return std::nullopt;
  }
  auto wait = std::chrono::ceil<milliseconds>(told.wait);
  if (*told.beyond == views::steady_polls)
    return net::problem(errc::polled_too_often,
                        "more than 50 polls per second: wait for pollAfterMs, or open a stream (…/queue/stream)",
                        c.request_id, c.req.path, {}, wait);
  return net::problem(errc::too_many_requests,
                      "over the rate limit " + told.beyond->name() + ", " + text_of(*told.beyond) +
                          "; retry after the time given in Retry-After",
                      c.request_id, c.req.path, {}, wait);
}

bool abuse_filter::may_cause_mail(const call& c, bool is_for_offers) {
  constexpr std::uint32_t mails_per_hour = 60;
  if (!call_limits_)
    return true;
  // Users whom the organiser's site names count one by one, even if a whole campus shares an address.
  bool is_vouched = c.plan && c.plan->definition().has_verified_users();
  auto who = caller_of(c, c.who.user, domain::limited_call::pay);
  who.event = {};
  auto per = is_vouched ? domain::limit_scope::identity : domain::limit_scope::address;
  auto count = is_for_offers ? domain::limited_call::hold : domain::limited_call::pay;
  return call_limits_->sense({count, per, mails_per_hour, 3'600}, who, true);
}

void abuse_filter::uncount(call& c) {
  if (auto what = std::exchange(c.counted, std::nullopt))
    call_limits_->give_back(limits_for(c, *what), caller_of(c, c.counted_as, *what), c.counted_by);
}

// ---- allowances -----------------------------------------------------------------------------------------------------

bool abuse_filter::is_local_test(const call& c) const {
  return services_.node.is_test && address_of(c).transform(&net::client_address::is_loopback).value_or(false);
}

void abuse_filter::identify(const call& c, domain::join& join) {
  if (!clients_)
    return;
  const auto& d = c.plan->definition();
  auto address = address_of(c);
  if (d.has_verified_users() || !c.key_name.empty()) {
    bool is_own = address && c.key_name.empty() && !is_shared(d, address); // and not that of the organiser's server
    if (is_own && services_.models.catalogue()->feature_level >= domain::login_address_level)
      join.address = clients_->of_address(*address);
    join.client = d.fair_share || join.address ? clients_->of_user(join.user) : domain::client_id{};
    join.is_exempt = is_local_test(c);
    return;
  }
  if (is_shared(d, address))
    return;
  join.client = address ? clients_->of_address(*address) : domain::client_id{};
  bool is_proxy = !address || services_.abuse.proxies.is_proxy(*address, c.req, c.began);
  c.event->clients().note_join(is_proxy);
  join.is_exempt = is_proxy || is_local_test(c);
}

std::vector<domain::client_id> abuse_filter::clients_named(std::string_view client) {
  return clients_ ? clients_->of_listed(client) : std::vector<domain::client_id>{};
}

bool abuse_filter::may_try_code(const call& c, const domain::join& join) {
  using enum domain::limit_scope;
  constexpr auto what = domain::limited_call::admin; // the bot signals have the counts of `join`
  static constexpr domain::call_limit by_address[] = {{what, address, 60, 600}, {what, network, 180, 600}};
  static constexpr domain::call_limit by_user[] = {{what, identity, 10, 600}};
  const auto& d = c.plan->definition();
  if (join.access_code.empty() || !d.fair_share || !join.client || join.is_exempt)
    return true;
  auto limits = join.client.is_user ? std::span<const domain::call_limit>{by_user} : by_address;
  auto who = caller_of(c, join.user);
  auto sense = [&](bool takes) {
    return std::ranges::all_of(limits, [&](const auto& limit) { return call_limits_->sense(limit, who, takes); });
  };
  return sense(false) && (domain::lane_for(d, join.access_code) ||
                          !domain::buyer_groups_for(d, join.access_code).empty() || sense(true));
}

// ---- bots ------------------------------------------------------------------------------------------------------------

void abuse_filter::send_challenge(const call_ptr& c, const std::string& identity, const abuse::suspicion& why,
                                  challenge_kind kind) {
  bool without_provider = kind != challenge_kind::usual;
  constexpr unsigned bits_least = 13; // half a second on a slow phone
  constexpr unsigned more_at_most = 3;
  if (c->req.challenge.empty() || without_provider) // wrong answers count
    uncount(*c);
  // Count tasks, not solutions: otherwise a bot could collect easy tasks first and solve them later.
  if (c->plan->definition().challenge == domain::challenge_policy::at_join && !without_provider)
    abuse::note_deed(*call_limits_, services_.abuse.beat, caller_of(*c, identity), domain::limited_call::join);
  std::string extra = ",\"challenge\":";
  json::json_writer w{extra};
  const auto& provider = services_.abuse.provider;
  if (provider && !without_provider && !provider->is_away()) {
    w.begin_object().field("kind", provider->how().name).field("siteKey", provider->how().site_key).end_object();
  } else {
    auto more = kind == challenge_kind::fallback ? more_at_most : why.points + (why.is_rush ? 1u : 0u);
    auto bits = bits_least + std::min(more, more_at_most);
    auto task = works_->task_for(c->event->number(), identity, bits, services_.clock.wall());
    w.begin_object().field("kind", "work").field("task", task.text).field("parts", task.parts);
    w.field("bits", task.bits).end_object();
  }
  reject_(c, net::problem(errc::challenge_required,
                          "solve the challenge, and send the same request again with the answer as X-Challenge",
                          c->request_id, c->req.path, extra));
}

std::vector<std::string> abuse_filter::widget_hostnames(const call& c) const {
  auto hostnames = services_.abuse.provider->how().hostnames;
  auto sites = c.plan->definition().origins;
  if (hostnames.empty()) // behind a proxy, only the Origin may have the public name
    sites.insert(sites.end(), {"http://" + c.req.host, c.req.origin});
  for (const auto& site : sites)
    if (auto address = web_address::from(site))
      hostnames.push_back(address->at.host);
  return hostnames;
}

std::optional<abuse::suspicion> abuse_filter::needs_challenge(const call& c, domain::challenge_policy policy,
                                                              const std::string& identity) {
  // A server with a key vouches for its users.
  if (judged_as(c.plan->definition().challenge) != policy || !works_ || !call_limits_ || !c.key_name.empty())
    return std::nullopt;
  auto who = caller_of(c, identity);
  if (policy == domain::challenge_policy::on_score && is_shared(c.plan->definition(), who.address))
    return std::nullopt;
  auto why = abuse::suspicion_of(*call_limits_, services_.abuse.beat, who, c.req);
  if (policy == domain::challenge_policy::on_score && !why.is_enough())
    return std::nullopt;
  if (c.plan->definition().challenge == domain::challenge_policy::dry_run) {
    record(who, narrowest_name(who), abuse::edge_deed::counted, why.reasons);
    return std::nullopt;
  }
  if (why.reasons.empty())
    why.reasons = "everybody is asked";
  if (why.is_rush)
    why.reasons += ", during a rush of joins";
  return why;
}

void abuse_filter::challenge(const call_ptr& c, domain::challenge_policy policy, const std::string& identity,
                             std::function<void()> go_on) {
  if (!services_.models.bans()->empty())
    if (auto blocked = check_block_list(*c, caller_of(*c, identity)))
      return reject_(c, std::move(*blocked));
  auto why = needs_challenge(*c, policy, identity);
  if (!why)
    return go_on();
  auto who = caller_of(*c, identity);
  auto client = narrowest_name(who);
  const auto& given = c->req.challenge;
  if (given.empty()) {
    record(who, client, abuse::edge_deed::challenged, why->reasons);
    return send_challenge(c, identity, *why);
  }
  if (works_->is_done(given, c->event->number(), identity, services_.clock.wall())) {
    record(who, client, abuse::edge_deed::passed, why->reasons);
    return go_on();
  }
  auto judge = [this, c, identity, client, why = *why, go_on = std::move(go_on)](abuse::challenge_provider::verdict v) {
    using enum abuse::challenge_provider::verdict;
    if (v == unknown) // the provider is unreachable
      return send_challenge(c, identity, why, challenge_kind::provider_away);
    record(caller_of(*c, identity), client, v == solved ? abuse::edge_deed::passed : abuse::edge_deed::failed,
           why.reasons);
    // A host that the operator forgot to list must not lock its buyers out.
    bool falls_back = v == elsewhere && services_.abuse.provider->how().has_fallback;
    v == solved ? go_on()
                : send_challenge(c, identity, why, falls_back ? challenge_kind::fallback : challenge_kind::usual);
  };
  const auto& provider = services_.abuse.provider;
  if (!provider)
    return judge(abuse::challenge_provider::verdict::refused);
  if (given == abuse::challenge_provider::no_widget) {
    record(who, client, abuse::edge_deed::challenged, "the CAPTCHA did not load");
    return send_challenge(c, identity, *why,
                          provider->how().has_fallback ? challenge_kind::fallback : challenge_kind::usual);
  }
  provider->verify(given, who.address ? who.address->text() : "", widget_hostnames(*c),
                   [this, judge](auto verdict) { asio::post(context_, [judge, verdict] { judge(verdict); }); });
}

} // namespace sluice::http
