// "http://shop.example:8080/healthz", as in options.
#pragma once

#include "base/core/text/host_port.hpp"

#include <optional>
#include <string>
#include <string_view>

namespace sluice {

struct web_address {
  bool is_secure = false;
  host_port at;     // port 80 or 443 unless it is written
  std::string path; // "/" at least

  static std::optional<web_address> from(std::string_view url);
  std::string text() const;
};

} // namespace sluice
