#include "api/gate/access/request_pattern.hpp"

#include "api/gate/access/request_path.hpp"
#include "api/gate/access/rule_path.hpp"
#include "base/core/text/ascii.hpp"
#include "base/crypto/crypto.hpp"
#include "base/net/request.hpp"

#include <algorithm>

namespace sluice::gate {

namespace {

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
  if (name.empty() || name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-_") != std::string::npos ||
      !wanted || wanted->empty())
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

std::string add_condition(request_pattern& e, std::string_view condition) {
  auto equals = std::min(condition.find('='), condition.size());
  auto kind = condition.substr(0, equals);
  auto value = condition.substr(std::min(equals + 1, condition.size()));
  if (kind == "path")
    return add_path(e, value);
  if (kind == "method")
    return add_method(e, value);
  if (kind == "address")
    return add_address(e, value);
  if (kind == "header")
    return add_field(e, value);
  if (kind == "query")
    return add_parameter(e, value);
  return "each condition must start with path=, method=, address=, header= or query=";
}

bool has_parameter(std::string_view origin_form, const std::string& wanted) {
  for (auto at = origin_form.find('?'); at < origin_form.size();) {
    auto end = std::min(origin_form.find('&', ++at), origin_form.size());
    auto given = net::percent_decoded(origin_form.substr(at, end - at)).value_or("");
    if (given == wanted || (wanted.find('=') == std::string::npos && given.starts_with(wanted + '=')))
      return true;
    at = end;
  }
  return false;
}

} // namespace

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
  if (has_every_path && e.methods.empty() && e.addresses.empty() && e.fields.empty() && e.parameters.empty()) {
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
         holds(e.paths, has_path);
}

} // namespace sluice::gate
