#include "domain/any_commands/command_writer.hpp"

#include <google/protobuf/unknown_field_set.h>

namespace sluice::test {

std::string with_field_of(dice& d, const std::string& record, const std::string& other) {
  google::protobuf::UnknownFieldSet fields;
  google::protobuf::UnknownFieldSet others;
  if (!fields.ParseFromString(record) || !others.ParseFromString(other) || others.empty())
    return record;
  auto number = others.field(static_cast<int>(d.below(static_cast<std::size_t>(others.field_count())))).number();
  fields.DeleteByNumber(number);
  for (int i = 0; i < others.field_count(); ++i)
    if (others.field(i).number() == number)
      fields.AddField(others.field(i));
  std::string bytes;
  fields.SerializeToString(&bytes);
  return bytes;
}

} // namespace sluice::test
