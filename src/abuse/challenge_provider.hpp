// Asks a provider of challenges (Turnstile, hCaptcha, or who speaks as they do) whether somebody has solved one.
#pragma once

#include "core/web_address.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <string>

namespace sluice::net {
class async_http_client;
}

namespace sluice::http {

/// Thread-safe. Ends with everything that waits when it is destroyed.
class challenge_provider {
public:
  struct settings {
    std::string name;     // "turnstile" or "hcaptcha": whose widget the page loads
    std::string site_key; // what the widget needs
    std::string secret;   // what proves to the provider who asks
    web_address verify;   // where to ask; see `usual_address`
    std::chrono::milliseconds patience{3'000};
    std::function<void(const std::string&)> warn; // of what an operator should know; on any thread
  };

  enum class verdict : std::uint8_t {
    solved,
    refused,
    unknown, // the provider is away, or does not know us
  };

  explicit challenge_provider(settings s);
  ~challenge_provider();

  const settings& how() const { return settings_; }

  /// Calls `done` once, on a thread of its own. `answer` is what the widget gave the page.
  void verify(const std::string& answer, const std::string& client_address, std::function<void(verdict)> done);
  /// It did not answer lately: better ask for work of our own.
  bool is_away() const;

  /// Whose scripts and frames pages have to allow for its widget: " https://…" each.
  static std::string_view sources(std::string_view name);
  /// Empty for an unknown provider.
  static std::optional<web_address> usual_address(std::string_view name);

private:
  void note(verdict v);

  settings settings_;
  std::atomic<unsigned> failures_{0}; // in a row
  std::atomic<std::int64_t> away_until_{0};
  std::unique_ptr<net::async_http_client> client_; // last: its thread uses the members above
};

} // namespace sluice::http
