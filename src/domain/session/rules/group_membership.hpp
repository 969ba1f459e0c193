// The buyer groups that a user has, from their joins and from staff.
#pragma once

#include "domain/model/queue/join_messages.hpp"
#include "domain/model/rules/group_grant.hpp"
#include "domain/model/rules/route_messages.hpp"

#include <string>
#include <vector>

namespace sluice::domain {

struct session_context;

class group_membership {
public:
  static constexpr std::size_t grants_max = 2'000;

  bool empty() const { return joined_.empty() && granted_.empty(); }

  std::vector<std::string> names() const;

  void on(const session_context& ctx, const groups_granted& t);
  void on(const session_context& ctx, const set_group_grant& c);
  void on(const session_context& ctx, const check_join& t) const;

  static void fields(auto& m, auto& f) { f(100, m.joined_); }

  static void grant_fields(auto& m, auto& f) { f(244, m.granted_); }

  bool operator==(const group_membership&) const = default;

private:
  std::vector<std::string> joined_;
  std::vector<std::string> granted_; // by staff; a new queue entry does not revoke these
};

} // namespace sluice::domain
