// How a run ends when Sluice breaks a promise.
#pragma once

#include <sstream>
#include <stdexcept>
#include <string>

namespace sluice::model {

struct violation : std::runtime_error {
  violation(const char* broken, const std::string& detail) : std::runtime_error{detail}, promise{broken} {}

  const char* promise; // a shorter run counts only if it breaks the same one
};

inline void expect(bool holds, const char* promise, const std::string& detail = {}) {
  if (!holds)
    throw violation{promise, detail};
}

template <class Value>
void expect_equal(const Value& found, const std::type_identity_t<Value>& expected, const char* promise,
                  const std::string& subject = {}) {
  if (found == expected)
    return;
  std::ostringstream detail;
  detail << subject << ": found " << found << ", expected " << expected;
  throw violation{promise, detail.str()};
}

} // namespace sluice::model
