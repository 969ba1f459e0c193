// Streams message bodies and upgraded connections through buffers of bounded size.
#pragma once

#include "api/gate/proxy/message_io.hpp"

#include <boost/beast/http/buffer_body.hpp>
#include <boost/beast/http/parser.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <utility>

namespace sluice::gate {

constexpr std::size_t head_bytes_max = 64 * 1024;
constexpr std::size_t piece_bytes_max = 64 * 1024;
constexpr std::chrono::minutes stream_idle_timeout{10};

using request_parser = web::request_parser<web::buffer_body>;
using response_parser = web::response_parser<web::buffer_body>;

enum class side : std::uint8_t { none, from, to };

/// Which side, if any, broke off before the message was complete.
struct relay_end {
  relay_end() = default;

  relay_end(side b, error_code w) : broke{b}, why{w} {}

  side broke = side::none;
  error_code why;
};

/// Reports that bytes are passing: at most once a second, and not in the first second.
class activity_reporter {
public:
  explicit activity_reporter(std::function<void()> report) : report_{std::move(report)} {}

  void note();

private:
  std::function<void()> report_; // may be empty
  std::chrono::steady_clock::time_point last_ = std::chrono::steady_clock::now();
};

/// Sends `head`, then the rest of the message that `in` has begun to read, each piece as soon as it has arrived. `timeout`
/// applies to each write.
template <bool IsRequest>
asio::awaitable<relay_end> relay(stream& from, beast::flat_buffer& buffer, web::parser<IsRequest, web::buffer_body>& in,
                                 stream& to, const web::header<IsRequest>& head, std::chrono::seconds timeout,
                                 activity_reporter& activity);

/// Copies bytes both ways, starting with those already buffered, until one side ends. Closes `upstream`.
asio::awaitable<void> tunnel(stream& client, beast::flat_buffer& from_client, stream& upstream,
                             beast::flat_buffer& from_upstream, activity_reporter& activity);

/// Runs both concurrently, until both have ended.
asio::awaitable<void> run_both(asio::awaitable<void> one, asio::awaitable<void> other);

} // namespace sluice::gate
