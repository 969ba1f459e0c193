#include "api/gate/gate.hpp"

#include "api/gate/proxy/session.hpp"
#include "base/logging/logging.hpp"

#include <boost/asio/co_spawn.hpp>
#include <boost/asio/detached.hpp>
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/redirect_error.hpp>
#include <boost/asio/ssl/context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <boost/asio/use_awaitable.hpp>

#include <algorithm>
#include <latch>
#include <stdexcept>
#include <thread>
#include <tuple>
#include <utility>
#include <vector>

#include <pthread.h>
#include <sys/resource.h>
#include <sys/stat.h>

namespace sluice::gate {

namespace {

constexpr std::size_t spare_max = 200;

/// Each client may need a connection to the site and one to a node.
std::size_t most_connections(std::size_t wished) {
  rlimit files{};
  getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  setrlimit(RLIMIT_NOFILE, &files);
  auto possible = std::max<std::size_t>((files.rlim_cur - std::min<rlim_t>(files.rlim_cur, 2 * spare_max)) / 3, 10);
  if (wished > possible)
    logging::warn("gate.few-descriptors connections={}: raise the file descriptor limit to allow more", possible);
  return std::min(wished, possible);
}

std::shared_ptr<asio::ssl::context> load_certificate(const settings& s) {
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

/// Inode, size and the time of the last change; zeros if the file is missing.
using file_stamp = std::tuple<std::uint64_t, std::int64_t, std::int64_t, std::int64_t>;

file_stamp stamp_of(const std::string& path) {
  struct stat s {};

  return ::stat(path.c_str(), &s) == 0 ? file_stamp{s.st_ino, s.st_size, s.st_ctim.tv_sec, s.st_ctim.tv_nsec}
                                       : file_stamp{};
}

struct gate_worker {
  explicit gate_worker(shared_gate& shared) : state{context, shared} {}

  asio::io_context context{1};
  gate_thread state;
  std::thread thread;
};

} // namespace

struct gate::machinery {
  explicit machinery(settings s) : shared{std::move(s)} {
    for (unsigned i = 0; i < shared.how.threads; ++i)
      workers.push_back(std::make_unique<gate_worker>(shared));
  }

  /// One socket serves all threads. With one each (SO_REUSEPORT), a second gate could take over half of the visitors.
  void listen() {
    auto at = host_port_from(shared.how.listen).value();
    asio::ip::tcp::endpoint where{asio::ip::make_address(at.host), at.port};
    listener = std::make_unique<asio::ip::tcp::acceptor>(workers.front()->context);
    try {
      listener->open(where.protocol());
      listener->set_option(asio::ip::tcp::acceptor::reuse_address{true});
      listener->bind(where);
      listener->listen();
      listener->non_blocking(true);
      listener->set_option(asio::socket_base::enable_connection_aborted{true}); // or Asio would wait for the next one
    } catch (const boost::system::system_error& e) {
      throw std::runtime_error{"cannot listen at " + shared.how.listen + ": " + e.code().message()};
    }
  }

  /// Hands the connections to the threads in turn.
  asio::awaitable<void> accept() {
    // A busy event loop's turn takes milliseconds, so several connections are taken in each; fewer if they need handshakes.
    const std::size_t at_once = workers.size() * (shared.how.certificate.empty() ? 16 : 1);
    error_code failed;
    for (std::size_t turn = 0; !shared.is_draining; ++turn) {
      auto& worker = *workers[turn % workers.size()];
      asio::ip::tcp::socket socket{worker.context};
      if (turn % at_once != 0)
        listener->accept(socket, failed);
      if (!socket.is_open())
        co_await listener->async_accept(socket, asio::redirect_error(asio::use_awaitable, failed));
      if (!failed) {
        start_session(worker, std::move(socket));
      } else if (!shared.is_draining) { // out of descriptors: the open connections go first
        asio::steady_timer pause{listener->get_executor(), std::chrono::milliseconds{100}};
        co_await pause.async_wait(asio::use_awaitable);
      }
    }
    // Closing the listener would reset the connections in its backlog.
    failed.clear();
    for (int left = asio::socket_base::max_listen_connections; left > 0 && !failed; --left) {
      asio::ip::tcp::socket socket{workers.front()->context};
      listener->accept(socket, failed);
      if (!failed)
        start_session(*workers.front(), std::move(socket));
    }
    listener->close(failed);
    port_freed.count_down();
  }

  void start_session(gate_worker& worker, asio::ip::tcp::socket socket) {
    bool is_spare = shared.connections >= shared.how.connections_max;
    if (is_spare && shared.spare >= spare_max)
      return; // the socket closes
    auto client = std::make_unique<stream>(std::move(socket), certificate.load());
    asio::co_spawn(worker.context, serve(worker.state, std::move(client), is_spare), asio::detached);
  }

  void check_events() {
    for (auto& worker : workers)
      asio::post(worker->context, [&state = worker->state] { state.check_events(); });
  }

  shared_gate shared;
  std::atomic<std::shared_ptr<asio::ssl::context>> certificate;
  std::vector<std::unique_ptr<gate_worker>> workers;
  std::unique_ptr<asio::ip::tcp::acceptor> listener; // on the first thread
  std::latch port_freed{1};
  file_stamp rules_seen;  // at the last look
  file_stamp rules_tried; // and at the last attempt to load it
};

gate::gate(settings s) {
  s.connections_max = most_connections(s.connections_max);
  machinery_ = std::make_unique<machinery>(std::move(s));
  auto& m = *machinery_;
  const auto& how = m.shared.how;
  if (!how.certificate.empty())
    m.certificate = load_certificate(how);
  m.rules_tried = m.rules_seen = stamp_of(how.rules_file);
  m.listen();
  auto where = m.listener->local_endpoint();
  m.check_events();
  asio::co_spawn(m.workers.front()->context, m.accept(), asio::detached);
  for (std::size_t i = 0; i < m.workers.size(); ++i)
    m.workers[i]->thread = std::thread{[&context = m.workers[i]->context, i] {
      pthread_setname_np(pthread_self(), ("gate-" + std::to_string(i)).c_str());
      auto keep_running = asio::make_work_guard(context);
      context.run();
    }};
  logging::info("gate.ready listen={}:{} site={} lines={} nodes={}", where.address().to_string(), where.port(),
                how.site.text(), how.rules.rules.size(), how.nodes.size());
}

gate::~gate() {
  auto& m = *machinery_;
  for (auto& worker : m.workers)
    worker->context.stop();
  for (auto& worker : m.workers)
    worker->thread.join();
  m.listener.reset();
  for (auto& worker : m.workers)
    worker.reset(); // in this order: the first thread's `accept` may hold a socket of another
}

std::string gate::reload_certificate() {
  try {
    machinery_->certificate.store(load_certificate(machinery_->shared.how));
    return {};
  } catch (const std::runtime_error& e) {
    return e.what();
  }
}

std::string gate::reload_site_ca() {
  try {
    machinery_->shared.trust.reload();
    return {};
  } catch (const std::runtime_error& e) {
    return e.what();
  }
}

void gate::look_at_rules(bool is_requested) {
  auto& m = *machinery_;
  const auto& file = m.shared.how.rules_file;
  if (file.empty())
    return;
  auto stamp = stamp_of(file);
  bool is_settled = stamp == std::exchange(m.rules_seen, stamp);
  if (!is_requested && (!is_settled || stamp == m.rules_tried))
    return;
  m.rules_tried = stamp;
  std::string why;
  auto loaded = load_rules(m.shared.how, why);
  if (!loaded) {
    logging::error("gate.rules-kept file={} why=\"{}\": the previous rules stay in force", file, why);
    return;
  }
  m.shared.replace_rules(std::move(*loaded));
  m.check_events();
  logging::info("gate.rules-read file={} lines={}", file, m.shared.rules()->rules.size());
}

void gate::begin_drain() {
  auto& m = *machinery_;
  m.shared.is_draining = true;
  asio::post(m.workers.front()->context, [&m] {
    error_code ignored;
    m.listener->cancel(ignored);
  });
  m.port_freed.wait();
  // Each thread starts the sessions that it was handed before it gets here, so `open_connections` counts them.
  auto notified = std::make_shared<std::latch>(static_cast<std::ptrdiff_t>(m.workers.size()));
  for (auto& worker : m.workers)
    asio::post(worker->context, [&state = worker->state, notified] {
      state.drain.fire();
      notified->count_down();
    });
  notified->wait();
}

std::size_t gate::open_connections() const {
  return machinery_->shared.connections;
}

} // namespace sluice::gate
