#include "formats/event_file/event_file_includes.hpp"

#include "base/core/text/ascii.hpp"
#include "domain/model/money.hpp"
#include "formats/event_file/event_file_merge.hpp"

#include <algorithm>
#include <filesystem>

namespace sluice::event_file {

namespace {

constexpr std::size_t includes_max = 16;

void shift_lines(json::document& d, int offset) {
  d.line += offset;
  for (auto& item : d.items)
    shift_lines(item, offset);
  for (auto& field : d.fields)
    shift_lines(field.value, offset);
}

/// Another currency would silently change the worth of all prices.
void merge_in_one_currency(json::document& base, const json::document& overrides,
                           std::vector<json::document_error>& errors) {
  const auto* categories = base.find("categories");
  const auto* currency = overrides.find("currency");
  auto has_price = [](const json::document& category) {
    const auto* price = category.find("price");
    return price != nullptr && (price->integer != 0 || !price->text.empty());
  };
  if (std::string before{base.text_of("currency")};
      categories != nullptr && currency != nullptr && !before.empty() &&
      domain::currency_meant(before) != domain::currency_meant(currency->text) &&
      std::ranges::any_of(categories->items, has_price))
    errors.push_back(
        {errc::definition_invalid, "/currency",
         "differs from " + before + ", in which an included file has prices: import it again with --currency",
         currency->line});
  merge_event_file(base, overrides);
}

/// Why the file of this name cannot be included. Empty if nothing speaks against it.
std::string objection_to_include(const std::string& name) {
  auto extension = ascii_lower_case(std::filesystem::path{name}.extension().string());
  if (name.empty() || name == "-")
    return "must be the name of an event file beside this one, or a list of them";
  if (extension == ".csv" || extension == ".tsv" || extension == ".xlsx")
    return "names a table: convert it with `sluicectl event import-areas` or `import-seats`, and include the result";
  return {};
}

} // namespace

std::vector<included_file> resolve_includes(json::document& event, const std::string& path, int lines,
                                            file_source& files, std::vector<json::document_error>& errors,
                                            std::vector<domain::definition_error>& warnings) {
  std::vector<included_file> included;
  const auto* written = event.find("include");
  if (written == nullptr)
    return included;
  auto names = written->is == json::document::kind::array ? written->items : std::vector{*written};
  json::document merged;
  merged.is = json::document::kind::object;
  merged.line = event.line;
  for (const auto& name : names) {
    auto fail = [&](std::string why, error_cause cause = error_cause::none) {
      errors.push_back({errc::definition_invalid, "/include", std::move(why), name.line, cause});
    };
    if (auto why = included.size() < includes_max ? objection_to_include(name.text) : "must name at most 16 files";
        !why.empty()) {
      fail(std::move(why));
      break;
    }
    auto file = (std::filesystem::path{path == "-" ? "" : path}.parent_path() / name.text).string();
    auto parsed = files.parse(file);
    if (!parsed) {
      fail(parsed.why().detail, parsed.why().cause);
      continue;
    }
    auto& part = parsed->content;
    if (part.is != json::document::kind::object || part.find("zones") != nullptr || part.find("layout") != nullptr)
      fail("names " + file + ", which is no event file; convert a seating plan with `sluicectl event import-plan`");
    else if (part.find("include") != nullptr || part.find("dates") != nullptr)
      fail("names " + file + ", which has `include` or `dates` itself: move these to this file");
    shift_lines(part, lines);
    included.push_back({file, lines});
    lines += parsed->lines;
    take_in_attachments(part, file, files, errors);
    if (auto id = part.text_of("id"); !id.empty() && id == event.text_of("id") && event.find("dates") == nullptr)
      warnings.push_back(
          {"/id",
           "is also that of " + file +
               ". Importing that again copies this file's settings into it, where they "
               "stay in force after you delete them here. Change the id in that file, and import with the new --id"});
    for (const char* own : {"id", "name", "startsAt", "series"}) // these say which event it is
      remove_field(part, own);
    std::string before{domain::currency_meant(merged.text_of("currency"))};
    if (auto own = domain::currency_meant(part.text_of("currency")); !before.empty() && !own.empty() && own != before)
      warnings.push_back(
          {"/currency", "of this file replaces " + before +
                            " from an earlier include. If that is not meant, import it again with --currency"});
    merge_in_one_currency(merged, part, errors);
  }
  remove_field(event, "include");
  merge_in_one_currency(merged, event, errors);
  event = std::move(merged);
  return included;
}

std::pair<std::string, int> source_of(int line, const std::string& path, const std::vector<included_file>& included) {
  auto file = std::find_if(included.rbegin(), included.rend(), [line](const auto& f) { return line > f.line_offset; });
  if (file != included.rend())
    return {file->path, line - file->line_offset};
  return {path == "-" ? "standard input" : path, line};
}

} // namespace sluice::event_file
