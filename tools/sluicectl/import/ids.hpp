// Derives ids from names in any script.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace sluice::ctl {

struct id_request {
  std::string name;
  std::string kept{}; // the id that it had before; empty: it is new
};

/// One distinct id for each request. A name of id characters and spaces becomes its own id, with hyphens for the spaces.
/// Any other name gets a hash, after its id characters or else `noun`. An id therefore depends on no other name, unless
/// two names differ only in spaces and hyphens.
std::vector<std::string> assign_ids(const std::vector<id_request>& requests, std::string_view noun);

/// The id of an event with this name.
std::string event_id_for(std::string_view name);

/// The id that version 0.2 gave an event with this name. It dropped all letters beyond ASCII.
std::string former_event_id_for(std::string_view name);

/// Cuts text to at most `most` bytes, without splitting a character.
std::string cut_to(std::string text, std::size_t most);

} // namespace sluice::ctl
