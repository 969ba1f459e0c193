#include "api/http/router.hpp"

#include <utility>

namespace sluice::http {

namespace {

bool matches(const std::vector<std::string_view>& pattern, const std::vector<std::string_view>& segments) {
  if (pattern.size() != segments.size())
    return false;
  for (auto i = segments.size(); i-- > 0;) // most patterns begin alike
    if (!pattern[i].starts_with('{') && pattern[i] != segments[i])
      return false;
  return true;
}

} // namespace

void split_path(std::string_view path, std::vector<std::string_view>& segments) {
  segments.clear();
  if (path.starts_with('/'))
    path.remove_prefix(1);
  for (;;) {
    auto end = path.find('/');
    segments.push_back(path.substr(0, end));
    if (end == std::string_view::npos)
      return;
    path.remove_prefix(end + 1);
  }
}

router::router(std::span<const route> table) {
  for (const auto& r : table) {
    rows_.push_back({&r, {}});
    split_path(r.pattern, rows_.back().segments);
  }
}

router::match router::find(net::method verb, std::string_view path) const {
  thread_local std::vector<std::string_view> segments;
  split_path(path, segments);
  auto wanted = verb == net::method::head ? net::method::get : verb;
  match m;
  for (const auto& candidate : rows_) {
    if (candidate.what->method != wanted || !matches(candidate.segments, segments))
      continue;
    m.path_known = true;
    for (std::size_t i = 0; i < segments.size(); ++i) {
      if (!candidate.segments[i].starts_with('{'))
        continue;
      auto decoded = net::percent_decoded(segments[i]);
      if (!decoded)
        return m;
      m.parameters.push_back(std::move(*decoded));
    }
    m.found = candidate.what;
    return m;
  }
  for (const auto& candidate : rows_) {
    if (!matches(candidate.segments, segments))
      continue;
    m.path_known = true;
    m.allowed += m.allowed.empty() ? "" : ", ";
    m.allowed += candidate.what->method == net::method::get ? "GET, HEAD" : net::name_of(candidate.what->method);
  }
  return m;
}

} // namespace sluice::http
