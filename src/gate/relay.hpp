// Streams message bodies and upgraded connections through a buffer of fixed size.
#pragma once

#include "gate/message_io.hpp"

#include <boost/beast/http/parser.hpp>

#include <chrono>
#include <cstddef>
#include <cstdint>

namespace sluice::gate {

constexpr std::size_t head_bytes_max = 32 * 1024;
constexpr std::size_t chunk_bytes = 32 * 1024;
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

/// Sends `head`, then the rest of the message that `in` has begun to read. `timeout` applies to each write. A request stops
/// early when the receiver has already rejected it.
template <bool IsRequest>
asio::awaitable<relay_end> relay(stream& from, beast::flat_buffer& buffer, web::parser<IsRequest, web::buffer_body>& in,
                                 stream& to, const web::header<IsRequest>& head, std::chrono::seconds timeout);

/// Copies bytes both ways, starting with those already buffered, until one side ends.
asio::awaitable<void> tunnel(stream& one, beast::flat_buffer& from_one, stream& other, beast::flat_buffer& from_other);

} // namespace sluice::gate
