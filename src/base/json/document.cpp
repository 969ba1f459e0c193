#include "base/json/document.hpp"

#include "base/core/text/near_word.hpp"

#include <algorithm>
#include <charconv>
#include <cstring>
#include <utility>

namespace sluice::json {

const document* document::find(std::string_view name) const {
  for (const auto& [key, value] : fields)
    if (key == name)
      return &value;
  return nullptr;
}

const document* document::find_set(std::string_view name) const {
  const auto* member = find(name);
  return member != nullptr && !member->is_unset() ? member : nullptr;
}

std::string_view name_of(document::kind kind) {
  switch (kind) {
  case document::kind::null:
    return "null";
  case document::kind::boolean:
    return "a boolean";
  case document::kind::integer:
    return "an integer";
  case document::kind::real:
    return "a number";
  case document::kind::string:
    return "a string";
  case document::kind::array:
    return "an array";
  case document::kind::object:
    return "an object";
  }
  return "unknown";
}

// ---- reading ---------------------------------------------------------------------------------------------------------

object_reader::object_reader(const document& object, std::string pointer, std::vector<document_error>& errors)
    : object_{object}, pointer_{std::move(pointer)}, errors_{errors}, before_{errors.size()},
      used_(object.fields.size()) {
  if (object.is != document::kind::object)
    errors_.push_back({errc::bad_value, pointer_, "must be an object", object.line});
}

object_reader& object_reader::read(std::string_view name, std::string& to, bool required) {
  if (const auto* d = take(name, document::kind::string, required))
    to = d->text;
  return *this;
}

object_reader& object_reader::read(std::string_view name, bool& to, bool required) {
  if (const auto* d = take(name, document::kind::boolean, required))
    to = d->boolean;
  return *this;
}

const document* object_reader::take(std::string_view name) {
  if (asked_count_ < asked_.size() && (asked_count_ == 0 || asked_[asked_count_ - 1] != name))
    asked_[asked_count_++] = name;
  for (std::size_t i = 0; i < object_.fields.size(); ++i)
    if (object_.fields[i].name == name) {
      used_[i] = true;
      return object_.fields[i].value.is_unset() ? nullptr : &object_.fields[i].value;
    }
  return nullptr;
}

const document* object_reader::take(std::string_view name, document::kind kind, bool required) {
  const auto* d = take(name);
  if (d == nullptr || d->is == document::kind::null) {
    if (required)
      fail(name, "is required", errc::missing_field);
    return nullptr;
  }
  if (d->is != kind) {
    errors_.push_back({errc::bad_value, pointer_to(name), "must be " + std::string{name_of(kind)}, d->line});
    // The most common mistake: a row or seat number without quotes.
    if (kind == document::kind::string && d->is != document::kind::array && d->is != document::kind::object)
      errors_.back().detail +=
          ": put it in quotes" + (d->is == document::kind::integer ? ", \"" + std::to_string(d->integer) + '"' : "");
    return nullptr;
  }
  return d;
}

std::optional<std::int64_t> object_reader::integer(std::string_view name, std::int64_t least, std::int64_t most,
                                                   bool required) {
  const auto* d = take(name, document::kind::integer, required);
  if (d == nullptr)
    return std::nullopt;
  if (d->integer < least || d->integer > most) {
    errors_.push_back({errc::bad_value, pointer_to(name),
                       "must be between " + std::to_string(least) + " and " + std::to_string(most), d->line});
    return std::nullopt;
  }
  return d->integer;
}

void object_reader::fail(std::string_view name, std::string detail, errc code) {
  auto pointer = pointer_to(name);
  // One mistake, one message: a value that was refused, itself or with its object, is not missing as well.
  auto own = errors_.begin() + static_cast<std::ptrdiff_t>(std::min(before_, errors_.size()));
  if (code == errc::missing_field &&
      std::any_of(own, errors_.end(), [&](const auto& e) { return e.pointer == pointer || e.pointer == pointer_; }))
    return;
  const auto* d = object_.find(name);
  errors_.push_back({code, std::move(pointer), std::move(detail), d ? d->line : object_.line});
}

std::string object_reader::pointer_to(std::string_view name) const {
  auto pointer = pointer_ + '/';
  for (char c : name)
    if (c == '~')
      pointer += "~0";
    else if (c == '/')
      pointer += "~1";
    else
      pointer += c;
  return pointer;
}

std::string_view object_reader::meant_by(std::string_view unknown) const {
  std::vector<std::string_view> missing; // what is there already is not meant
  for (std::size_t i = 0; i < asked_count_; ++i)
    if (object_.find(asked_[i]) == nullptr)
      missing.push_back(asked_[i]);
  if (auto meant = word_meant(unknown, missing); !meant.empty())
    return meant;
  // What event files of other systems call it.
  static constexpr std::pair<std::string_view, std::string_view> other_words[] = {
      {"date", "startsAt"},     {"start", "startsAt"}, {"time", "startsAt"},     {"title", "name"},
      {"label", "name"},        {"place", "venue"},    {"location", "venue"},    {"times", "slots"},
      {"slug", "id"},           {"seats", "rows"},     {"opens", "opensAt"},     {"closes", "closesAt"},
      {"quantity", "capacity"}, {"amount", "price"},   {"prices", "categories"},
  };
  for (const auto& [written, ours] : other_words)
    if (without_style(unknown) == written && std::find(missing.begin(), missing.end(), ours) != missing.end())
      return ours;
  return {};
}

void object_reader::finish() {
  for (std::size_t i = 0; i < used_.size(); ++i) {
    const auto& field = object_.fields[i];
    if (used_[i] || field.value.is_unset())
      continue;
    auto meant = meant_by(field.name);
    if (meant.empty() && field.value.is_empty() && field.value.line == 0)
      continue; // one class often serves several requests, such as all methods of payment
    auto detail = std::string{"is not known here"};
    if (!meant.empty()) {
      detail += "; did you mean " + std::string{meant} + "?";
      // One mistake, one message: it is not missing, but misspelt.
      auto own = errors_.begin() + static_cast<std::ptrdiff_t>(std::min(before_, errors_.size()));
      errors_.erase(std::remove_if(own, errors_.end(),
                                   [missing = pointer_to(meant)](const auto& e) {
                                     return e.code == errc::missing_field && e.pointer == missing;
                                   }),
                    errors_.end());
    }
    errors_.push_back({errc::unknown_field, pointer_to(field.name.substr(0, 64)), std::move(detail), field.value.line});
  }
}

// ---- writing ---------------------------------------------------------------------------------------------------------

namespace {

constexpr bool needs_escape(char c) {
  return static_cast<unsigned char>(c) < 0x20 || c == '"' || c == '\\';
}

/// How many bytes at the start of `text` certainly need no escape. Looks at eight at a time: tokens are long.
std::size_t unescaped_prefix(std::string_view text) {
  constexpr std::uint64_t ones = 0x0101'0101'0101'0101;
  auto has_byte_below = [](std::uint64_t word, std::uint64_t limit) {
    return ((word - ones * limit) & ~word & (ones * 0x80)) != 0;
  };
  std::size_t at = 0;
  for (std::uint64_t word = 0; at + sizeof(word) <= text.size(); at += sizeof(word)) {
    std::memcpy(&word, text.data() + at, sizeof(word));
    if (has_byte_below(word, 0x20) || has_byte_below(word ^ (ones * '"'), 1) || has_byte_below(word ^ (ones * '\\'), 1))
      break;
  }
  return at;
}

} // namespace

void append_json(std::string& out, std::string_view text) {
  constexpr std::string_view digits = "0123456789abcdef";
  out += '"';
  std::size_t from = 0;
  for (std::size_t i = unescaped_prefix(text); i < text.size(); ++i) {
    if (!needs_escape(text[i]))
      continue;
    auto c = static_cast<unsigned char>(text[i]);
    out.append(text, from, i - from);
    from = i + 1;
    out += '\\';
    switch (c) {
    case '"':
    case '\\':
      out += static_cast<char>(c);
      break;
    case '\n':
      out += 'n';
      break;
    case '\r':
      out += 'r';
      break;
    case '\t':
      out += 't';
      break;
    default:
      out += "u00";
      out += digits[c >> 4];
      out += digits[c & 15];
    }
  }
  out.append(text, from);
  out += '"';
}

namespace {

/// Appends a string literal with the punctuation around it. A short one without escapes takes a single `append`.
void append_between(std::string& out, bool has_comma, std::string_view text, bool has_colon) {
  std::array<char, 64> buffer; // NOLINT(cppcoreguidelines-pro-type-member-init): written before it is read
  if (text.size() + 4 <= buffer.size()) {
    char* to = buffer.data();
    *to++ = ',';
    *to++ = '"';
    bool has_escape = false;
    for (char c : text) {
      has_escape |= needs_escape(c);
      *to++ = c;
    }
    *to++ = '"';
    *to = ':';
    if (!has_escape) {
      out.append(buffer.data() + (has_comma ? 0 : 1), text.size() + 2 + (has_comma ? 1 : 0) + (has_colon ? 1 : 0));
      return;
    }
  }
  if (has_comma)
    out += ',';
  append_json(out, text);
  if (has_colon)
    out += ':';
}

} // namespace

json_writer& json_writer::key(std::string_view name) {
  append_between(out_, !std::exchange(fresh_, true), name, true);
  return *this;
}

json_writer& json_writer::string(std::string_view text) {
  append_between(out_, !std::exchange(fresh_, false), text, false);
  return *this;
}

json_writer& json_writer::integer(std::int64_t value) {
  char digits[24];
  auto end = std::to_chars(digits, digits + sizeof(digits), value).ptr;
  return raw({digits, static_cast<std::size_t>(end - digits)});
}

json_writer& json_writer::number(std::uint64_t value) {
  char digits[24];
  auto end = std::to_chars(digits, digits + sizeof(digits), value).ptr;
  return raw({digits, static_cast<std::size_t>(end - digits)});
}

namespace {

void write_canonical(const document& d, json_writer& out) {
  switch (d.is) {
  case document::kind::null:
    out.null();
    return;
  case document::kind::boolean:
    out.boolean(d.boolean);
    return;
  case document::kind::integer:
    out.integer(d.integer);
    return;
  case document::kind::real:
    out.raw(d.text);
    return;
  case document::kind::string:
    out.string(d.text);
    return;
  case document::kind::array:
    out.begin_array();
    for (const auto& item : d.items)
      write_canonical(item, out);
    out.end_array();
    return;
  case document::kind::object: {
    std::vector<const document_field*> sorted;
    for (const auto& field : d.fields)
      sorted.push_back(&field);
    std::sort(sorted.begin(), sorted.end(), [](const auto* a, const auto* b) { return a->name < b->name; });
    out.begin_object();
    for (const auto* field : sorted) {
      out.key(field->name);
      write_canonical(field->value, out);
    }
    out.end_object();
    return;
  }
  }
}

} // namespace

std::string canonical_json(const document& d) {
  std::string text;
  json_writer out{text};
  write_canonical(d, out);
  return text;
}

} // namespace sluice::json
