// One mail for an SMTP server, and the server's answer. async_http_client sends it.
#pragma once

#include "base/net/client_address.hpp"

#include <cstdint>
#include <string>

namespace sluice::net {

struct mail_request {
  std::string url = {};   // smtp:// or smtps://
  std::string login = {}; // "USER:PASSWORD"; empty: none
  bool needs_tls = true;
  std::string from = {}; // these two are plain addresses, without control characters
  std::string to = {};
  std::string text = {};  // RFC 5322, with CRLF at the end of each line
  std::string proxy = {}; // the rest as in http_request
  std::string proxy_login = {};
  address_filter may_connect = {};
  std::uint64_t group = 0;
};

/// The steps of sending a mail, in order.
enum class smtp_stage : std::uint8_t {
  connect, // with the greeting, STARTTLS and the login
  sender,
  recipient,
  data,
  body,
  acceptance,
};

struct mail_response {
  smtp_stage stage = smtp_stage::connect; // the last one reached
  unsigned code = 0;                      // of the server's last reply; 0: there was none
  std::string reply = {};                 // that reply with its code, shortened, on one line
  std::string cause = {};                 // of a failure other than a refusal, for people
  bool is_forbidden = false;              // by `may_connect`

  bool is_accepted() const { return stage == smtp_stage::acceptance && code / 100 == 2; }
};

} // namespace sluice::net
