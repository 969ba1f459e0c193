// A value or the reason there is none.
#pragma once

#include "base/core/assert.hpp"
#include "base/core/errc.hpp"
#include "base/core/error_cause.hpp"

#include <expected>
#include <string>
#include <utility>
#include <variant>

namespace sluice {

/// Why something was refused. `detail` is for people and may be shown to clients; it never echoes raw input.
struct error {
  errc code{errc::internal};
  std::string detail;
  error_cause cause = error_cause::none;

  friend bool operator==(const error&, const error&) = default;
};

/// A `std::expected` to which an `error` converts, and whose accessors are checked.
template <class T>
class [[nodiscard]] result : public std::expected<T, error> {
public:
  result(T value) : std::expected<T, error>{std::in_place, std::move(value)} {}

  result(error why) : std::expected<T, error>{std::unexpect, std::move(why)} {}

  result(errc code, std::string detail) : result{error{code, std::move(detail)}} {}

  T& operator*() & { return this->value(); }

  const T& operator*() const& { return this->value(); }

  T&& operator*() && { return std::move(this->value()); }

  T* operator->() { return &this->value(); }

  const T* operator->() const { return &this->value(); }

  const error& why() const {
    SLUICE_ASSERT(!this->has_value(), "a result with a value has no error");
    return this->error();
  }
};

} // namespace sluice
