// One attempt to forward a request over one upstream connection.
#pragma once

#include "api/gate/proxy/forwarder.hpp"

#include <optional>

namespace sluice::gate {

/// The request's body and the response flow at the same time, as they would without a proxy: the upstream can ask for
/// the body with "100 Continue", reject it unread, or respond while it arrives.
class exchange {
public:
  exchange(gate_thread& thread, client_connection& client, request_parser& in, upstream_request& request,
           stream& upstream, const web_address& to);

  /// Sends the request and passes the response on. `on_response` gets the final response's head first.
  /// Returns the upstream's error if there was no response; the client can then still be answered. Throws
  /// boost::system::system_error if the client disconnects, or if the response breaks off.
  asio::awaitable<error_code> run(std::function<void(const web::response_header<>&)> on_response);

  bool keeps_client() const { return keeps_client_; }

  bool keeps_upstream() const { return keeps_upstream_ && is_request_sent_; }

private:
  head upstream_head() const;
  asio::awaitable<void> send_request();
  asio::awaitable<void> receive_response();
  asio::awaitable<error_code> read_final_head();
  asio::awaitable<error_code> return_response();
  web::response_header<> client_head() const;
  asio::awaitable<error_code> write_head(const web::response_header<>& out);
  /// For a response that never ends by itself. Its client reconnects.
  void end_when_draining();

  gate_thread& thread_;
  client_connection& client_;
  request_parser& in_;
  upstream_request& request_;
  stream& upstream_;
  const web_address& to_;
  std::function<void(const web::response_header<>&)> on_response_;
  activity_reporter activity_;
  beast::flat_buffer buffer_; // read from `upstream_`
  std::optional<response_parser> response_;
  std::optional<interrupts::registration> drain_;
  error_code unanswered_; // why there is no response
  error_code broken_;     // why the client's connection cannot go on
  bool is_sending_ = true;
  bool is_request_sent_ = false; // to its end
  bool has_response_ = false;
  bool keeps_client_ = false;
  bool keeps_upstream_ = false;
};

} // namespace sluice::gate
