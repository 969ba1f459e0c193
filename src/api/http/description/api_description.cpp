#include "api/http/description/api_description.hpp"

#include "api/http/description/message_schemas.hpp"
#include "api/http/description/route_problems.hpp"
#include "api/http/pages.hpp"
#include "base/core/text/ascii.hpp"
#include "base/net/response.hpp"

#include <absl/strings/str_join.h>
#include <absl/strings/str_split.h>
#include <algorithm>
#include <boost/json.hpp>
#include <map>
#include <set>

namespace sluice::http {

namespace {

using boost::json::array;
using boost::json::object;
using boost::json::value;
using statuses_by_code = std::map<std::string, unsigned>;

statuses_by_code all_problems() {
  statuses_by_code all;
  for (int n = 1; n < 256; ++n)
    if (auto code = static_cast<errc>(n); is_known(code))
      all.emplace(code_of(code), net::status_of(code));
  return all;
}

void describe_access(object& operation, const route& r) {
  array ways;
  auto accept = [&](bool applies, const char* scheme) {
    if (applies)
      ways.push_back(object{{scheme, array{}}});
  };
  accept(r.role.has_value(), "adminKey");
  accept(r.needs.token == token_need::any || r.needs.token == token_need::queue, "queueToken");
  accept(r.needs.token == token_need::any || r.needs.token == token_need::admission, "admissionToken");
  operation.emplace("security", std::move(ways)); // unless the handler accepts more, and the source says so
  if (r.role)
    operation.at("summary").as_string().append(" (").append(word_of(*r.role)).append(")");
}

void describe_problems(object& operation, const route& r, const statuses_by_code& statuses) {
  std::set<std::string> codes;
  if (const auto* own = operation.if_contains("x-problems"))
    codes = absl::StrSplit(own->as_string().c_str(), ' ');
  operation.erase("x-problems");
  for (auto code : problems_of(r))
    codes.emplace(code_of(code));
  std::map<unsigned, std::vector<std::string>> by_status;
  for (const auto& code : codes)
    by_status[statuses.at(code)].push_back(code);
  for (const auto& [status, listed] : by_status)
    operation.at("responses")
        .as_object()
        .emplace(std::to_string(status),
                 object{{"$ref", status == 429 || status == 503 ? "#/components/responses/Busy"
                                                                : "#/components/responses/Problem"},
                        {"description", absl::StrJoin(listed, ", ")}});
}

/// Adds the JSON pointers of all that `part` refers to, directly or not.
void collect_references(const value& description, const value& part, std::set<std::string>& used) {
  if (const auto* text = part.if_string(); text != nullptr && text->starts_with("#/components/")) {
    if (auto [pointer, is_new] = used.emplace(text->subview(1)); is_new)
      collect_references(description, description.at_pointer(*pointer), used);
  } else if (const auto* items = part.if_array()) {
    for (const auto& item : *items)
      collect_references(description, item, used);
  } else if (const auto* members = part.if_object()) {
    for (const auto& member : *members)
      collect_references(description, member.value(), used);
  }
}

void keep_members(value& of, const auto& is_kept) {
  object kept;
  for (auto& member : of.as_object())
    if (is_kept(std::string{member.key()}))
      kept[member.key()] = std::move(member.value());
  of = std::move(kept);
}

void keep_shop_operations(value& description) {
  keep_members(description.at("paths"),
               [](const auto& path) { return path.starts_with("/api/") || path.starts_with("/.well-known/"); });
  std::set<std::string> used;
  for (const auto* root : {"paths", "webhooks"})
    collect_references(description, description.at(root), used);
  for (const auto* kind : {"parameters", "schemas"})
    keep_members(description.at("components").at(kind),
                 [&](const auto& name) { return used.contains(std::string{"/components/"} + kind + '/' + name); });
}

} // namespace

std::string api_description(std::span<const route> table, described_operations which) {
  auto files = embedded_files();
  auto description = boost::json::parse(std::ranges::find(files, "openapi.json", &embedded_file::name)->bytes);
  describe_records(description.as_object());
  auto& schemas = description.at("components").at("schemas").as_object();
  auto statuses = all_problems();
  for (const auto& [code, status] : statuses)
    schemas.at("ProblemCode").at("enum").as_array().emplace_back(code);
  for (const auto& r : table) {
    auto& operation = description.at("paths").at(r.pattern).at(ascii_lower_case(net::name_of(r.method))).as_object();
    describe_access(operation, r);
    describe_problems(operation, r, statuses);
    describe_stream(operation, schemas);
  }
  if (which == described_operations::shop)
    keep_shop_operations(description);
  return boost::json::serialize(description);
}

} // namespace sluice::http
