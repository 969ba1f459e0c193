// Admin routes for consumers and webhooks. They are one kind of thing to the machine, and share their names.
#include "api/http/feed_calls.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "base/json/times.hpp"
#include "domain/catalogue/consumers.hpp"
#include "domain/model/going_live/mail_backlog.hpp"
#include "domain/model/going_live/requirements.hpp"
#include "platform/rpc/request_id.hpp"
#include "platform/views/json/fact_view.hpp"
#include "services/delivery/delivery_policy.hpp"
#include "services/delivery/mail_message.hpp"
#include "services/delivery/receiver_address.hpp"
#include "services/delivery/webhook.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

using consumer_list = std::vector<domain::consumer>;

bool is_about_webhooks(const call_ptr& c) {
  return c->req.path.starts_with("/admin/v1/webhooks");
}

std::string noun_of(const call_ptr& c) {
  return is_about_webhooks(c) ? "webhook" : "consumer";
}

std::string seal_key_of(bridge& b) {
  return b.services().secrets()->cluster_keys.front();
}

void write_webhook(json::json_writer& w, const domain::consumer& hook, bool has_secret, wall_time now) {
  w.field("url", hook.terms.url).field("retrySeconds", hook.terms.retry_seconds).field("delivered", hook.delivered);
  w.field("state", domain::standing_of(hook, has_secret));
  if (!hook.terms.sender.empty())
    w.field("sender", hook.terms.sender);
  if (!hook.terms.sender_name.empty())
    w.field("senderName", hook.terms.sender_name);
  w.field("concurrency", delivery::concurrency_of(hook.terms)).field("skipped", hook.skipped);
  if (now < hook.terms.previous_secret_until)
    w.field("previousSecretUntil", json::to_text(hook.terms.previous_secret_until));
  if (!hook.last_failure.empty())
    w.field("lastFailure", hook.last_failure);
  if (hook.failures > 0)
    w.field("failingSince", json::to_text(hook.failing_since));
}

void write_consumer(json::json_writer& w, bridge& b, const domain::consumer& one, milliseconds lag) {
  auto dead = std::count_if(one.letters.begin(), one.letters.end(), [](const auto& l) { return l.is_dead(); });
  w.begin_object().field("name", one.name);
  if (!one.terms.created_by.empty())
    w.field("createdBy", one.terms.created_by);
  write_texts(w, "events", one.terms.events);
  write_texts(w, "types", one.terms.types);
  w.field("offset", delivery::offset_text(one.offset, cluster_of(b))).field("lagMs", lag.count());
  w.field("deadLetters", dead).field("retrying", std::ssize(one.letters) - dead);
  if (one.terms.is_webhook()) {
    write_webhook(w, one, crypto::unseal(seal_key_of(b), one.terms.sealed_secret).has_value(), b.clock().wall());
  } else {
    w.field("generation", one.generation).field("leaseSeconds", one.terms.lease_seconds).key("members").begin_array();
    for (const auto& [name, member] : one.members)
      w.string(name);
    w.end_array();
  }
  w.end_object();
}

void list_consumers(bridge& b, const call_ptr& c) {
  auto list = [&b, c](consumer_list all) {
    std::erase_if(all, [&](const auto& one) { return one.terms.is_webhook() != is_about_webhooks(c); });
    std::vector<feed_offset> offsets;
    for (const auto& one : all)
      offsets.push_back(one.offset);
    auto write = [&b, c, all = std::move(all)](const std::vector<milliseconds>& lags) {
      std::string text;
      json::json_writer w{text};
      w.begin_object().key(noun_of(c) + "s").begin_array();
      for (std::size_t i = 0; i < all.size(); ++i)
        write_consumer(w, b, all[i], lags[i]);
      w.end_array().end_object();
      b.answer_json(c, 200, std::move(text));
    };
    b.services().node.feed->lags(std::move(offsets), or_fail<std::vector<milliseconds>>(b, c, std::move(write)));
  };
  if (b.has_secrets(c))
    b.partitions().ask(entity_ref::of_consumers(), domain::ask_consumers{{}, true}, or_refuse(b, c, list));
}

/// Reads the secret over the one in `terms`, if that `is_reusable`. Returns the secret if it made one.
std::string read_secret(bridge& b, json::object_reader& r, domain::consumer_terms& terms, bool is_reusable) {
  constexpr std::int64_t overlap_max = 30 * 86'400;
  bool is_mail = terms.url.starts_with("smtp");
  bool rotates = false;
  std::uint32_t overlap = 0;
  r.read("newSecret", rotates).read("overlapSeconds", overlap, 0, overlap_max);
  auto kept = is_reusable ? crypto::unseal(seal_key_of(b), terms.sealed_secret) : std::nullopt;
  auto made = (kept && !rotates) || is_mail ? std::string{} : delivery::new_webhook_secret();
  auto secret = made.empty() ? kept.value_or("") : made;
  if (const auto* given = r.take("secret", json::document::kind::string); given && (is_mail || !given->text.empty()))
    secret = given->text;
  if (is_mail ? !secret.empty() && secret.find(':') == std::string::npos : !delivery::webhook_key(secret))
    r.fail("secret", is_mail ? "must be USER:PASSWORD for the mail server"
                             : "must be whsec_ and 24 to 64 bytes in base64; leave it out to get one");
  if (rotates && (is_mail || secret != made))
    r.fail("newSecret", "generates a signing secret: it is not for mail, and cannot be combined with `secret`");
  if (overlap > 0 && (is_mail || !kept || !delivery::webhook_key(*kept) || secret == *kept))
    r.fail("overlapSeconds", "is only for replacing a signing secret: add `secret` or `newSecret`");
  if (secret != kept) {
    terms.sealed_previous_secret = overlap > 0 ? terms.sealed_secret : std::string{};
    terms.previous_secret_until = overlap > 0 ? b.clock().wall() + std::chrono::seconds{overlap} : wall_time{};
  }
  terms.sealed_secret = crypto::seal(seal_key_of(b), secret);
  return secret == made ? made : std::string{};
}

/// Reads a webhook's own fields over what `terms` has. Returns the secret if it made one.
std::string read_receiver(bridge& b, json::object_reader& r, domain::consumer_terms& terms) {
  constexpr std::int64_t retry_max = 30 * 86'400;
  constexpr std::size_t name_bytes_max = 200;
  bool is_new = terms.url.empty();
  auto before = terms.url;
  r.read("url", terms.url, is_new).read("sender", terms.sender).read("retrySeconds", terms.retry_seconds, 1, retry_max);
  r.read("senderName", terms.sender_name).read("concurrency", terms.concurrency, 0, delivery::concurrency_max);
  bool is_mail = terms.url.starts_with("smtp");
  if (auto wrong = delivery::complaint_about_receiver(terms.url, b.services().node.webhook_hosts); !wrong.empty())
    r.fail("url", wrong);
  else if (const auto& node = b.services().node; !node.is_test && terms.url != before &&
                                                 terms.url.starts_with("http://") &&
                                                 delivery::route_to(terms.url, {node.webhook_hosts}).may_connect)
    r.fail("url",
           "would send customers' data unencrypted: use https://, or list a host of your own network in webhook-allow");
  if (is_mail ? !delivery::is_mail_address(terms.sender) : !terms.sender.empty())
    r.fail("sender", is_mail ? "must be the address that mail comes from, such as tickets@shop.example"
                             : "is only for smtp:// and smtps://");
  if (!terms.sender_name.empty() && !is_mail)
    r.fail("senderName", "is only for smtp:// and smtps://");
  else if (terms.sender_name.size() > name_bytes_max || control_in(terms.sender_name))
    r.fail("senderName", "must be one line of at most 200 bytes, without control characters");
  if (is_mail && terms.types.empty())
    terms.types = {std::string{views::notice_type}};
  return read_secret(b, r, terms,
                     !is_mail || terms.url == before); // a password goes only to the server it was given for
}

/// Likewise for all terms.
std::string read_terms(bridge& b, const call_ptr& c, json::object_reader& r, domain::consumer_terms& terms) {
  constexpr std::size_t filters_max = 200;
  read_texts(r, "events", terms.events, filters_max);
  read_texts(r, "types", terms.types, filters_max);
  if (!std::all_of(terms.events.begin(), terms.events.end(), is_valid_name))
    r.fail("events", "must be ids of events");
  if (auto wrong = views::complaint_about_types(terms.types); !wrong.empty())
    r.fail("types", wrong);
  if (!is_about_webhooks(c)) {
    r.read("leaseSeconds", terms.lease_seconds, 3, 3'600);
    return {};
  }
  auto url = terms.url;
  auto secret = read_receiver(b, r, terms);
  if (terms.url != url)
    terms.created_by = c->key_name;
  return secret;
}

/// The answer to new terms: the secret, this once, and what may not be meant.
std::string terms_json(bridge& b, const std::string& name, const domain::consumer_terms& terms,
                       const std::string& secret) {
  std::vector<std::string> doubts;
  for (const auto& event : terms.events)
    if (!b.services().models.entry(event))
      doubts.push_back("there is no event " + event + " yet");
  if (terms.url.starts_with("http://") && b.services().node.is_test)
    doubts.emplace_back("a live cluster accepts http:// only for the hosts in webhook-allow");
  if (!terms.sender.empty())
    doubts.emplace_back(
        "mail goes to the addresses of events with `contact`; with `notices` and identity keyed or signed, also to users whose id is an e-mail address");
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("name", name);
  if (!secret.empty())
    w.field("secret", secret);
  write_texts(w, "warnings", doubts);
  w.end_object();
  return text;
}

/// Proposes the command, records it in the audit, and answers.
template <class Command>
void decree(bridge& b, const call_ptr& c, const Command& command, const std::string& deed, const std::string& detail,
            unsigned status, const std::string& json = {}) {
  auto audit = [&b, c, deed, name = command.name, detail, status, json](const consumer_list&) {
    note(b, c, noun_of(c) + " " + deed, name, detail, [&b, c, status, json] { b.answer_json(c, status, json); });
  };
  b.partitions().propose(entity_ref::of_consumers(), command, or_refuse(b, c, audit));
}

/// Without its path, which may be a secret: viewers read the audit.
std::string receiver_of(const domain::consumer_terms& terms) {
  return terms.url.substr(0, terms.url.find_first_of("/?", terms.url.find("//") + 2));
}

/// The ids of the events that promise mail, and are not closed or start after `coming_after`.
std::vector<std::string> mailing_events(bridge& b, wall_time coming_after = wall_time::max()) {
  std::vector<std::string> ids;
  for (const auto& event : b.services().models.all())
    if (auto plan = event->summary(); plan && domain::promises_mail(plan->definition()) &&
                                      (!event->is_closed() || plan->definition().starts_at > coming_after))
      ids.push_back(plan->definition().id);
  return ids;
}

/// The first of them that `matches`. Empty if there is none.
std::string mailing_event(bridge& b, const std::function<bool(const std::string&)>& matches) {
  auto ids = mailing_events(b);
  auto found = std::ranges::find_if(ids, matches);
  return found == ids.end() ? std::string{} : *found;
}

/// Goes on with the offset of the first notice that no webhook has sent or will send. A restored cluster's begin at its restore.
void find_backlog(bridge& b, const call_ptr& c, const domain::consumer_terms& terms,
                  const std::function<void(feed_offset&)>& go_on) {
  auto on_reply = [&b, c, terms, go_on](const domain::reply& reply, log_index) {
    const auto* told = std::get_if<domain::consumers_reply>(&reply);
    if (told == nullptr)
      return answer_done(b, c, reply);
    auto backlog = domain::backlog_of(terms, *told, mailing_events(b, b.clock().wall()));
    if (!backlog)
      return b.fail(c, backlog.why());
    auto from = backlog->is_taken ? wall_time::max() : b.services().models.catalogue()->restored_at;
    b.services().node.feed->locate(from, or_fail<feed_offset>(b, c, [go_on, sent = backlog->sent](feed_offset& offset) {
                                     advance(offset, sent);
                                     go_on(offset);
                                   }));
  };
  b.partitions().ask(entity_ref::of_consumers(), domain::ask_consumers{}, on_reply);
}

void add_consumer(bridge& b, const call_ptr& c) {
  if (!b.has_secrets(c))
    return;
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  domain::add_consumer command{{}, {}, {}, rpc::new_request_id()};
  if (is_about_webhooks(c))
    command.terms.retry_seconds = 3 * 86'400;
  else
    command.terms.lease_seconds = 30;
  std::string from = is_about_webhooks(c) ? "now" : "start";
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  r.read("name", command.name, true).read("from", from);
  if (mistakes.empty() && !is_valid_name(command.name))
    r.fail("name", "must be 1 to 64 characters of A-Z a-z 0-9 . _ ~ -");
  auto secret = read_terms(b, c, r, command.terms);
  r.finish();
  if (!b.accept(c, mistakes))
    return;
  auto add = [&b, c, command, secret](feed_offset& offset) mutable {
    command.offset = std::move(offset);
    decree(b, c, command, "added", receiver_of(command.terms), 201, terms_json(b, command.name, command.terms, secret));
  };
  bool sends_backlog = command.terms.is_mail() && body->find_set("from") == nullptr &&
                       b.services().models.catalogue()->feature_level >= domain::mail_backlog_level;
  sends_backlog ? find_backlog(b, c, command.terms, add) : find_offset(b, c, from, add);
}

/// Goes on unless the webhook, which is to be deleted, has mail for a sale that it has not sent.
void keeping_backlog(bridge& b, const call_ptr& c, const domain::consumer& hook, const std::function<void()>& go_on) {
  auto id = mailing_event(b, [&hook](const std::string& event) { return domain::can_notify({hook.terms}, event); });
  if (id.empty())
    return go_on();
  auto check = [&b, c, id, has_letters = !hook.letters.empty(), go_on](const std::vector<milliseconds>& lags) {
    if (!has_letters && lags.front() < std::chrono::seconds{10})
      return go_on();
    b.fail(c, errc::action_not_allowed,
           "it may have unsent mail for the buyers of " + id +
               ". Correct it with `sluicectl webhook set`, or first drop that mail with `webhook rewind --from now` "
               "and `deadletter discard`");
  };
  b.services().node.feed->lags({hook.offset}, or_fail<std::vector<milliseconds>>(b, c, check));
}

/// Goes on unless the command would lose mail that a live sale promises.
void keeping_mail(bridge& b, const call_ptr& c, const domain::control_consumer& command,
                  const std::function<void()>& go_on) {
  bool removes = command.action == domain::consumer_action::remove;
  if (b.services().node.is_test || (!removes && command.action != domain::consumer_action::change))
    return go_on();
  auto check = [&b, c, command, removes, go_on](const consumer_list& all) {
    auto hook = std::ranges::find(all, command.name, &domain::consumer::name);
    if (hook == all.end())
      return go_on();
    auto before = domain::terms_of(all);
    auto after = before;
    after[static_cast<std::size_t>(hook - all.begin())] = removes ? domain::consumer_terms{} : command.terms;
    auto loses_server = [&](const std::string& id) {
      return domain::can_notify(before, id) && !domain::can_notify(after, id);
    };
    if (auto id = mailing_event(b, loses_server); !id.empty())
      return b.fail(
          c, errc::action_not_allowed,
          "the buyers of " + id +
              " would get no mail. To use another server, change this one's URL with `sluicectl webhook set`");
    removes ? keeping_backlog(b, c, *hook, go_on) : go_on();
  };
  b.partitions().ask(entity_ref::of_consumers(), domain::ask_consumers{{}, true}, or_refuse(b, c, check));
}

/// Goes on with a command for the consumer in the path, which has its present offset and terms.
void control(bridge& b, const call_ptr& c, domain::consumer_action action,
             std::function<void(domain::control_consumer&)> go_on) {
  auto unknown = [&b, c] { b.fail(c, errc::consumer_unknown, "there is no " + noun_of(c) + " of that name"); };
  if (!is_valid_name(c->parameters.front()))
    return unknown();
  auto found = [c, action, unknown, go_on = std::move(go_on)](const consumer_list& all) {
    domain::control_consumer command{all.at(0).name,   action, rpc::new_request_id(),
                                     all.at(0).offset, {},     all.at(0).terms};
    command.terms.is_webhook() == is_about_webhooks(c) ? go_on(command) : unknown();
  };
  if (b.has_secrets(c))
    b.partitions().ask(entity_ref::of_consumers(), domain::ask_consumers{c->parameters.front()},
                       or_refuse(b, c, found));
}

void change_consumer(bridge& b, const call_ptr& c) {
  control(b, c, domain::consumer_action::change, [&b, c](domain::control_consumer& command) {
    auto body = json_body(c->req, b.limits());
    if (!body)
      return b.fail(c, body.why());
    std::vector<json::document_error> mistakes;
    json::object_reader r{*body, "", mistakes};
    auto secret = read_terms(b, c, r, command.terms);
    r.finish();
    if (b.accept(c, mistakes))
      keeping_mail(b, c, command, [&b, c, command, secret] {
        decree(b, c, command, "changed", receiver_of(command.terms), 200,
               terms_json(b, command.name, command.terms, secret));
      });
  });
}

void rewind_consumer(bridge& b, const call_ptr& c) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  std::string from;
  std::vector<json::document_error> mistakes;
  json::object_reader{*body, "", mistakes}.read("from", from, true).finish();
  if (!b.accept(c, mistakes))
    return;
  control(b, c, domain::consumer_action::rewind, [&b, c, from](domain::control_consumer& command) {
    find_offset(b, c, from, [&b, c, from, command = command](feed_offset& offset) mutable {
      if (from == "start") // facts that have expired stay for a consumer that has not read them
        for (auto& [partition, position] : offset)
          if (auto own = position_in(command.offset, partition); own.is_before(position))
            position = own;
      command.offset = std::move(offset);
      decree(b, c, command, "rewound", from.starts_with('o') ? "to an offset" : "to " + from, 204);
    });
  });
}

void list_skipped(bridge& b, const call_ptr& c) {
  auto unknown = [&b, c] { b.fail(c, errc::consumer_unknown, "there is no webhook of that name"); };
  if (!is_valid_name(c->parameters.front()))
    return unknown();
  auto write = [&b, c, unknown](const consumer_list& all) {
    const auto& hook = all.at(0);
    if (!hook.terms.is_webhook())
      return unknown();
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("total", hook.skipped).key("notices").begin_array();
    for (const auto& l : hook.last_skipped) {
      w.begin_object().field("fact", l.last.fact).field("event", l.last.event).field("type", l.last.type);
      w.field("reason", l.last.reason).field("attempts", l.attempts).field("at", json::to_text(l.since)).end_object();
    }
    w.end_array().end_object();
    b.answer_json(c, 200, std::move(text));
  };
  if (b.has_secrets(c))
    b.partitions().ask(entity_ref::of_consumers(), domain::ask_consumers{c->parameters.front(), false, true},
                       or_refuse(b, c, write));
}

template <domain::consumer_action Action>
void act_on_consumer(bridge& b, const call_ptr& c) {
  const auto* deed = Action == domain::consumer_action::remove  ? "deleted"
                     : Action == domain::consumer_action::pause ? "paused"
                                                                : "resumed";
  control(b, c, Action, [&b, c, deed](const domain::control_consumer& command) {
    keeping_mail(b, c, command, [&b, c, command, deed] { decree(b, c, command, deed, {}, 204); });
  });
}

} // namespace

std::vector<route> consumer_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  using action = domain::consumer_action;
  constexpr auto operator_ = domain::key_role::operator_;
  return {
      {get, "/admin/v1/consumers", kind::none, domain::key_role::viewer, list_consumers},
      {post, "/admin/v1/consumers", kind::json, operator_, add_consumer},
      {patch, "/admin/v1/consumers/{consumer}", kind::json, operator_, change_consumer},
      {delete_, "/admin/v1/consumers/{consumer}", kind::none, operator_, act_on_consumer<action::remove>},
      {post, "/admin/v1/consumers/{consumer}/actions/rewind", kind::json, operator_, rewind_consumer},
      {get, "/admin/v1/webhooks", kind::none, operator_, list_consumers},
      {post, "/admin/v1/webhooks", kind::json, operator_, add_consumer},
      {patch, "/admin/v1/webhooks/{webhook}", kind::json, operator_, change_consumer},
      {delete_, "/admin/v1/webhooks/{webhook}", kind::none, operator_, act_on_consumer<action::remove>},
      {get, "/admin/v1/webhooks/{webhook}/skipped", kind::none, operator_, list_skipped},
      {post, "/admin/v1/webhooks/{webhook}/actions/rewind", kind::json, operator_, rewind_consumer},
      {post, "/admin/v1/webhooks/{webhook}/actions/pause", kind::optional_json, operator_,
       act_on_consumer<action::pause>},
      {post, "/admin/v1/webhooks/{webhook}/actions/resume", kind::optional_json, operator_,
       act_on_consumer<action::resume>},
  };
}

} // namespace sluice::http::routes
