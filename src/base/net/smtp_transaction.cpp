#include "base/net/smtp_transaction.hpp"

#include "base/core/text/letters.hpp"

#include <algorithm>
#include <charconv>
#include <utility>

namespace sluice::net {

namespace {

constexpr std::size_t smtp_line_max = 512; // RFC 5321, 4.5.3.1.5; the rest of a line is dropped
constexpr std::size_t smtp_reply_max = 300;

/// Doubles the dot at the start of a line, and adds the line that ends the text.
std::string dot_stuffed(std::string_view text) {
  std::string out;
  for (char c : text) {
    if (c == '.' && (out.empty() || out.back() == '\n'))
      out += '.';
    out += c;
  }
  return out.append(out.ends_with("\r\n") ? ".\r\n" : "\r\n.\r\n");
}

} // namespace

std::chrono::minutes smtp_timeout(smtp_stage stage) {
  switch (stage) {
  case smtp_stage::data:
    return std::chrono::minutes{2};
  case smtp_stage::body:
    return std::chrono::minutes{3};
  case smtp_stage::acceptance:
    return std::chrono::minutes{10};
  default:
    return std::chrono::minutes{5};
  }
}

std::optional<smtp_reply_reader::reply> smtp_reply_reader::read(std::string_view& bytes) {
  constexpr std::size_t code_size = 3;
  while (!bytes.empty()) {
    char c = bytes.front();
    bytes.remove_prefix(1);
    if (c != '\n') {
      if (c != '\r' && line_.size() < smtp_line_max)
        line_ += c;
      continue;
    }
    auto line = std::exchange(line_, {});
    unsigned code = 0;
    std::from_chars(line.data(), line.data() + std::min(line.size(), code_size), code);
    if (code < 200 || code > 599)
      return reply{0, on_one_line(line.substr(0, smtp_reply_max))};
    if (text_.empty())
      text_ = line.substr(0, code_size);
    if (line.size() > code_size + 1)
      text_.append(" ").append(line, code_size + 1).resize(std::min(text_.size(), smtp_reply_max));
    if (line.size() == code_size || line[code_size] != '-')
      return reply{code, on_one_line(std::exchange(text_, {}))};
  }
  return std::nullopt;
}

smtp_transaction::smtp_transaction(const mail_request& mail)
    : to_{mail.to}, body_{dot_stuffed(mail.text)}, output_{"MAIL FROM:<" + mail.from + ">\r\n"} {}

void smtp_transaction::sent(std::size_t size) {
  output_.erase(0, size);
  if (output_.empty() && stage_ == smtp_stage::body)
    stage_ = smtp_stage::acceptance;
}

void smtp_transaction::received(std::string_view bytes) {
  while (!response_ && !bytes.empty())
    if (auto reply = reader_.read(bytes))
      on_reply(std::move(*reply));
}

void smtp_transaction::on_reply(smtp_reply_reader::reply reply) {
  bool goes_on = output_.empty() && reply.code / 100 == (stage_ == smtp_stage::data ? 3 : 2);
  if (goes_on && stage_ == smtp_stage::sender) {
    stage_ = smtp_stage::recipient;
    output_ = "RCPT TO:<" + to_ + ">\r\n";
  } else if (goes_on && stage_ == smtp_stage::recipient) {
    stage_ = smtp_stage::data;
    output_ = "DATA\r\n";
  } else if (goes_on && stage_ == smtp_stage::data) {
    stage_ = smtp_stage::body;
    output_ = std::move(body_);
  } else {
    response_ = mail_response{stage_, reply.code, std::move(reply.text)};
    output_.clear();
  }
}

} // namespace sluice::net
