// Facts, messages and replies as a line of a trace.
#pragma once

#include "base/core/text/text_id.hpp"
#include "cluster/raft/types.hpp"
#include "domain/model/facts.hpp"
#include "domain/model/replies.hpp"
#include "support/any_message.hpp"

#include <string>

namespace sluice::simulation {

/// The random characters in the middle tell ids apart.
template <class Id>
std::string brief(const Id& id) {
  auto text = to_text(id);
  return text.substr(text.size() / 2, 6);
}

std::string words_for(const domain::fact& f);
std::string words_for(const test::any_message& m);
std::string words_for(const domain::reply& r);
std::string words_for(const raft::message& m);

} // namespace sluice::simulation
