#include "node/services/http_server.hpp"

#include "actors/cluster_router.hpp"
#include "api/http/push/push_hub.hpp"
#include "base/logging/logging.hpp"
#include "base/net/descriptor_limit.hpp"
#include "node/services/payment_service.hpp"
#include "services/control/folder_lock.hpp"

#include <boost/asio/post.hpp>

#include <algorithm>
#include <thread>

namespace sluice::node {

namespace {

/// The limit on client connections that the limit on open files allows.
std::size_t default_connections_max(std::size_t files) {
  constexpr std::size_t reserve = 512 + provider_connections_max; // for the store, the log and the provider
  return files > 2 * reserve ? files - reserve : files / 2;
}

void write_abuse_metrics(metrics::scrape& out, const http::bridge_services& services) {
  for (std::size_t why = 0; why < abuse::key_refusal_words.size(); ++why)
    out.counter("sluice_keys_refused_total", "requests whose API key was refused",
                services.abuse.refused_keys.total(static_cast<abuse::key_refusal>(why)),
                {{"reason", std::string{abuse::key_refusal_words[why]}}});
  for (const auto& t : services.abuse.book.totals()) {
    auto event = services.models.find(t.event);
    auto plan = event ? event->summary() : nullptr;
    if (plan && out.events().includes(plan->definition().id, event->is_idle()))
      out.counter("sluice_edge_calls_total", "calls beyond a limit, challenged or blocked", t.calls,
                  {{"event", plan->definition().id},
                   {"deed", std::string{abuse::edge_deed_words[static_cast<std::size_t>(t.deed)]}},
                   {"why", t.why}});
  }
}

} // namespace

http_server::http_server(const config& settings, metrics::registry& metrics) : settings_{settings} {
  auto at = link::endpoint_from(settings.listen);
  if (!settings.tls_certificate.empty()) {
    try {
      edge_.use_tls(std::make_shared<net::edge_tls>(settings.tls_certificate, settings.tls_key));
    } catch (const std::runtime_error& e) {
      throw control::start_failure{e.what()};
    }
  } else if (!at.address().is_loopback()) {
    logging::warn(
        "node.exposed listen={} tls=off: clients connect unencrypted; give --tls-cert and --tls-key, or put a "
        "TLS proxy in front",
        settings.listen);
  }
  edge_.insecure_admin = settings.insecure_admin;
  edge_.limits = settings.limits;
  auto files = net::raise_descriptor_limit();
  if (edge_.limits.connections_max == 0)
    edge_.limits.connections_max = default_connections_max(files);
  constexpr unsigned threads_max = 48; // each takes one of the router's 64 ports
  auto threads =
      std::clamp(settings.io_threads ? settings.io_threads : std::thread::hardware_concurrency() / 2, 1U, threads_max);
  try {
    net::require_free(at);
    for (unsigned i = 0; i < threads; ++i) {
      threads_.push_back(std::make_unique<net::io_thread>(edge_, at));
      at = threads_.front()->endpoint();
    }
  } catch (const boost::system::system_error& e) {
    throw control::start_failure{"cannot listen on " + settings.listen + ": " + e.code().message() +
                                 "; free the address, or give another --listen"};
  }
  metrics.add([this](metrics::scrape& out) { write_metrics(out); });
}

std::string http_server::advertised_address() const {
  if (!settings_.http_address.empty())
    return settings_.http_address;
  return settings_.listen.substr(0, settings_.listen.rfind(':') + 1) + std::to_string(endpoint().port());
}

diagnosis::connection_observation http_server::observe_connections() const {
  auto since = std::chrono::steady_clock::now() - std::chrono::seconds{30};
  return {.limit = edge_.limits.connections_max,
          .is_limit_configured = settings_.limits.connections_max != 0,
          .reached_limit = edge_.figures.limit_reached.is_after(since),
          .lacked_descriptors = edge_.figures.out_of_descriptors.is_after(since),
          .dropped_handshakes = edge_.figures.handshake_dropped.is_after(since)};
}

void http_server::attach(actors::router& routes, views::read_models& models, http::node_services services) {
  edge_.crowded_partitions = std::vector<std::atomic<bool>>(routes.assigned().partitions());
  services_ = std::make_unique<http::bridge_services>(edge_, routes, models, std::move(services));
  key_sets_ = std::make_unique<key_set_client>(outbound_of(settings_), services_->user_keys);
  if (auto challenges = settings_.challenges; !challenges.name.empty()) {
    challenges.warn = [](const std::string& what) { logging::warn("{}", what); };
    services_->abuse.provider = std::make_shared<abuse::challenge_provider>(std::move(challenges));
  }
  for (auto& thread : threads_) {
    bridges_.push_back(
        std::make_unique<http::bridge>(thread->context(), *services_, [&io = *thread] { io.start_ticks(); }));
    thread->set_handler(*bridges_.back());
  }
  staff_ = std::make_unique<staff_thread>(*services_);
  staff_files_ = std::make_unique<staff_thread>(*services_);
  services_->staff = &staff_->bridge();
  services_->staff_files = &staff_files_->bridge();
}

void http_server::start() {
  staff_->start("staff");
  staff_files_->start("staff-files");
  for (std::size_t i = 0; i < threads_.size(); ++i)
    threads_[i]->start("http-" + std::to_string(i));
}

void http_server::stop() {
  drain();
  for (auto& bridge : bridges_)
    boost::asio::post(bridge->context(), [&pushes = bridge->pushes()] { pushes.stop(); });
  for (auto& thread : threads_)
    thread->stop();
  for (auto& thread : threads_)
    thread->join();
  for (auto* thread : {staff_.get(), staff_files_.get()})
    if (thread != nullptr)
      thread->stop();
}

/// A connection is closed after its response, an idle one after 250 ms.
void http_server::drain() {
  for (auto& thread : threads_)
    thread->drain();
  auto began = std::chrono::steady_clock::now();
  while (edge_.figures.connections > 0 && std::chrono::steady_clock::now() - began < std::chrono::seconds{2}) {
    std::this_thread::sleep_for(milliseconds{20});
    if (std::chrono::steady_clock::now() - began > milliseconds{250})
      for (auto& thread : threads_)
        thread->close_idle();
  }
}

void http_server::write_metrics(metrics::scrape& out) const {
  for (std::size_t i = 1; i < edge_.figures.answers.size(); ++i)
    out.counter("sluice_http_answers_total", "answers by class of status", edge_.figures.answers[i],
                {{"status", std::to_string(i) + "xx"}});
  out.gauge("sluice_http_connections", "open connections", edge_.figures.connections);
  out.gauge("sluice_http_streams", "open event streams", edge_.figures.streams);
  milliseconds position_interval{};
  for (const auto& bridge : bridges_)
    position_interval = std::max(position_interval, bridge->pushes().position_interval());
  out.gauge("sluice_http_position_interval_seconds", "time between two positions on a stream far from the front",
            std::chrono::duration<double>{position_interval}.count());
  out.counter("sluice_http_connections_total", "connections accepted", edge_.figures.connections_total);
  out.counter("sluice_http_connections_refused_total", "connections refused", edge_.figures.connections_refused);
  out.gauge("sluice_http_buffered_bytes", "unsent responses and unfinished requests", edge_.buffers.used());
  out.counter("sluice_http_slow_clients_closed_total", "connections closed to keep those within their budget",
              edge_.buffers.evictions());
  out.counter("sluice_http_accept_errors_total", "failed accepts, most likely for lack of file descriptors",
              edge_.figures.accept_errors);
  out.gauge("sluice_http_requests_in_flight", "requests waiting for a partition", services_->in_flight);
  write_abuse_metrics(out, *services_);
  std::vector<const http::request_recorder*> recorders;
  recorders.reserve(bridges_.size());
  for (const auto& bridge : bridges_)
    recorders.push_back(&bridge->recorder());
  http::request_recorder::write_metrics(recorders, out);
}

} // namespace sluice::node
