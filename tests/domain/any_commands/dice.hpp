// Random choices. Callers use braces or separate statements, since the order of a call's arguments is not defined.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <iterator>
#include <random>
#include <string>

namespace sluice::test {

class dice {
public:
  explicit dice(std::uint64_t seed) : engine_{seed} {}

  std::uint32_t below(std::size_t bound) { return static_cast<std::uint32_t>(engine_() % bound); }

  bool chance(unsigned percent) { return below(100) < percent; }

  template <class T>
  T one_of(std::initializer_list<T> values) {
    return values.begin()[below(values.size())];
  }

  /// The container must not be empty.
  template <class Container>
  const auto& among(const Container& values) {
    return *std::next(std::begin(values), below(std::size(values)));
  }

  /// One of `count` names, such as "u0" and "u1".
  std::string name(const char* prefix, std::size_t count) { return prefix + std::to_string(below(count)); }

  /// An id that no other call returns.
  template <class Id>
  Id fresh() {
    Id id;
    for (auto& byte : id.bytes)
      byte = static_cast<std::uint8_t>(engine_());
    return id;
  }

  std::mt19937_64& engine() { return engine_; }

private:
  std::mt19937_64 engine_;
};

} // namespace sluice::test
