// Reads the payload of a token that this cluster signed. Nearly every request has one, so no document tree is built.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::auth {

/// Walks a JSON object without white space whose values are strings and integers that are not negative, as every version
/// of `token_office` writes it. Not for tokens of other issuers.
class claim_reader {
public:
  /// `json` must outlive the reader.
  explicit claim_reader(std::string_view json) : rest_{json} {}

  /// Moves to the next claim. False at the end of the object, and where the text has another form.
  bool next();

  /// Whether `next` has reached the end of a well-formed object.
  bool is_complete() const { return rest_ == "}" && !name_.empty(); }

  std::string_view name() const { return name_; }

  /// False: the value is no string.
  bool read(std::string& to) const;

  /// Empty: the value is no integer, or above `most`.
  std::optional<std::uint64_t> number(std::uint64_t most) const;

private:
  std::string_view rest_;
  std::string_view name_;
  std::string_view value_; // as written, with the quotes of a string
};

} // namespace sluice::auth
