#include "sim/privacy/erased_people.hpp"

#include "domain/model/privacy/personal_fields.hpp"
#include "formats/codec/event.hpp"
#include "formats/codec/message.hpp"
#include "formats/codec/session.hpp"

#include <algorithm>

namespace sluice::simulation {

const erased_people::person& erased_people::retire(event_number event, const std::string& user) {
  auto alias = domain::alias_for("salt", event, user);
  users_[alias] = user;
  return people_.try_emplace({event, user}, person{alias}).first->second;
}

bool erased_people::has_retired(event_number event, const std::string& name) const {
  return people_.contains({event, person_behind(name)});
}

bool erased_people::brings_back(const entity_ref& to, const test::any_message& m) const {
  auto is_retired = [&](const std::string& user) { return has_retired(to.event, user); };
  if (const auto* c = m.get_if<domain::join>())
    return is_retired(c->user) || std::ranges::any_of(c->party, is_retired);
  if (const auto* c = m.get_if<domain::assign_reservation>())
    return is_retired(c->user);
  return is_retired(to.user) &&
         (m.get_if<domain::book_at_box_office>() != nullptr || m.get_if<domain::join_waiting_list>() != nullptr ||
          m.get_if<domain::set_offer_contact>() != nullptr || m.get_if<domain::save_selection>() != nullptr ||
          m.get_if<domain::set_group_grant>() != nullptr || m.get_if<domain::book_selection>() != nullptr);
}

bool erased_people::brings_back(const partition::proposal& p) const {
  if (people_.empty() || p.is_step || p.note || p.ack)
    return false;
  auto check = [&](const auto& message) {
    return message && std::visit([&](const auto& body) { return brings_back(p.to, body); }, *message);
  };
  return p.to.kind == entity_kind::session
             ? check(codec::decode<domain::session_message>(p.body))
             : p.to.kind == entity_kind::event && check(codec::decode<domain::event_message>(p.body));
}

bool erased_people::concerns(const entity_ref& to, const test::any_message& m) const {
  return !people_.empty() && (has_retired(to.event, to.user) || m.visit([&](const auto& body) {
    if constexpr (requires { body.user.empty(); })
      return has_retired(to.event, body.user);
    else
      return false;
  }));
}

std::string erased_people::person_behind(const std::string& name) const {
  auto known = users_.find(name);
  return known == users_.end() ? name : known->second;
}

std::string erased_people::name_in_engine(event_number event, const std::string& user) const {
  auto known = people_.find({event, user});
  return known != people_.end() && known->second.erased_in != 0 ? known->second.alias : user;
}

entity_ref erased_people::address_for(entity_ref to, const test::any_message& m) const {
  const auto* refund = m.get_if<domain::refund_reservation>();
  const auto* exchange = m.get_if<domain::exchange_items>();
  bool is_of_buyer = m.get_if<domain::request_hold>() != nullptr || m.get_if<domain::pay_hold>() != nullptr ||
                     (refund != nullptr && refund->source == domain::refund_source::buyer) ||
                     (exchange != nullptr && exchange->source == domain::refund_source::buyer);
  if (!is_of_buyer)
    to.user = name_in_engine(to.event, to.user);
  return to;
}

void erased_people::read(event_number event, log_index index, domain::fact& record) {
  if (const auto* m = std::get_if<domain::refund_moved>(&record); m != nullptr && !domain::is_alias(m->user))
    named_refunds_.emplace(m->reservation, m->refund.number);
  if (people_.empty())
    return;
  if (const auto* erased = std::get_if<domain::users_erased>(&record))
    for (const auto& [user, alias] : erased->users) {
      auto known = people_.find({event, user});
      if (known == people_.end() || known->second.alias != alias)
        return run_.fail("erasure", user + " is erased, which nobody asked for");
      run_.counts[deed::erased] += known->second.erased_in == 0 ? 1 : 0;
      if (known->second.erased_in == 0)
        known->second.erased_in = index;
    }
  for (auto* name : domain::users_in(record)) {
    if (auto known = people_.find({event, *name});
        known != people_.end() && known->second.erased_in != 0 && known->second.erased_in < index)
      run_.fail("erasure", "a record names " + *name + " after their erasure");
    *name = person_behind(*name);
  }
}

} // namespace sluice::simulation
