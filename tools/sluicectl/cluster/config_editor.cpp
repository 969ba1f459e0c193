#include "sluicectl/cluster/config_editor.hpp"

#include "platform/configuration/folder.hpp"
#include "sluicectl/cli/failure.hpp"

#include <algorithm>
#include <set>

namespace sluice::ctl {

config_editor::config_editor(std::filesystem::path file) : file_{std::move(file)} {
  auto text = configuration::read_file(file_);
  if (!text)
    throw failure{exit_code::refused, "cannot read " + file_.string() + "; check its path and permissions"};
  auto lines = configuration::config_lines(std::move(*text));
  if (!lines)
    throw failure{exit_code::refused, file_.string() + " " + lines.why().detail};
  lines_ = std::move(*lines);
  names_ = configuration::names_of(lines_);
  std::set<std::string> seen;
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    if (lines_[i].is_option() && (!lines_[i].has_equals || !lines_[i].value || names_[i].empty()))
      refuse(i, "write: name = \"value\"");
    if (!lines_[i].header.empty() && !names_[i].ends_with('.'))
      refuse(i, "the only sections are [payment.NAME] and [login.NAME]");
    if (!names_[i].empty() && !seen.insert(names_[i]).second)
      refuse(i, "it repeats an earlier line");
  }
}

void config_editor::refuse(std::size_t line, const std::string& why) const {
  throw failure{exit_code::refused, file_.string() + ", line " + std::to_string(line + 1) + ": " + why};
}

std::string config_editor::value_of(const std::string& name) const {
  auto found = std::ranges::find(names_, name);
  return found == names_.end() ? "" : lines_[static_cast<std::size_t>(found - names_.begin())].value.value_or("");
}

configuration::values config_editor::shared_values(bool is_strict) const {
  configuration::values all;
  for (std::size_t i = 0; i < lines_.size(); ++i) {
    const auto& name = names_[i];
    if (!lines_[i].is_option() || (!is_strict && (!configuration::is_shared(name) || lines_[i].value == "")))
      continue;
    if (!configuration::is_shared(name)) // the name is not repeated, since it may be a pasted secret
      refuse(i,
             "a cluster does not share this option; check its spelling and section, or set it in each node's own file");
    auto value = lines_[i].value;
    if (configuration::names_file(name) && value != "") {
      value = configuration::read_file(file_.parent_path() / *value);
      if (!value || value->empty())
        refuse(i,
               "the file that " + name + " names is empty or cannot be read; the option takes a path, not the secret");
    }
    all[name] = *value;
  }
  return all;
}

void config_editor::set(const std::string& name, const std::string& value) {
  auto at = static_cast<std::size_t>(std::ranges::find(names_, name) - names_.begin());
  if (at == names_.size()) {
    names_.push_back(name);
    lines_.emplace_back();
  }
  lines_[at] = {configuration::line_for(name, value), {}, name, true, true, value};
}

void config_editor::remove(const std::string& name) {
  auto found = std::ranges::find(names_, name);
  if (found == names_.end())
    return;
  auto& line = lines_[static_cast<std::size_t>(found - names_.begin())];
  line = {"#" + line.text};
  found->clear();
  auto section = name.substr(0, name.rfind('.') + 1);
  if (!section.empty() && std::ranges::count_if(names_, [&](const auto& n) { return n.starts_with(section); }) == 1)
    remove(section);
}

std::string config_editor::text() const {
  std::string text;
  for (const auto& line : lines_)
    text.append(line.text).append("\n");
  return text;
}

} // namespace sluice::ctl
