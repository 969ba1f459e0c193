// Sends one record to a webhook's receiver, as a signed request or as mail, and interprets the answer.
#pragma once

#include "base/net/http_client.hpp"
#include "domain/model/catalogue/consumers_messages.hpp"
#include "services/delivery/attempt.hpp"
#include "services/delivery/feed_port.hpp"
#include "services/delivery/mail_message.hpp"
#include "services/delivery/receiver_address.hpp"

namespace sluice::delivery {

/// A webhook's secrets, decrypted.
struct receiver_secrets {
  std::string current;
  std::string previous; // empty: none
};

attempt attempt_of(const net::http_response& response, const std::string& host);
attempt attempt_of(const net::mail_response& response, const std::string& host);

/// All webhooks of a node share it, and its one thread. Thread-safe.
class receiver_client {
public:
  using callback = std::function<void(attempt)>;

  /// What the senders of a node may have in progress together.
  static constexpr std::size_t requests_max = 2'048;

  explicit receiver_client(outbound_settings settings);

  /// Never blocks. Calls `done` once, on any thread, unless the client stops. `mail`: what a mail server gets for the line;
  /// null: its notice without enclosures.
  void send(const domain::consumer_terms& terms, const receiver_secrets& secrets, const feed_line& line,
            std::uint64_t group, const callback& done, const mail_message* mail = nullptr);

  /// The same for any mail. `id` makes its Message-ID. Without a recipient, it only connects and logs in.
  void send_mail(const domain::consumer_terms& terms, const std::string& login, const mail_message& mail,
                 const std::string& id, std::uint64_t group, const callback& done);

  void cancel(std::uint64_t group) { client_.cancel(group); }

  void stop() { client_.stop(); }

private:
  outbound_settings settings_;
  net::async_http_client client_;
};

} // namespace sluice::delivery
