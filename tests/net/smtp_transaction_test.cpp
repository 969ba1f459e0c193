#include "base/net/smtp_transaction.hpp"

#include <catch2/catch.hpp>

namespace smtp_transaction_test {

using namespace sluice::net;
using namespace std::chrono_literals;

namespace {

smtp_transaction new_transaction() {
  mail_request mail;
  mail.from = "a@shop.example";
  mail.to = "ann@shop.example";
  mail.text = ".first\r\n.\r\nlast\r\n";
  return smtp_transaction{mail};
}

/// Sends all output, and returns it. Then receives the reply byte by byte.
std::string converse(smtp_transaction& t, std::string_view reply) {
  std::string said{t.output()};
  t.sent(said.size());
  for (char c : reply)
    t.received({&c, 1});
  return said;
}

} // namespace

TEST_CASE("smtp_transaction: sends a mail, with the timeouts of RFC 5321", "[net][smtp]") {
  auto t = new_transaction();
  CHECK(smtp_timeout(t.stage()) == 5min);
  CHECK(converse(t, "250-one\r\n250 two\r\n") == "MAIL FROM:<a@shop.example>\r\n");
  CHECK(smtp_timeout(t.stage()) == 5min);
  CHECK(converse(t, "251\r\n") == "RCPT TO:<ann@shop.example>\r\n");
  CHECK(smtp_timeout(t.stage()) == 2min);
  CHECK(converse(t, "354 go on\r\n") == "DATA\r\n");
  CHECK(smtp_timeout(t.stage()) == 3min);
  CHECK(converse(t, "") == "..first\r\n..\r\nlast\r\n.\r\n");
  CHECK(smtp_timeout(t.stage()) == 10min);
  CHECK_FALSE(t.response());
  t.received("250 queued\r\n");
  CHECK(t.response().value().is_accepted());
}

TEST_CASE("smtp_transaction: keeps every line of a refusal, within a limit", "[net][smtp]") {
  auto t = new_transaction();
  converse(t, "250 ok\r\n");
  converse(t, "550-5.1.1 no such\r\n550 5.1.1 user\x1b" + std::string(2'000, 'x') + "\r\n");
  const auto& response = t.response().value();
  CHECK(response.stage == smtp_stage::recipient);
  CHECK(response.reply.starts_with("550 5.1.1 no such 5.1.1 user\\u001b"));
  CHECK(response.reply.size() < 400);
}

TEST_CASE("smtp_transaction: a reply out of turn is no acceptance", "[net][smtp]") {
  auto t = new_transaction();
  converse(t, GENERATE("250 a\r\n250 b\r\n250 c\r\n250 d\r\n", "HTTP/1.1 200 OK\r\n"));
  CHECK_FALSE(t.response().value().is_accepted());
}

} // namespace smtp_transaction_test
