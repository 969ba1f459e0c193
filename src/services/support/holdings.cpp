#include "services/support/holdings.hpp"

#include "domain/model/payment/refund_messages.hpp"
#include "formats/codec/fact.hpp"
#include "services/bookings/sale_book.hpp"
#include "services/selections/current_selection.hpp"

#include <algorithm>
#include <map>
#include <tuple>

namespace sluice::support {

namespace {

class event_holdings {
public:
  explicit event_holdings(event_number event) : event_{event} {}

  void take(wall_time at, const domain::fact& f) {
    book_.take(at, f);
    if (const auto* contact = std::get_if<domain::contact_noted>(&f); contact != nullptr && !contact->reservation)
      of(contact->user).offer_email = contact->email;
    else if (const auto* entry = std::get_if<domain::waiting_entry_moved>(&f))
      entries_.insert_or_assign(entry->entry, *entry);
    std::visit(
        [&](const auto& m) {
          if constexpr (requires { m.user; })
            selections::follow_selection(of(m.user).selection, f);
        },
        f);
  }

  void finish(std::vector<domain::buyer_holdings>& to) {
    for (auto b = book_.all().rbegin(); b != book_.all().rend(); ++b) {
      if (b->last.state == domain::reservation_state::failed)
        continue;
      auto& own = of(b->last.user);
      own.bookings.push_back({b->describe(), b->contact.email});
      if (own.offer_email.empty()) // as the session does
        own.offer_email = own.bookings.back().email;
    }
    for (auto& [number, entry] : entries_)
      if (entry.state == domain::waiting_state::waiting || entry.state == domain::waiting_state::offered)
        of(entry.user).entries.push_back(std::move(entry));
    for (auto& [user, own] : users_)
      if (!own.bookings.empty() || !own.entries.empty() || !own.selection.empty())
        to.push_back(std::move(own));
  }

private:
  domain::buyer_holdings& of(const std::string& user) {
    return users_.try_emplace(user, domain::buyer_holdings{event_, user}).first->second;
  }

  event_number event_;
  bookings::sale_book book_;
  std::map<domain::entry_number, domain::waiting_entry_moved> entries_;
  std::map<std::string, domain::buyer_holdings> users_;
};

} // namespace

std::vector<std::string> former_owners_in(const std::vector<rpc::buyer_record>& records) {
  std::vector<std::string> owners;
  for (const auto& record : records) {
    auto fact = record.fact.find("assigned") != std::string::npos ? codec::decode_fact(record.fact) : std::nullopt;
    if (const auto* noted = fact ? std::get_if<domain::payment_noted>(&*fact) : nullptr;
        noted != nullptr && noted->what == "assigned")
      owners.push_back(domain::restored_owner(noted->reservation));
  }
  return owners;
}

std::vector<domain::buyer_holdings> holdings_from(std::vector<rpc::buyer_record> records) {
  auto place = [](const rpc::buyer_record& r) { return std::tie(r.event, r.index, r.number); };
  std::ranges::sort(records, {}, place);
  records.erase(std::unique(records.begin(), records.end(), [&](auto& a, auto& b) { return place(a) == place(b); }),
                records.end());
  std::map<event_number, event_holdings> events;
  for (const auto& record : records)
    if (auto fact = codec::decode_fact(record.fact))
      events.try_emplace(record.event, record.event).first->second.take(record.at, *fact);
  std::vector<domain::buyer_holdings> all;
  for (auto& [event, holdings] : events)
    holdings.finish(all);
  return all;
}

} // namespace sluice::support
