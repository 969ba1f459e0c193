#include "sluicectl/cli/http_client.hpp"

#include "base/core/text/web_address.hpp"

#include <algorithm>
#include <array>

namespace sluice::ctl {

namespace {

constexpr std::chrono::seconds connect_timeout{5};
constexpr std::array method_names{"GET", "POST", "PUT", "PATCH", "DELETE"}; // in the order of `verb`
constexpr std::uint64_t body_bytes_max = 512ull * 1024 * 1024;              // enough for the largest event

std::string seconds_text(std::chrono::milliseconds ms) {
  return std::to_string(std::max<std::int64_t>(1, ms.count() / 1000)) + " s";
}

} // namespace

std::string node_address::host_and_port() const {
  bool is_v6 = host.find(':') != std::string::npos;
  return (is_v6 ? "[" + host + "]" : host) + ":" + port;
}

std::string node_address::text() const {
  return (is_secure ? "https://" : "http://") + host_and_port();
}

bool node_address::is_loopback() const {
  return host == "localhost" || host == "::1" || host.starts_with("127.");
}

std::optional<node_address> address_from(std::string_view url) {
  auto parsed = web_address::from(url);
  if (!parsed || parsed->path != "/")
    return std::nullopt;
  if (parsed->at.host.find(':') != std::string::npos && url.find('[') == std::string_view::npos)
    return std::nullopt; // an IPv6 address needs brackets
  return node_address{parsed->at.host, std::to_string(parsed->at.port), parsed->is_secure};
}

http_answer http_client::send(const http_request& request, const std::function<void()>& waiting) {
  net::http_request out;
  auto named = address_;
  if (address_.is_secure && !trust_.name.empty()) {
    if (!host_port_from(trust_.name + ":" + address_.port))
      fail(request, {net::http_error::untrusted, "this is not a host name", 0, {}, {}});
    named.host = trust_.name;
    out.connect_to = address_.host_and_port();
  }
  out.method = method_names.at(static_cast<std::size_t>(request.method));
  out.url = named.text() + request.target;
  out.headers = {"Host: " + address_.host_and_port(), "User-Agent: sluicectl", "Accept: application/json"};
  if (!request.key.empty())
    out.headers.push_back("Authorization: Bearer " + request.key);
  if (!request.idempotency_key.empty())
    out.headers.push_back("Idempotency-Key: " + request.idempotency_key);
  if (!request.body.empty())
    out.headers.emplace_back("Content-Type: application/json");
  out.body = request.body;
  out.timeout = request.patience;
  out.connect_timeout = connect_timeout;
  out.response_bytes_max = body_bytes_max;
  out.ca_file = trust_.authority.string();
  auto response = client_.send(std::move(out), [&waiting] {
    if (waiting)
      waiting();
    return true;
  });
  if (response.error != net::http_error::none)
    fail(request, response);
  return {response.status, std::move(response.body), std::move(response.headers)};
}

void http_client::fail(const http_request& request, const net::http_response& response) const {
  auto node = address_.text();
  const auto& cause = response.cause;
  switch (response.error) {
  case net::http_error::unreachable:
    throw failure{exit_code::unreachable,
                  "cannot reach a node at " + node + ": " + cause +
                      "; start sluiced there unless it is running, or give another address with --url or SLUICE_URL"};
  case net::http_error::bad_ca_file:
    throw failure{exit_code::usage,
                  "cannot read certificates from " +
                      (trust_.authority.empty() ? "the system's CA file" : trust_.authority.string()) + ": " + cause};
  case net::http_error::untrusted:
    throw failure{exit_code::unreachable,
                  "cannot trust the certificate of " + node + " for the name " + server_name() + ": " + cause +
                      " (give its authority with --ca, or the name it was issued for with --server-name)"};
  case net::http_error::not_tls:
    throw failure{exit_code::unreachable, node + " does not speak TLS, or is overloaded (" + cause +
                                              "); if the node has no certificate, use http://"};
  case net::http_error::not_http:
    throw failure{exit_code::unreachable,
                  node + " does not speak HTTP (" + cause + "); check --url: a node with a certificate needs https://"};
  case net::http_error::timed_out:
    throw failure{exit_code::not_ready, "no answer from " + node + " within " + seconds_text(request.patience) +
                                            " (--timeout sets how long to wait)"};
  default:
    throw failure{
        exit_code::unreachable,
        "the connection to " + node + " broke before an answer came: " + cause +
            (request.method == verb::get ? "" : "; the command may have taken effect: check before you try again") +
            (address_.is_secure ? "" : " (a node with a certificate needs https://)")};
  }
}

} // namespace sluice::ctl
