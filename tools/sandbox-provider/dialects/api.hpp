// Requests and responses as plain data, and what a dialect consists of.
#pragma once

#include "sandbox-provider/dialects/store.hpp"

#include <span>

namespace sluice::sandbox::dialects {

struct api_request {
  std::string method;
  std::string path;
  std::string query = {};
  std::string body = {};
  std::string authorization = {};
  std::string idempotency_key = {};
  std::string content_type = {};
};

/// How a response reaches the client.
enum class transport : std::uint8_t { sent, cut, withheld };

struct api_reply {
  unsigned status = 200;
  std::string body = {};
  text_map headers = {};
  bool is_html = false;
  bool is_stored = true; // under its idempotency key; false for a request that failed validation
  transport travels = transport::sent;
};

/// Thrown by a handler that refuses a request. Handlers validate before they change anything.
struct api_error {
  api_reply reply;
};

struct api_call {
  store& state;
  const api_request& request;
  std::string_view id; // what stands for {id} in the route's path
  wall_time now;
};

struct api_route {
  std::string_view method;
  std::string_view path;
  api_step step;
  api_reply (*handle)(const api_call&);
};

/// Refusals that every dialect has, each in its own words.
enum class refusal : std::uint8_t {
  unknown_path,
  bad_key,
  account_limit,
  endpoint_limit,
  not_found,
  key_too_long,
  key_reused,
  key_in_use,
  forbidden,
  account_inactive,
  try_later,
  server_error,
  unavailable,
};

struct dialect_api {
  dialect speaks;
  std::span<const api_route> routes;
  std::size_t key_length_max;
  milliseconds key_lifetime;
  bool (*accepts)(std::string_view authorization);
  /// Requests under one idempotency key must have the same fingerprint.
  std::string (*fingerprint)(const api_request&);
  api_reply (*refuse)(refusal);
};

const dialect_api& stripe_api();
const dialect_api& toss_api();

} // namespace sluice::sandbox::dialects
