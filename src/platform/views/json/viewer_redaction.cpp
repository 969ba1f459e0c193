#include "platform/views/json/viewer_redaction.hpp"

#include "base/json/document.hpp"
#include "domain/model/privacy/audit_fields.hpp"

#include <algorithm>

namespace sluice::views {

namespace {

/// The text of one field of an audit record, as a viewer sees it.
std::string redacted_text(std::string_view what, std::string_view field, const std::string& text) {
  if (field == "detail")
    return std::string{domain::public_detail(what, text)};
  bool is_public = what.empty() || text.empty() || field == "what" || field == "at" || field == "by" ||
                   (field == "subject" && domain::has_public_subject(what));
  return is_public ? text : "(hidden)";
}

/// `what` is the kind of the enclosing record, and `field` the name under which `value` stands in it.
void write_redacted(json::json_writer& w, const json::document& value, std::string_view what, std::string_view field) {
  using kind = json::document::kind;
  switch (value.is) {
  case kind::null:
    w.null();
    break;
  case kind::boolean:
    w.boolean(value.boolean);
    break;
  case kind::integer:
    w.integer(value.integer);
    break;
  case kind::real:
    w.raw(value.text);
    break;
  case kind::string:
    w.string(redacted_text(what, field, value.text));
    break;
  case kind::array:
    w.begin_array();
    for (const auto& item : value.items)
      write_redacted(w, item, what, field);
    w.end_array();
    break;
  case kind::object:
    if (const auto* own = value.find("what"))
      what = own->text;
    w.begin_object();
    for (const auto& member : value.fields)
      write_redacted(w.key(member.name), member.value, what, member.name);
    w.end_object();
    break;
  }
}

} // namespace

std::string redacted_audit(std::string_view json) {
  json::json_limits limits;
  limits.values_max = json.size(); // a node wrote it, and an audit may be long
  auto audit = json::parse_json(json, limits);
  std::string text;
  if (audit && audit->find("records") != nullptr) {
    json::json_writer w{text};
    write_redacted(w, *audit, {}, {});
  }
  return text;
}

std::vector<domain::definition_change> redacted_difference(domain::event_definition from, domain::event_definition to) {
  for (auto* definition : {&from, &to}) {
    for (auto& lane : definition->lanes)
      std::fill(lane.codes.begin(), lane.codes.end(), std::string{});
    for (auto& group : definition->buyer_groups)
      std::fill(group.codes.begin(), group.codes.end(), std::string{});
  }
  auto changes = domain::difference(from, to);
  for (auto& change : changes)
    if ((change.pointer.starts_with("/lanes/") || change.pointer.starts_with("/buyerGroups/")) &&
        change.pointer.ends_with("/codes"))
      for (auto* value : {&change.before, &change.after})
        *value = value->substr(0, value->find(' ')); // "count (digest)"
  return changes;
}

} // namespace sluice::views
