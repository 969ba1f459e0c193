#include "services/abuse/challenge_provider.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/percent_encoding.hpp"
#include "base/json/document.hpp"
#include "base/net/http_client.hpp"

#include <algorithm>

namespace sluice::abuse {

namespace {

constexpr std::size_t waiting_max = 1'000;
constexpr unsigned failures_max = 5;
constexpr std::chrono::seconds pause{30};

std::int64_t steady_ms() {
  return std::chrono::duration_cast<std::chrono::milliseconds>(std::chrono::steady_clock::now().time_since_epoch())
      .count();
}

/// The providers also let a widget run on the subdomains of its hostnames.
bool is_within(const std::string& host, const std::vector<std::string>& hostnames) {
  return std::ranges::any_of(
      hostnames, [&](const std::string& name) { return ('.' + host).ends_with('.' + ascii_lower_case(name)); });
}

} // namespace

challenge_provider::challenge_provider(settings s)
    : settings_{std::move(s)}, client_{std::make_unique<net::async_http_client>(waiting_max)} {}

challenge_provider::~challenge_provider() = default;

std::string_view challenge_provider::sources(std::string_view name) {
  return name == "turnstile" ? " https://challenges.cloudflare.com" : " https://hcaptcha.com https://*.hcaptcha.com";
}

std::optional<web_address> challenge_provider::usual_address(std::string_view name) {
  if (name == "turnstile")
    return web_address::from("https://challenges.cloudflare.com/turnstile/v0/siteverify");
  if (name == "hcaptcha")
    return web_address::from("https://api.hcaptcha.com/siteverify");
  return std::nullopt;
}

bool challenge_provider::is_away() const {
  return steady_ms() < away_until_;
}

challenge_provider::verdict challenge_provider::verdict_in(const std::string& body,
                                                           const std::vector<std::string>& hostnames) {
  using enum verdict;
  auto parsed = json::parse_json(body);
  const auto* success = parsed ? parsed->find("success") : nullptr;
  if (success == nullptr || success->is != json::document::kind::boolean)
    return unknown;
  if (success->boolean) {
    auto host = ascii_lower_case(parsed->text_of("hostname"));
    if (host.empty() || host == "not-provided" || is_within(host, hostnames)) // hCaptcha omits it under load
      return solved;
    if (auto now = steady_ms(); now >= next_hostname_warning_) {
      next_hostname_warning_ = now + std::chrono::milliseconds{pause}.count();
      std::erase_if(host, [](char c) { return c <= ' ' || c > '~'; });
      settings_.warn("challenge.other-hostname hostname=" + host +
                     ": a CAPTCHA was solved on this host; if the host is yours, add it to --challenge-hostname");
    }
    return elsewhere;
  }
  if (const auto* codes = parsed->find("error-codes"))
    for (const auto& code : codes->items) {
      if (code.text.ends_with("input-secret") || code.text == "sitekey-secret-mismatch") {
        settings_.warn("challenge.secret-refused code=" + code.text +
                       ": the CAPTCHA provider rejects --challenge-secret; the built-in proof of work is used instead");
        return unknown;
      }
      if (code.text == "internal-error")
        return unknown;
    }
  return refused;
}

void challenge_provider::note(verdict v) {
  if (v != verdict::unknown) {
    if (failures_.exchange(0) >= failures_max)
      settings_.warn("challenge.provider-back address=" + settings_.verify.text());
    away_until_ = 0;
  } else if (++failures_ >= failures_max && !is_away()) {
    away_until_ = steady_ms() + std::chrono::milliseconds{pause}.count();
    settings_.warn("challenge.provider-away address=" + settings_.verify.text() +
                   ": the built-in proof of work is used until it responds again");
  }
}

void challenge_provider::verify(const std::string& answer, const std::string& client_address,
                                std::vector<std::string> hostnames, std::function<void(verdict)> done) {
  net::http_request request;
  request.method = "POST";
  request.url = settings_.verify.text();
  request.headers = {"User-Agent: sluice", "Content-Type: application/x-www-form-urlencoded"};
  request.body = "secret=" + fully_percent_encoded(settings_.secret) + "&response=" + fully_percent_encoded(answer);
  if (!client_address.empty())
    request.body += "&remoteip=" + fully_percent_encoded(client_address);
  request.timeout = settings_.patience;
  auto on_response = [this, done, hostnames = std::move(hostnames)](const net::http_response& response) {
    bool has_verdict = response.is_success() || response.status == 400; // a wrong secret or answer gets 400
    auto v = has_verdict ? verdict_in(response.body, hostnames) : verdict::unknown;
    note(v);
    done(v);
  };
  if (is_away() || !client_->send(std::move(request), std::move(on_response)))
    done(verdict::unknown);
}

} // namespace sluice::abuse
