#include "sandbox-provider/dialect_service.hpp"

#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"

#include <boost/asio/post.hpp>

namespace sluice::sandbox {

dialect_service::dialect_service(net::io_thread& thread, const std::filesystem::path& folder, std::string public_url)
    : thread_{thread}, provider_{std::move(public_url), hex(crypto::random_bytes<16>())}, journal_{folder,
                                                                                                   "dialects.ndjson"} {
  journal_.replay_lines([this](std::string_view line) { return provider_.state().replay(line); });
  journal_.start([this](std::uint64_t sequence) {
    boost::asio::post(thread_.context(), [this, sequence] { durable_.advance(sequence); });
  });
}

void dialect_service::handle(const net::request& r, std::function<void(const outcome&)> done) {
  auto now = wall_now();
  provider_.advance(now);
  write_journal(); // so that an expiry does not count as this request's change
  auto reply = provider_.handle(
      {net::name_of(r.method), r.path, r.query, r.body, r.authorization, r.idempotency_key, r.content_type}, now);
  outcome result{{}, reply.travels, provider_.state().has_changed_checkouts()};
  result.response.status = reply.status;
  result.response.body = std::move(reply.body);
  if (reply.is_html)
    result.response.content_type = "text/html; charset=utf-8";
  for (const auto& [name, value] : reply.headers)
    result.response.field(name, value);
  write_journal();
  durable_.after(sequence_, [done = std::move(done), result = std::move(result)] { done(result); });
}

void dialect_service::tick() {
  auto now = wall_now();
  provider_.advance(now);
  write_journal();
  for (auto& due : webhooks_.take_due(provider_.state(), now))
    durable_.after(sequence_, [this, webhook = std::move(due)] { send_webhook(webhook); });
}

void dialect_service::write_journal() {
  if (auto line = provider_.state().take_changes(); !line.empty())
    journal_.append(line, ++sequence_);
}

void dialect_service::send_webhook(const dialects::webhook_call& webhook) {
  if (!client_)
    client_.emplace(2 * dialects::webhook_queue::in_flight_max);
  net::http_request request{"POST", webhook.url, webhook.headers, webhook.body, std::chrono::seconds{10}};
  auto number = webhook.delivery_number;
  bool is_sent = client_->send(std::move(request), [this, number](const net::http_response& response) {
    boost::asio::post(thread_.context(),
                      [this, number, status = response.status] { on_webhook_result(number, status); });
  });
  if (!is_sent)
    on_webhook_result(number, 0);
}

void dialect_service::on_webhook_result(std::uint64_t delivery_number, unsigned status) {
  webhooks_.finished(provider_.state(), delivery_number, status, wall_now());
  write_journal();
}

} // namespace sluice::sandbox
