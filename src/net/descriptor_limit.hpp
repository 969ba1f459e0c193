// The limit on open files, which bounds the number of connections.
#pragma once

#include <cstddef>

#include <sys/resource.h>

namespace sluice::http {

/// Raises this process's soft limit to its hard limit, and returns the limit then in force.
inline std::size_t raise_descriptor_limit() {
  rlimit files{};
  getrlimit(RLIMIT_NOFILE, &files);
  const rlimit raised{files.rlim_max, files.rlim_max};
  return setrlimit(RLIMIT_NOFILE, &raised) == 0 ? raised.rlim_cur : files.rlim_cur;
}

} // namespace sluice::http
