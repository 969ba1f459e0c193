#include "api/gate/proxy/head_rules.hpp"

#include "api/gate/access/request_path.hpp"
#include "base/core/text/ascii.hpp"
#include "base/crypto/crypto.hpp"

#include <algorithm>
#include <charconv>
#include <vector>

namespace sluice::gate {

namespace {

/// Leaves the field as it is if no cookie's name matches, and removes it if all do.
void drop_cookies(web::fields& h, bool (*is_dropped)(std::string_view name)) {
  auto all = joined(h, "Cookie", "; ");
  std::string kept;
  bool has_dropped = false;
  for (std::string_view rest = all; !rest.empty();) {
    auto cookie = rest.substr(0, rest.find(';'));
    rest.remove_prefix(std::min(cookie.size() + 1, rest.size()));
    auto start = std::min(cookie.find_first_not_of(' '), cookie.size());
    if (is_dropped(cookie.substr(start, cookie.find('=') - start)))
      has_dropped = true;
    else if (kept.empty())
      kept = cookie.substr(start);
    else
      (kept += ';') += cookie;
  }
  if (!has_dropped)
    return;
  h.erase(web::field::cookie);
  if (!kept.empty())
    h.set(web::field::cookie, kept);
}

} // namespace

std::string text_of(beast::string_view v) {
  return {v.data(), v.size()};
}

std::string joined(const web::fields& h, beast::string_view name, std::string_view between) {
  std::string all;
  auto lines = h.equal_range(name);
  for (auto line = lines.first; line != lines.second; ++line)
    (all += all.empty() ? "" : between) += text_of(line->value());
  return all;
}

bool is_end_clear(const web::fields& h) {
  auto lines = h.count(web::field::transfer_encoding);
  return lines == 0 || (lines == 1 && beast::iequals(h[web::field::transfer_encoding], "chunked") &&
                        h.count(web::field::content_length) == 0);
}

bool to_origin_form(head& h) {
  auto target = parse_target(text_of(h.target()));
  if (!target || (target->origin_form == "*" && h.method() != web::verb::options))
    return false;
  if (!target->authority.empty()) {
    h.set(web::field::host, target->authority);
    h.target(target->origin_form);
  }
  return true;
}

void drop_hop_fields(web::fields& h) {
  std::vector<std::string> named{"Keep-Alive", "Proxy-Connection", "TE", "Trailer", "Upgrade"};
  auto connection = joined(h, "Connection");
  for (const auto& token : web::token_list{connection})
    named.push_back(text_of(token));
  for (const auto& name : named)
    if (!beast::iequals(name, "Transfer-Encoding") && !beast::iequals(name, "Content-Length"))
      h.erase(name);
  h.erase(web::field::connection);
}

void keep_inside(web::fields& answer, const web_address& site) {
  auto to = web_address::from(text_of(answer[web::field::location]));
  auto is_near = [](std::string_view host) { return host == "localhost" || host == "127.0.0.1" || host == "::1"; };
  bool is_same = to && to->is_secure == site.is_secure && to->at.port == site.at.port &&
                 (to->at.host == site.at.host || (is_near(to->at.host) && is_near(site.at.host)));
  if (!is_same)
    return;
  bool reads_as_host = to->path.starts_with("//") || to->path.starts_with("/\\");
  answer.set(web::field::location, reads_as_host ? "/." + to->path : to->path);
}

void set_connection(web::fields& response, const head& request, bool keep_alive) {
  if (!keep_alive)
    response.set(web::field::connection, "close");
  else if (request.version() < 11)
    response.set(web::field::connection, "keep-alive");
}

std::string forwarded_upgrade(const web::fields& h) {
  auto offered = joined(h, "Upgrade");
  auto lower = ascii_lower_case(offered);
  for (std::string_view carrier : {"h2", "http/", "tls/"})
    if (lower.find(carrier) != std::string::npos)
      return {};
  return offered;
}

void drop_site_credentials(web::fields& h) {
  drop_cookies(h, [](std::string_view name) { return name.find("sluice") == std::string_view::npos; });
  if (!beast::iequals(h[web::field::authorization].substr(0, 7), "Bearer "))
    h.erase(web::field::authorization);
}

void drop_sluice_cookies(web::fields& h) {
  drop_cookies(h, [](std::string_view name) { return name.starts_with("__Host-sluice"); });
}

bool is_safe(web::verb method) {
  return method == web::verb::get || method == web::verb::head || method == web::verb::options;
}

bool is_browser(const head& h) {
  return h[web::field::accept].find("text/html") != beast::string_view::npos;
}

std::optional<std::chrono::seconds> wished_wait(const web::fields& h) {
  using std::chrono::seconds;
  constexpr seconds usual{60};
  constexpr seconds longest{600};
  auto text = ascii_lower_case(joined(h, "Prefer"));
  auto at = text.find("wait");
  if (at == std::string::npos)
    return std::nullopt;
  unsigned wanted = 0;
  auto from = text.find_first_not_of(" =\"", at + 4);
  if (from == std::string::npos ||
      std::from_chars(text.data() + from, text.data() + text.size(), wanted).ec != std::errc{})
    return usual;
  return std::min(seconds{wanted}, longest);
}

shown_token token_in(const web::fields& h) {
  constexpr std::string_view scheme = "Bearer ";
  if (auto own = text_of(h["X-Queue-Token"]); !own.empty())
    return {std::move(own), true};
  auto text = text_of(h[web::field::authorization]);
  if (!beast::iequals(text.substr(0, scheme.size()), scheme))
    return {{}, false};
  text.erase(0, scheme.size());
  auto about = crypto::from_base64url(std::string_view{text}.substr(0, text.find('.')));
  return {std::move(text), about && about->find("queue+jwt") != std::string::npos};
}

} // namespace sluice::gate
