#include "sim/checkers/check_refusals.hpp"

#include "actors/entity_shell.hpp"
#include "domain/session/idempotency/refusal_memory.hpp"
#include "formats/codec/message.hpp"

#include <set>
#include <utility>

namespace sluice::simulation {

namespace {

/// Without the ids that a bridge draws anew for each copy. Empty: it has no key.
template <class Command>
std::string without_random_ids(Command c) {
  using namespace domain;
  if constexpr (requires { c.change.is_preview; })
    if (c.change.is_preview)
      return {};
  if constexpr (std::is_same_v<Command, book_at_box_office>)
    if (c.is_after_restore)
      return {};
  if constexpr (is_one_of<Command, std::variant<request_hold, exchange_items, book_at_box_office>>)
    c.hold = {};
  if constexpr (std::is_same_v<Command, book_external>)
    if (!c.is_keyed)
      return {};
  if constexpr (is_one_of<Command, std::variant<pay_hold, book_external>>)
    c.reservation = {};
  if constexpr (is_one_of<Command, std::variant<request_hold, pay_hold, extend_hold, exchange_items, refund_reservation,
                                                book_at_box_office, book_external, send_tickets, check_in_ticket>>)
    return codec::encode(c);
  return {};
}

errc code_in(const domain::reply& r) {
  if (const auto* scan = std::get_if<domain::scan_reply>(&r))
    return scan->why;
  const auto* refused = std::get_if<domain::refusal>(&r);
  return refused == nullptr ? errc::ok : refused->why;
}

} // namespace

std::optional<refusal_checker::request> refusal_checker::request_of(const entity_ref& to,
                                                                    const domain::session_message& m) {
  auto bytes = std::visit([](const auto& body) { return without_random_ids(body); }, m);
  return bytes.empty() ? std::nullopt : std::optional{request{to, std::move(bytes)}};
}

void refusal_checker::answered(const request& asked, log_index index, const domain::reply& r) {
  static const std::set<errc> may_be_retried{
      errc::rate_limited, errc::node_not_ready,         errc::not_leader,         errc::idempotency_key_in_use,
      errc::bad_value,    errc::idempotency_key_reused, errc::reservation_unknown};
  auto why = code_in(r);
  if (why != errc::ok) {
    if (!may_be_retried.contains(why))
      refused_in_.try_emplace(asked, index);
    return;
  }
  if (auto known = refused_in_.find(asked); known != refused_in_.end() && known->second < index)
    run_.fail("refusals", to_string(asked.first) + ": " + codec::describe_message(asked.second) +
                              " was refused at index " + std::to_string(known->second) + ", and succeeds at " +
                              std::to_string(index));
}

bool refusal_checker::was_refused(const entity_ref& to, const test::any_message& m, log_index index) const {
  auto command = refused_in_.empty() ? std::nullopt : test::narrowed<domain::session_message>(m);
  auto asked = command ? request_of(to, *command) : std::nullopt;
  auto known = asked ? refused_in_.find(*asked) : refused_in_.end();
  return known != refused_in_.end() && known->second < index;
}

void keyed_commands::executed(const partition::delivery& d, const partition::delivered& done,
                              refusal_checker& refusals) {
  if (d.to.kind != entity_kind::session)
    return;
  if (std::exchange(index_, d.index) != d.index) {
    by_ordinal_.clear();
    extensions_.clear();
  }
  for (const auto& m : d.messages) {
    auto command = m.tell.body ? std::nullopt : codec::decode<domain::session_message>(m.command);
    if (!command)
      continue;
    if (const auto* extension = std::get_if<domain::extend_hold>(&*command))
      extensions_[m.ordinal] = {extension->hold, extension->request_id};
    if (auto asked = refusal_checker::request_of(d.to, *command); asked && d.now.level >= domain::final_answers_level)
      by_ordinal_.insert_or_assign(m.ordinal, std::move(*asked));
  }
  for (const auto& a : done.answers) {
    if (auto asked = by_ordinal_.find(a.ordinal); asked != by_ordinal_.end())
      refusals.answered(asked->second, d.as_of, actors::unbox(a.body));
    if (extensions_.contains(a.ordinal) && std::holds_alternative<domain::hold_reply>(actors::unbox(a.body)))
      refusals.granted_extensions.insert(extensions_.at(a.ordinal));
  }
}

} // namespace sluice::simulation
