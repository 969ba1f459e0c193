#include "cluster/link/exchange.hpp"

#include "base/core/text/host_port.hpp"
#include "sluice/peer.pb.h"

#include <stdexcept>
#include <utility>

namespace sluice::link {

namespace {

class greeting_exchange : public std::enable_shared_from_this<greeting_exchange> {
public:
  greeting_exchange(asio::io_context& context, std::shared_ptr<asio::ssl::context> tls, std::string hello,
                    on_welcome done)
      : channel_{tcp::socket{context}, std::move(tls)}, resolver_{context}, timer_{context}, hello_{std::move(hello)},
        done_{std::move(done)} {}

  void start(const std::string& address, std::chrono::milliseconds timeout) {
    timer_.expires_after(timeout);
    timer_.async_wait([self = shared_from_this()](const error_code& e) {
      if (!e)
        self->finish("no answer in time", {});
    });
    resolve(resolver_, address,
            [self = shared_from_this(), address](const error_code& e, const std::vector<tcp::endpoint>& where) {
              if (self->may_continue(e, "cannot resolve " + address))
                self->connect(where);
            });
  }

private:
  void connect(const std::vector<tcp::endpoint>& where) {
    asio::async_connect(channel_.socket(), where, [self = shared_from_this()](const error_code& e, const auto&) {
      if (self->may_continue(e, "cannot connect"))
        self->channel_.handshake(true, [self](const error_code& failed) {
          if (self->may_continue(failed, "the TLS handshake failed"))
            self->greet();
        });
    });
  }

  void greet() {
    channel_.write(hello_, [self = shared_from_this()](const error_code& e) {
      if (self->may_continue(e, "it closed the connection"))
        self->channel_.read(greeting_max, [self](const error_code& failed, const std::string& body) {
          if (!self->may_continue(failed, "it closed the connection"))
            return;
          proto::Welcome welcome;
          bool is_valid = !body.empty() && welcome.ParseFromString(body);
          self->finish(is_valid ? "" : "it did not answer like a Sluice node", welcome);
        });
    });
  }

  bool may_continue(const error_code& e, const std::string& step) {
    if (e)
      finish(step + ": " + e.message(), {});
    return static_cast<bool>(done_);
  }

  void finish(const std::string& error, const proto::Welcome& welcome) {
    auto done = std::exchange(done_, nullptr);
    if (!done)
      return;
    timer_.cancel();
    resolver_.cancel();
    channel_.close();
    done(error, welcome);
  }

  channel channel_;
  tcp::resolver resolver_;
  asio::steady_timer timer_;
  std::string hello_;
  on_welcome done_;
};

/// Blocks. Throws std::runtime_error.
proto::Welcome await_welcome(const std::string& address, std::shared_ptr<asio::ssl::context> tls,
                             const std::string& hello, std::chrono::milliseconds timeout) {
  if (!host_port_from(address))
    throw std::runtime_error{"'" + address + "' is not of the form host:port"};
  std::string error;
  proto::Welcome answer;
  asio::io_context context;
  exchange_greetings(context, std::move(tls), address, hello, timeout,
                     [&](const std::string& why, const proto::Welcome& welcome) {
                       error = why;
                       answer = welcome;
                     });
  context.run();
  if (!error.empty())
    throw std::runtime_error{error};
  return answer;
}

} // namespace

void resolve(tcp::resolver& resolver, const std::string& address, on_resolved done) {
  auto at = host_port_from(address);
  if (!at) {
    asio::post(resolver.get_executor(), [done = std::move(done)] { done(asio::error::invalid_argument, {}); });
    return;
  }
  error_code is_name;
  tcp::endpoint literal{asio::ip::make_address(at->host, is_name), at->port};
  if (!is_name) {
    asio::post(resolver.get_executor(), [done = std::move(done), literal] { done({}, {literal}); });
    return;
  }
  resolver.async_resolve(at->host, std::to_string(at->port),
                         [done = std::move(done)](const error_code& e, const tcp::resolver::results_type& found) {
                           std::vector<tcp::endpoint> where;
                           for (const auto& entry : found)
                             where.push_back(entry.endpoint());
                           done(e, std::move(where));
                         });
}

void exchange_greetings(asio::io_context& context, std::shared_ptr<asio::ssl::context> tls, const std::string& address,
                        std::string hello, std::chrono::milliseconds timeout, on_welcome done) {
  std::make_shared<greeting_exchange>(context, std::move(tls), std::move(hello), std::move(done))
      ->start(address, timeout);
}

proto::Hello hello_from(const self& who, node_id to) {
  proto::Hello hello;
  hello.set_protocol(1);
  hello.set_cluster(who.cluster);
  hello.set_epoch(who.epoch);
  hello.set_node(who.node.value);
  hello.set_name(who.name);
  hello.set_disk(who.disk);
  hello.set_incarnation(who.incarnation);
  hello.set_to(to.value);
  return hello;
}

std::string ask_to_join(const std::string& address, std::shared_ptr<asio::ssl::context> tls, const std::string& hello,
                        std::chrono::milliseconds timeout) {
  auto welcome = await_welcome(address, std::move(tls), hello, timeout);
  if (!welcome.refused().empty())
    throw std::runtime_error{welcome.refused()};
  return welcome.joined();
}

bool is_running_at(const std::string& address, const tls_files& tls, const self& who,
                   std::chrono::milliseconds timeout) {
  try {
    auto welcome = await_welcome(address, make_tls(tls), hello_from(who, who.node).SerializeAsString(), timeout);
    return welcome.unwelcome() == static_cast<std::uint32_t>(unwelcome::twin);
  } catch (const std::runtime_error&) {
    return false; // nothing listens there, or another program does
  }
}

} // namespace sluice::link
