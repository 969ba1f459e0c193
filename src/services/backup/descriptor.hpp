// An open file descriptor, and reading and writing all of one.
#pragma once

#include <array>
#include <cerrno>
#include <string>
#include <string_view>
#include <system_error>

#include <unistd.h>

namespace sluice::backup {

/// Passes on a system call's result. Throws std::system_error, like everything in this file.
template <class Number>
Number checked(Number result) {
  if (result < 0)
    throw std::system_error{errno, std::generic_category()};
  return result;
}

class descriptor {
public:
  explicit descriptor(int opened) : number_{checked(opened)} {}

  ~descriptor() { ::close(number_); }

  descriptor(const descriptor&) = delete;
  descriptor& operator=(const descriptor&) = delete;

  int number() const { return number_; }

private:
  int number_;
};

inline void write_all(int file, std::string_view bytes) {
  while (!bytes.empty())
    bytes.remove_prefix(static_cast<std::size_t>(checked(::write(file, bytes.data(), bytes.size()))));
}

inline std::string read_all(int file) {
  std::string bytes;
  std::array<char, 16 * 1024> some{};
  while (auto size = checked(::read(file, some.data(), some.size())))
    bytes.append(some.data(), static_cast<std::size_t>(size));
  return bytes;
}

} // namespace sluice::backup
