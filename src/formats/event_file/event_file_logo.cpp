#include "formats/event_file/event_file_includes.hpp"

#include "base/crypto/crypto.hpp"
#include "domain/definition/event_definition.hpp"

#include <algorithm>
#include <filesystem>
#include <string_view>

namespace sluice::event_file {

namespace {

json::document* field_to_change(json::document& d, std::string_view name) {
  auto found = std::find_if(d.fields.begin(), d.fields.end(), [&](const auto& f) { return f.name == name; });
  return found == d.fields.end() ? nullptr : &found->value;
}

/// By its first bytes, whatever the file is called; empty: no image that browsers show.
std::string_view image_kind_of(std::string_view bytes) {
  if (bytes.starts_with("\x89PNG"))
    return "png";
  if (bytes.starts_with("\xFF\xD8\xFF"))
    return "jpeg";
  if (bytes.starts_with("GIF8"))
    return "gif";
  if (bytes.starts_with("RIFF") && bytes.substr(8, 4) == "WEBP")
    return "webp";
  return bytes.substr(0, 1'000).find("<svg") != std::string_view::npos ? "svg+xml" : "";
}

void take_in_logo(json::document& event, const std::string& path, file_source& files,
                  std::vector<json::document_error>& errors) {
  auto* organiser = field_to_change(event, "organiser");
  auto* logo = organiser ? field_to_change(*organiser, "logo") : nullptr;
  if (logo == nullptr || logo->text.empty() || logo->text.starts_with("data:"))
    return;
  auto fail = [&](const std::string& why, error_cause cause = error_cause::none) {
    errors.push_back({errc::definition_invalid, "/organiser/logo", why, logo->line, cause});
  };
  if (logo->text.find("://") != std::string::npos)
    return fail("must be a file, not an address: pages load nothing from other sites");
  auto file = std::filesystem::path{path == "-" ? "." : path}.parent_path() / logo->text;
  auto bytes = files.read(file.string(), domain::logo_bytes_max);
  if (!bytes)
    return fail(bytes.why().detail, bytes.why().cause);
  auto kind = image_kind_of(*bytes);
  if (kind.empty())
    return fail(file.string() + " is not a PNG, JPEG, WebP, GIF or SVG image");
  logo->text = "data:image/" + std::string{kind} + ";base64," + crypto::base64(*bytes);
}

} // namespace

void take_in_logos(json::document& event, const std::string& path, file_source& files,
                   std::vector<json::document_error>& errors) {
  take_in_logo(event, path, files, errors);
  if (auto* dates = field_to_change(event, "dates"))
    for (auto& date : dates->items)
      take_in_logo(date, path, files, errors);
}

} // namespace sluice::event_file
