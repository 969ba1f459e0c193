#include "api/http/admin/event_upload.hpp"

#include "base/core/text/edited_text.hpp"
#include "formats/event_file/event_file.hpp"
#include "formats/event_file/event_file_series.hpp"
#include "formats/event_file/event_text.hpp"

#include <algorithm>

namespace sluice::http {

namespace {

// YAML is slow to parse, and the thread serves buyers too.
constexpr std::size_t yaml_bytes_max = std::size_t{512} * 1024;
constexpr json::text_limits yaml_limits{.values_max = 500'000, .text_bytes_max = 8 * yaml_bytes_max};
constexpr std::string_view use_the_cli = "; apply this file with: sluicectl event apply -f FILE";

void refuse_logo_file(const json::document& event, const std::string& pointer,
                      std::vector<json::document_error>& mistakes) {
  const auto* organiser = event.find("organiser");
  auto logo = organiser != nullptr ? organiser->text_of("logo") : std::string_view{};
  if (!logo.empty() && !logo.starts_with("data:"))
    mistakes.push_back({errc::definition_invalid, pointer + "/organiser/logo",
                        "names an image file, which the node cannot read" + std::string{use_the_cli}, 0});
}

void refuse_other_files(const json::document& file, std::vector<json::document_error>& mistakes) {
  if (file.find("include") != nullptr)
    mistakes.push_back({errc::definition_invalid, "/include",
                        "names other files, which the node cannot read" + std::string{use_the_cli}, 0});
  refuse_logo_file(file, "", mistakes);
  if (const auto* dates = file.find("dates"))
    for (std::size_t i = 0; i < dates->items.size(); ++i)
      refuse_logo_file(dates->items[i], "/dates/" + std::to_string(i), mistakes);
}

std::optional<json::text_error> parse_upload(std::string_view file_name, std::string_view text, json::document& to) {
  bool is_json = event_file::is_json_text(file_name, text);
  if (!is_json && text.size() > yaml_bytes_max)
    return json::text_error{0, "a node reads at most 512 KiB of YAML" + std::string{use_the_cli}};
  if (auto why = event_file::parse_event_text(file_name, text, to, is_json ? json::text_limits{} : yaml_limits))
    return why;
  if (to.is != json::document::kind::object)
    return json::text_error{0, "it is not an event file, which begins with fields such as `id:` and `name:`"};
  return std::nullopt;
}

converted_file convert_document(const json::document& file, std::vector<json::document_error>& mistakes) {
  converted_file converted{{}, event_file::is_series_file(file), json::canonical_json(file), {}};
  // The limits of JSON, such as the number of fields in an object, bound the work of the checks below.
  if (auto again = json::parse_json(converted.json, {.values_max = json::text_limits{}.values_max}); !again)
    mistakes.push_back({errc::definition_invalid, "", "it cannot be converted to JSON: " + again.why().detail, 0});
  else if (converted.is_series)
    event_file::read_series_file(file, mistakes, [&converted](const event_file::series_date& date) {
      converted.id = date.definition.series.id;
    });
  else
    converted.id = event_file::read_event_file(file, mistakes, event_file::file_of::people).id;
  return converted;
}

} // namespace

converted_file convert_event_text(std::string_view file_name, std::string text,
                                  std::vector<json::document_error>& mistakes) {
  if (text.starts_with("\xEF\xBB\xBF"))
    text.erase(0, 3);
  end_lines(text);
  json::document file;
  std::vector<json::document_error> found;
  if (auto why = parse_upload(file_name, text, file))
    found.push_back({errc::definition_invalid, "", std::move(why->detail), why->line});
  else
    refuse_other_files(file, found);
  auto converted = found.empty() ? convert_document(file, found) : converted_file{};
  if (text.size() <= yaml_bytes_max && !event_file::is_json_text({}, text))
    converted.doubts = event_file::cut_by_comments(text);
  for (auto& mistake : found)
    event_file::locate_mistake(file, mistake);
  std::ranges::stable_sort(found, {}, &json::document_error::line);
  for (auto& mistake : found) {
    if (mistake.line > 0)
      mistake.detail += " (line " + std::to_string(mistake.line) + ")";
    mistakes.push_back(std::move(mistake));
  }
  return converted;
}

} // namespace sluice::http
