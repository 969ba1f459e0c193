#include "sluice-bench/load/plain_client.hpp"

#include "base/core/text/ascii.hpp"

#include <array>
#include <limits>
#include <stdexcept>
#include <thread>
#include <utility>

#include <arpa/inet.h>

namespace sluice::bench {

json::document plain_answer::json() const {
  json::json_limits generous;
  generous.values_max = 20'000'000;
  auto parsed = json::parse_json(body, generous);
  if (!parsed)
    throw std::runtime_error{"the answer is not JSON: " + body.substr(0, 200)};
  return std::move(*parsed);
}

std::string plain_answer::text(std::string_view field) const {
  auto all = json();
  const auto* found = all.find(field);
  return found ? found->text : std::string{};
}

std::string plain_answer::header(std::string_view name) const {
  auto found = headers.find(ascii_lower_case(name));
  return found == headers.end() ? std::string{} : found->second;
}

plain_client::plain_client(target to, std::chrono::milliseconds timeout) : to_{std::move(to)}, timeout_{timeout} {}

plain_answer plain_client::call(std::string_view method, std::string_view path, std::string_view body,
                                std::string_view field) {
  std::array<char, INET_ADDRSTRLEN> address{};
  inet_ntop(AF_INET, &to_.at.sin_addr, address.data(), address.size());
  net::http_request request;
  request.method = method;
  request.url = (to_.ca_file.empty() ? "http://" + to_.host : "https://" + to_.tls_name).append(path);
  request.connect_to = std::string{address.data()} + ':' + std::to_string(ntohs(to_.at.sin_port));
  request.ca_file = to_.ca_file;
  request.headers = {"Host: " + to_.host, "Accept:"}; // an empty value suppresses libcurl's default
  if (!key_.empty())
    request.headers.push_back("Authorization: Bearer " + key_);
  if (!body.empty())
    request.headers.emplace_back("Content-Type: application/json");
  if (!field.empty())
    request.headers.emplace_back(field);
  request.body = body;
  request.timeout = request.connect_timeout = timeout_;
  request.response_bytes_max = std::numeric_limits<std::size_t>::max();
  request.is_idempotent = true; // keeps one connection, and sends the request again if the node has closed it
  auto response = client_.send(std::move(request));
  return {response.status, std::move(response.headers), std::move(response.body)};
}

plain_answer plain_client::must(std::string_view method, std::string_view path, std::string_view body,
                                std::string_view field) {
  auto given = call(method, path, body, field);
  if (given.status == 0 || given.status >= 300)
    throw std::runtime_error{std::string{method} + " " + std::string{path} + " was answered " +
                             std::to_string(given.status) + " " + given.body.substr(0, 500)};
  return given;
}

bool wait_until_up(const target& to, std::string_view path, std::chrono::milliseconds patience) {
  auto until = clock::now() + patience;
  while (clock::now() < until) {
    if (plain_client{to, std::chrono::seconds{2}}.get(path).status == 200)
      return true;
    std::this_thread::sleep_for(std::chrono::milliseconds{5});
  }
  return false;
}

} // namespace sluice::bench
