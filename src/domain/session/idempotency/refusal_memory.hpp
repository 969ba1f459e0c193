// The refusals of a session's keyed commands. A copy of a refused request can arrive much later, for example from a node that was
// frozen. It must be refused again, even if it could succeed by then.
#pragma once

#include "domain/model/feature_level.hpp"
#include "domain/model/replies.hpp"

#include <optional>
#include <string_view>
#include <vector>

namespace sluice::domain {

constexpr std::chrono::hours idempotency_key_retention{24};

/// False if the client is told to retry with the same key, or if the request was not looked at.
bool is_final(errc why);

struct refused_request {
  idempotency once;
  log_time at{};
  refusal why;

  static void fields(auto& m, auto& f) { f(1, m.once)(2, m.at)(3, m.why); }

  friend bool operator==(const refused_request&, const refused_request&) = default;
};

/// Keeps the latest refusals. They do not count toward the session's limit of keys, or a buyer who keeps asking for a full course
/// would be locked out.
class refusal_memory {
public:
  static constexpr std::size_t size_max = 500;

  bool empty() const { return refused_.empty(); }

  /// Null: the key has none. Valid until the next change.
  const refused_request* find(std::string_view key) const;
  /// Ignores a refusal that is not final, and one whose key has a refusal.
  void remember(refused_request request);
  void forget_expired(log_time now);

  /// For a session that exists only for its refusals, and that nothing else would ever wake.
  void expire_on_time() { expires_on_time_ = !empty(); }

  std::optional<log_time> next_deadline() const;

  static void fields(auto& m, auto& f) { f(1, m.refused_)(2, m.expires_on_time_); }

  friend bool operator==(const refusal_memory&, const refusal_memory&) = default;

private:
  std::vector<refused_request> refused_; // oldest first
  bool expires_on_time_ = false;
};

} // namespace sluice::domain
