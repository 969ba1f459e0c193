// Stripe's error bodies, and a strict reader of a request's parameters.
#pragma once

#include "sandbox-provider/dialects/api.hpp"

namespace sluice::sandbox::dialects::stripe {

struct error_body {
  std::string message;
  std::string_view code = {};
  std::string_view param = {};
  std::string_view type = "invalid_request_error";
};

api_reply error_reply(unsigned status, const error_body& e);

/// Throws a 400 that an idempotency key does not store, because the request failed validation.
[[noreturn]] void reject(const error_body& e);

/// Reads one level of a form, which must outlive it. Every function throws api_error for a wrong value.
class params {
public:
  explicit params(const json::document& object, std::string path = {}) : object_{&object}, path_{std::move(path)} {}

  bool has(std::string_view name) const { return object_->find(name) != nullptr; }

  /// Whether the parameter has brackets of its own.
  bool is_nested(std::string_view name) const;
  params& require(std::string_view name);

  /// Empty if it is absent.
  std::string text(std::string_view name, std::size_t length_max = 5'000);
  /// One of the space-separated `choices`, or empty.
  std::string choice(std::string_view name, std::string_view choices);
  std::string url(std::string_view name);
  std::optional<std::int64_t> integer(std::string_view name, std::int64_t least, std::int64_t most);
  /// Without parameters if it is absent.
  params object(std::string_view name);
  std::vector<std::string> texts(std::string_view name, std::size_t count_max);
  std::vector<params> objects(std::string_view name, std::size_t count_max);
  text_map metadata();

  /// Rejects the first parameter that was not read. `unimplemented` lists those that Stripe has and the sandbox lacks.
  void finish(std::string_view unimplemented = {}) const;

  std::string name_of(std::string_view name) const;

private:
  const json::document* take(std::string_view name);
  params array(std::string_view name, std::size_t count_max);

  const json::document* object_;
  std::string path_;
  std::set<std::string, std::less<>> read_;
};

} // namespace sluice::sandbox::dialects::stripe
