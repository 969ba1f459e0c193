// Asks a provider of challenges (Turnstile, hCaptcha, or who speaks as they do) whether somebody has solved one.
#pragma once

#include "base/core/text/web_address.hpp"

#include <atomic>
#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace sluice::net {
class async_http_client;
}

namespace sluice::abuse {

/// Thread-safe. Ends with everything that waits when it is destroyed.
class challenge_provider {
public:
  struct settings {
    std::string name;                   // "turnstile" or "hcaptcha": whose widget the page loads
    std::string site_key;               // what the widget needs
    std::string secret;                 // what proves to the provider who asks
    web_address verify;                 // where to ask; see `usual_address`
    std::vector<std::string> hostnames; // whose pages may show the widget; none: the one that the request names
    bool has_fallback = true;           // a client whose widget does not work may do a proof of work instead
    std::chrono::milliseconds patience{3'000};
    std::function<void(const std::string&)> warn; // of what an operator should know; on any thread
  };

  enum class verdict : std::uint8_t {
    solved,
    refused,
    elsewhere, // solved, but on a page of another host
    unknown,   // the provider is away, or does not know us
  };

  explicit challenge_provider(settings s);
  ~challenge_provider();

  const settings& how() const { return settings_; }

  /// What a page sends as its answer if it cannot load the widget.
  static constexpr std::string_view no_widget = "unavailable";

  /// Calls `done` once, on a thread of its own. `answer` is what the widget gave a page of one of `hostnames`.
  void verify(const std::string& answer, const std::string& client_address, std::vector<std::string> hostnames,
              std::function<void(verdict)> done);
  /// It did not answer lately: better ask for work of our own.
  bool is_away() const;

  /// Whose scripts and frames pages have to allow for its widget: " https://…" each.
  static std::string_view sources(std::string_view name);
  /// Empty for an unknown provider.
  static std::optional<web_address> usual_address(std::string_view name);

private:
  verdict verdict_in(const std::string& body, const std::vector<std::string>& hostnames);
  void note(verdict v);

  settings settings_;
  std::atomic<unsigned> failures_{0}; // in a row
  std::atomic<std::int64_t> away_until_{0};
  std::atomic<std::int64_t> next_hostname_warning_{0};
  std::unique_ptr<net::async_http_client> client_; // last: its thread uses the members above
};

} // namespace sluice::abuse
