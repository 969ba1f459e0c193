#include "platform/diagnosis/finding_json.hpp"

#include <array>
#include <utility>

namespace sluice::diagnosis {

namespace {

constexpr std::array<std::pair<std::string_view, std::string finding::*>, 5> text_members{{
    {"node", &finding::node},
    {"subject", &finding::subject},
    {"message", &finding::message},
    {"fix", &finding::fix},
    {"detail", &finding::detail},
}};

std::string member_text(const json::document& object, std::string_view name) {
  const auto* found = object.find(name);
  return found != nullptr ? found->text : std::string{};
}

} // namespace

std::string to_json(const findings& all) {
  std::string text;
  json::json_writer w{text};
  w.begin_array();
  for (const auto& f : all) {
    w.begin_object().field("code", f.code).field("severity", name_of(f.severity)).field("scope", name_of(f.scope));
    w.field("blocksReadiness", f.blocks_readiness);
    for (const auto& [name, member] : text_members)
      if (!(f.*member).empty())
        w.field(name, f.*member);
    w.end_object();
  }
  w.end_array();
  return text;
}

findings from_json(const json::document& array) {
  findings all;
  for (const auto& item : array.items) {
    auto& f = all.emplace_back();
    f.code = member_text(item, "code");
    f.severity = severity_from(member_text(item, "severity"));
    f.scope = scope_from(member_text(item, "scope"));
    const auto* blocks = item.find("blocksReadiness");
    f.blocks_readiness = blocks != nullptr && blocks->boolean;
    for (const auto& [name, member] : text_members)
      f.*member = member_text(item, name);
  }
  return all;
}

} // namespace sluice::diagnosis
