#include "gate/node_client.hpp"

#include "gate/message_io.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/this_coro.hpp>

#include <utility>

namespace sluice::gate {

asio::awaitable<node_client::answer> node_client::ask_one(const host_port& node, question& q,
                                                          std::chrono::milliseconds patience) {
  auto w = wires_.idle(node);
  for (bool is_reused = w != nullptr;; is_reused = false) {
    if (!is_reused)
      w = co_await wires_.connect(node);
    w->expires_after(patience);
    request_writer writer{*w, q.base()};
    beast::flat_buffer buffer;
    web::response_parser<web::string_body> parser;
    error_code error = co_await writer.write_body(q.body(), true);
    if (!error)
      error = co_await read_message<false>(*w, buffer, parser, read_until::end);
    if (error && is_reused) {
      w = nullptr; // the node had closed it
      continue;
    }
    throw_on(error);
    if (parser.get().keep_alive())
      wires_.keep(node, std::move(w));
    co_return parser.release();
  }
}

asio::awaitable<std::optional<node_client::answer>> node_client::ask(question q, std::chrono::milliseconds patience) {
  std::optional<answer> busy;
  auto first = best_; // others who ask may find a better one meanwhile
  for (std::size_t tried = 0; tried < nodes_.size(); ++tried) {
    auto at = (first + tried) % nodes_.size();
    const auto& node = nodes_[at];
    q.set(web::field::host, node.text());
    q.keep_alive(true);
    q.prepare_payload();
    try {
      auto a = co_await ask_one(node, q, patience);
      if (a.result_int() == 503) {
        busy = std::move(a);
        continue;
      }
      if (at != first)
        best_ = at;
      auto executor = co_await asio::this_coro::executor;
      note_response(a.base(), executor);
      co_return a;
    } catch (const boost::system::system_error&) {
      continue; // the next one
    }
  }
  co_return busy;
}

void node_client::note_response(const web::response_header<>& response, const asio::any_io_executor& executor) {
  if (response.count("X-Stale") == 0 || std::chrono::steady_clock::now() < search_from_)
    return;
  search_from_ = std::chrono::steady_clock::time_point::max();
  asio::co_spawn(executor, find_ready_node(), asio::detached);
}

asio::awaitable<void> node_client::find_ready_node() {
  constexpr std::chrono::milliseconds timeout{1'000};
  auto stale = best_;
  for (std::size_t step = 1; step < nodes_.size() && best_ == stale; ++step) {
    auto at = (stale + step) % nodes_.size();
    question q{web::verb::get, "/readyz", 11};
    q.set(web::field::host, nodes_[at].text());
    try {
      auto a = co_await ask_one(nodes_[at], q, timeout);
      if (a.result_int() == 200)
        best_ = at;
    } catch (const boost::system::system_error&) {
      continue;
    }
  }
  search_from_ = std::chrono::steady_clock::now() + std::chrono::seconds{1};
}

} // namespace sluice::gate
