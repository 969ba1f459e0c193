#include "domain/model/definition/event_definition.hpp"

#include "base/core/hash/sha256.hpp"
#include "base/core/text/text_id.hpp"
#include "base/core/text/web_address.hpp"
#include "domain/model/definition/json_pointer.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/definition/presentation_checks.hpp"
#include "domain/model/definition/sale_checks.hpp"
#include "domain/model/privacy/retention.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>
#include <unordered_set>

namespace sluice::domain {

namespace {

using checker = definition_checker;

void check_categories(const event_definition& d, checker& c) {
  if (d.categories.empty() && (d.gate == gate_mode::off || d.sells()))
    c.fail("/categories", "must have at least one category");
  if (d.categories.size() > 1000)
    c.fail("/categories", "must have at most 1000 categories");
  std::unordered_set<std::string> seen;
  for (std::size_t i = 0; i < d.categories.size(); ++i) {
    auto here = pointer_to("/categories", i);
    const auto& category = d.categories[i];
    c.name(here + "/id", category.id);
    c.unique(here + "/id", seen, category.id);
    c.text(here + "/name", category.name, 200);
    c.price(here + "/price", category.price);
  }
}

struct seen_ids {
  std::unordered_set<std::string> places; // blocks and areas share one space: a hold names either
  std::unordered_set<std::string> seats;
  std::unordered_map<std::string, std::string_view> tickets; // and the seat each is for
};

void check_block(const event_definition& d, const section_definition& section, const block_definition& block,
                 const std::string& here, seen_ids& seen, checker& c) {
  c.name(here + "/id", block.id);
  if (!seen.places.insert(block.id).second)
    return c.fail(here + "/id",
                  "is used twice: blocks need ids of their own, whatever their sections"); // its seats would be, too
  c.text(here + "/name", block.name, 200);
  auto seats = block.seat_count();
  if (seats == 0)
    c.fail(here + "/rows", "must have at least one seat");
  if (seats > block_seats_max)
    c.fail(here + "/rows", "must have at most " + std::to_string(block_seats_max) + " seats; split the block");
  std::unordered_set<std::string> rows;
  for (std::size_t r = 0; r < block.rows.size(); ++r) {
    auto row_at = pointer_to(here + "/rows", r);
    const auto& row = block.rows[r];
    c.text(row_at + "/id", row.id, 64, false);
    c.unique(row_at + "/id", rows, row.id);
    if (!row.at.empty() && row.at.size() != 2 * row.seats.size())
      c.fail(row_at + "/at", "must have a position for each seat");
    for (std::size_t s = 0; s < row.seats.size(); ++s) {
      const auto& seat = row.seats[s];
      auto seat_at = pointer_to(row_at + "/seats", s);
      if (c.printed) {
        auto text = ticket_text(label_of(section), label_of(block), row.id, seat.number) + section.floor;
        if (auto [first, is_new] = seen.tickets.emplace(std::move(text), seat.id); !is_new)
          c.fail(seat_at + "/number", "is also that of '" + std::string{first->second} + "': tickets for it and '" +
                                          seat.id + "' would read the same, " + label_of(section) + ", " +
                                          label_of(block) + ", row " + row.id + ", seat " + seat.number);
      }
      c.name(seat_at + "/id", seat.id);
      c.unique(seat_at + "/id", seen.seats, seat.id);
      c.text(seat_at + "/number", seat.number, 64);
      if (seat.category >= d.categories.size())
        c.fail(seat_at + "/category", "names no category of this event");
    }
  }
}

void check_places(const event_definition& d, checker& c) {
  seen_ids seen;
  std::unordered_set<std::string> sections;
  std::size_t blocks = 0;
  for (std::size_t s = 0; s < d.sections.size(); ++s) {
    auto here = pointer_to("/sections", s);
    c.name(here + "/id", d.sections[s].id);
    c.unique(here + "/id", sections, d.sections[s].id);
    c.text(here + "/name", d.sections[s].name, 200);
    for (std::size_t b = 0; b < d.sections[s].blocks.size(); ++b, ++blocks)
      check_block(d, d.sections[s], d.sections[s].blocks[b], pointer_to(here + "/blocks", b), seen, c);
  }
  for (std::size_t a = 0; a < d.areas.size(); ++a, ++blocks) {
    auto here = pointer_to("/areas", a);
    const auto& area = d.areas[a];
    c.name(here + "/id", area.id);
    c.unique(here + "/id", seen.places, area.id);
    c.text(here + "/name", area.name, 200);
    c.range(here + "/capacity", area.capacity, c.capacity_min, 10'000'000);
    if (area.category >= d.categories.size())
      c.fail(here + "/category", "names no category of this event");
  }
  if (blocks == 0 && d.gate == gate_mode::off)
    c.fail(
        "",
        "must have at least one block of seats or one area; only a queue in front of another site (gate) needs none");
  if (blocks > blocks_max)
    c.fail("/sections", "must have at most " + std::to_string(blocks_max) + " blocks and areas together");
  if (seen.seats.size() > seats_max)
    c.fail("/sections", "must have at most " + std::to_string(seats_max) + " seats");
}

} // namespace

std::string ticket_text(std::string_view section, std::string_view block, std::string_view row,
                        std::string_view number) {
  std::string text;
  text.reserve(section.size() + block.size() + row.size() + number.size() + 4);
  for (auto part : {section, block, row, number}) {
    auto begin = text.size();
    for (char c : part)
      if (c != ' ' || (text.size() > begin && text.back() != ' '))
        text += c;
    if (text.size() > begin && text.back() == ' ')
      text.pop_back();
    text += '\n';
  }
  return text;
}

std::string range_text(std::uint32_t least, std::uint32_t most, std::span<const std::string_view> words) {
  auto grouped = [](std::uint32_t value) {
    auto digits = std::to_string(value);
    for (auto at = digits.size(); at > 3;)
      digits.insert(at -= 3, 1, ' ');
    return digits;
  };
  if (words.empty())
    return grouped(least) + " to " + grouped(most);
  std::string all;
  for (auto word : words)
    all += (all.empty() ? "" : ", ") + std::string{word};
  return all;
}

std::size_t block_definition::seat_count() const {
  std::size_t count = 0;
  for (const auto& row : rows)
    count += row.seats.size();
  return count;
}

std::uint64_t event_definition::capacity() const {
  std::uint64_t total = 0;
  for (const auto& section : sections)
    for (const auto& block : section.blocks)
      total += block.seat_count();
  bool has_extras = std::ranges::any_of(groups, &area_group_definition::is_extra);
  for (const auto& area : areas)
    total += has_extras && extra_group_of(*this, area) != nullptr ? 0 : area.capacity;
  return total;
}

std::uint32_t level_of(const admission_patch& patch) {
  std::uint32_t level = 1;
  for (std::size_t row = 0; row < patch.values.size(); ++row)
    if (patch.values[row])
      level = std::max(level, admission_table[row].level_for(*patch.values[row]));
  return level;
}

admission_settings patched(admission_settings settings, const admission_patch& patch) {
  for (std::size_t row = 0; row < patch.values.size(); ++row)
    if (patch.values[row])
      admission_table[row].set(settings, *patch.values[row]);
  return settings;
}

namespace {

template <class Owner>
void check_settings(const Owner& o, const std::string& pointer, std::span<const setting<Owner>> table, checker& c) {
  for (const auto& row : table)
    c.range(pointer + "/" + std::string{row.name}, row.get(o), row.least, row.most);
}

} // namespace

std::vector<definition_error> check(const admission_settings& a, const std::string& pointer) {
  checker c;
  check_settings<admission_settings>(a, pointer, admission_table, c);
  return c.errors;
}

namespace {

/// What is wrong with a public key, as far as its text says.
std::string complaint_about_pem(std::string_view text) {
  constexpr std::string_view begins = "-----BEGIN ";
  if (text.empty())
    return {};
  if (text.size() > 4096)
    return "must be at most 4096 bytes";
  if (text.find("PRIVATE KEY") != std::string_view::npos)
    return "has a private key: keep that on your site, and write the public half that `openssl pkey -pubout` gives; make a new "
           "pair if others could read this file";
  if (text.find("CERTIFICATE") != std::string_view::npos)
    return "is a certificate: write the public key that `openssl x509 -pubkey -noout` takes from it";
  if (!text.starts_with("-----BEGIN PUBLIC KEY-----"))
    return "must be the text of a public key, -----BEGIN PUBLIC KEY----- and so on, not the name of a file";
  if (text.find(begins, 1) != std::string_view::npos)
    return "has more than one key";
  return {};
}

} // namespace

namespace {

void check_lanes(const std::vector<lane_definition>& lanes, checker& c) {
  if (lanes.size() > lanes_max)
    c.fail("/lanes", "must be at most " + std::to_string(lanes_max));
  std::unordered_set<std::string> ids;
  std::unordered_set<std::string> codes;
  for (std::size_t i = 0; i < lanes.size(); ++i) {
    auto here = pointer_to("/lanes", i);
    c.name(here + "/id", lanes[i].id);
    c.unique(here + "/id", ids, lanes[i].id);
    c.text(here + "/name", lanes[i].name, 200);
    c.range(here + "/weight", lanes[i].weight, 1, 100);
    if (lanes[i].codes.empty())
      c.fail(here + "/codes", "must have at least one access code");
    for (std::size_t k = 0; k < lanes[i].codes.size(); ++k) {
      c.text(pointer_to(here + "/codes", k), lanes[i].codes[k], 64, false);
      if (!codes.insert(lanes[i].codes[k]).second)
        c.fail(pointer_to(here + "/codes", k), "is \"" + lanes[i].codes[k] + "\", which is there already");
    }
  }
  if (codes.size() > codes_max)
    c.fail("/lanes", "have more than " + std::to_string(codes_max) + " access codes");
}

/// As browsers send it: scheme, host and perhaps a port.
bool is_origin(std::string_view text) {
  auto scheme = text.find("://");
  auto host = scheme == std::string_view::npos ? std::string_view{} : text.substr(scheme + 3);
  return (text.starts_with("https://") || text.starts_with("http://")) && !host.empty() && host.size() <= 255 &&
         host.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-:[]") == std::string_view::npos;
}

void check_origins(const std::vector<std::string>& origins, checker& c) {
  if (origins.size() > origins_max)
    c.fail("/origins", "must be at most " + std::to_string(origins_max));
  for (std::size_t i = 0; i < origins.size(); ++i)
    if (!is_origin(origins[i]))
      c.fail(pointer_to("/origins", i), "must be a site such as https://shop.example, without a path");
}

/// Tells an event's limits apart: a dry run can stand beside the same one in force.
std::string key_of(const call_limit& l) {
  return l.dry_run ? l.name() + "-dry-run" : l.name();
}

void check_limits(const std::vector<call_limit>& limits, checker& c) {
  if (limits.size() > limits_max)
    c.fail("/limits", "must be at most " + std::to_string(limits_max));
  std::unordered_set<std::string> seen;
  for (std::size_t i = 0; i < limits.size(); ++i) {
    check_settings<call_limit>(limits[i], pointer_to("/limits", i), limit_table, c);
    if (!seen.insert(key_of(limits[i])).second)
      c.fail(pointer_to("/limits", i), "is the second " + limits[i].name() +
                                           " limit; only a bucket, a window and a dry run of each can be combined");
  }
}

void check_cancel_policy(const cancel_policy& p, checker& c) {
  if ((p.at && (p.never || p.seconds_before > 0)) || (p.never && p.seconds_before > 0))
    c.fail("/cancelUntil", "must be only one of a time, a duration and never");
  if (p.seconds_before > cancel_policy::seconds_before_max)
    c.fail("/cancelUntil", "must be at most 366 days before the start; write never if buyers must not cancel at all");
}

bool is_loopback_host(std::string_view host) {
  return host == "localhost" || host == "::1" ||
         (host.starts_with("127.") && host.find_first_not_of("0123456789.") == std::string_view::npos);
}

void check_payment(const event_definition& d, checker& c) {
  if (!d.payment.empty() && !is_valid_name(d.payment))
    c.fail("/payment", "must be external, or the name of a payment account in the nodes' configuration: 1 to 64 "
                       "characters of A-Z a-z 0-9 . _ ~ -");
  if (d.checkout_url.empty())
    return;
  auto address = web_address::from(d.checkout_url);
  if (!d.pays_externally())
    c.fail("/checkoutUrl", "is only used with external checkout; add `payment: external`, or remove it");
  else if (!address)
    c.fail("/checkoutUrl", "must be a URL such as https://shop.example/checkout, without spaces or a user name");
  else if (!address->is_secure && !is_loopback_host(address->at.host))
    c.fail("/checkoutUrl",
           "must begin with https://, because buyers pay there; http:// is accepted only for localhost");
  c.text("/checkoutUrl", d.checkout_url, 2'000);
}

void check_identity(const event_definition& d, checker& c) {
  constexpr std::size_t listed_max = 20;
  const auto& p = d.provider;
  if (d.identity == identity_mode::signed_ && d.identity_key.empty() && p.keys.empty() && p.jwks_url.empty() &&
      p.login.empty())
    c.fail("/identityKey",
           "is missing: with identity \"signed\" it says whose tokens name the user; or set identityProvider.login");
  if (auto wrong = complaint_about_pem(d.identity_key); !wrong.empty())
    c.fail("/identityKey", wrong);
  if (!p.is_set())
    return;
  if (d.identity != identity_mode::signed_)
    c.fail("/identityProvider", "is only used with `identity: signed`; add that, or anybody can join without a token");
  if (p.keys.size() > listed_max || p.audiences.size() > listed_max)
    c.fail("/identityProvider", "must have at most 20 keys and 20 audiences");
  for (std::size_t i = 0; i < p.keys.size(); ++i)
    if (auto wrong = p.keys[i].empty() ? "must not be empty" : complaint_about_pem(p.keys[i]); !wrong.empty())
      c.fail(pointer_to("/identityProvider/keys", i), wrong);
  for (const auto& audience : p.audiences)
    c.text("/identityProvider/audience", audience, 500, false);
  c.text("/identityProvider/login", p.login, 64);
  c.text("/identityProvider/issuer", p.issuer, 500);
  c.text("/identityProvider/userClaim", p.user_claim, 200);
  c.text("/identityProvider/jwksUrl", p.jwks_url, 2'000);
  if (p.report_claims.size() > report_claims_max)
    c.fail("/identityProvider/reportClaims", "must have at most " + std::to_string(report_claims_max) + " entries");
  std::unordered_set<std::string> reported;
  for (const auto& claim : p.report_claims) {
    c.text("/identityProvider/reportClaims", claim, 200, false);
    c.unique("/identityProvider/reportClaims", reported, claim);
  }
  if (p.jwks_url.empty())
    return;
  auto address = web_address::from(p.jwks_url);
  if (!address || (!address->is_secure && !is_loopback_host(address->at.host)))
    c.fail("/identityProvider/jwksUrl",
           "must be a URL such as https://login.example/keys; http:// is accepted only for localhost");
  if (p.issuer.empty() || p.audiences.empty())
    c.fail(
        "/identityProvider",
        "needs `issuer` and `audience` beside `jwksUrl`, because the same keys sign tokens for the provider's other customers and applications");
}

} // namespace

std::vector<definition_error> check(const event_definition& d, bool printed, std::uint32_t level) {
  checker c;
  c.capacity_min = level >= sale_settings_level ? 0 : 1;
  c.printed = printed;
  c.name("/id", d.id);
  c.text("/name", d.name, 200, false);
  c.text("/venue", d.venue, 200);
  if (d.pre_queue_seconds > d.admission.waiting_ttl_seconds)
    c.fail("/preQueueSeconds",
           "must not be longer than admission.waitingTtlSeconds: the first places would end before the sale opens");
  check_identity(d, c);
  c.text("/raffleValue", d.raffle_value, 200);
  check_presentation(d, c);
  check_lanes(d.lanes, c);
  check_origins(d.origins, c);
  if (d.shared_addresses.size() > shared_addresses_max)
    c.fail("/sharedAddresses", "must be at most " + std::to_string(shared_addresses_max));
  check_limits(d.limits, c);
  check_cancel_policy(d.cancel_until, c);
  if (d.retention_seconds > retention_seconds_max)
    c.fail("/retention", "must be at most 3660 days");
  check_payment(d, c);
  if (d.currency.size() != 3 ||
      !std::all_of(d.currency.begin(), d.currency.end(), [](char x) { return x >= 'A' && x <= 'Z'; }))
    c.fail("/currency", "must be an ISO 4217 code such as EUR");
  if (d.phases.empty() && d.sale_opens_at && d.sale_closes_at && *d.sale_closes_at <= *d.sale_opens_at)
    c.fail("/sale/closesAt", "must be later than /sale/opensAt");
  check_categories(d, c);
  check_places(d, c);
  check_sale_settings(d, c);
  check_settings<admission_settings>(d.admission, "/admission", admission_table, c);
  check_settings<event_definition>(d, "", event_table, c);
  return c.errors;
}

namespace {

/// Something that differs where positions do; empty: there are none.
std::string positions_of(const block_definition& block) {
  std::size_t count = 0;
  std::uint32_t sum = 0;
  for (const auto& row : block.rows)
    for (auto value : row.at) {
      ++count;
      sum = sum * 31 + static_cast<std::uint32_t>(value);
    }
  return count == 0 ? std::string{}
                    : std::to_string(count / 2) + " seats placed (" + std::to_string(sum % 10'000) + ")";
}

/// Flattens a definition to pointer → value, blocks and areas by id, so that two of them can be laid side by side.
std::map<std::string, std::string> flattened(const event_definition& d) {
  std::map<std::string, std::string> flat;
  auto put = [&](std::string pointer, auto value) {
    if constexpr (std::is_convertible_v<decltype(value), std::string>)
      flat[std::move(pointer)] = std::move(value);
    else
      flat[std::move(pointer)] = std::to_string(value);
  };
  auto category = [&](std::uint32_t i) { return i < d.categories.size() ? d.categories[i].id : std::string{}; };
  put("/name", d.name);
  put("/venue", d.venue);
  put("/identityKey", d.identity_key);
  put("/identityProvider/login", d.provider.login);
  put("/identityProvider/issuer", d.provider.issuer);
  put("/identityProvider/jwksUrl", d.provider.jwks_url);
  put("/identityProvider/userClaim", d.provider.user_claim);
  for (std::size_t i = 0; i < d.provider.audiences.size(); ++i)
    put(pointer_to("/identityProvider/audience", i), d.provider.audiences[i]);
  for (std::size_t i = 0; i < d.provider.keys.size(); ++i)
    put(pointer_to("/identityProvider/keys", i), d.provider.keys[i]);
  put("/raffleValue", d.raffle_value);
  for (const auto& lane : d.lanes) {
    auto here = "/lanes/" + lane.id;
    put(here + "/name", lane.name);
    put(here + "/weight", lane.weight);
    std::string codes;
    for (const auto& code : lane.codes)
      (codes += code) += '\n';
    put(here + "/codes", std::to_string(lane.codes.size()) + " (" + hex_of(sha256(codes)).substr(0, 8) + ")");
  }
  for (const auto& origin : d.origins)
    put("/origins/" + origin, "may call");
  for (const auto& range : d.shared_addresses)
    put("/sharedAddresses/" + range, "is never slowed");
  for (const auto& limit : d.limits)
    put("/limits/" + key_of(limit), text_of(limit));
  put("/startsAt", to_ms(d.starts_at));
  put("/timeZone", d.time_zone);
  if (d.sale_opens_at && d.phases.empty())
    put("/sale/opensAt", to_ms(*d.sale_opens_at));
  if (d.sale_closes_at && d.phases.empty())
    put("/sale/closesAt", to_ms(*d.sale_closes_at));
  if (d.cancel_until.at)
    put("/cancelUntil", to_ms(*d.cancel_until.at));
  else
    put("/cancelUntil", relative_text(d.cancel_until));
  put("/retention", d.retention_seconds == 0 ? std::string{} : retention_text(d.retention_seconds));
  put("/currency", d.currency);
  put("/payment", d.payment.empty() ? std::string{"default"} : d.payment);
  put("/checkoutUrl", d.checkout_url);
  for (const auto& row : event_table)
    put("/" + std::string{row.name}, row.text_in(d));
  for (const auto& row : admission_table)
    put("/admission/" + std::string{row.name}, row.text_in(d.admission));
  for (const auto& c : d.categories) {
    put("/categories/" + c.id + "/name", c.name);
    put("/categories/" + c.id + "/price", c.price);
  }
  for (const auto& section : d.sections)
    for (const auto& block : section.blocks) {
      auto here = "/blocks/" + block.id;
      put(here + "/section", section.id);
      put(here + "/name", block.name);
      put(here + "/seats", block.seat_count());
      if (auto placed = positions_of(block); !placed.empty())
        put(here + "/positions", placed);
      for (const auto& row : block.rows)
        for (const auto& seat : row.seats)
          put("/seats/" + seat.id, block.id + " " + row.id + " " + seat.number + " " + category(seat.category));
    }
  for (const auto& area : d.areas) {
    put("/areas/" + area.id + "/name", area.name);
    put("/areas/" + area.id + "/capacity", area.capacity);
    put("/areas/" + area.id + "/category", category(area.category));
  }
  flatten_sale_settings(d, flat);
  flatten_presentation(d, flat);
  return flat;
}

} // namespace

std::vector<std::uint32_t> lane_weights(const event_definition& d) {
  std::vector<std::uint32_t> weights{1};
  for (const auto& lane : d.lanes)
    weights.push_back(lane.weight);
  return weights;
}

std::optional<std::uint32_t> lane_for(const event_definition& d, std::string_view code) {
  if (code.empty())
    return 0;
  for (std::size_t i = 0; i < d.lanes.size(); ++i)
    if (std::find(d.lanes[i].codes.begin(), d.lanes[i].codes.end(), code) != d.lanes[i].codes.end())
      return static_cast<std::uint32_t>(i + 1);
  return std::nullopt;
}

std::vector<std::int32_t> straight_row(std::size_t seats, std::pair<std::int32_t, std::int32_t> first,
                                       std::pair<std::int32_t, std::int32_t> last) {
  auto steps = std::max<std::int64_t>(static_cast<std::int64_t>(seats) - 1, 1);
  auto between = [steps](std::int64_t from, std::int64_t to, std::int64_t i) {
    auto way = (to - from) * i;
    return static_cast<std::int32_t>(from + (2 * way + (way < 0 ? -steps : steps)) / (2 * steps)); // to the nearest
  };
  std::vector<std::int32_t> at;
  for (std::size_t i = 0; i < seats; ++i) {
    at.push_back(between(first.first, last.first, static_cast<std::int64_t>(i)));
    at.push_back(between(first.second, last.second, static_cast<std::int64_t>(i)));
  }
  return at;
}

std::vector<definition_change> difference(const event_definition& from, const event_definition& to) {
  auto before = flattened(from);
  auto after = flattened(to);
  std::vector<definition_change> changes;
  for (const auto& [pointer, value] : before) {
    auto found = after.find(pointer);
    if (found == after.end())
      changes.push_back({pointer, value, {}});
    else if (found->second != value)
      changes.push_back({pointer, value, found->second});
  }
  for (const auto& [pointer, value] : after)
    if (!before.contains(pointer))
      changes.push_back({pointer, {}, value});
  std::sort(changes.begin(), changes.end(), [](const auto& a, const auto& b) { return a.pointer < b.pointer; });
  return changes;
}

} // namespace sluice::domain
