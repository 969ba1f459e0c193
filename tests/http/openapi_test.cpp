// openapi.json says what the route table does: no more, no less.
#include "api/http/description/api_description.hpp"
#include "api/http/route.hpp"
#include "base/core/errc.hpp"
#include "base/json/document.hpp"
#include "base/net/response.hpp"
#include "platform/views/json/fact_view.hpp"

#include <algorithm>
#include <catch2/catch.hpp>
#include <functional>
#include <iterator>
#include <map>
#include <set>
#include <sstream>
#include <string>

namespace openapi_test {

using namespace sluice;
using json::document;

namespace {

document served(http::described_operations which) {
  auto read =
      json::parse_json(http::api_description(http::all_routes(), which), {.values_max = 1'000'000, .keys_max = 1'000});
  REQUIRE(read);
  return *read;
}

const document& specification() {
  static const document parsed = served(http::described_operations::all);
  return parsed;
}

const document& at(const document& d, std::string_view name) {
  const auto* found = d.find(name);
  INFO(name);
  REQUIRE(found != nullptr);
  return *found;
}

std::string lower(std::string_view method) {
  std::string text{method};
  std::transform(text.begin(), text.end(), text.begin(), [](char c) { return static_cast<char>(c | 0x20); });
  return text;
}

/// "get /healthz" of every operation described.
std::set<std::string> described() {
  std::set<std::string> all;
  for (const auto& path : at(specification(), "paths").fields)
    for (const auto& operation : path.value.fields)
      all.insert(operation.name + " " + path.name);
  return all;
}

const document& operation_of(const http::route& r) {
  return at(at(at(specification(), "paths"), r.pattern), lower(net::name_of(r.method)));
}

void each_reference(const document& d, const std::function<void(const std::string&)>& told) {
  for (const auto& item : d.items)
    each_reference(item, told);
  for (const auto& field : d.fields) {
    if (field.name == "$ref")
      told(field.value.text);
    each_reference(field.value, told);
  }
}

/// Parameters of an operation by name, references followed.
std::set<std::string> parameters_of(const document& operation, std::string_view where) {
  std::set<std::string> names;
  const auto* list = operation.find("parameters");
  if (list == nullptr)
    return names;
  for (const auto& item : list->items) {
    const auto& reference = at(item, "$ref").text;
    const auto& all = at(at(specification(), "components"), "parameters");
    const auto& p = at(all, reference.substr(reference.rfind('/') + 1));
    if (at(p, "in").text == where)
      names.insert(at(p, "name").text);
  }
  return names;
}

/// The media type and the content of each body and answer.
void each_content(const std::function<void(const std::string&, const std::string&, const document&)>& told) {
  auto contents_of = [&](const std::string& where, const document& part) {
    const auto* content = part.find("content");
    if (content == nullptr)
      return;
    INFO(where);
    REQUIRE(content->fields.size() == 1); // generators take the first one
    told(where, content->fields.front().name, content->fields.front().value);
  };
  for (const auto& answer : at(at(specification(), "components"), "responses").fields)
    contents_of(answer.name, answer.value);
  for (const auto& r : http::all_routes()) {
    const auto& operation = operation_of(r);
    const auto& id = at(operation, "operationId").text;
    if (const auto* body = operation.find("requestBody"))
      contents_of(id, *body);
    for (const auto& answer : at(operation, "responses").fields)
      contents_of(id + " " + answer.name, answer.value);
  }
}

/// What generators of clients warn of, or make broken code from.
void check_schema(const document& schema, bool has_name) {
  CHECK(schema.find("const") == nullptr); // write a type and an enum of one value; for true, a boolean
  if (const auto* type = schema.find("type"))
    CHECK(type->is == document::kind::string); // no list of types
  if (schema.find("enum") != nullptr)
    CHECK(schema.find("type") != nullptr);
  for (const auto* word : {"allOf", "anyOf", "oneOf"}) {
    const auto* parts = schema.find(word);
    if (parts == nullptr)
      continue;
    bool all_named = std::all_of(parts->items.begin(), parts->items.end(),
                                 [](const document& part) { return part.find("$ref") != nullptr; });
    INFO(word << " belongs in components/schemas, where it has a name");
    CHECK((has_name || (all_named && word != std::string_view{"allOf"})));
    for (const auto& part : parts->items)
      check_schema(part, false);
  }
  if (const auto* properties = schema.find("properties"))
    for (const auto& property : properties->fields) {
      INFO(property.name);
      check_schema(property.value, false);
    }
  if (const auto* items = schema.find("items"))
    check_schema(*items, false);
}

std::set<std::string> placeholders(std::string_view pattern) {
  std::set<std::string> names;
  for (auto open = pattern.find('{'); open != std::string_view::npos; open = pattern.find('{', open + 1))
    names.emplace(pattern.substr(open + 1, pattern.find('}', open) - open - 1));
  return names;
}

} // namespace

TEST_CASE("openapi: describes every route, and no other", "[http][openapi]") {
  std::set<std::string> routes;
  for (const auto& r : http::all_routes())
    routes.insert(lower(net::name_of(r.method)) + " " + std::string{r.pattern});
  CHECK(described() == routes);
  CHECK(at(specification(), "openapi").text == "3.1.0");
}

TEST_CASE("openapi: each operation names its path's parameters, a body where one is read, and who may call it",
          "[http][openapi]") {
  std::set<std::string> ids;
  for (const auto& r : http::all_routes()) {
    INFO(net::name_of(r.method) << " " << r.pattern);
    const auto& operation = operation_of(r);
    CHECK(parameters_of(operation, "path") == placeholders(r.pattern));
    CHECK(ids.insert(at(operation, "operationId").text).second);
    CHECK_FALSE(at(operation, "summary").text.empty());
    const auto* body = operation.find("requestBody");
    if (r.body == http::body_kind::json || r.body == http::body_kind::file || r.body == http::body_kind::webhook) {
      REQUIRE(body != nullptr);
      CHECK(at(*body, "required").boolean);
    } else if (r.body == http::body_kind::none) {
      CHECK(body == nullptr);
    } else if (body != nullptr) {
      CHECK_FALSE(at(*body, "required").boolean);
    }
    const auto& security = at(operation, "security");
    bool needs_key = security.items.size() == 1 && security.items.front().find("adminKey") != nullptr;
    CHECK(needs_key == r.role.has_value());
    bool succeeds = false;
    for (const auto& answer : at(operation, "responses").fields)
      succeeds = succeeds || answer.name.starts_with('2') || answer.name == "101" || answer.name == "303";
    CHECK(succeeds);
  }
}

TEST_CASE("openapi: every reference leads somewhere", "[http][openapi]") {
  auto description = served(GENERATE(http::described_operations::all, http::described_operations::shop));
  each_reference(description, [&](const std::string& to) {
    INFO(to);
    REQUIRE(to.starts_with("#/components/"));
    auto rest = to.substr(std::string_view{"#/components/"}.size());
    auto slash = rest.find('/');
    CHECK(at(at(description, "components"), rest.substr(0, slash)).find(rest.substr(slash + 1)) != nullptr);
  });
}

TEST_CASE("openapi: the shop's part has nothing of the admin routes", "[http][openapi]") {
  auto shop = served(http::described_operations::shop);
  CHECK(at(shop, "paths").find("/api/v1/events/{event}/holds/{hold}/book") != nullptr);
  CHECK(at(shop, "webhooks").find("reservation.confirmed") != nullptr);
  CHECK(
      std::ranges::none_of(at(shop, "paths").fields, [](const auto& path) { return path.name.starts_with("/admin"); }));
  CHECK(at(at(shop, "components"), "schemas").find("EventFile") == nullptr);
  CHECK(at(at(shop, "components"), "schemas").find("FeedRecord") != nullptr);
}

TEST_CASE("openapi: there is a webhook for each record type", "[http][openapi]") {
  std::set<std::string> described_types{std::string{views::notice_type}}; // a filter, not a record
  for (const auto& webhook : at(specification(), "webhooks").fields)
    described_types.insert(webhook.name);
  auto complaint = views::complaint_about_types({"none"});
  std::istringstream listed{complaint.substr(complaint.find(':') + 1)};
  CHECK(described_types == std::set<std::string>{std::istream_iterator<std::string>{listed}, {}});
}

TEST_CASE("openapi: generators of clients accept it without warnings", "[http][openapi]") {
  CHECK_FALSE(at(specification(), "servers").items.empty());
  std::set<std::string> topics;
  for (const auto& tag : at(specification(), "tags").items) {
    CHECK_FALSE(at(tag, "description").text.empty());
    topics.insert(at(tag, "name").text);
  }
  for (const auto& r : http::all_routes()) {
    INFO(net::name_of(r.method) << " " << r.pattern);
    const auto& operation = operation_of(r);
    CHECK_FALSE(at(operation, "description").text.empty());
    CHECK(topics.contains(at(operation, "tags").items.at(0).text));
    const auto& answers = at(operation, "responses").fields;
    auto has = [&](std::string_view status) {
      return std::any_of(answers.begin(), answers.end(), [&](const auto& one) { return one.name.starts_with(status); });
    };
    CHECK((has("2") || has("303")));
    CHECK(has("4"));
  }
  for (const auto& schema : at(at(specification(), "components"), "schemas").fields) {
    INFO(schema.name);
    const std::set<std::string> taken{"Array", "Boolean", "Date",   "Error",  "File", "Function",
                                      "List",  "Map",     "Number", "Object", "Set",  "String"};
    CHECK_FALSE(taken.contains(schema.name)); // types of the languages that clients are written in
    check_schema(schema.value, true);
  }
  each_content([](const std::string& where, const std::string& type, const document& content) {
    INFO(where << " " << type);
    CHECK((type.starts_with("text/") || type.ends_with("json") || type == "application/pdf" ||
           type == "application/x-www-form-urlencoded"));
    check_schema(at(content, "schema"), false);
  });
}

TEST_CASE("openapi: every body and every JSON answer has an example", "[http][openapi]") {
  // tests/browser/openapi_live_test.py checks them against a running node.
  each_content([](const std::string& where, const std::string& type, const document& content) {
    INFO(where << " " << type);
    bool is_itself = where == "openapi 200";
    CHECK((content.find("example") != nullptr || !type.ends_with("json") || is_itself));
  });
}

} // namespace openapi_test
