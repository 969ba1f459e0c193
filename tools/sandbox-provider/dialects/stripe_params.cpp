#include "sandbox-provider/dialects/stripe_params.hpp"

#include "sandbox-provider/dialects/words.hpp"

#include <charconv>

namespace sluice::sandbox::dialects::stripe {

api_reply error_reply(unsigned status, const error_body& e) {
  api_reply reply{status};
  json::json_writer w{reply.body};
  w.begin_object().key("error").begin_object();
  if (!e.code.empty())
    w.field("code", e.code);
  w.field("message", e.message);
  if (!e.param.empty())
    w.field("param", e.param);
  w.field("type", e.type).end_object().end_object();
  return reply;
}

void reject(const error_body& e) {
  auto reply = error_reply(400, e);
  reply.is_stored = false;
  throw api_error{std::move(reply)};
}

std::string params::name_of(std::string_view name) const {
  return path_.empty() ? std::string{name} : path_ + "[" + std::string{name} + "]";
}

const json::document* params::take(std::string_view name) {
  read_.emplace(name);
  return object_->find(name);
}

bool params::is_nested(std::string_view name) const {
  const auto* found = object_->find(name);
  return found != nullptr && found->is == json::document::kind::object;
}

params& params::require(std::string_view name) {
  if (!has(name))
    reject({"Missing required param: " + name_of(name) + ".", "parameter_missing", name_of(name)});
  return *this;
}

std::string params::text(std::string_view name, std::size_t length_max) {
  const auto* found = take(name);
  if (found == nullptr)
    return {};
  auto param = name_of(name);
  if (is_nested(name))
    reject({"Invalid string: " + param + " is an object.", {}, param});
  if (found->text.empty())
    reject(
        {"You passed an empty string for '" + param + "', which cannot be unset.", "parameter_invalid_empty", param});
  if (characters_in(found->text) > length_max)
    reject({"Invalid string: " + param + " must be at most " + std::to_string(length_max) + " characters.", {}, param});
  return found->text;
}

std::string params::choice(std::string_view name, std::string_view choices) {
  auto value = text(name);
  if (!value.empty() && !is_among(value, choices))
    reject({"Invalid " + name_of(name) + ": the sandbox takes one of: " + std::string{choices}, {}, name_of(name)});
  return value;
}

std::string params::url(std::string_view name) {
  auto value = text(name);
  if (!value.empty() && !is_web_url(value))
    reject({"Not a valid URL", "url_invalid", name_of(name)});
  return value;
}

std::optional<std::int64_t> params::integer(std::string_view name, std::int64_t least, std::int64_t most) {
  auto digits = text(name);
  if (digits.empty())
    return std::nullopt;
  std::int64_t value = 0;
  const auto* end = digits.data() + digits.size();
  auto parsed = std::from_chars(digits.data(), end, value);
  if (parsed.ec != std::errc{} || parsed.ptr != end)
    reject({"Invalid integer: " + digits, "parameter_invalid_integer", name_of(name)});
  if (value < least || value > most)
    reject({"This value must be between " + std::to_string(least) + " and " + std::to_string(most) + ".",
            "parameter_invalid_integer", name_of(name)});
  return value;
}

params params::object(std::string_view name) {
  static const json::document absent;
  const auto* found = take(name);
  if (found != nullptr && !is_nested(name))
    reject({"Invalid object or array: " + name_of(name), {}, name_of(name)});
  return params{found == nullptr ? absent : *found, name_of(name)};
}

params params::array(std::string_view name, std::size_t count_max) {
  auto items = object(name);
  auto count = items.object_->fields.size();
  if (count > count_max)
    reject({"Invalid array: it can have at most " + std::to_string(count_max) + " elements.", {}, name_of(name)});
  for (std::size_t i = 0; i < count; ++i)
    if (!items.has(std::to_string(i)))
      reject({"Invalid array: its indexes must be 0, 1, 2 and so on.", {}, name_of(name)});
  return items;
}

std::vector<std::string> params::texts(std::string_view name, std::size_t count_max) {
  auto items = array(name, count_max);
  std::vector<std::string> values;
  while (values.size() < items.object_->fields.size())
    values.push_back(items.text(std::to_string(values.size())));
  return values;
}

std::vector<params> params::objects(std::string_view name, std::size_t count_max) {
  auto items = array(name, count_max);
  std::vector<params> values;
  while (values.size() < items.object_->fields.size())
    values.push_back(items.object(std::to_string(values.size())));
  return values;
}

text_map params::metadata() {
  auto given = object("metadata");
  if (given.object_->fields.size() > 50)
    reject({"Metadata can have up to 50 keys.", {}, given.path_});
  text_map values;
  for (const auto& field : given.object_->fields) {
    if (characters_in(field.name) > 40)
      reject({"Metadata keys can have up to 40 characters.", {}, given.path_});
    if (given.is_nested(field.name) || !field.value.text.empty()) // an empty value unsets its key
      values[field.name] = given.text(field.name, 500);
  }
  return values;
}

void params::finish(std::string_view unimplemented) const {
  for (const auto& field : object_->fields) {
    if (read_.contains(field.name))
      continue;
    auto param = name_of(field.name);
    if (is_among(field.name, unimplemented))
      reject({"The sandbox does not implement this parameter of Stripe's: " + param, {}, param});
    reject({"Received unknown parameter: " + param, "parameter_unknown", param});
  }
}

} // namespace sluice::sandbox::dialects::stripe
