// Restricts a transfer to the addresses that a filter accepts. Include it from source files only.
#pragma once

#include "base/net/curl_loop.hpp"
#include "base/net/http_client.hpp"

namespace sluice::net {

/// Checks each address as its socket is opened, so a name that resolves differently later gains nothing.
class address_guard {
public:
  /// Does nothing without a filter. The guard must outlive the transfer.
  void attach(CURL* handle, address_filter may_connect);

  /// Whether the transfer had addresses, and none that the filter accepts.
  bool has_refused_all() const { return has_refused_ && !accepted_; }

private:
  friend class address_lookup;

  static curl_socket_t open(void* self, curlsocktype, curl_sockaddr* to);

  address_filter may_connect_;
  bool opens_sockets_ = true;
  bool has_refused_ = false;
  std::optional<client_address> accepted_;
};

struct lookup_result {
  std::string connect_to; // "address:", for CURLOPT_CONNECT_TO; empty: there is none
  http_response failure;  // if there is none
};

/// A proxy resolves names out of the filter's sight. So a guarded transfer through a proxy begins with this task, which
/// resolves the URL's host without connecting, and then asks the proxy for a tunnel to the address that it found.
class address_lookup final : public curl_task {
public:
  /// The loop is null if the lookup was cancelled.
  using callback = std::function<void(curl_loop*, lookup_result)>;

  address_lookup(std::uint64_t group, const std::string& url, address_filter may_connect, callback done);

  CURL* handle() const override { return handle_.get(); }

  bool on_transfer_end(curl_loop& loop, CURLcode code) override;
  void on_cancel() override;

private:
  callback done_;
  address_guard guard_;
  curl_handle handle_ = new_curl_handle();
};

constexpr const char* forbidden_address_text = "the host has no address that may be called";

} // namespace sluice::net
