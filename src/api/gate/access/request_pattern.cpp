#include "api/gate/access/request_pattern.hpp"

#include "api/gate/access/request_path.hpp"
#include "api/gate/access/rule_path.hpp"
#include "base/core/gate_cookies.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/edited_text.hpp"
#include "base/crypto/crypto.hpp"
#include "base/net/request.hpp"

#include <algorithm>

namespace sluice::gate {

namespace {

bool is_word(std::string_view text) {
  return !text.empty() &&
         ascii_lower_case(text).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_") == std::string::npos;
}

// Each of these adds one condition, and returns what is wrong with it.

std::string add_path(request_pattern& e, std::string_view value) {
  std::string why;
  if (auto path = read_rule_path(value, why))
    e.paths.push_back(std::move(*path));
  return why;
}

std::string add_method(request_pattern& e, std::string_view value) {
  if (boost::beast::http::string_to_verb({value.data(), value.size()}) == net::method::unknown)
    return "'" + std::string{value} + "' is not an HTTP method; write one in capitals, such as method=POST";
  e.methods.emplace_back(value);
  return {};
}

std::string add_address(request_pattern& e, std::string_view value) {
  auto range = net::address_range::from(value);
  if (!range)
    return "'" + std::string{value} + "' is not an address or a network, such as address=192.0.2.0/24";
  if (range->written_bits() == 0)
    return "'" + std::string{value} + "' matches every client: name a smaller network, or remove the condition";
  e.addresses.push_back(*range);
  return {};
}

/// The value is a secret, and stays out of the messages.
std::string add_field(request_pattern& e, std::string_view value) {
  auto colon = std::min(value.find(':'), value.size());
  auto name = ascii_lower_case(value.substr(0, colon));
  auto wanted = net::percent_decoded(value.substr(std::min(colon + 1, value.size())));
  if (!is_word(name) || !wanted || wanted->empty())
    return "a header condition needs a name and a value, such as header=X-Staff:secret; write a space as %20 and % as %25";
  if (name == "x-forwarded-for" || name == "x-real-ip" || name == "forwarded")
    return "any client can send " + name + ": use address= with --trusted-proxy instead";
  e.fields.emplace_back(std::move(name), std::move(*wanted));
  return {};
}

std::string add_parameter(request_pattern& e, std::string_view value) {
  auto wanted = net::percent_decoded(value);
  if (!wanted || wanted->empty() || wanted->starts_with('=') || value.find_first_of("&?") != std::string_view::npos)
    return "a query condition names one parameter, such as query=do=logout or query=ajax";
  e.parameters.push_back(std::move(*wanted));
  return {};
}

/// Removes the text up to the next `separator` from `rest`, and returns it.
std::string_view next_part(std::string_view& rest, char separator) {
  auto part = rest.substr(0, rest.find(separator));
  rest.remove_prefix(std::min(part.size() + 1, rest.size()));
  return part;
}

std::string add_url(request_pattern& e, std::string_view value) {
  auto query = value;
  std::string why;
  std::string sample{next_part(query, '?')}; // of the paths that it matches
  for (auto at = sample.find("/*", 1); at != std::string::npos; at = sample.find("/*", at + 1))
    if (at + 2 == sample.size() || sample[at + 2] == '/')
      sample[at + 1] = 'x';
  if (sample.find('*') != std::string::npos)
    return "'" + std::string{value} +
           "' can have a * only as a whole segment after the first, such as url=/orders/*/paid";
  auto path = read_rule_path(sample, why);
  if (!path)
    return why;
  if (std::ranges::any_of(value, [](char c) { return static_cast<unsigned char>(c) > 0x7E; }))
    return "'" + std::string{value} + "' must be percent-encoded, as its sender writes it";
  bool is_specific = *path != "/" && *path != "/index.php";
  while (!query.empty()) {
    auto parameter = next_part(query, '&');
    is_specific = is_specific || !parameter.ends_with("=*");
    if (parameter.find_first_of(";#") != std::string_view::npos ||
        parameter.find('*') < parameter.size() - (parameter.ends_with("=*") ? 1 : 0))
      return "'" + std::string{parameter} + "' must be one parameter: NAME=VALUE, or NAME=* for any value";
  }
  if (!is_specific)
    return "'" + std::string{value} +
           "' matches the home page: give a parameter a value, such as url=/?callback=stripe";
  e.urls.emplace_back(value);
  return {};
}

/// The value is a secret, and stays out of the messages.
std::string add_pass(request_pattern& e, std::string_view value) {
  constexpr std::size_t shortest = 20;
  constexpr std::size_t longest = 200;
  if (value.size() < shortest || value.size() > longest || !is_word(value))
    return "a pass needs 20 to 200 random letters, digits, - or _; `openssl rand -hex 16` makes one";
  e.passes.emplace_back(value);
  return {};
}

std::string add_condition(request_pattern& e, std::string_view condition) {
  auto value = condition;
  auto kind = next_part(value, '=');
  if (kind == "path")
    return add_path(e, value);
  if (kind == "url")
    return add_url(e, value);
  if (kind == "pass")
    return add_pass(e, value);
  if (kind == "method")
    return add_method(e, value);
  if (kind == "address")
    return add_address(e, value);
  if (kind == "header")
    return add_field(e, value);
  if (kind == "query")
    return add_parameter(e, value);
  return "each condition must start with path=, url=, method=, address=, header=, pass= or query=";
}

bool has_parameter(std::string_view origin_form, const std::string& wanted) {
  auto query = origin_form;
  next_part(query, '?');
  while (!query.empty()) {
    auto given = net::percent_decoded(next_part(query, '&')).value_or("");
    if (given == wanted || (wanted.find('=') == std::string::npos && given.starts_with(wanted + '=')))
      return true;
  }
  return false;
}

/// Byte for byte and in order, since servers differ in how they read a repeated or escaped parameter.
bool is_url(std::string_view origin_form, std::string_view wanted) {
  auto path = next_part(origin_form, '?');
  auto wanted_path = next_part(wanted, '?');
  if (std::ranges::count(path, '/') != std::ranges::count(wanted_path, '/'))
    return false;
  while (!path.empty() || !wanted_path.empty())
    if (auto given = next_part(path, '/'), expected = next_part(wanted_path, '/');
        expected == "*" ? !is_word(given) : given != expected)
      return false;
  while (!origin_form.empty() || !wanted.empty()) {
    auto given = next_part(origin_form, '&');
    auto expected = next_part(wanted, '&');
    // Some servers split at ";", and stop at "#".
    bool is_one_value = given.size() >= expected.size() && given.find_first_of(";#") == std::string_view::npos;
    bool fits = expected.ends_with("=*") ? is_one_value && given.starts_with(expected.substr(0, expected.size() - 1))
                                         : given == expected;
    if (!fits)
      return false;
  }
  return true;
}

bool shows_pass(const request_pattern& e, std::string_view cookies) {
  while (!cookies.empty())
    if (auto cookie = trimmed_view(next_part(cookies, ';'), " ");
        next_part(cookie, '=').starts_with(gate_staff_cookie) && accepts_pass(e, cookie))
      return true;
  return false;
}

} // namespace

bool accepts_pass(const request_pattern& e, std::string_view secret) {
  return std::ranges::any_of(e.passes, [secret](const auto& pass) { return crypto::equal_secrets(secret, pass); });
}

std::optional<request_pattern> read_pattern(std::string_view text, std::string& why) {
  request_pattern e;
  for (;;) {
    text.remove_prefix(std::min(text.find_first_not_of(" \t"), text.size()));
    if (text.empty())
      break;
    auto condition = text.substr(0, text.find_first_of(" \t"));
    text.remove_prefix(condition.size());
    why = add_condition(e, condition);
    if (!why.empty())
      return std::nullopt;
  }
  bool has_every_path = e.paths.empty() || std::find(e.paths.begin(), e.paths.end(), "/") != e.paths.end();
  if (has_every_path && e.urls.empty() && e.methods.empty() && e.addresses.empty() && e.fields.empty() &&
      e.parameters.empty() && e.passes.empty()) {
    why = "this matches every request: add a condition, such as path=/hooks or method=POST";
    return std::nullopt;
  }
  return e;
}

bool matches(const request_pattern& e, std::string_view method, std::string_view origin_form,
             const net::client_address& client, const std::function<std::string(const std::string&)>& field) {
  auto holds = [](const auto& values, const auto& is_met) {
    return values.empty() || std::any_of(values.begin(), values.end(), is_met);
  };
  auto has_path = [&](const std::string& path) {
    auto readings = path_readings(origin_form);
    return !readings.empty() &&
           std::all_of(readings.begin(), readings.end(), [&](const auto& read) { return is_within(path, read); });
  };
  return holds(e.methods, [&](const auto& name) { return name == method; }) &&
         holds(e.addresses, [&](const auto& range) { return range.has(client); }) &&
         holds(e.fields, [&](const auto& f) { return crypto::equal_secrets(field(f.first), f.second); }) &&
         holds(e.parameters, [&](const auto& wanted) { return has_parameter(origin_form, wanted); }) &&
         holds(e.urls, [&](const auto& wanted) { return is_url(origin_form, wanted); }) &&
         (e.passes.empty() || shows_pass(e, field("cookie"))) && holds(e.paths, has_path);
}

} // namespace sluice::gate
