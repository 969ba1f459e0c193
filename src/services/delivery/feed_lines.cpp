#include "services/delivery/feed_lines.hpp"

#include "base/core/time/wall_clock.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "formats/codec/fact.hpp"
#include "formats/tickets/ticket_codes.hpp"
#include "platform/views/json/fact_view.hpp"
#include "services/delivery/feed_text.hpp"
#include "services/delivery/notices/notice_items.hpp"

#include <algorithm>

namespace sluice::delivery {

namespace {

constexpr std::size_t batch_bytes_max = 4 * 1024 * 1024;

bool is_of_an_event(const feed::found_fact& f) {
  return f.event && f.event != consumers_group;
}

bool is_internal(const domain::fact& f) {
  return std::holds_alternative<domain::contact_noted>(f) || std::holds_alternative<domain::users_erased>(f) ||
         std::holds_alternative<domain::selection_saved>(f) || std::holds_alternative<domain::identity_noted>(f);
}

/// Whether the plan can be the one that the record was written under, or a later one.
bool has_reached(const views::plan_view& plan, const domain::fact& f) {
  if (const auto* changed = std::get_if<domain::awaited_area_changed>(&f))
    return plan.placed().revision >= changed->revision;
  const auto* moved = std::get_if<domain::areas_moved>(&f);
  return views::can_name(plan, f) &&
         (moved == nullptr || standing_moves(*moved, plan.placed()).size() == moved->moves.size());
}

/// Sets the fields by which a webhook orders records and drops outdated notices.
void describe_recipient(feed_line& line, event_number event, const domain::fact& what) {
  std::visit(
      [&](const auto& f) {
        if constexpr (requires { f.user; })
          line.user = f.user;
      },
      what);
  if (const auto* called = std::get_if<domain::user_called>(&what)) {
    line.turn = turn_id{event, called->ticket};
    line.claim_before = called->claim_before;
  } else if (const auto* ended = std::get_if<domain::ticket_ended>(&what)) {
    line.turn = turn_id{event, ended->ticket};
    line.is_turn_end = true;
  } else if (const auto* listed = std::get_if<domain::waiting_entry_moved>(&what)) {
    if (listed->state == domain::waiting_state::offered)
      line.offer_ends = listed->expires;
  }
}

} // namespace

feed_lines::feed_lines(const views::read_models& models, const feed_request& request, feed_batch& to,
                       const std::string& public_url)
    : models_{models}, catalogue_{models.catalogue()}, request_{request}, batch_{to}, now_{wall_now()} {
  if (catalogue_->ticket_secret.empty()) // the catalogue has not arrived
    return;
  links_ = {public_url, [public_url, catalogue = catalogue_](const reservation_id& id, std::uint32_t generation) {
              auto key = tickets::ticket_signer{catalogue->newest_ticket_secret()}.booking_key_of(id, generation);
              return tickets::booking_link(public_url, id, key);
            }};
}

const feed_lines::event_names& feed_lines::names_of(event_number event) {
  auto [known, is_new] = names_.try_emplace(event);
  auto& names = known->second;
  if (!is_new)
    return names;
  if (auto view = models_.find(event))
    names.plan = view->plan();
  if (names.plan) {
    names.id = names.plan->definition().id;
    return names;
  }
  for (const auto& e : catalogue_->events)
    if (e.number == event)
      names = {e.slug, nullptr, true};
  for (const auto& e : catalogue_->former_events)
    if (e.number == event)
      names.id = e.slug;
  return names;
}

/// Definitions and facts reach this node by different ways.
bool feed_lines::is_early(const feed::found_fact& f, const event_names& names,
                          const std::optional<domain::fact>& what) const {
  constexpr std::chrono::seconds spreads_within{5};
  bool lacks_names = names.plan ? what && !has_reached(*names.plan, *what) : names.id.empty();
  return is_of_an_event(f) && (names.is_listed || (lacks_names && std::chrono::abs(now_ - f.at) < spreads_within));
}

bool feed_lines::is_wanted(const feed_line& line) const {
  const auto& types = request_.types;
  return types.empty() || std::any_of(types.begin(), types.end(), [&](const auto& word) {
           return views::names_type(word, line.type) || (word == views::notice_type && line.for_customer);
         });
}

feed::verdict feed_lines::take(const feed::found_fact& f) {
  const auto& names = names_of(f.event);
  const auto& events = request_.events;
  bool is_another = !events.empty() && std::find(events.begin(), events.end(), names.id) == events.end();
  if (is_rehearsal(f.event) || (is_another && !names.id.empty()))
    return feed::verdict::go_on;
  auto what = codec::decode_fact(f.bytes);
  if (what && is_internal(*what))
    return feed::verdict::go_on;
  if (is_early(f, names, what)) {
    awaits_names_ = true;
    return feed::verdict::not_yet;
  }
  feed_line line{f.id, names.id, what ? views::type_of(*what) : std::string{views::unreadable_type}, {}, {}, {}};
  line.number = f.event;
  line.at = f.at;
  if (what && names.plan)
    line.for_customer = notice_of(*what, names.plan->placed(), links_);
  if (line.for_customer)
    line.placed = {names.plan, &names.plan->placed()};
  if (line.for_customer && !line.placed->definition.languages.empty())
    line.notice_in = [fact = *what, placed = line.placed, links = links_](std::string_view language) {
      return notice_of(fact, *placed, links, language);
    };
  if (what) {
    describe_recipient(line, f.event, *what);
    line.has_lost_notice = !names.plan && has_notice(*what);
  }
  bool is_selected = !what || (!is_another && is_wanted(line)); // one that is unreadable may have been anything
  if (is_selected)
    write(line, f, what, names.plan.get());
  else if (is_another || !request_.is_for_notices || !(line.is_turn_end || line.has_lost_notice))
    return feed::verdict::go_on;
  bytes_ += line.json.size();
  batch_.lines.push_back(std::move(line));
  return batch_.lines.size() >= request_.limit || bytes_ >= batch_bytes_max ? feed::verdict::enough
                                                                            : feed::verdict::go_on;
}

void feed_lines::write(feed_line& line, const feed::found_fact& f, const std::optional<domain::fact>& what,
                       const views::plan_view* plan) const {
  line.json.reserve(512);
  json::json_writer w{line.json};
  w.begin_object()
      .field("id", fact_text(f.id))
      .field("type", line.type)
      .field("schema", 1)
      .field("timestamp", json::to_text(f.at));
  if (!line.event.empty())
    w.field("event", line.event);
  if (is_of_an_event(f))
    w.field("eventNumber", f.event.value).field("version", f.version).field("ordinal", f.id.item);
  w.key("data").begin_object();
  if (what)
    views::write_fact_data(w, *what, plan);
  w.end_object();
  if (line.for_customer)
    write_notice(w.key("notice"), *line.for_customer);
  if (request_.with_offsets) {
    line.offset = offset_text(batch_.offset, catalogue_->cluster_id);
    w.field("offset", line.offset);
  }
  w.end_object();
}

} // namespace sluice::delivery
