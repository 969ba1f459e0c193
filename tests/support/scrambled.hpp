// Other valid encodings of a Protobuf message, which every reader must take for the same content.
#pragma once

#include <google/protobuf/descriptor.h>
#include <google/protobuf/unknown_field_set.h>

#include <algorithm>
#include <cstdint>
#include <deque>
#include <map>
#include <random>
#include <stdexcept>
#include <string>
#include <vector>

namespace sluice::test {

/// Encodes a message again: its fields in random order, its packed lists split and partly unpacked, and with unknown
/// fields in between; likewise its nested messages. Items of one list keep their order.
class scrambler {
public:
  explicit scrambler(std::mt19937_64& random) : random_{random} {}

  std::string scrambled(const google::protobuf::Descriptor& type, const std::string& bytes) {
    field_set in;
    if (!in.ParseFromString(bytes))
      throw std::logic_error{"the bytes are no " + type.full_name()};
    field_set out;
    for (int i = 0; i < in.field_count(); ++i) {
      const auto& field = in.field(i);
      const auto* schema = type.FindFieldByNumber(field.number());
      if (schema == nullptr)
        throw std::logic_error{type.full_name() + " has no field " + std::to_string(field.number())};
      if (schema->message_type() != nullptr)
        out.AddLengthDelimited(field.number(), scrambled(*schema->message_type(), field.length_delimited()));
      else if (schema->is_packed())
        add_split(field, out);
      else
        out.AddField(field);
    }
    while (random_() % 2 == 0)
      add_unknown(type, out);
    return shuffled(out);
  }

private:
  using field_set = google::protobuf::UnknownFieldSet;

  /// All packed lists of the schema are of varints.
  void add_split(const google::protobuf::UnknownField& list, field_set& out) {
    std::string run;
    std::string item;
    auto end_run = [&] {
      if (!run.empty() || random_() % 4 == 0) // an empty run is valid too
        out.AddLengthDelimited(list.number(), run);
      run.clear();
    };
    for (char byte : list.length_delimited()) {
      item += byte;
      if ((byte & 0x80) != 0)
        continue;
      auto choice = random_() % 3;
      if (choice != 0)
        end_run();
      if (choice == 1)
        out.AddVarint(list.number(), value_of(item));
      else
        run += item;
      item.clear();
    }
    end_run();
  }

  static std::uint64_t value_of(const std::string& varint) {
    std::uint64_t value = 0;
    for (std::size_t i = 0; i < varint.size(); ++i)
      value |= (static_cast<std::uint64_t>(varint[i]) & 127) << 7 * i;
    return value;
  }

  /// A number that the message does not have, often a known one plus a multiple of 64; or a known one with another wire
  /// type.
  void add_unknown(const google::protobuf::Descriptor& type, field_set& out) {
    auto number = static_cast<int>(1 + random_() % 70);
    if (type.field_count() > 0 && random_() % 2 == 0)
      number = type.field(static_cast<int>(random_() % static_cast<unsigned>(type.field_count())))->number();
    number += static_cast<int>(random_() % 3) * 64;
    if (const auto* known = type.FindFieldByNumber(number)) {
      if (known->type() == google::protobuf::FieldDescriptor::TYPE_FIXED32)
        out.AddFixed64(number, random_());
      else
        out.AddFixed32(number, static_cast<std::uint32_t>(random_()));
      return;
    }
    switch (random_() % 4) {
    case 0:
      out.AddVarint(number, random_());
      break;
    case 1:
      out.AddFixed32(number, static_cast<std::uint32_t>(random_()));
      break;
    case 2:
      out.AddFixed64(number, random_());
      break;
    default:
      out.AddLengthDelimited(number, std::string(random_() % 4, '\xff'));
    }
  }

  std::string shuffled(const field_set& in) {
    std::vector<int> numbers;
    std::map<int, std::deque<int>> positions; // by number
    for (int i = 0; i < in.field_count(); ++i) {
      numbers.push_back(in.field(i).number());
      positions[numbers.back()].push_back(i);
    }
    std::shuffle(numbers.begin(), numbers.end(), random_);
    field_set out;
    for (int number : numbers) {
      out.AddField(in.field(positions[number].front()));
      positions[number].pop_front();
    }
    std::string bytes;
    out.SerializeToString(&bytes);
    return bytes;
  }

  std::mt19937_64& random_;
};

} // namespace sluice::test
