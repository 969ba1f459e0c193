#include "api/http/unattended.hpp"

#include "base/core/text/ascii.hpp"

#include <algorithm>

namespace sluice::http {

bool is_background(const net::request& check) {
  // An image or script in another site's page: whoever sees it is not visiting this site.
  bool is_hot_link = check.fetch_site == "cross-site" && check.fetch_mode == "no-cors";
  const auto& dest = check.fetch_dest;
  return is_hot_link || check.purpose.find("prefetch") != std::string::npos || dest == "manifest" ||
         dest == "serviceworker" || dest == "report" || check.parameter("background") == "1";
}

bool is_robot(std::string_view user_agent) {
  // Not "bot" or "spider" alone, which are also in the names of phones.
  constexpr std::string_view marks[] = {"bot/",
                                        "crawl",
                                        "spider/",
                                        "bytespider",
                                        "uripreview",
                                        "slackbot",
                                        "telegrambot",
                                        "whatsapp/2",
                                        "kakaotalk-scrap",
                                        "facebookexternalhit",
                                        "uptime",
                                        "healthcheck",
                                        "pingdom",
                                        "statuscake",
                                        "kube-probe",
                                        "googlehc",
                                        "google-inspection",
                                        "blackbox",
                                        "check_http",
                                        "zabbix"};
  auto name = ascii_lower_case(user_agent);
  auto has = [&name](std::string_view mark) { return name.find(mark) != std::string::npos; };
  return std::ranges::any_of(marks, has) ||
         (name.starts_with("mozilla/") && has("+http")); // no browser names a web page
}

bool is_unattended(const net::request& check) {
  return is_background(check) ||
         (check.queue_token.empty() && check.authorization.empty() && is_robot(check.user_agent));
}

} // namespace sluice::http
