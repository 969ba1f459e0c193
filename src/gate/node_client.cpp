#include "gate/node_client.hpp"

#include "gate/message_io.hpp"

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
      best_ = at;
      co_return a;
    } catch (const boost::system::system_error&) {
      continue; // the next one
    }
  }
  co_return busy;
}

} // namespace sluice::gate
