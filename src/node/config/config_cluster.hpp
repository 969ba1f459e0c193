// Adds what a node has got from its cluster to its own options.
#pragma once

#include "node/config/config.hpp"
#include "platform/configuration/folder.hpp"

#include <CLI/App.hpp>

namespace sluice::node {

/// The node's own options, as far as they are parsed.
struct own_options {
  CLI::App& app;
  std::map<std::string, std::string> written; // outside sections
  std::vector<written_account>& accounts;
  std::vector<written_account>& logins;
};

/// Sets the options that the node has not set itself, and returns the names of those that differ. Throws `option_error` and
/// CLI::ParseError.
std::vector<std::string> add_cluster_settings(const own_options& own, const configuration::folder& stored,
                                              const std::string& id);

/// Uses the certificate from the cluster, unless the node has its own. Throws `option_error`.
void add_cluster_certificate(config& c);

} // namespace sluice::node
