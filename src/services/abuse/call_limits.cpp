#include "services/abuse/call_limits.hpp"

#include "base/core/text/text_id.hpp"
#include "domain/model/catalogue/client_name.hpp"
#include "platform/views/read_models.hpp"

#include <array>
#include <charconv>
#include <cstring>
#include <type_traits>
#include <utility>
#include <vector>

namespace sluice::abuse {

namespace {

using domain::limit_scope;

net::client_address network_of(const net::client_address& a, limit_scope scope) {
  return scope == limit_scope::address ? a.network(32, 64) : a.network(24, 48);
}

/// Text and numbers, without strings in between: every limited call is told what is left.
void append(std::string& to, const auto&... parts) {
  auto one = [&](const auto& part) {
    if constexpr (std::is_integral_v<std::decay_t<decltype(part)>>) {
      std::array<char, 20> digits;
      to.append(digits.data(), std::to_chars(digits.data(), digits.data() + digits.size(), part).ptr);
    } else {
      to += part;
    }
  };
  (one(parts), ...);
}

std::chrono::seconds whole_seconds(std::chrono::nanoseconds t) {
  return std::chrono::ceil<std::chrono::seconds>(t);
}

struct limit_state {
  const domain::call_limit* limit;
  spending::outcome told;
};

/// RateLimit-Policy and RateLimit.
std::string fields_for(const std::vector<limit_state>& states) {
  std::string fields;
  thread_local std::string left;
  left.clear();
  for (const auto& [limit, told] : states) {
    auto name = limit->name();
    append(fields, fields.empty() ? "RateLimit-Policy: \"" : ", \"", name, "\";q=", limit->most, ";w=", limit->seconds);
    append(left, left.empty() ? "\r\nRateLimit: \"" : ", \"", name, "\";r=", told.left,
           ";t=", whole_seconds(told.wait).count());
  }
  if (!left.empty())
    append(fields, left, "\r\n");
  return fields;
}

} // namespace

std::string caller::named_by(limit_scope scope) const {
  switch (scope) {
  case limit_scope::identity:
    return domain::user_client(identity);
  case limit_scope::device:
    return domain::device_client(device);
  case limit_scope::address:
  case limit_scope::network: {
    if (!address)
      return {};
    auto shown = network_of(*address, scope);
    auto bits = scope == limit_scope::address ? (shown.is_v4() ? "" : "/64") : shown.is_v4() ? "/24" : "/48";
    return shown.text() + bits;
  }
  case limit_scope::node:
    break;
  }
  return "everybody";
}

std::string call_limits::name_for(std::string_view text) {
  auto id = id_of(text);
  std::array<std::uint8_t, sizeof(id)> bytes;
  std::memcpy(bytes.data(), &id, sizeof(id));
  return "d-" + hex(bytes);
}

bool call_limits::sense(const domain::call_limit& limit, const caller& who, bool takes) {
  auto client = client_of(limit, who, count_for::sense);
  if (client == 0)
    return true;
  spending::terms terms{limit.most, limit.seconds, limit.method};
  auto now = clock_.steady().time_since_epoch();
  return (takes ? spent_.take(client, terms, now) : spent_.ask(client, terms, now)).fits;
}

std::uint32_t call_limits::left_of(const domain::call_limit& limit, const caller& who) {
  auto client = client_of(limit, who, count_for::sense);
  auto now = clock_.steady().time_since_epoch();
  return client == 0 ? limit.most : spent_.ask(client, {limit.most, limit.seconds, limit.method}, now).left;
}

std::uint64_t call_limits::client_of(const domain::call_limit& limit, const caller& who, count_for purpose) {
  thread_local std::string text;
  text.clear();
  auto add = [](auto number) { text.append(reinterpret_cast<const char*>(&number), sizeof(number)); };
  add(who.event.value);
  add(limit.call);
  add(limit.per);
  add(purpose);
  // A window counts in slots of its own length; a bucket goes on with what it holds when its limit changes.
  add(limit.method == domain::limit_method::window ? limit.seconds : 0u);
  switch (limit.per) {
  case limit_scope::identity:
    text += who.identity;
    if (who.identity.empty())
      return 0;
    break;
  case limit_scope::device:
    text += who.device;
    if (who.device.empty())
      return 0;
    break;
  case limit_scope::address:
  case limit_scope::network:
    if (!who.address)
      return 0;
    add(network_of(*who.address, limit.per).bytes);
    break;
  case limit_scope::node:
    add(spent_.node());
    break;
  }
  return id_of(text);
}

/// A dry run beside the limit that is in force has a count of its own; alone it leaves its count to the limit it becomes.
call_limits::count_for call_limits::purpose_of(std::span<const domain::call_limit> limits,
                                               const domain::call_limit& limit) {
  auto is_twin = [&](const auto& other) {
    return !other.dry_run && other.per == limit.per && other.method == limit.method;
  };
  // Early claims are counted without the built-in poll limit, so it may be missing from `limits`.
  bool is_like_built_in = limit.call == views::steady_polls.call && is_twin(views::steady_polls);
  bool has_twin = limit.dry_run && (is_like_built_in || std::any_of(limits.begin(), limits.end(), is_twin));
  return has_twin ? count_for::trial : count_for::limit;
}

void call_limits::give_back(std::span<const domain::call_limit> limits, const caller& who, std::uint64_t counted) {
  auto now = clock_.steady().time_since_epoch();
  for (std::size_t i = 0; i < limits.size(); ++i)
    if (auto client = counted >> i & 1 ? client_of(limits[i], who, purpose_of(limits, limits[i])) : 0; client != 0)
      spent_.give_back(client, {limits[i].most, limits[i].seconds, limits[i].method}, now);
}

call_limits::verdict call_limits::count(std::span<const domain::call_limit> limits, const caller& who, bool takes) {
  verdict v;
  thread_local std::vector<limit_state> states;
  states.clear();
  auto now = clock_.steady().time_since_epoch();
  for (const auto& limit : limits) {
    auto client = client_of(limit, who, purpose_of(limits, limit));
    if (client == 0)
      continue;
    spending::terms terms{limit.most, limit.seconds, limit.method};
    auto told = takes ? spent_.take(client, terms, now) : spent_.ask(client, terms, now);
    if (told.fits && takes)
      v.counted |= std::uint64_t{1} << (&limit - limits.data());
    if (!told.fits && (takes || !limit.dry_run))
      book_.note(client, who.event, limit.dry_run ? edge_deed::counted : edge_deed::limited, limit.name(),
                 clock_.wall(), [&] {
                   bool is_key = limit.call == domain::limited_call::admin && limit.per == limit_scope::identity;
                   return std::pair{is_key ? "key:" + std::string{who.identity} : who.named_by(limit.per), who.from()};
                 });
    if (limit.dry_run)
      continue;
    states.push_back({&limit, told});
    if (!told.fits) {
      v.beyond = &limit;
      v.wait = told.wait;
      break;
    }
  }
  if (v.beyond != nullptr && v.counted != 0) {
    give_back(limits, who, std::exchange(v.counted, 0));
    for (auto& state : states)
      state.told.left += state.told.fits ? 1 : 0;
  }
  if (!views::is_only_built_in(limits))
    v.fields = fields_for(states);
  return v;
}

} // namespace sluice::abuse
