#include "node/config/config_cluster.hpp"

#include "base/core/text/text_id.hpp"

#include <CLI/CLI.hpp>

namespace sluice::node {

namespace {

configuration::values own_values(const own_options& own) {
  auto all = own.written;
  for (const auto& [kind, sections] : {std::pair{"payment.", &own.accounts}, {"login.", &own.logins}})
    for (const auto& section : *sections)
      for (const auto& [option, written] : section.options)
        all[kind + section.name + '.' + option] = written.value;
  std::erase_if(all, [](const auto& one) { return !configuration::is_shared(one.first); });
  for (auto& [name, value] : all)
    if (configuration::names_file(name))
      value = configuration::read_file(value).value_or("");
  return all;
}

void add_value(const own_options& own, const std::string& name, const std::string& value) {
  auto parts = configuration::split_name(name);
  if (parts.kind.empty()) {
    if (auto* option = own.app.get_option("--" + name); option->empty()) {
      option->add_result(value);
      option->run_callback();
    }
    return;
  }
  auto& sections = parts.kind == "payment" ? own.accounts : own.logins;
  auto origin = "[" + parts.kind + '.' + parts.section + "]";
  auto section = std::ranges::find(sections, parts.section, &written_account::name);
  if (section == sections.end())
    section = sections.insert(sections.end(), {parts.section, origin});
  section->options.emplace(parts.option, written_option{value, origin + ": " + parts.option});
}

} // namespace

std::vector<std::string> add_cluster_settings(const own_options& own, const configuration::folder& stored,
                                              const std::string& id) {
  configuration::values shared;
  try {
    shared = stored.read(id);
  } catch (const std::runtime_error& e) {
    throw option_error{"the cluster's settings", e.what()};
  }
  std::vector<std::string> differing;
  for (const auto& [name, value] : own_values(own))
    if (auto usual = shared.find(name);
        !configuration::may_differ(name) && (usual == shared.end() || usual->second != value))
      differing.push_back(name);
  for (const auto& [name, value] : shared)
    add_value(own, name, configuration::names_file(name) ? stored.file_of(id, name).string() : value);
  return differing;
}

void add_cluster_certificate(config& c) {
  constexpr std::size_t fingerprint_digits = 64;
  configuration::folder stored{c.data};
  std::error_code ignored;
  // `join` keeps an empty data folder from starting a cluster, but this one was prepared for that.
  if (c.join_token.empty() && std::filesystem::exists(stored.proposal_file(), ignored))
    c.join.clear();
  if (!c.cluster_tls.empty() || c.insecure_peers)
    return;
  if (auto split = c.join_token.rfind('_'); c.join_token.starts_with("slj_") && split > 3) {
    c.authority_fingerprint = c.join_token.substr(split + 1);
    if (c.authority_fingerprint.size() != fingerprint_digits || !from_hex(c.authority_fingerprint))
      throw option_error{"--join-token", "is incomplete; copy all of it"};
  }
  if (!c.authority_fingerprint.empty() || std::filesystem::exists(stored.authorities_file(), ignored))
    c.cluster_tls = {stored.authorities_file(), stored.certificate_file(), stored.certificate_file()};
}

} // namespace sluice::node
