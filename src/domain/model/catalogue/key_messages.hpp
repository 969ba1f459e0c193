// Who may use the admin API: keys, and staff who sign in. The catalogue stores both as keys.
#pragma once

#include "base/core/time/time.hpp"
#include "domain/model/feature_level.hpp"

#include <algorithm>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::domain {

enum class key_role : std::uint8_t {
  viewer = 1,
  operator_ = 2,
  admin = 3,
  caller = 4,     // acts for buyers, as a shop does
  door = 5,       // checks tickets in, and nothing else
  clerk = 6,      // serves customers, and changes no event
  accountant = 7, // a viewer who also reads the ledger
};

constexpr bool is_known(key_role r) {
  return r >= key_role::viewer && r <= key_role::accountant;
}

std::string_view word_of(key_role role);

/// Whether a key with the role `has` may do what `needed` may. The numbers are in logs and give no order: a caller acts as
/// any buyer, which a viewer must not.
constexpr bool covers(key_role has, key_role needed) {
  switch (has) {
  case key_role::admin:
    return true;
  case key_role::operator_:
    return needed != key_role::admin;
  case key_role::clerk:
    return needed == has || needed == key_role::accountant || needed == key_role::viewer || needed == key_role::door;
  case key_role::accountant:
    return needed == has || needed == key_role::viewer;
  case key_role::viewer:
  case key_role::caller:
  case key_role::door:
    return needed == has;
  }
  return false;
}

/// The events that a key reaches, by their ids and by those of their series. Without any, it reaches the whole cluster.
struct key_scope {
  static constexpr std::size_t ids_max = 100; // of each kind

  std::vector<std::string> events = {};
  std::vector<std::string> series = {};

  bool is_limited() const { return !events.empty() || !series.empty(); }

  bool has_series(std::string_view id) const { return !is_limited() || std::ranges::find(series, id) != series.end(); }

  bool has_event(std::string_view id, std::string_view of_series) const {
    return has_series(of_series) || std::ranges::find(events, id) != events.end();
  }

  static void fields(auto& m, auto& f) { f(1, m.events)(2, m.series); }

  friend bool operator==(const key_scope&, const key_scope&) = default;
};

/// The people whose login at this provider has this value in this claim.
struct staff_match {
  std::string login = {};
  std::string claim = {};
  std::string value = {};

  static void fields(auto& m, auto& f) { f(1, m.login)(2, m.claim)(3, m.value); }

  friend bool operator==(const staff_match&, const staff_match&) = default;
};

struct key_terms {
  key_scope scope = {};
  wall_time expires{};       // zero: never
  staff_match staff = {};    // if set, the key has no secret, and these people have its role
  bool finds_guests = false; // a door's key may search by name; since `console_level`

  bool is_staff() const { return !staff.login.empty(); }

  bool has_expired(wall_time now) const { return expires != wall_time{} && expires <= now; }

  static void fields(auto& m, auto& f) {
    f.unless(key_scope{}, 1, m.scope)(2, m.expires).unless(staff_match{}, 3, m.staff)(4, m.finds_guests);
  }

  friend bool operator==(const key_terms&, const key_terms&) = default;
};

/// What a key's expiry does to the tokens that were issued with it.
enum class tokens_at_expiry : std::uint8_t { kept = 0, ending = 1, ended = 2 };

constexpr bool is_known(tokens_at_expiry t) {
  return t <= tokens_at_expiry::ended;
}

struct key_entry {
  /// A use is recorded if the last recorded one is at least this old.
  static constexpr std::chrono::hours use_resolution{1};

  std::string name;
  std::string hash;
  key_role role{};
  // The rest since feature level 6.
  key_terms terms = {};
  std::string created_by = {};
  wall_time created{};
  wall_time last_used{};
  tokens_at_expiry tokens{}; // since `key_expiry_level`

  bool can_issue_tokens() const { return covers(role, key_role::caller) && !terms.is_staff(); }

  /// The cluster keeps at least one such key, so that somebody can always administer it.
  bool is_full_admin() const { return role == key_role::admin && terms == key_terms{}; }

  /// Stands for the key in the tokens that are issued with it, and in its revocation.
  std::uint64_t subject() const;

  /// If it has an expiry and can issue tokens.
  void end_tokens_at_expiry();

  bool is_use_due(wall_time now) const { return std::chrono::abs(now - last_used) >= use_resolution; }

  static void fields(auto& m, auto& f) {
    f(1, m.name)(2, m.hash)(3, m.role).unless(key_terms{}, 6, m.terms)(7, m.created_by)(8, m.created)(9, m.last_used);
    f(10, m.tokens);
  }

  friend bool operator==(const key_entry&, const key_entry&) = default;
};

/// Command.
struct add_key {
  std::string name;
  std::string hash; // SHA-256 of the key, hex
  key_role role{};
  std::string request_id = {};
  std::string by = {}; // name of the admin key that it was asked with
  key_terms terms = {};

  static constexpr std::uint32_t wire_number = 43;

  static void fields(auto& m, auto& f) {
    f(1, m.name)(2, m.hash)(3, m.role)(4, m.request_id)(5, m.by).unless(key_terms{}, 6, m.terms);
  }

  std::uint32_t level() const {
    if (terms.finds_guests)
      return console_level;
    if (role == key_role::accountant)
      return accounting_level;
    if (role == key_role::clerk || terms != key_terms{})
      return login_level;
    return role == key_role::door ? tickets_level : 1;
  }
};

/// Command.
struct remove_key {
  std::string name;
  std::string request_id = {};
  std::string by = {};

  static constexpr std::uint32_t wire_number = 44;

  static void fields(auto& m, auto& f) { f(1, m.name)(2, m.request_id)(3, m.by); }
};

/// Command of a bridge.
struct note_key_use {
  std::string name;

  static constexpr std::uint32_t wire_number = 245;

  static void fields(auto& m, auto& f) { f(1, m.name); }

  static std::uint32_t level() { return login_level; }
};

} // namespace sluice::domain
