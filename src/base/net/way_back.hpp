// Where people wanted to go before they came to wait: an address of the same site, which travels in the query as `to`.
#pragma once

#include <string>
#include <string_view>

namespace sluice::net {

/// A path on this very host, with its query; not another host's address, which browsers also read from "//" and "/\".
bool is_own_path(std::string_view address);

/// `to` from the query, which it ends: proxies that cannot encode an address put it there as it is. Empty: there is none, or it
/// leads elsewhere.
std::string way_back(std::string_view query);

/// A parameter that stands before `to`, as written; whatever follows belongs to the way back. Empty: there is none.
std::string_view own_parameter(std::string_view query, std::string_view name);

/// The query of a link that keeps the way back of `query`, and names a language unless that is empty. Safe inside HTML.
std::string link_query(std::string_view query, std::string_view language = {});

} // namespace sluice::net
