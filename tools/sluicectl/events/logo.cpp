#include "sluicectl/events/logo.hpp"

#include "base/crypto/crypto.hpp"
#include "domain/definition/event_definition.hpp"
#include "sluicectl/events/event_text.hpp"

#include <algorithm>
#include <filesystem>
#include <string_view>

namespace sluice::ctl {

namespace {

json::document* field(json::document& d, std::string_view name) {
  auto found = std::find_if(d.fields.begin(), d.fields.end(), [&](const auto& f) { return f.name == name; });
  return found == d.fields.end() ? nullptr : &found->value;
}

/// By its first bytes, whatever the file is called; empty: no image that browsers show.
std::string_view kind_of(std::string_view bytes) {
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

} // namespace

void take_in_logo(json::document& event, const std::string& path, std::vector<json::document_error>& errors) {
  auto* organiser = field(event, "organiser");
  auto* logo = organiser ? field(*organiser, "logo") : nullptr;
  if (logo == nullptr || logo->text.empty() || logo->text.starts_with("data:"))
    return;
  auto fail = [&](const std::string& why) {
    errors.push_back({errc::definition_invalid, "/organiser/logo", why, logo->line});
  };
  if (logo->text.find("://") != std::string::npos)
    return fail("must be a file, not an address: pages load nothing from other sites");
  auto file = std::filesystem::path{path == "-" ? "." : path}.parent_path() / logo->text;
  std::string bytes;
  try {
    bytes = read_bytes(file.string(), domain::logo_bytes_max);
  } catch (const failure& why) {
    return fail(why.message());
  }
  auto kind = kind_of(bytes);
  if (kind.empty())
    return fail(file.string() + " is not a PNG, JPEG, WebP, GIF or SVG image");
  logo->text = "data:image/" + std::string{kind} + ";base64," + crypto::base64(bytes);
}

} // namespace sluice::ctl
