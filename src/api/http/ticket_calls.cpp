#include "api/http/ticket_calls.hpp"

#include "api/http/presence.hpp"
#include "platform/views/json/progress_view.hpp"

#include <utility>

namespace sluice::http {

void answer_ticket(bridge& b, const call_ptr& c, const views::ticket_view& v, unsigned status, std::string_view token,
                   bool waited, std::string_view receipt) {
  net::response r;
  r.status = status;
  r.body.reserve(512);
  json::json_writer w{r.body};
  views::write_entry_fields(w.begin_object(), v, token, receipt);
  views::write_turn_terms(w, v);
  views::write_far_back(w, *c->event, v);
  w.end_object();
  if (token.empty())
    r.field("ETag", views::etag_of(v));
  if (waited)
    r.field("Preference-Applied", "wait");
  b.answer(c, std::move(r));
}

void ask_leader(bridge& b, const call_ptr& c, std::function<bool(const views::ticket_view&)> answer_it) {
  b.partitions().ask(entity_ref::of_event(c->event->number()), domain::ask_ticket{c->who.user, c->who.ticket},
                     [&b, c, answer_it = std::move(answer_it)](const domain::reply& reply, log_index version) {
                       if (const auto* why = std::get_if<domain::refusal>(&reply))
                         return b.fail(c, *why);
                       const auto& told = std::get<domain::ticket_reply>(reply);
                       c->event->note_current(std::exchange(c->who.ticket, told.ticket), told.ticket);
                       answer_it(views::combine(*c->event, told, version));
                     });
}

void wait_for_change(bridge& b, const call_ptr& c, std::string known, std::chrono::steady_clock::time_point until) {
  struct state {
    bool is_background = false;
    std::chrono::steady_clock::time_point began{};
    std::uint64_t seen = 0;
    lasting_presence presence;
    std::chrono::steady_clock::time_point ask_again{};
    bool asking = false;
    bool over = false;
  };

  auto s = std::make_shared<state>();
  s->is_background = is_from_hidden_page(c->req);
  s->began = b.clock().steady();
  auto finish = [&b, c, s](const views::ticket_view& v) {
    s->over = true;
    answer_ticket(b, c, v, 200, {});
  };
  b.polls().add([&b, c, s, known = std::move(known), until, finish](std::chrono::steady_clock::time_point now) {
    if (s->over || !c->reply.alive() || !b.is_current(c))
      return true;
    if (!s->is_background)
      s->presence.note(b.partitions(), *c->event, c->who, now);
    bool time_is_up = now >= until;
    auto changes = c->event->board_changes();
    if (s->asking || (changes == s->seen && !time_is_up))
      return false;
    if (!c->event->plan()) {
      b.fail(c, errc::event_unknown, "the event was removed");
      return true;
    }
    if (auto v = views::look_up(*c->event, c->who.ticket)) {
      s->seen = changes;
      if (time_is_up || views::etag_of(*v) != known)
        finish(*v);
      return s->over;
    }
    // The ticket was admitted or is gone: only the leader knows which. Ask it at most twice a second per client.
    if (now < s->ask_again && !time_is_up)
      return false;
    s->seen = changes;
    s->asking = true;
    ask_leader(b, c, [&b, s, now, known, until, finish](const views::ticket_view& v) {
      s->asking = false;
      s->ask_again = now + views::recheck_after(v, now - s->began);
      if (!s->over && (views::etag_of(v) != known || b.clock().steady() >= until))
        finish(v);
      return s->over;
    });
    return false;
  });
}

void await_turn(bridge& b, const call_ptr& c, std::chrono::milliseconds wait,
                std::function<void(const views::ticket_view&)> done) {
  struct state {
    lasting_presence presence;
    std::chrono::steady_clock::time_point ask_again{};
    bool asking = false;
    bool over = false;
  };

  auto s = std::make_shared<state>();
  auto until = b.clock().steady() + wait;
  b.polls().add([&b, c, s, until, done = std::move(done)](std::chrono::steady_clock::time_point now) {
    if (s->over || !c->reply.alive() || !b.is_current(c))
      return true;
    s->presence.note(b.partitions(), *c->event, c->who, now);
    auto v = views::look_up(*c->event, c->who.ticket);
    bool waits = v && v->state == domain::ticket_state::waiting;
    if (s->asking || (waits && now < until) || now < s->ask_again)
      return false;
    s->asking = true;
    s->ask_again = now + std::chrono::milliseconds{500};
    ask_leader(b, c, [&b, s, until, done](const views::ticket_view& told) {
      s->asking = false;
      s->over = told.state != domain::ticket_state::waiting || b.clock().steady() >= until;
      if (s->over)
        done(told);
      return s->over;
    });
    return false;
  });
}

} // namespace sluice::http
