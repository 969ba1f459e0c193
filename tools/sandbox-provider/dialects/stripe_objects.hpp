// Stripe's objects as JSON, with every field that the SDK's types require.
#pragma once

#include "sandbox-provider/dialects/store.hpp"

namespace sluice::sandbox::dialects::stripe {

inline constexpr std::string_view api_version = "2026-12-16.endive";

enum class object_kind : std::uint8_t { session, intent, charge, refund, dispute };
inline constexpr std::array<std::string_view, 5> object_words{"checkout.session", "payment_intent", "charge", "refund",
                                                              "dispute"};

/// One of the objects that a checkout consists of.
struct object_ref {
  const checkout* of = nullptr;
  object_kind kind{};
  std::size_t index = 0; // of a refund

  const std::string& id() const;
  wall_time created() const;
};

/// The checkout's objects of this kind, oldest first.
std::vector<object_ref> objects_of(const checkout& c, object_kind kind);

/// Paths such as "payment_intent.latest_charge".
using expansions = std::vector<std::string>;

bool can_expand(object_kind kind, std::string_view path);

void write_object(json::json_writer& w, const store& state, const object_ref& object, const expansions& expand);
std::string event_json(const store& state, const event& e, const object_ref& object);

std::string_view session_status(const checkout& c);
std::string_view intent_status(const checkout& c);

inline std::int64_t unix_seconds(wall_time t) {
  return to_ms(t) / 1'000;
}

} // namespace sluice::sandbox::dialects::stripe
