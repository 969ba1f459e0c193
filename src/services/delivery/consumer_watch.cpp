#include "services/delivery/consumer_watch.hpp"

#include "actors/cluster_router.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"
#include "base/logging/logging.hpp"
#include "domain/catalogue/consumers.hpp"
#include "domain/model/privacy/free_text.hpp"
#include "platform/diagnosis/observation.hpp"
#include "platform/rpc/awaited.hpp"
#include "platform/rpc/command_port.hpp"
#include "platform/rpc/request_id.hpp"

#include <algorithm>

namespace sluice::delivery {

namespace {

/// A notice of somebody's turn is of no use after the claim window. Records that are being retried are behind the offset,
/// so `lag` does not cover them.
bool has_late_notices(const domain::consumer& c, milliseconds lag) {
  auto is_late = [now = wall_now()](const domain::letter& l) {
    return !l.is_dead() && now - l.since > diagnosis::notice_delay_max;
  };
  return c.terms.takes_notices() &&
         (lag > diagnosis::notice_delay_max || std::any_of(c.letters.begin(), c.letters.end(), is_late));
}

/// Anybody reads /readyz, so only the details have reasons.
void warn_of(const consumer_figures& f, consumer_watch::warning_list& to) {
  constexpr std::chrono::minutes far_behind{10};
  std::string noun = f.standing.empty() ? "consumer" : "webhook";
  auto add = [&](const std::string& what, const std::string& list, const std::string& detail = {}) {
    to.details.push_back(detail);
    to.all.push_back(noun + " " + f.name + what + " (sluicectl " + list + " list)");
  };
  if (!f.standing.empty() && f.standing != "ACTIVE")
    add(" is " + f.standing + ", and its records are queued", noun, f.failure);
  else if (!f.mail.link_failure.empty())
    add(" cannot send sign-in links", noun, f.mail.link_failure);
  else if (f.lag > far_behind)
    add(" is more than ten minutes behind", noun);
  if (f.has_late_notices)
    add(std::string{diagnosis::late_notices_text}, noun,
        f.mail.is_throttled && f.standing == "ACTIVE" ? "the mail server throttles this sender" : f.failure);
  if (f.dead > 0)
    add(" has dead letters", "deadletter");
}

void write_consumer_metrics(metrics::scrape& out, const std::vector<consumer_figures>& consumers) {
  for (const auto& c : consumers) {
    metrics::labels label{{"consumer", c.name}};
    out.gauge("sluice_consumer_lag_seconds", "age of the oldest record that it has not processed",
              static_cast<double>(c.lag.count()) / 1'000, label);
    out.gauge("sluice_dead_letters", "records that failed and wait for an operator", c.dead, label);
    out.gauge("sluice_retrying_letters", "records that failed and are being retried", c.retrying, label);
    if (c.standing.empty()) {
      out.gauge("sluice_consumer_members", "members with a lease", c.members, label);
      continue;
    }
    out.gauge("sluice_webhook_active", "0 while it fails, is paused or is off", c.standing == "ACTIVE" ? 1 : 0, label);
    out.counter("sluice_webhook_delivered_total", "records that its receiver accepted", c.delivered, label);
    out.counter("sluice_webhook_skipped_total", "notices that were not sent", c.skipped, label);
  }
}

} // namespace

consumer_watch::consumer_watch(parts p) : parts_{std::move(p)}, senders_{parts_.sending} {
  using asked = rpc::calls::consumer_warnings;
  parts_.asked->answer_with<asked>([this](const asked&, const rpc::rpc_channel::on_answer<asked>& done) {
    done(asked::answer{figures().empty() ? warning_list{} : warnings()});
  });
  parts_.asked->answer_with<rpc::calls::send_mail>([this](const rpc::calls::send_mail& q, const auto& done) {
    senders_.send(q.body.record, [done](bool is_taken) {
      done(is_taken ? result<rpc::calls::accepted>{rpc::calls::accepted{}} : rpc::declined());
    });
  });
  parts_.metrics->add([this](metrics::scrape& out) { write_consumer_metrics(out, figures()); });
}

void consumer_watch::look() {
  auto run = [this](bool leads) { queue_.run([this, leads] { leads ? lead() : follow(); }, 1); };
  auto replica = parts_.routes->local().handle_of(parts_.routes->partition_of(consumers_group));
  if (!replica)
    return run(false);
  // The group does not exist until the first consumer is created.
  caf::anon_send(replica, actors::look_inside{[run](const partition::core& core) {
                   run(core.leading() && core.knows(consumers_group));
                 }});
}

void consumer_watch::stop() {
  queue_.stop();
  retries_.stop();
  senders_.stop();
}

void consumer_watch::send(direct_mail mail) {
  constexpr unsigned tries = 15; // enough for an election
  pass_on(mail, tries);
}

void consumer_watch::pass_on(const direct_mail& mail, unsigned tries) {
  auto done = [this, mail, tries](bool is_taken) {
    constexpr std::size_t waiting_max = 2'000;
    auto again = [this, mail, tries] { pass_on(mail, tries - 1); };
    if (!is_taken && (tries == 1 || !retries_.run_after(std::chrono::seconds{1}, again, waiting_max)))
      logging::warn("login.mail-failed event={}: the event has no working mail webhook; see `sluicectl webhook list`",
                    mail.event);
  };
  parts_.asked->ask_leader(parts_.routes->partition_of(consumers_group), rpc::calls::send_mail{{mail}},
                           [done](const result<rpc::calls::accepted>& answer) { done(static_cast<bool>(answer)); });
}

std::optional<std::vector<domain::consumer>> consumer_watch::ask_consumers(bool with_all_letters) {
  auto reply = parts_.sending.commands->send(entity_ref::of_consumers(), domain::ask_consumers{{}, with_all_letters});
  auto* told = std::get_if<domain::consumers_reply>(&reply);
  if (told == nullptr)
    return std::nullopt;
  auto terms = std::make_shared<const std::vector<domain::consumer_terms>>(domain::terms_of(told->consumers));
  std::lock_guard lock{lock_};
  terms_.swap(terms);
  return std::move(told->consumers);
}

std::shared_ptr<const std::vector<domain::consumer_terms>> consumer_watch::known_terms() const {
  std::lock_guard lock{lock_};
  return terms_;
}

void consumer_watch::run_senders(const std::vector<domain::consumer>& all) {
  std::set<std::string> webhooks;
  for (const auto& c : all)
    if (c.terms.is_webhook())
      webhooks.insert(c.name);
  senders_.keep(std::move(webhooks));
}

/// They lead to the original's shop and buyers. Their secrets tell them apart, since a clone has another key.
void consumer_watch::delete_inherited_webhooks(std::vector<domain::consumer>& all) const {
  std::erase_if(all, [this](const domain::consumer& c) {
    if (!c.terms.is_webhook() || crypto::unseal(parts_.sending.seal_key, c.terms.sealed_secret))
      return false;
    parts_.sending.commands->send(
        entity_ref::of_consumers(),
        domain::control_consumer{c.name, domain::consumer_action::remove, rpc::new_request_id(), {}, {}});
    return true;
  });
}

void consumer_watch::lead() {
  auto all = ask_consumers(true);
  if (!all)
    return;
  if (parts_.is_clone)
    delete_inherited_webhooks(*all);
  run_senders(*all);
  measure(*all);
}

void consumer_watch::follow() {
  senders_.keep({});
  ask_consumers(false); // for `known_terms`
  auto told = rpc::awaited<result<rpc::calls::consumer_warnings::answer>>(queue_.stop_token(), [&](auto done) {
    parts_.asked->ask_leader(parts_.routes->partition_of(consumers_group), rpc::calls::consumer_warnings{}, done);
  });
  std::lock_guard lock{lock_};
  figures_.clear();
  warnings_ = told && *told ? (*told)->record : warning_list{};
}

void consumer_watch::measure(const std::vector<domain::consumer>& all) {
  std::vector<feed_offset> offsets(all.size());
  std::transform(all.begin(), all.end(), offsets.begin(), [](const auto& c) { return c.offset; });
  auto lags = rpc::awaited<std::vector<milliseconds>>(queue_.stop_token(),
                                                      [&](auto done) { parts_.sending.feed->lags(offsets, done); });
  std::vector<consumer_figures> measured;
  warning_list doubts;
  for (std::size_t i = 0; lags && i < all.size(); ++i) {
    const auto& c = all[i];
    auto dead = static_cast<std::size_t>(
        std::count_if(c.letters.begin(), c.letters.end(), [](const auto& l) { return l.is_dead(); }));
    auto& f = measured.emplace_back(consumer_figures{
        c.name, (*lags)[i], dead, c.letters.size() - dead, c.members.size(), c.delivered, c.skipped, {}});
    if (c.terms.is_webhook())
      f.standing = domain::standing_of(c, crypto::unseal(parts_.sending.seal_key, c.terms.sealed_secret).has_value());
    f.has_late_notices = has_late_notices(c, f.lag);
    f.failure = c.terms.is_webhook() ? domain::without_server_reply(c.last_failure) : "";
    f.mail = senders_.status_of(c.name);
    warn_of(f, doubts);
  }
  std::lock_guard lock{lock_};
  for (const auto& doubt : doubts.all)
    if (std::ranges::count(warnings_.all, doubt) == 0)
      logging::warn("feed.consumer {}", doubt);
  figures_ = std::move(measured);
  warnings_ = std::move(doubts);
}

std::vector<consumer_figures> consumer_watch::figures() const {
  std::lock_guard lock{lock_};
  return figures_;
}

consumer_watch::warning_list consumer_watch::warnings() const {
  std::lock_guard lock{lock_};
  return warnings_;
}

} // namespace sluice::delivery
