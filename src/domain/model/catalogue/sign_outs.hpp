// The logins that were signed out before their end. A login is stored nowhere, so only this list can end one.
#pragma once

#include "base/core/time/time.hpp"
#include "domain/model/feature_level.hpp"

#include <cstdint>
#include <map>
#include <set>
#include <utility>
#include <vector>

namespace sluice::domain {

struct ended_login {
  std::uint64_t id = 0;
  wall_time expires{};      // of the login, and of all that was derived from it
  std::uint32_t person = 0; // a keyed hash, which only limits one person's share of the list

  static void fields(auto& m, auto& f) { f.fixed(1, m.id)(2, m.expires).require(is_date(m.expires))(3, m.person); }

  friend bool operator==(const ended_login&, const ended_login&) = default;
};

/// Command to the catalogue.
struct sign_out {
  std::vector<ended_login> logins;

  static constexpr std::uint32_t wire_number = 246;

  static void fields(auto& m, auto& f) { f(1, m.logins); }

  static std::uint32_t level() { return login_level; }
};

/// Publication: nodes add these to the ones that they have.
struct sign_outs_update {
  std::vector<ended_login> logins;

  static constexpr std::uint32_t wire_number = 9;

  static void fields(auto& m, auto& f) { f(1, m.logins); }

  friend bool operator==(const sign_outs_update&, const sign_outs_update&) = default;
};

class sign_out_list {
public:
  static constexpr std::size_t logins_max = 250'000;
  static constexpr std::size_t per_person_max = 500;
  /// An entry outlasts its login by this much, since the nodes' clocks decide when a login ends.
  static constexpr std::chrono::hours margin{1};

  /// Drops the entries that are no longer needed. False: the list, or the person's share, is full.
  bool add(const ended_login& login, wall_time now);

  /// The logins that were added since the last call.
  std::vector<ended_login> take_new() { return std::exchange(unpublished_, {}); }

  /// In messages of a bounded size.
  std::vector<sign_outs_update> all() const;

  static void fields(auto& m, auto& f) { f.values(1, m.logins_, &ended_login::id); }

  bool operator==(const sign_out_list& other) const { return logins_ == other.logins_; }

private:
  void index(const ended_login& login);
  void drop_expired(wall_time now);

  std::map<std::uint64_t, ended_login> logins_;
  std::vector<ended_login> unpublished_;
  // Derived from `logins_` at the first change after loading.
  std::set<std::pair<wall_time, std::uint64_t>> by_end_;
  std::map<std::uint32_t, std::size_t> per_person_;
};

} // namespace sluice::domain
