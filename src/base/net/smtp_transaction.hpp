// The client's side of one SMTP mail transaction (RFC 5321), from MAIL FROM to the reply that follows the text.
#pragma once

#include "base/net/mail.hpp"

#include <chrono>
#include <optional>
#include <string_view>

namespace sluice::net {

/// RFC 5321, 4.5.3.2. A shorter wait for the last reply would cause duplicates: the server may have queued the mail.
std::chrono::minutes smtp_timeout(smtp_stage stage);

/// Collects a server's replies, which may have several lines and arrive in any pieces.
class smtp_reply_reader {
public:
  struct reply {
    unsigned code = 0; // 0: this is not SMTP
    std::string text;  // the code, then each line's text
  };

  /// Consumes `bytes` up to the end of the next reply, if they complete one.
  std::optional<reply> read(std::string_view& bytes);

private:
  std::string line_;
  std::string text_;
};

/// Pure: the caller moves the bytes and measures the time.
class smtp_transaction {
public:
  explicit smtp_transaction(const mail_request& mail);

  smtp_stage stage() const { return stage_; }

  std::string_view output() const { return output_; }

  /// The first `size` bytes of `output` were sent.
  void sent(std::size_t size);
  void received(std::string_view bytes);

  /// Set once the server has accepted or refused the mail.
  const std::optional<mail_response>& response() const { return response_; }

private:
  void on_reply(smtp_reply_reader::reply reply);

  std::string to_;
  std::string body_;
  smtp_stage stage_ = smtp_stage::sender;
  std::string output_;
  smtp_reply_reader reader_;
  std::optional<mail_response> response_;
};

} // namespace sluice::net
