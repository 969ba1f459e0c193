// An HTTP response, its serialisation, and the mapping from error codes to responses.
#pragma once

#include "base/core/errc.hpp"
#include "base/net/shared_bytes.hpp"

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::net {

struct response {
  unsigned status = 200;
  std::string_view content_type = "application/json"; // must outlive the response: use a literal
  std::string body;
  std::string fields;       // more header lines, each ending in \r\n
  bool close = false;       // close the connection after it
  bool cacheable = false;   // false adds Cache-Control: no-store
  shared_bytes shared = {}; // the start of the content; `body` follows it

  bool has_content() const { return status != 204 && status != 304; }

  response& field(std::string_view name, std::string_view value) {
    if (fields.empty())
      fields.reserve(160); // most responses have a few
    fields += name;
    fields += ": ";
    fields += value;
    fields += "\r\n";
    return *this;
  }
};

/// Appends the status line and the header. `date` is the value of the Date field.
void append_head(std::string& out, const response& r, std::string_view date, bool keep_alive, bool http11);

/// The current time as a Date value. The text is valid until the thread's next call.
std::string_view http_date();

// ---- errors ----------------------------------------------------------------------------------------------------------

/// The HTTP status of an error code. This is the only such table.
unsigned status_of(errc e);

/// An error as problem+json (RFC 9457). `extra` holds more JSON members, each starting with a comma, or is empty.
/// `retry`: when to come back, where the code alone does not say it.
/// `is_final`: the refusal is final even if others with this code are not.
response problem(errc why, std::string_view detail, std::string_view request_id, std::string_view instance,
                 std::string_view extra = {}, std::optional<std::chrono::milliseconds> retry = {},
                 bool is_final = false);

} // namespace sluice::net
