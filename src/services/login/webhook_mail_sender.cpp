#include "services/login/webhook_mail_sender.hpp"

#include "base/crypto/crypto.hpp"
#include "base/logging/logging.hpp"
#include "domain/privacy/free_text.hpp"
#include "platform/rpc/request_id.hpp"

#include <algorithm>

namespace sluice::login {

void webhook_mail_sender::send(const std::string& event, delivery::mail_message mail) {
  constexpr std::chrono::seconds cached_for{5};
  std::lock_guard lock{lock_};
  auto now = clock::now();
  host_time since_start{std::chrono::duration_cast<host_time::duration>(now.time_since_epoch())};
  if (!budget_.take(since_start, mail.to, delivery::notice_cause::buyer, rpc::new_request_id()))
    return logging::info("login.mail-skipped event={}: the address has had too many links within 24 hours", event);
  if (listed_at_ && now - *listed_at_ < cached_for)
    return deliver(event, mail);
  commands_.post(entity_ref::of_consumers(), domain::ask_consumers{},
                 [this, event, mail = std::move(mail)](const domain::reply& reply) {
                   std::lock_guard again{lock_};
                   if (const auto* listed = std::get_if<domain::consumers_reply>(&reply)) {
                     webhooks_ = listed->consumers;
                     listed_at_ = clock::now();
                   }
                   deliver(event, mail);
                 });
}

void webhook_mail_sender::deliver(const std::string& event, const delivery::mail_message& mail) {
  auto report = [event](const std::string& why) { logging::warn("login.mail-failed event={}: {}", event, why); };
  auto webhook = std::ranges::find_if(webhooks_, [&](const domain::consumer& one) {
    const auto& events = one.terms.events;
    return one.terms.is_mail() && (events.empty() || std::ranges::find(events, event) != events.end());
  });
  auto secret = webhook != webhooks_.end() ? crypto::unseal(seal_key_, webhook->terms.sealed_secret) : std::nullopt;
  if (!secret)
    return report("the event has no working mail webhook; see `sluicectl webhook list`");
  if (!client_)
    client_.emplace(outbound_);
  client_->send_mail(webhook->terms, *secret, mail, rpc::new_request_id(), 0, [report](const delivery::attempt& a) {
    if (!a.reason.empty())
      report(domain::without_server_reply(a.reason));
  });
}

} // namespace sluice::login
