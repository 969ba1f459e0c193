// How often clients may call for one event. Bridges keep to it; machines know nothing of it.
#pragma once

#include "domain/model/definition/settings.hpp"

#include <cstdint>
#include <string>
#include <string_view>

namespace sluice::domain {

enum class limited_call : std::uint8_t {
  join = 0,
  poll = 1, // one's own place, and opening a stream of it
  hold = 2, // also extending one
  pay = 3,
  admin = 4,
};

inline constexpr std::string_view limited_call_words[] = {"join", "poll", "hold", "pay", "admin"};

/// Whose calls count together.
enum class limit_scope : std::uint8_t {
  address = 0, // of IPv6 a /64
  network = 1, // a /24, of IPv6 a /48
  device = 2,
  identity = 3, // a user; for `admin` a key
  node = 4,     // everybody who calls one node
};

inline constexpr std::string_view limit_scope_words[] = {"address", "network", "device", "identity", "node"};

enum class limit_method : std::uint8_t {
  bucket = 0, // fills up again evenly
  window = 1, // never more than `most` in any such time
};

inline constexpr std::string_view limit_method_words[] = {"bucket", "window"};

/// One limit; see `limit_table`.
struct call_limit {
  limited_call call = limited_call::join;
  limit_scope per = limit_scope::address;
  std::uint32_t most = 60;
  std::uint32_t seconds = 60;
  limit_method method = limit_method::bucket;
  bool dry_run = false;

  /// As people and header fields name it: "join-address", "join-address-window".
  std::string name() const {
    auto text = std::string{limited_call_words[static_cast<std::size_t>(call)]} + '-';
    text += limit_scope_words[static_cast<std::size_t>(per)];
    return method == limit_method::window ? text + "-window" : text;
  }

  static void fields(auto& m, auto& f);
  friend bool operator==(const call_limit&, const call_limit&) = default;
};

/// Rows are only ever added, at the end.
inline constexpr setting<call_limit> limit_table[] = {
    choice<&call_limit::call>(1, "call", limited_call_words, "what is counted"),
    choice<&call_limit::per>(2, "per", limit_scope_words, "which requests share a counter"),
    number<&call_limit::most>(3, "most", 1, 10'000'000, "maximum number of requests"),
    number<&call_limit::seconds>(4, "seconds", 1, 86'400, "length of the period in seconds"),
    choice<&call_limit::method>(
        5, "method", limit_method_words,
        "`bucket`: a token bucket, which allows a burst and refills evenly; `window`: a sliding window"),
    flag<&call_limit::dry_run>(6, "dryRun", "whether requests over the limit are only counted, not rejected"),
};

void call_limit::fields(auto& m, auto& f) {
  list_settings<call_limit>(m, f, limit_table);
}

/// "60 in 60 s".
inline std::string text_of(const call_limit& l) {
  return std::to_string(l.most) + " in " + std::to_string(l.seconds) + " s" +
         (l.method == limit_method::window ? ", in any such time" : "") + (l.dry_run ? ", only counted" : "");
}

constexpr std::size_t limits_max = 50;

} // namespace sluice::domain
