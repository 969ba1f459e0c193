#include "base/net/health_call.hpp"

#include "base/net/http_client.hpp"

namespace sluice::net {

bool is_well(const web_address& address, std::chrono::milliseconds patience) {
  http_request request;
  request.url = address.text();
  request.headers = {"Host: " + address.at.text(), "User-Agent: sluice"};
  request.timeout = patience;
  return http_client{}.send(std::move(request)).is_success();
}

} // namespace sluice::net
