#include "formats/codec/json_of.hpp"

#include "base/core/assert.hpp"
#include "sluice/descriptors.pb.h"

#include <google/protobuf/descriptor.pb.h>
#include <google/protobuf/dynamic_message.h>
#include <google/protobuf/util/json_util.h>

#include <algorithm>
#include <array>
#include <memory>
#include <string_view>

namespace sluice::codec {

namespace {

using google::protobuf::FieldDescriptor;
using google::protobuf::Message;

/// Fields of this name, in any message: whoever reads them could pass for somebody, guess what they were made from, or
/// write to a buyer.
constexpr std::array<std::string_view, 17> secret{
    "admin_key_hash", "sealed_settings", "card",          "disk",       "hash",         "index_seed",
    "request_high",   "request_low",     "spent_by",      "token_hash", "wrapped_keys", "replaced_keys",
    "sealed_secret",  "sale_seed",       "ticket_secret", "guest_name", "email"};

/// Parses by the schemas' descriptors, since generated classes for all records would take minutes to compile. Thread-safe.
class record_parser {
public:
  record_parser() {
    google::protobuf::FileDescriptorSet schemas;
    bool is_valid = schemas.ParseFromArray(proto::descriptors.data(), static_cast<int>(proto::descriptors.size()));
    for (const auto& schema : schemas.file())
      is_valid = is_valid && pool_.BuildFile(schema) != nullptr;
    SLUICE_ASSERT(is_valid, "the embedded schemas are damaged");
  }

  /// Null if the bytes are not of that type.
  static std::unique_ptr<Message> parse(std::string_view type, std::string_view bytes) {
    static record_parser parser;
    const auto* descriptor = parser.pool_.FindMessageTypeByName("sluice.proto." + std::string{type});
    SLUICE_ASSERT(descriptor != nullptr, "no embedded schema has this message");
    std::unique_ptr<Message> message{parser.factory_.GetPrototype(descriptor)->New()};
    if (!message->ParseFromArray(bytes.data(), static_cast<int>(bytes.size())))
      message.reset();
    return message;
  }

private:
  google::protobuf::DescriptorPool pool_;
  google::protobuf::DynamicMessageFactory factory_;
};

void leave_out_secrets(Message& m, std::string_view omitted) {
  const auto& look = *m.GetReflection();
  std::vector<const FieldDescriptor*> fields;
  look.ListFields(m, &fields);
  for (const auto* f : fields) {
    if (std::find(secret.begin(), secret.end(), f->name()) != secret.end() || f->full_name() == omitted) {
      look.ClearField(&m, f);
      if (f->cpp_type() == FieldDescriptor::CPPTYPE_STRING && !f->is_repeated())
        look.SetString(&m, f, "(left out)");
    } else if (f->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE) {
      if (!f->is_repeated())
        leave_out_secrets(*look.MutableMessage(&m, f), omitted);
      for (int i = 0; f->is_repeated() && i < look.FieldSize(m, f); ++i)
        leave_out_secrets(*look.MutableRepeatedMessage(&m, f, i), omitted);
    }
  }
}

} // namespace

bool is_well_formed(std::string_view type, std::string_view bytes) {
  return record_parser::parse(type, bytes) != nullptr;
}

std::string json_of(std::string_view type, std::string_view bytes, std::string_view omitted) {
  auto shown = record_parser::parse(type, bytes);
  if (!shown)
    return "{}";
  leave_out_secrets(*shown, omitted);
  std::string json;
  google::protobuf::util::JsonPrintOptions options;
  options.always_print_primitive_fields = true;
  auto status = google::protobuf::util::MessageToJsonString(*shown, &json, options);
  return status.ok() ? json : "{}";
}

} // namespace sluice::codec
