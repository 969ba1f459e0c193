#include "gate/gate.hpp"

#include "gate/answers.hpp"
#include "gate/session.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <spdlog/spdlog.h>

#include <algorithm>
#include <stdexcept>
#include <thread>
#include <vector>

#include <pthread.h>
#include <sys/resource.h>
#include <sys/socket.h>

namespace sluice::gate {

namespace {

using port_share = asio::detail::socket_option::boolean<SOL_SOCKET, SO_REUSEPORT>;

constexpr std::size_t spare_max = 200;

/// Each client may need a connection to the site and one to a node.
std::size_t most_connections(std::size_t wished) {
  rlimit files{};
  getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  setrlimit(RLIMIT_NOFILE, &files);
  auto possible = std::max<std::size_t>((files.rlim_cur - std::min<rlim_t>(files.rlim_cur, 2 * spare_max)) / 3, 10);
  if (wished > possible)
    spdlog::warn("gate.few-descriptors connections={}: raise the file descriptor limit to allow more", possible);
  return std::min(wished, possible);
}

std::shared_ptr<asio::ssl::context> load(const settings& s) {
  auto tls = std::make_shared<asio::ssl::context>(asio::ssl::context::tls_server);
  try {
    tls->use_certificate_chain_file(s.certificate);
    tls->use_private_key_file(s.key, asio::ssl::context::pem);
  } catch (const boost::system::system_error& e) {
    throw std::runtime_error{"cannot use the certificate " + s.certificate + " with the key " + s.key + ": " +
                             e.code().message()};
  }
  return tls;
}

} // namespace

struct gate::machinery {
  explicit machinery(settings s) : shared{std::move(s)} {
    shared.how.connections_max = most_connections(shared.how.connections_max);
  }

  asio::awaitable<void> accept(asio::io_context& context, asio::ip::tcp::acceptor& door, bool is_first) {
    gate_thread mine{context, shared};
    if (is_first)
      for (const auto& rule : shared.how.rules)
        if (!rule.event.empty())
          asio::co_spawn(context, mine.door.look_at(rule), asio::detached);
    for (;;) {
      boost::system::error_code failed;
      auto socket = co_await door.async_accept(context, asio::redirect_error(asio::use_awaitable, failed));
      if (failed == asio::error::operation_aborted)
        co_return;
      if (failed) { // out of descriptors: whoever is here goes first
        asio::steady_timer pause{context, std::chrono::milliseconds{100}};
        co_await pause.async_wait(asio::use_awaitable);
        continue;
      }
      bool is_spare = shared.connections >= shared.how.connections_max;
      if (is_spare && shared.spare >= spare_max)
        continue; // the socket closes
      auto client = std::make_unique<stream>(std::move(socket), std::atomic_load(&certificate));
      asio::co_spawn(context, serve(mine, std::move(client), is_spare), asio::detached);
    }
  }

  shared_gate shared;
  std::shared_ptr<asio::ssl::context> certificate;
  std::vector<std::unique_ptr<asio::io_context>> contexts;
  std::vector<std::unique_ptr<asio::ip::tcp::acceptor>> doors;
  std::vector<std::thread> threads;
};

gate::gate(settings s) : machinery_{std::make_unique<machinery>(std::move(s))} {
  auto& m = *machinery_;
  const auto& how = m.shared.how;
  if (!how.certificate.empty())
    m.certificate = load(how);
  auto at = host_port_from(how.listen).value();
  asio::ip::tcp::endpoint where{asio::ip::make_address(at.host), at.port};
  for (unsigned i = 0; i < how.threads; ++i) {
    auto& context = *m.contexts.emplace_back(std::make_unique<asio::io_context>(1));
    auto& door = *m.doors.emplace_back(std::make_unique<asio::ip::tcp::acceptor>(context));
    try {
      door.open(where.protocol());
      door.set_option(asio::ip::tcp::acceptor::reuse_address{true});
      if (how.threads > 1)
        door.set_option(port_share{true});
      door.bind(where);
      door.listen();
    } catch (const boost::system::system_error& e) {
      throw std::runtime_error{"cannot listen at " + how.listen + ": " + e.code().message()};
    }
    where = door.local_endpoint(); // port 0: the same free one for all
    asio::co_spawn(context, m.accept(context, door, i == 0), asio::detached);
    m.threads.emplace_back([&context, i] {
      pthread_setname_np(pthread_self(), ("gate-" + std::to_string(i)).c_str());
      context.run();
    });
  }
  spdlog::info("gate.ready listen={}:{} site={} lines={} nodes={}", where.address().to_string(), where.port(),
               how.site.text(), how.rules.size(), how.nodes.size());
}

gate::~gate() {
  for (auto& context : machinery_->contexts)
    context->stop();
  for (auto& thread : machinery_->threads)
    thread.join();
}

std::string gate::reload_certificate() {
  if (machinery_->shared.how.certificate.empty())
    return {};
  try {
    std::atomic_store(&machinery_->certificate, load(machinery_->shared.how));
    spdlog::info("gate.certificate-read file={}", machinery_->shared.how.certificate);
    return {};
  } catch (const std::runtime_error& e) {
    spdlog::warn("gate.certificate-kept why=\"{}\"", e.what());
    return e.what();
  }
}

} // namespace sluice::gate
