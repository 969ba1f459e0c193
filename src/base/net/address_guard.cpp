#include "base/net/address_guard.hpp"

#include <array>

#include <netdb.h>

namespace sluice::net {

void address_guard::attach(CURL* handle, address_filter may_connect) {
  if (!may_connect)
    return;
  may_connect_ = std::move(may_connect);
  curl_easy_setopt(handle, CURLOPT_OPENSOCKETFUNCTION, open);
  curl_easy_setopt(handle, CURLOPT_OPENSOCKETDATA, this);
}

curl_socket_t address_guard::open(void* self, curlsocktype, curl_sockaddr* to) {
  auto& guard = *static_cast<address_guard*>(self);
  std::array<char, NI_MAXHOST> text{};
  ::getnameinfo(&to->addr, to->addrlen, text.data(), text.size(), nullptr, 0, NI_NUMERICHOST);
  auto address = client_address::from(text.data());
  if (!address || !guard.may_connect_(*address)) {
    guard.has_refused_ = true;
    return CURL_SOCKET_BAD;
  }
  if (!guard.accepted_ || (address->is_v4() && !guard.accepted_->is_v4())) // many proxies have no IPv6
    guard.accepted_ = address;
  return guard.opens_sockets_ ? ::socket(to->family, to->socktype | SOCK_CLOEXEC, to->protocol) : CURL_SOCKET_BAD;
}

address_lookup::address_lookup(std::uint64_t group, const std::string& url, address_filter may_connect, callback done)
    : curl_task{group}, done_{std::move(done)} {
  set_curl_defaults(handle_.get(), url, "http,https,smtp,smtps", std::chrono::seconds{15});
  curl_easy_setopt(handle_.get(), CURLOPT_CONNECT_ONLY, 1L);
  curl_easy_setopt(handle_.get(), CURLOPT_FRESH_CONNECT, 1L);
  guard_.opens_sockets_ = false;
  guard_.attach(handle_.get(), std::move(may_connect));
}

bool address_lookup::on_transfer_end(curl_loop& loop, CURLcode code) {
  lookup_result found;
  if (const auto& address = guard_.accepted_) {
    found.connect_to = address->is_v4() ? address->text() + ":" : "[" + address->text() + "]:";
  } else {
    bool is_forbidden = guard_.has_refused_all();
    found.failure.error = http_error::unreachable;
    found.failure.obstacle = is_forbidden ? connect_obstacle::forbidden : connect_obstacle::dns;
    found.failure.cause = is_forbidden ? forbidden_address_text : curl_easy_strerror(code);
  }
  done_(&loop, std::move(found));
  return false;
}

void address_lookup::on_cancel() {
  done_(nullptr, {{}, cancelled_response()});
}

} // namespace sluice::net
