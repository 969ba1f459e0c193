// The sender's part for mail servers: their limits, and mail with a deadline.
#include "domain/catalogue/consumers.hpp"
#include "domain/model/privacy/free_text.hpp"
#include "services/delivery/feed_text.hpp"
#include "services/delivery/webhook_sender.hpp"

#include <algorithm>

namespace sluice::delivery {

void webhook_sender::start_urgent(const sender_time& now, std::size_t requests_max,
                                  std::list<urgent_mail::entry>& mails) {
  for (auto next = mails.begin(); next != mails.end() && sending_.size() < requests_max;) {
    auto mail = next++;
    if (mail->is_sending || now.steady < mail->due)
      continue;
    if (mail->link ? now.wall >= mail->link->deadline || !hook_.terms.is_mail()
                   : disposition_now(now, *mail->line).what != handling::send) {
      mails.erase(mail);
      continue;
    }
    if (now.steady < urgent_rests_until_)
      break;
    pace_.on_started(now.steady);
    mail->is_sending = true;
    sending_[++numbers_] = {mail->id, {}, false, now.steady};
    actions_.sends.push_back({numbers_, mail->line, mail->link});
  }
  if (urgent_.links().empty())
    link_failure_.clear();
}

bool webhook_sender::adapt_pace(const sender_time& now, const request& sent, attempt& result) {
  if (result.status == attempt_status::delivered && hook_.terms.is_mail())
    pace_.on_delivered(now.steady, sent.started);
  if (result.status != attempt_status::throttled)
    return false;
  pace_.on_throttled(now.steady, sent.started, sending_.size());
  result.status = pace_.is_stalled(now.steady) ? attempt_status::unreachable : attempt_status::rejected;
  if (result.status == attempt_status::unreachable)
    return false;
  if (auto* mail = urgent_.find(sent.id)) {
    auto again = pace_.next_try(now.steady, mail->throttled, true);
    if (again)
      urgent_.settle(*mail, false, again);
    return again.has_value();
  }
  auto rank = backlog_.rank_of(sent.id);
  if (!rank || backlog_.at(*rank).stage != job_stage::sending)
    return false;
  auto& job = backlog_.at(*rank);
  auto again = pace_.next_try(now.steady, job.throttled, job.is_urgent);
  if (!again)
    return false;
  job.not_before = *again;
  backlog_.requeue(*rank);
  return true;
}

/// A notice that fails for good is left to the backlog, which stores the outcome.
bool webhook_sender::settle_urgent(const sender_time& now, const request& sent, const attempt& result) {
  using enum attempt_status;
  constexpr std::chrono::seconds retry_after{15};
  auto* mail = urgent_.find(sent.id);
  if (mail == nullptr)
    return false;
  bool is_final = result.status == delivered || result.status == refused || result.status == skipped;
  if (result.status == unreachable)
    urgent_rests_until_ = now.steady + domain::consumers::first_rest;
  if (mail->link)
    link_failure_ = is_final || result.status == rejected ? "" : domain::without_server_reply(result.reason);
  else if (result.status == delivered)
    ++delivered_;
  urgent_.settle(*mail, result.status == delivered,
                 is_final ? std::nullopt : std::optional<host_time>{now.steady + retry_after * ++mail->failures});
  return true;
}

feed_offset webhook_sender::lookahead_offset() const {
  auto offset = read_to_;
  for (const auto& [partition, position] : looked_to_)
    if (position_in(offset, partition).is_before(position))
      offset[partition] = position;
  return offset;
}

void webhook_sender::on_lookahead(const sender_time& now, feed_batch batch) {
  if (read_purge_version_ != now.purge_version)
    return;
  for (auto& line : batch.lines)
    if (is_urgent(line, hook_.terms) && disposition_now(now, line).what == handling::send &&
        !backlog_.rank_of(fact_text(line.id)))
      urgent_.add(std::move(line));
  looked_to_ = std::move(batch.offset);
}

/// They may name somebody who is erased. The lookahead finds the notices again, and a buyer can ask for another link.
void webhook_sender::drop_urgent_after_purge(const sender_time& now) {
  if (std::exchange(urgent_purge_version_, now.purge_version) == now.purge_version)
    return;
  if (std::ranges::any_of(urgent_.notices(), &urgent_mail::entry::is_sending))
    cancel_sends(now);
  urgent_.links().remove_if([](const auto& link) { return link.failures > 0 && !link.is_sending; });
  urgent_.notices().clear();
  looked_to_ = {};
}

} // namespace sluice::delivery
