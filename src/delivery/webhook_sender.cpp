#include "delivery/webhook_sender.hpp"

#include "core/wall_clock.hpp"
#include "crypto/crypto.hpp"
#include "delivery/feed_text.hpp"
#include "delivery/webhook.hpp"
#include "net/response.hpp"
#include "rpc/request_id.hpp"

#include <algorithm>

#include <pthread.h>

namespace sluice::node {

namespace {

constexpr std::chrono::seconds pass_lasts{1};

} // namespace

webhook_sender::webhook_sender(const parts& p, std::string name)
    : parts_{p}, name_{std::move(name)}, out_{p.allowed, stopping_} {
  thread_ = std::thread{[this] {
    pthread_setname_np(pthread_self(), "webhook");
    while (!stopping_)
      std::this_thread::sleep_for(milliseconds{work() ? 20 : 500}); // each pass is a log entry
  }};
}

webhook_sender::~webhook_sender() {
  stop();
  thread_.join();
}

std::optional<domain::consumer> webhook_sender::ready_hook() {
  auto reply = parts_.commands->send(entity_ref::of_consumers(), domain::ask_consumers{name_});
  auto* told = std::get_if<domain::consumers_reply>(&reply);
  if (told == nullptr || told->consumers.empty() || told->consumers.front().state != domain::consumer_state::active)
    return std::nullopt;
  return std::move(told->consumers.front());
}

bool webhook_sender::work() {
  auto hook = ready_hook();
  auto secret = hook ? http::unseal(parts_.seal_key, hook->terms.sealed_secret) : std::nullopt;
  if (!secret || wall_now() < hook->rests_until)
    return false;
  pass p{*hook, *secret, {name_, hook->generation, hook->offset}, std::chrono::steady_clock::now() + pass_lasts};
  send_letters(p);
  if (p.report.outcomes.empty() && !send_news(p))
    return false;
  if (p.report.outcomes.empty() && p.report.offset == hook->offset)
    return true;
  p.report.request_id = rpc::new_request_id();
  return std::holds_alternative<domain::done>(parts_.commands->send(entity_ref::of_consumers(), p.report));
}

void webhook_sender::send_letters(pass& p) {
  for (const auto& l : p.hook.letters) {
    auto id = http::fact_id_from(l.last.fact).value_or(feed::fact_id{});
    auto line = awaited<result<http::feed_line>>(stopping_, [&](auto done) { parts_.feed->find(id, done); });
    if (line && *line && !send(p, **line))
      return;
    if (line && !*line && line->why().code == errc::not_found)
      p.report.outcomes.emplace_back(l.last).reason = "the record was undone by a restore";
  }
}

bool webhook_sender::send_news(pass& p) {
  http::feed_request r;
  r.after = p.hook.offset;
  r.events = p.hook.terms.events;
  r.types = p.hook.terms.types;
  r.wait = pass_lasts;
  r.is_kept = true;
  r.with_offsets = false;
  auto batch = awaited<result<http::feed_batch>>(stopping_, [&](auto done) { parts_.feed->read(r, done); });
  if (!batch || !*batch)
    return false;
  const auto& lines = (*batch)->lines;
  if (!lines.empty()) // an operator may have stepped in during the wait
    if (auto present = ready_hook();
        !present || present->terms != p.hook.terms || present->generation != p.hook.generation)
      return true;
  p.ends = std::chrono::steady_clock::now() + pass_lasts;
  for (const auto& line : lines) {
    bool goes_on = send(p, line);
    if (stopping_) { // it may have been cut off, through no fault of the receiver: the next leader sends it
      p.report.outcomes.clear();
      return true;
    }
    p.report.offset[line.id.partition] = {line.id.index, line.id.item + 1, line.id.at};
    if (!goes_on && &line != &lines.back())
      return true;
  }
  p.report.offset = (*batch)->offset;
  return true;
}

bool webhook_sender::send(pass& p, const http::feed_line& line) {
  const auto& terms = p.hook.terms;
  auto id = http::fact_text(line.id);
  std::optional<outbound::outcome> sent;
  if (terms.sender.empty()) {
    sent =
        out_.post(terms.url, http::webhook_fields(http::webhook_key(p.secret).value_or(""), id, wall_now(), line.json),
                  line.json);
    p.report.is_gone = sent->status == 410;
  } else if (const auto& n = line.for_customer; n && n->is_vouched && http::is_mail_address(n->user)) {
    sent =
        out_.mail(terms.url, p.secret, terms.sender, n->user, http::mail_text(*n, terms.sender, id, http::http_date()));
  } else if (n && n->is_vouched && n->user.find('@') != std::string::npos) {
    sent =
        outbound::outcome{0, "the user's id is not an ASCII e-mail address; notify the user another way", {}, {}, true};
  }
  auto outcome = sent.value_or(outbound::outcome{});
  bool is_letter =
      std::any_of(p.hook.letters.begin(), p.hook.letters.end(), [&](const auto& l) { return l.last.fact == id; });
  if (is_letter || !outcome.failure.empty())
    p.report.outcomes.push_back(
        {id, line.id.partition, line.event, line.type, outcome.failure, outcome.come_back, outcome.is_final});
  p.report.delivered += sent && outcome.failure.empty() ? 1 : 0;
  return outcome.failure.empty() && !stopping_ && std::chrono::steady_clock::now() < p.ends;
}

} // namespace sluice::node
