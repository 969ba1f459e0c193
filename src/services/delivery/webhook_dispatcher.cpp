#include "services/delivery/webhook_dispatcher.hpp"

#include "actors/exceptions.hpp"
#include "actors/thread_pool.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"
#include "base/logging/logging.hpp"
#include "domain/model/privacy/erasure_progress.hpp"
#include "domain/model/privacy/free_text.hpp"
#include "platform/rpc/command_port.hpp"
#include "platform/rpc/request_id.hpp"
#include "services/delivery/feed_text.hpp"
#include "services/delivery/notices/notice_mail.hpp"
#include "services/delivery/notices/notice_recipient.hpp"
#include "services/delivery/receiver_client.hpp"
#include "services/delivery/webhook_sender.hpp"

#include <caf/all.hpp>

#include <condition_variable>
#include <mutex>

namespace sluice::delivery {

struct hosted_sender {
  std::string name;
  webhook_sender machine;
  receiver_secrets secrets = {};
  mail_budget budget = {};
  std::uint64_t cancellations = 0; // an address that arrives after one is not used
};

struct keep_webhooks {
  std::set<std::string> names;
};

struct offer_mail {
  direct_mail mail;
  std::function<void(bool)> done;
};

/// The answer to one of a sender's actions.
struct sender_input {
  std::uint64_t sender = 0;
  std::function<void(hosted_sender&, const sender_time&)> apply;
};

struct dispatcher_tick {};

struct drain_dispatcher {};

struct stop_dispatcher {};

} // namespace sluice::delivery

CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::delivery::keep_webhooks)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::delivery::offer_mail)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::delivery::sender_input)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::delivery::dispatcher_tick)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::delivery::drain_dispatcher)
CAF_ALLOW_UNSAFE_MESSAGE_TYPE(sluice::delivery::stop_dispatcher)

namespace sluice::delivery {

using dispatcher_actor = caf::typed_actor<caf::reacts_to<keep_webhooks>, caf::reacts_to<offer_mail>,
                                          caf::reacts_to<sender_input>, caf::reacts_to<dispatcher_tick>,
                                          caf::reacts_to<drain_dispatcher>, caf::reacts_to<stop_dispatcher>>;

struct webhook_dispatcher::handle {
  explicit handle(const parts& p) : seal_key{p.seal_key}, client{p.outbound} {}

  std::string seal_key;
  receiver_client client;
  dispatcher_actor actor;
};

struct webhook_dispatcher::shared_state {
  std::mutex stepping; // held while the actor calls out
  std::condition_variable drained;
  bool is_drained = false;
  bool is_stopped = false;
  std::map<std::string, mail_status> statuses; // by webhook
};

class dispatcher_host final : public dispatcher_actor::base {
public:
  dispatcher_host(caf::actor_config& cfg, std::shared_ptr<webhook_dispatcher::shared_state> shared,
                  webhook_dispatcher::parts parts, receiver_client* client)
      : dispatcher_actor::base{cfg}, shared_{std::move(shared)}, parts_{std::move(parts)}, client_{client} {}

  const char* name() const override { return "webhook_dispatcher"; }

protected:
  behavior_type make_behavior() override {
    actors::stop_on_exceptions(*this);
    return {
        [this](const keep_webhooks& m) { unless_stopped([&] { keep(m.names); }); },
        [this](const offer_mail& m) { unless_stopped([&] { m.done(accept(m.mail)); }); },
        [this](const sender_input& m) { unless_stopped([&] { take(m); }); },
        [this](const dispatcher_tick&) {
          is_ticking_ = false;
          unless_stopped([this] { step_all(); });
        },
        [this](const drain_dispatcher&) {
          is_draining_ = true;
          unless_stopped([this] { step_all(); });
        },
        [this](const stop_dispatcher&) {
          senders_.clear();
          quit();
        },
    };
  }

private:
  template <class Work>
  void unless_stopped(Work&& work) {
    std::lock_guard lock{shared_->stepping};
    if (shared_->is_stopped)
      return;
    work();
    if (is_draining_ &&
        std::all_of(senders_.begin(), senders_.end(), [](const auto& s) { return s.second.machine.is_drained(); })) {
      shared_->is_drained = true;
      shared_->drained.notify_all();
    }
  }

  sender_time now() {
    if (auto latest = parts_.models->catalogue(); latest != catalogue_) {
      catalogue_ = std::move(latest);
      time_.purge_version = domain::purge_version(catalogue_->erasures);
      time_.is_erasing = domain::is_erasing(catalogue_->erasures);
    }
    auto steady = std::chrono::steady_clock::now().time_since_epoch();
    time_.steady = host_time{std::chrono::duration_cast<host_time::duration>(steady)};
    time_.wall = wall_now();
    return time_;
  }

  bool accept(const direct_mail& mail) {
    auto fitness = [&](const auto& s) {
      return std::pair{mails_for(s.second.machine.terms(), mail.event), s.second.machine.is_active()};
    };
    auto own = std::ranges::max_element(senders_, {}, fitness);
    if (own == senders_.end() || !fitness(*own).first || is_draining_)
      return false;
    if (!link_budget_.take(now().steady, mail.to, notice_cause::buyer, mail.id))
      logging::info("login.mail-skipped event={}: the address has had too many links within 24 hours", mail.event);
    else if (!own->second.machine.on_mail(mail))
      return false;
    step(own->first, own->second, now());
    return true;
  }

  void keep(std::set<std::string> names) {
    std::erase_if(senders_, [&](const auto& s) {
      if (names.erase(s.second.name) > 0)
        return false;
      client_->cancel(s.first);
      return true;
    });
    for (const auto& added : names)
      senders_.emplace(++last_sender_, hosted_sender{added, webhook_sender{added, rpc::new_request_id()}});
    step_all();
  }

  void take(const sender_input& input) {
    auto known = senders_.find(input.sender);
    if (known == senders_.end())
      return;
    auto at = now();
    input.apply(known->second, at);
    step(known->first, known->second, at);
  }

  void step_all() {
    shared_->statuses.clear();
    for (const auto& [number, s] : senders_)
      shared_->statuses[s.name] = s.machine.status(now().steady);
    if (senders_.empty())
      return;
    std::size_t wanted = 0;
    for (const auto& [number, s] : senders_)
      wanted += concurrency_of(s.machine.terms());
    share_ = receiver_client::requests_max / (wanted > receiver_client::requests_max ? senders_.size() : 1);
    auto at = now();
    for (auto& [number, s] : senders_)
      step(number, s, at);
    if (!std::exchange(is_ticking_, true))
      delayed_send(this, milliseconds{100}, dispatcher_tick{});
  }

  /// A callback for any thread, which passes its argument to `apply` in the actor.
  template <class Value, class Apply>
  std::function<void(Value)> answer_to(std::uint64_t sender, Apply apply) {
    return [host = dispatcher_actor{this}, sender, apply](Value value) {
      auto in_actor = [apply, kept = std::decay_t<Value>{std::forward<Value>(value)}](
                          hosted_sender& s, const sender_time& at) mutable { apply(s, at, std::move(kept)); };
      caf::anon_send(host, sender_input{sender, std::move(in_actor)});
    };
  }

  void step(std::uint64_t sender, hosted_sender& hosted, const sender_time& time) {
    if (is_draining_)
      hosted.machine.drain();
    auto actions = hosted.machine.step(time, share_);
    if (actions.cancels) {
      client_->cancel(sender);
      ++hosted.cancellations;
    }
    for (const auto& order : actions.sends)
      if (order.link)
        send_link(sender, hosted, order.number, *order.link);
      else if (hosted.machine.terms().is_mail() && order.line->placed && has_enclosures(*order.line->for_customer))
        send_with_enclosures(sender, hosted, order);
      else if (needs_contact(*order.line, hosted.machine.terms()))
        send_to_contact(sender, hosted, order);
      else
        send_line(sender, hosted, order.number, *order.line);
    call_entity(sender, actions);
    call_feed(sender, actions);
    for (const auto& skipped : actions.skipped)
      logging::info("webhook.skipped webhook={} record={} reason=\"{}\"", hosted.name, skipped.fact, skipped.reason);
  }

  void send_line(std::uint64_t sender, const hosted_sender& hosted, std::uint64_t number, const feed_line& line,
                 const mail_message* mail = nullptr) {
    client_->send(hosted.machine.terms(), hosted.secrets, line, sender,
                  answer_to<attempt>(sender, [number](auto& s, const auto& at,
                                                      const attempt& a) { s.machine.on_sent(at, number, a); }),
                  mail);
  }

  void send_link(std::uint64_t sender, const hosted_sender& hosted, std::uint64_t number, const direct_mail& link) {
    mail_message mail{.to = link.to,
                      .subject = link.subject,
                      .text = link.text,
                      .reply_to = link.reply_to,
                      .sender_name = link.sender_name};
    mail.html = link.html;
    auto on_sent = [number, event = link.event](hosted_sender& s, const sender_time& at, const attempt& a) {
      if (!a.reason.empty() && a.status != attempt_status::throttled)
        logging::warn("login.mail-failed event={}: {}", event, domain::without_server_reply(a.reason));
      s.machine.on_sent(at, number, a);
    };
    client_->send_mail(hosted.machine.terms(), hosted.secrets.current, mail, link.id, sender,
                       answer_to<attempt>(sender, on_sent));
  }

  /// Asks for each attempt, so that a corrected address counts for retries, too.
  void send_to_contact(std::uint64_t sender, const hosted_sender& hosted, const send_order& order) {
    auto on_contact = [this, sender, order, cancellations = hosted.cancellations](
                          hosted_sender& s, const sender_time& at, const domain::reply& reply) {
      if (s.cancellations != cancellations)
        return;
      auto addressed = address_notice(*order.line, s.machine.terms().is_mail(), reply, s.budget, at.steady);
      if (const auto* line = std::get_if<feed_line>(&addressed))
        send_line(sender, s, order.number, *line);
      else
        s.machine.on_sent(at, order.number, std::get<attempt>(addressed));
    };
    const auto& notice = *order.line->for_customer;
    parts_.commands->post(entity_ref::of_session(order.line->number, notice.user),
                          domain::ask_contact{notice.reservation},
                          answer_to<const domain::reply&>(sender, std::move(on_contact)));
  }

  /// Reads the booking for each attempt, so that a late mail has the tickets that are valid then.
  void send_with_enclosures(std::uint64_t sender, const hosted_sender& hosted, const send_order& order) {
    auto on_booking = [this, sender, order, cancellations = hosted.cancellations](
                          hosted_sender& s, const sender_time& at, const domain::reply& reply) {
      if (s.cancellations != cancellations)
        return;
      if (awaits_receipt(reply, *order.line->for_customer, at.wall)) {
        auto ask_again = [this, sender, order, cancellations](hosted_sender& later, const sender_time&) {
          if (later.cancellations == cancellations)
            send_with_enclosures(sender, later, order);
        };
        return delayed_send(this, milliseconds{200}, sender_input{sender, ask_again});
      }
      auto addressed =
          address_notice(*order.line, true, contact_in(reply, *order.line->for_customer), s.budget, at.steady);
      if (auto* line = std::get_if<feed_line>(&addressed))
        write_mail(sender, s, at, order.number, std::move(*line), booking_in(reply));
      else
        s.machine.on_sent(at, order.number, std::get<attempt>(addressed));
    };
    const auto& notice = *order.line->for_customer;
    parts_.commands->post(entity_ref::of_session(order.line->number, notice.user),
                          domain::ask_tickets{notice.reservation},
                          answer_to<const domain::reply&>(sender, std::move(on_booking)));
  }

  void write_mail(std::uint64_t sender, hosted_sender& hosted, const sender_time& now, std::uint64_t number,
                  feed_line addressed, std::optional<domain::booking_tickets> booked) {
    auto line = std::make_shared<const feed_line>(std::move(addressed));
    auto send = answer_to<mail_message>(sender, [this, sender, number, line, cancellations = hosted.cancellations](
                                                    hosted_sender& s, const sender_time&, const mail_message& mail) {
      if (s.cancellations == cancellations)
        send_line(sender, s, number, *line, &mail);
    });
    if (booked && parts_.outbound.is_test)
      booked->booking.account.mode = domain::account_mode::test;
    mail_enclosures enclosed{std::move(booked), catalogue_->newest_ticket_secret(), parts_.public_url};
    if (!parts_.mail_writer->run([line, send, enclosed = std::move(enclosed)] {
          send(mail_of(*line->for_customer, *line->placed, enclosed));
        }))
      hosted.machine.on_sent(now, number, {attempt_status::postponed, "this node is writing too many mails"});
  }

  void call_entity(std::uint64_t sender, const sender_actions& actions) {
    using reply = const domain::reply&;
    if (actions.ask)
      parts_.commands->post(entity_ref::of_consumers(), *actions.ask,
                            answer_to<reply>(sender, [key = parts_.seal_key](auto& s, const auto& at, reply r) {
                              take_hook(s, at, r, key);
                            }));
    if (actions.report)
      parts_.commands->post(
          entity_ref::of_consumers(), *actions.report,
          answer_to<reply>(sender, [](auto& s, const auto& at, reply r) { s.machine.on_reported(at, r); }));
  }

  static void take_hook(hosted_sender& s, const sender_time& at, const domain::reply& reply, const std::string& key) {
    const auto* told = std::get_if<domain::consumers_reply>(&reply);
    if (told == nullptr || told->consumers.empty() || !told->consumers.front().terms.is_webhook())
      return s.machine.on_hook(at, nullptr, false);
    const auto& hook = told->consumers.front();
    auto secret = crypto::unseal(key, hook.terms.sealed_secret);
    s.secrets = {secret.value_or(""), crypto::unseal(key, hook.terms.sealed_previous_secret).value_or("")};
    s.machine.on_hook(at, &hook, secret.has_value());
  }

  void call_feed(std::uint64_t sender, sender_actions& actions) {
    using batch = result<feed_batch>;
    using line = result<feed_line>;
    if (auto& order = actions.read)
      parts_.feed->read(std::move(order->request),
                        answer_to<batch>(sender, [number = order->number](auto& s, const auto& at, batch b) {
                          s.machine.on_read(at, number, std::move(b));
                        }));
    for (const auto& record : actions.finds)
      parts_.feed->find(fact_id_from(record).value_or(feed::fact_id{}),
                        answer_to<line>(sender, [record](auto& s, const auto& at, line l) {
                          s.machine.on_found(at, record, std::move(l));
                        }));
  }

  std::shared_ptr<webhook_dispatcher::shared_state> shared_;
  webhook_dispatcher::parts parts_;
  receiver_client* client_;
  std::shared_ptr<const domain::catalogue_update> catalogue_; // that `time_` is derived from
  sender_time time_;
  std::map<std::uint64_t, hosted_sender> senders_; // by a number that is also the group of their requests
  std::uint64_t last_sender_ = 0;
  std::size_t share_ = 1;
  mail_budget link_budget_;
  bool is_ticking_ = false;
  bool is_draining_ = false;
};

webhook_dispatcher::webhook_dispatcher(const parts& p)
    : shared_{std::make_shared<shared_state>()}, handle_{std::make_unique<handle>(p)} {
  handle_->actor = caf::actor_cast<dispatcher_actor>(p.system->spawn<dispatcher_host>(shared_, p, &handle_->client));
}

webhook_dispatcher::~webhook_dispatcher() {
  stop();
}

void webhook_dispatcher::keep(std::set<std::string> names) {
  caf::anon_send(handle_->actor, keep_webhooks{std::move(names)});
}

void webhook_dispatcher::send(direct_mail mail, std::function<void(bool)> done) {
  caf::anon_send(handle_->actor, offer_mail{std::move(mail), std::move(done)});
}

void webhook_dispatcher::check(const domain::consumer_terms& terms, const std::function<void(std::string)>& done) {
  auto login = crypto::unseal(handle_->seal_key, terms.sealed_secret);
  if (!login)
    return done("its password was lost in a restore");
  handle_->client.send_mail(terms, *login, {}, {}, 0,
                            [done](const attempt& a) { done(a.status == attempt_status::throttled ? "" : a.reason); });
}

mail_status webhook_dispatcher::status_of(const std::string& webhook) const {
  std::lock_guard lock{shared_->stepping};
  auto found = shared_->statuses.find(webhook);
  return found != shared_->statuses.end() ? found->second : mail_status{};
}

void webhook_dispatcher::stop() {
  std::unique_lock lock{shared_->stepping};
  if (shared_->is_stopped)
    return;
  caf::anon_send(handle_->actor, drain_dispatcher{});
  shared_->drained.wait_for(lock, std::chrono::seconds{2}, [this] { return shared_->is_drained; });
  shared_->is_stopped = true;
  lock.unlock();
  caf::anon_send(handle_->actor, stop_dispatcher{});
  handle_->client.stop();
}

} // namespace sluice::delivery
