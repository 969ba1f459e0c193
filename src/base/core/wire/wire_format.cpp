// The byte-level parts of wire::writer and wire::reader, which do not depend on a record's type.
#include "base/core/wire/wire_format.hpp"

#include "base/core/assert.hpp"

#include <array>
#include <cstring>
#include <iterator>
#include <limits>

namespace sluice::wire {

namespace {

constexpr std::size_t varint_size_max = 10;

/// Holds a tag and one number.
using field_buffer = std::array<char, 2 * varint_size_max>;

template <class Output>
Output put_varint_bytes(Output to, std::uint64_t value) {
  for (; value >= 128; value >>= 7)
    *to++ = static_cast<char>(value | 128);
  *to++ = static_cast<char>(value);
  return to;
}

std::size_t encode_varint(char* to, std::uint64_t value) {
  return static_cast<std::size_t>(put_varint_bytes(to, value) - to);
}

/// Byte by byte, since most numbers have one or two: `append` would call the library and `memcpy`.
void append_varint(std::string& out, std::uint64_t value) {
  put_varint_bytes(std::back_inserter(out), value);
}

void append_tagged(std::string& out, std::uint32_t tag, std::uint64_t value) {
  append_varint(out, tag);
  append_varint(out, value);
}

std::string& spare_buffer() {
  thread_local std::string spare; // empty while a scratch_buffer has it
  return spare;
}

} // namespace

scratch_buffer::scratch_buffer() : text_{std::move(spare_buffer())} {
  text_.clear();
}

std::string scratch_buffer::finish() {
  constexpr std::size_t reused_max = 4096;
  if (text_.capacity() > reused_max)
    return std::move(text_);
  std::string written{text_};
  spare_buffer() = std::move(text_);
  return written;
}

void writer::put_varint(std::uint32_t number, std::uint64_t value) {
  append_tagged(out_, detail::tag_of(number, kind::varint), value);
}

void writer::put_fixed(std::uint32_t number, std::uint64_t value, std::size_t size) {
  field_buffer buffer{};
  auto used = encode_varint(buffer.data(), detail::tag_of(number, size == 8 ? kind::fixed64 : kind::fixed32));
  for (std::size_t i = 0; i < size; ++i)
    buffer[used++] = static_cast<char>(value >> 8 * i);
  out_.append(buffer.data(), used);
}

void writer::put_bytes(std::uint32_t number, const void* data, std::size_t size) {
  append_tagged(out_, detail::tag_of(number, kind::bytes), size);
  out_.append(static_cast<const char*>(data), size);
}

void writer::varint(std::uint64_t value) {
  append_varint(out_, value);
}

writer::length_slot writer::begin_nested(std::uint32_t number) {
  varint(detail::tag_of(number, kind::bytes));
  auto at = out_.size();
  varint(at < end_ ? end_ - at : 0); // a placeholder of the expected size
  return {at, out_.size() - at};
}

void writer::end_nested(length_slot length) {
  if (auto content = out_.size() - length.at - length.size; length.size == 1 && content < 128) {
    out_[length.at] = static_cast<char>(content);
    return;
  }
  field_buffer buffer{};
  auto size = encode_varint(buffer.data(), out_.size() - length.at - length.size);
  if (size > length.size)
    out_.insert(length.at, size - length.size, '\0');
  else if (size < length.size)
    out_.erase(length.at, length.size - size);
  std::memcpy(out_.data() + length.at, buffer.data(), size);
}

reader& reader::bytes(std::uint32_t number, std::shared_ptr<const std::string>& value) {
  if (first_)
    value.reset();
  while (is_next(number, kind::bytes))
    value = std::make_shared<const std::string>(take_bytes());
  return *this;
}

reader& reader::bytes(std::uint32_t number, std::string_view& value) {
  if (first_)
    value = {};
  while (is_next(number, kind::bytes))
    value = take_bytes();
  return *this;
}

void reader::begin_record() {
  next_tag();
  pass_start_ = at_;
}

bool reader::needs_another_pass() {
  SLUICE_ASSERT(bits_used_ <= 64, "a record lists more than 64 ids, enums and nested records: move some into a record");
  if (tag_ != 0 && at_ == pass_start_)
    skip();
  if (tag_ == 0) {
    require((required_ & ~found_) == 0);
    return false;
  }
  first_ = false;
  bits_used_ = 0;
  pass_start_ = at_;
  return true;
}

std::uint64_t reader::take_varint() {
  auto value = varint();
  next_tag();
  return value;
}

std::uint64_t reader::take_fixed(std::size_t size) {
  auto found = chunk(size);
  std::uint64_t value = 0;
  for (std::size_t i = 0; i < found.size(); ++i)
    value |= std::uint64_t{static_cast<unsigned char>(found[i])} << 8 * i;
  next_tag();
  return value;
}

std::string_view reader::take_bytes() {
  auto found = chunk(varint());
  next_tag();
  return found;
}

void reader::take_exactly(void* to, std::size_t size) {
  auto found = take_bytes();
  if (found.size() == size)
    std::memcpy(to, found.data(), size);
  else
    fail();
}

std::string_view reader::take_items() {
  if (static_cast<kind>(tag_ & 7) == kind::bytes)
    return take_bytes();
  const auto* start = at_;
  varint();
  std::string_view item{start, static_cast<std::size_t>(at_ - start)};
  next_tag();
  return item;
}

void reader::skip() {
  switch (static_cast<kind>(tag_ & 7)) {
  case kind::varint:
    varint();
    break;
  case kind::fixed64:
    chunk(8);
    break;
  case kind::bytes:
    chunk(varint());
    break;
  case kind::fixed32:
    chunk(4);
    break;
  default:
    fail();
  }
  next_tag();
}

void reader::next_tag() {
  tag_ = 0;
  if (at_ == end_)
    return;
  auto tag = varint();
  if (tag >> 3 != 0 && tag <= std::numeric_limits<std::uint32_t>::max())
    tag_ = static_cast<std::uint32_t>(tag);
  else
    fail();
}

std::string_view reader::chunk(std::uint64_t size) {
  if (size > static_cast<std::uint64_t>(end_ - at_)) {
    fail();
    return {at_, at_};
  }
  std::string_view found{at_, static_cast<std::size_t>(size)};
  at_ += size;
  return found;
}

std::uint64_t reader::long_varint() {
  std::uint64_t value = 0;
  for (std::size_t i = 0; i < varint_size_max && at_ != end_; ++i) {
    auto byte = static_cast<unsigned char>(*at_++);
    value |= std::uint64_t{byte & 127u} << 7 * i;
    if (byte < 128)
      return value;
  }
  fail();
  return 0;
}

} // namespace sluice::wire
