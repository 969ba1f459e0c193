// The limit on open files, which bounds the number of connections.
#pragma once

#include <algorithm>
#include <cstddef>

#include <sys/resource.h>

namespace sluice::net {

/// Raises this process's soft limit towards its hard limit, and returns the limit then in force.
inline std::size_t raise_descriptor_limit() {
  // Containers often have a hard limit of 2^30. A node would run out of memory long before it refused a client.
  constexpr rlim_t raised_max = 262'144;
  rlimit files{};
  getrlimit(RLIMIT_NOFILE, &files);
  const rlimit raised{std::max(files.rlim_cur, std::min(files.rlim_max, raised_max)), files.rlim_max};
  return setrlimit(RLIMIT_NOFILE, &raised) == 0 ? raised.rlim_cur : files.rlim_cur;
}

} // namespace sluice::net
