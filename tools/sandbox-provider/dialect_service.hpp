// Hosts the Stripe and Toss Payments dialects: gives them requests and the time, writes their journal, and sends their
// webhooks. Runs on the service's I/O thread.
#pragma once

#include "base/net/http_client.hpp"
#include "base/net/io_thread.hpp"
#include "sandbox-provider/dialects/provider.hpp"
#include "sandbox-provider/dialects/webhooks.hpp"
#include "sandbox-provider/durable_queue.hpp"
#include "sandbox-provider/ledger_file.hpp"

#include <optional>

namespace sluice::sandbox {

class dialect_service {
public:
  struct outcome {
    net::response response;
    dialects::transport travels{};
    bool changed_payment = false;
  };

  /// Replays the journal in `folder`. Throws if it cannot be opened.
  dialect_service(net::io_thread& thread, const std::filesystem::path& folder, std::string public_url);

  /// Calls `done` when everything that the response shows is durable.
  void handle(const net::request& r, std::function<void(const outcome&)> done);
  void tick();

  bool refuses_refunds() { return provider_.state().behaviour().refunds == dialects::refund_habit::refuse; }

private:
  void write_journal();
  void send_webhook(const dialects::webhook_call& webhook);
  void on_webhook_result(std::uint64_t delivery_number, unsigned status);

  net::io_thread& thread_;
  dialects::provider provider_;
  dialects::webhook_queue webhooks_;
  durable_queue durable_;
  std::uint64_t sequence_ = 0; // of the journal's last line since the start
  // These two have threads that post to the members above, so they are destroyed first.
  ledger_file journal_;
  std::optional<net::async_http_client> client_; // from the first webhook on
};

} // namespace sluice::sandbox
