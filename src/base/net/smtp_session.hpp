// Sends mail on a curl_loop. Include it from source files only.
//
// libcurl connects, negotiates TLS and logs in; smtp_transaction does the rest. libcurl's own transfer blocks the whole
// multi handle while it waits for the reply to a mail's text or to QUIT (curl issues 8555 and 4015).
#pragma once

#include "base/net/curl_loop.hpp"
#include "base/net/mail.hpp"

#include <functional>

namespace sluice::net {

/// Uses an idle connection of the request's group, or opens one. Calls `done` once, unless the loop drops its tasks.
void start_mail(curl_loop& loop, mail_request request, std::function<void(mail_response)> done);

} // namespace sluice::net
