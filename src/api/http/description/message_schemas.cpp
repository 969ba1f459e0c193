#include "api/http/description/message_schemas.hpp"

#include "base/core/text/ascii.hpp"

#include <absl/strings/str_split.h>
#include <boost/json.hpp>

namespace sluice::http {

namespace {

using boost::json::array;
using boost::json::object;
using boost::json::value;

object schema_reference(const std::string& name) {
  return {{"$ref", "#/components/schemas/" + name}};
}

array words_in(const value& text) {
  array words;
  for (auto word : absl::StrSplit(text.as_string().c_str(), ' ', absl::SkipEmpty{}))
    words.emplace_back(std::string{word});
  return words;
}

std::string capitalised(std::string_view word) {
  return ascii_upper_case(word.substr(0, 1)).append(word.substr(1));
}

/// A choice of named schemas, which the value of one member tells apart.
class tagged_union {
public:
  void add(const std::string& name, const array& tags) {
    auto reference = schema_reference(name);
    for (const auto& tag : tags)
      mapping_[tag.as_string()] = reference.at("$ref");
    choices_.push_back(std::move(reference));
  }

  object schema(const char* member, const char* description) const {
    return {{"description", description},
            {"oneOf", choices_},
            {"discriminator", object{{"propertyName", member}, {"mapping", mapping_}}}};
  }

private:
  array choices_;
  object mapping_;
};

object record_data(const object& kind, const value& all_fields) {
  object properties;
  for (const auto* list : {"required", "optional"})
    for (const auto& name : words_in(kind.at(list)))
      properties[name.as_string()] = all_fields.at(name.as_string());
  if (const auto* own = kind.if_contains("properties"))
    for (const auto& field : own->as_object())
      properties[field.key()] = field.value();
  return {{"type", "object"}, {"required", words_in(kind.at("required"))}, {"properties", properties}};
}

} // namespace

void describe_records(object& description) {
  auto source = description.at("x-records");
  description.erase("x-records");
  auto& schemas = description.at("components").at("schemas").as_object();
  tagged_union records;
  object webhooks;
  for (const auto& entry : source.at("kinds").as_object()) {
    const auto& kind = entry.value().as_object();
    auto name = std::string{entry.key()} + "Record";
    auto types = words_in(kind.at("types"));
    auto record = schemas.at("Fact").as_object();
    record["description"] = kind.at("summary");
    record.at("properties").at("type") = object{{"type", "string"}, {"enum", types}};
    record.at("properties").at("data") = record_data(kind, schemas.at("FactData").at("properties"));
    schemas[name] = std::move(record);
    records.add(name, types);
    auto webhook = source.at("webhook").as_object();
    webhook["summary"] = kind.at("summary");
    webhook.at("requestBody").at("content").at("application/json").at("schema") = schema_reference(name);
    for (const auto& type : types) {
      webhook["operationId"] = type;
      webhooks[type.as_string()] = object{{"post", webhook}};
    }
  }
  schemas["FeedRecord"] =
      records.schema("type", "A line of the feed, or the body of a webhook. Ignore types that you do not know");
  description["webhooks"] = std::move(webhooks);
}

void describe_stream(object& operation, object& schemas) {
  const auto* listed = operation.if_contains("x-events");
  if (listed == nullptr)
    return;
  auto names = listed->as_object();
  names["ping"] = "AnyObject";
  tagged_union events;
  for (const auto& event : names) {
    auto name = capitalised(event.key()) + "StreamMessage";
    array tags(1, value(event.key()));
    schemas[name] = object{{"type", "object"},
                           {"required", array{"event", "data"}},
                           {"properties", object{{"event", object{{"type", "string"}, {"enum", tags}}},
                                                 {"id", object{{"type", "string"}}},
                                                 {"data", schema_reference(event.value().as_string().c_str())}}}};
    events.add(name, tags);
  }
  auto name = capitalised(operation.at("operationId").as_string()) + "Event";
  schemas[name] = events.schema("event", "An event of the stream, with its data parsed as JSON");
  operation.erase("x-events");
  operation["x-itemSchema"] = schema_reference(name);
}

} // namespace sluice::http
