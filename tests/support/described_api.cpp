#include "support/described_api.hpp"

#include "api/http/description/api_description.hpp"
#include "api/http/router.hpp"
#include "base/core/text/ascii.hpp"

#include <boost/json.hpp>
#include <valijson/adapters/boost_json_adapter.hpp>
#include <valijson/schema_parser.hpp>
#include <valijson/validator.hpp>

#include <map>
#include <sstream>
#include <unordered_set>

namespace sluice::test {

namespace {

using boost::json::object;
using boost::json::value;

const value& description() {
  static const auto parsed =
      boost::json::parse(http::api_description(http::all_routes(), http::described_operations::all));
  return parsed;
}

const value& target_of(const value& reference) {
  return description().at_pointer(reference.as_string().subview(1));
}

const object& resolved(const value& part) {
  const auto* reference = part.as_object().if_contains("$ref");
  return reference != nullptr ? resolved(target_of(*reference)) : part.as_object();
}

/// The schema without references, and closed to other members. The parts of an `allOf` are closed together.
object closed(const value& schema, int depth = 0) {
  if (depth == 16) // a schema may contain itself
    return {};
  auto made = resolved(schema);
  for (const auto* slow : {"format", "pattern"}) // they need std::regex; openapi_live_test.py checks them
    made.erase(slow);
  for (auto& member : made) {
    auto& part = member.value();
    if (member.key() == "properties")
      for (auto& property : part.as_object())
        property.value() = closed(property.value(), depth + 1);
    else if (member.key() == "items" || (member.key() == "additionalProperties" && part.is_object()))
      part = closed(part, depth + 1);
    else if (member.key().ends_with("Of"))
      for (auto& choice : part.as_array())
        choice = closed(choice, depth + 1);
  }
  auto members = made.contains("properties") ? made.at("properties").as_object() : object{};
  if (auto* parts = made.if_contains("allOf"))
    for (auto& part : parts->as_array()) {
      part.as_object().erase("additionalProperties");
      if (const auto* own = part.as_object().if_contains("properties"))
        for (const auto& property : own->as_object())
          members.emplace(property.key(), object{});
    }
  if (!members.empty()) {
    made["properties"] = std::move(members);
    made.emplace("additionalProperties", false);
  }
  return made;
}

std::string mismatch(const value& schema, const value& sent) {
  const auto& own = resolved(schema);
  if (const auto* choice = own.if_contains("discriminator")) {
    const auto& tag = sent.at(choice->at("propertyName").as_string()).as_string();
    const auto* chosen = choice->at("mapping").as_object().if_contains(tag);
    return chosen != nullptr ? mismatch(target_of(*chosen), sent) : serialize(tag) + " is not described";
  }
  static std::map<const object*, valijson::Schema> compiled;
  static valijson::Validator validator;
  auto [known, is_new] = compiled.try_emplace(&own);
  if (is_new) {
    value strict = closed(schema);
    valijson::SchemaParser{}.populateSchema(valijson::adapters::BoostJsonAdapter{strict}, known->second);
  }
  valijson::ValidationResults errors;
  if (validator.validate(known->second, valijson::adapters::BoostJsonAdapter{sent}, &errors))
    return {};
  std::string text;
  for (const auto& error : errors)
    text.append(error.description).append(" ");
  return text + "In: " + serialize(sent);
}

std::string stream_mismatch(const value& schema, const std::string& body) {
  std::istringstream lines{body};
  std::string found;
  std::string event;
  for (std::string line; found.empty() && std::getline(lines, line);)
    if (line.starts_with("event: "))
      event = line.substr(line.find(' ') + 1);
    else if (line.starts_with("data: "))
      found = mismatch(schema, object{{"event", event}, {"data", boost::json::parse(line.substr(line.find(' ')))}});
  return found;
}

} // namespace

std::string schema_mismatch(const std::string& schema, std::string_view json) {
  return mismatch(description().at("components").at("schemas").at(schema), boost::json::parse(json));
}

std::string response_mismatch(std::string_view method, std::string_view target, unsigned status,
                              std::string_view content_type, const std::string& body) {
  static const http::router routes{http::all_routes()};
  const auto* route = routes.find(boost::beast::http::string_to_verb(method), target.substr(0, target.find('?'))).found;
  if (route == nullptr)
    return "the route is not described";
  const auto& operation = description().at("paths").at(route->pattern).at(ascii_lower_case(method));
  const auto* described = operation.at("responses").as_object().if_contains(std::to_string(status));
  if (described == nullptr)
    return "the status is not described: " + body;
  if (content_type == "text/event-stream")
    return stream_mismatch(operation.at("x-itemSchema"), body);
  if (!content_type.ends_with("json"))
    return {};
  static std::unordered_set<std::size_t> valid; // a story reads the same documents after each step
  auto hash = std::hash<std::string>{}(body) ^ std::hash<const void*>{}(described);
  if (valid.contains(hash))
    return {};
  auto sent = boost::json::parse(body);
  if (status >= 400) {
    auto listed = [](const value& codes) { return ' ' + std::string{codes.as_string()} + ','; };
    if (listed(described->at("description")).find(listed(sent.at("code"))) == std::string::npos)
      return "the code is not described: " + body;
  }
  const auto* content = resolved(*described).if_contains("content");
  const auto* media = content != nullptr ? content->as_object().if_contains(content_type) : nullptr;
  auto found = media != nullptr ? mismatch(media->at("schema"), sent) : "the body is not described: " + body;
  if (found.empty())
    valid.insert(hash);
  return found;
}

} // namespace sluice::test
