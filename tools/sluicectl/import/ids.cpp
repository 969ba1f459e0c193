#include "sluicectl/import/ids.hpp"

#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"
#include "formats/event_file/made_id.hpp"
#include "sluicectl/import/words.hpp"

#include <algorithm>
#include <unordered_map>
#include <unordered_set>

namespace sluice::ctl {

namespace {

constexpr std::size_t id_bytes_max = 64;
constexpr std::size_t hashed_stem_bytes_max = 55;

/// Each run of characters that an id cannot contain becomes one hyphen. May be empty.
std::string id_stem(std::string_view text, std::size_t most) {
  std::string id;
  bool in_gap = false;
  for (char c : text) {
    bool is_allowed = c == '.' || is_valid_name({&c, 1});
    if (is_allowed && in_gap && !id.empty())
      id += '-';
    if (is_allowed)
      id += c;
    in_gap = !is_allowed;
    if (id.size() >= most)
      break;
  }
  id.resize(std::min(id.size(), most));
  return is_valid_name(id) ? id : std::string{};
}

std::string hashed_id(std::string_view name, std::string_view noun, std::string_view hashed) {
  auto stem = id_stem(name, hashed_stem_bytes_max);
  return (stem.empty() ? std::string{noun} : stem) + "~" + event_file::short_hash(hashed);
}

} // namespace

std::vector<std::string> assign_ids(const std::vector<id_request>& requests, std::string_view noun) {
  std::vector<std::string> ids(requests.size());
  std::unordered_set<std::string> taken;
  auto offer = [&](auto&& id_of) {
    for (std::size_t i = 0; i < requests.size(); ++i)
      if (ids[i].empty())
        if (std::string id = id_of(requests[i]); is_valid_name(id) && taken.insert(id).second)
          ids[i] = std::move(id);
  };
  offer([](const id_request& r) { return r.kept; });
  offer([](const id_request& r) { return r.name; });
  offer([](const id_request& r) {
    auto id = r.name;
    std::replace(id.begin(), id.end(), ' ', '-');
    return id;
  });
  // Equal names, which are rare, are numbered in their order.
  std::unordered_map<std::string, std::size_t> uses;
  offer([&](const id_request& r) {
    auto name = composed(r.name);
    std::string id;
    do {
      auto use = uses[name]++;
      id = hashed_id(name, noun, use == 0 ? name : name + "+" + std::to_string(use));
    } while (taken.contains(id));
    return id;
  });
  return ids;
}

std::string event_id_for(std::string_view name) {
  auto lower = ascii_lower_case(composed(name));
  auto id = id_stem(lower, id_bytes_max + 1);
  return is_ascii(lower) && !id.empty() ? id : hashed_id(lower, "event", lower);
}

std::string former_event_id_for(std::string_view name) {
  auto id = id_stem(ascii_lower_case(name), id_bytes_max);
  return id.empty() ? "event" : id;
}

std::string cut_to(std::string text, std::size_t most) {
  if (text.size() <= most)
    return text;
  while (most > 0 && (static_cast<unsigned char>(text[most]) & 0xC0) == 0x80)
    --most;
  text.resize(most);
  return text;
}

} // namespace sluice::ctl
