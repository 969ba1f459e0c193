// Writes an event's definition as the JSON that read_event_file reads.
#include "base/json/times.hpp"
#include "domain/model/privacy/retention.hpp"
#include "formats/event_file/event_file.hpp"
#include "formats/event_file/event_file_assets.hpp"
#include "formats/event_file/event_file_billing.hpp"
#include "formats/event_file/event_file_languages.hpp"
#include "formats/event_file/event_file_phases.hpp"
#include "formats/event_file/event_file_rules.hpp"
#include "formats/event_file/event_file_sale_writer.hpp"
#include "formats/event_file/event_file_seat_writer.hpp"

#include <span>

namespace sluice::event_file {

namespace {

using domain::event_definition;

/// What the reader gives a file that has the same `contact`, and no other setting.
event_definition default_settings(const event_definition& d) {
  event_definition usual;
  usual.identity = domain::identity_mode::anonymous;
  usual.fair_share = true;
  if (d.contact != domain::contact_policy::off)
    usual.notices = domain::notice_languages::english;
  return usual;
}

/// A short file leaves out all values that `defaults` has.
template <class Owner>
void write_settings(json::json_writer& w, const Owner& o, std::span<const domain::setting<Owner>> table,
                    const Owner& defaults, bool is_short) {
  for (const auto& row : table) {
    if (row.get(o) == row.get(defaults) && (is_short || (row.omits_usual && row.get(o) == row.usual())))
      continue;
    if (row.is_flag())
      w.field(row.name, row.get(o) != 0);
    else if (row.words.empty())
      w.key(row.name).raw(row.text_in(o));
    else
      w.field(row.name, row.text_in(o));
  }
}

} // namespace

std::string write_event_file(const event_definition& d, access_codes codes, file_style style) {
  std::string text;
  json::json_writer w{text};
  auto time_text = [&](wall_time t) {
    return style == file_style::editable ? json::editable_text(t, d.time_zone) : json::to_text(t);
  };
  price_writer write_price{d.currency, style};
  bool is_short = style == file_style::editable;
  auto usual = default_settings(d);
  w.begin_object();
  w.field("id", d.id).field("name", d.name).field("venue", d.venue);
  w.field("startsAt", time_text(d.starts_at)).field("timeZone", d.time_zone);
  write_sale(w, d, time_text, style);
  if (const auto& policy = d.cancel_until; !policy.is_default()) // an older sluicectl rejects a field it does not know
    w.field("cancelUntil", policy.at ? time_text(*policy.at) : domain::relative_text(policy));
  if (d.retention_seconds > 0)
    w.field("retention", domain::retention_text(d.retention_seconds));
  if (!d.payment.empty())
    w.field("payment", d.payment);
  if (!d.checkout_url.empty())
    w.field("checkoutUrl", d.checkout_url);
  w.field("currency", d.currency);
  w.key("categories").begin_array();
  for (const auto& c : d.categories) {
    write_price(w.begin_object().field("id", c.id).field("name", c.name), "price", c.price);
    write_category_rules(w, c);
    w.end_object();
  }
  w.end_array();
  write_sections(w, d, style);
  bool has_extras = std::ranges::any_of(d.groups, &domain::area_group_definition::is_extra);
  w.key("areas").begin_array();
  for (const auto& area : d.areas) {
    w.begin_object().field("id", area.id).field("name", area.name);
    w.field("category", d.categories.at(area.category).id).field("capacity", area.capacity);
    write_area_slots(w, area);
    bool inherits = has_extras && inherits_limit(d, area);
    if (inherits && area.limit_per_user == 0)
      w.field("limitPerUser", "none");
    write_area_rules(w, d, area, inherits && is_short && area.limit_per_user == d.limit_per_user);
    write_shares(w, area.reserved, time_text);
    w.end_object();
  }
  w.end_array();
  write_sale_lists(w, d, codes, write_price);
  if (!is_short || d.admission != usual.admission) {
    w.key("admission").begin_object();
    write_settings<domain::admission_settings>(w, d.admission, domain::admission_table, usual.admission, is_short);
    w.end_object();
  }
  if (!d.identity_key.empty()) // a key needs an explicit identity
    usual.identity = d.identity == usual.identity ? domain::identity_mode::signed_ : usual.identity;
  write_settings<event_definition>(w, d, domain::event_table, usual, is_short);
  if (!d.identity_key.empty())
    w.field("identityKey", d.identity_key);
  if (const auto& p = d.provider; p.is_set()) {
    w.key("identityProvider").begin_object();
    for (auto [name, value] :
         {std::pair{"login", &p.login}, {"issuer", &p.issuer}, {"jwksUrl", &p.jwks_url}, {"userClaim", &p.user_claim}})
      if (!value->empty())
        w.field(name, *value);
    for (auto [name, texts] : {std::pair{"audience", &p.audiences}, {"keys", &p.keys}}) {
      w.key(name).begin_array();
      for (const auto& item : *texts)
        w.string(item);
      w.end_array();
    }
    write_texts(w, "reportClaims", p.report_claims);
    w.end_object();
  }
  if (!d.raffle_value.empty())
    w.field("raffleValue", d.raffle_value);
  auto write_texts = [&w](std::string_view name, const std::vector<std::string>& texts) {
    if (texts.empty())
      return;
    w.key(name).begin_array();
    for (const auto& one : texts)
      w.string(one);
    w.end_array();
  };
  write_texts("origins", d.origins);
  write_texts("sharedAddresses", d.shared_addresses);
  if (!d.limits.empty()) {
    w.key("limits").begin_array();
    for (const auto& limit : d.limits) {
      w.begin_object();
      write_settings<domain::call_limit>(w, limit, domain::limit_table, {}, false);
      w.end_object();
    }
    w.end_array();
  }
  if (!d.lanes.empty()) {
    w.key("lanes").begin_array();
    for (const auto& lane : d.lanes) {
      w.begin_object().field("id", lane.id).field("name", lane.name).field("weight", lane.weight);
      w.key("codes").begin_array();
      if (codes == access_codes::shown)
        for (const auto& code : lane.codes)
          w.string(code);
      w.end_array();
      if (codes == access_codes::hidden || lane.codes.empty()) // it was read from such a file
        w.field("codesHidden", true);
      w.end_object();
    }
    w.end_array();
  }
  write_billing(w, d, write_price);
  write_assets(w, d);
  write_languages(w, d);
  w.end_object();
  return text;
}

} // namespace sluice::event_file
