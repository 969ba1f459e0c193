#include "services/audit/verify/order_log.hpp"

#include "base/core/overloaded.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/document.hpp"
#include "base/json/times.hpp"
#include "domain/model/queue/lot_table.hpp"

namespace sluice::audit {

namespace {

constexpr std::size_t order_page_bytes = 2 * 1024 * 1024;

void list(json::json_writer& w, std::string_view name, const std::vector<ticket_number>& tickets) {
  w.key(name).begin_array();
  for (auto t : tickets)
    w.number(t.value);
  w.end_array();
}

/// Appends the fact's line; nothing for one that is not about the line.
void append(std::string& page, const indexing::told_fact& f, event_number number, const std::string& event,
            auth::order_secrets& secrets, bool is_compact) {
  std::string line;
  json::json_writer w{line};
  w.begin_object().field("index", f.index).field("at", json::to_text(f.at));
  bool is_told = true;
  std::visit(
      overloaded{
          [&](const domain::user_joined& m) {
            auto mark = secrets.mark_of(number, event, m);
            w.field("joined", m.ticket.value).field("mark", crypto::base64url(mark));
            if (m.lane > 0)
              w.field("lane", m.lane);
          },
          [&](const domain::users_admitted& m) { list(w, "letIn", m.tickets); },
          [&](const domain::turn_claimed& m) { w.field("claimed", m.ticket.value); },
          [&](const domain::ticket_ended& m) { w.field("ended", m.ticket.value).field("state", word_of(m.state)); },
          [&](const domain::presence_changed& m) {
            list(w, "away", m.away);
            list(w, "back", m.back);
          },
          [&](const domain::places_drawn& m) {
            if (is_compact && !m.waiting.empty())
              w.field("drawnCount", count_of(m));
            else
              list(w, "drawn", order_of(m));
            w.field("lastEntrant", m.entrants.value).field("seed", m.seed).field("root", m.root);
            w.field("publicValue", m.value);
            if (!m.phase_id.empty())
              w.field("salePhase", m.phase_id);
          },
          [&](const domain::order_stated& m) { w.field("statement", m.statement); },
          [&](const domain::event_changed& m) {
            w.field("changed", m.what).field("usersPerMinute", m.users_per_minute);
          },
          [&](const auto&) { is_told = false; },
      },
      *f.what);
  w.end_object();
  if (is_told)
    (page += line) += '\n';
}

} // namespace

result<std::string> order_log_page(const indexing::event_feed& feed, const std::string& event,
                                   const auth::key_ring& keys, log_index after, bool is_compact) {
  auth::order_secrets secrets{keys};
  std::optional<error> refusal;
  std::string page;
  log_index last = after;
  bool has_more = false;
  feed.each_after(after, [&](const indexing::told_fact& f) {
    if (page.size() > order_page_bytes && f.index != last) { // all of an entry, or nothing
      has_more = true;
      return false;
    }
    last = f.index;
    if (!f.what)
      return true;
    if (const auto* stated = std::get_if<domain::order_stated>(&*f.what))
      refusal = auth::refuse_inherited(keys, stated->statement);
    append(page, f, feed.event, event, secrets, is_compact);
    return !refusal;
  });
  if (refusal)
    return *refusal;
  if (has_more)
    page += "{\"next\":" + std::to_string(last) + "}\n";
  return page.empty() ? std::string{"\n"} : page; // an empty text would mean no answer
}

} // namespace sluice::audit
