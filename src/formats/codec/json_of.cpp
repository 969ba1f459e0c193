#include "formats/codec/json_of.hpp"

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
constexpr std::array<std::string_view, 16> secret{"admin_key_hash", "card",          "disk",          "hash",
                                                  "index_seed",     "request_high",  "request_low",   "spent_by",
                                                  "token_hash",     "wrapped_keys",  "replaced_keys", "sealed_secret",
                                                  "sale_seed",      "ticket_secret", "guest_name",    "email"};

void leave_out_secrets(Message& m) {
  const auto& look = *m.GetReflection();
  std::vector<const FieldDescriptor*> fields;
  look.ListFields(m, &fields);
  for (const auto* f : fields) {
    if (std::find(secret.begin(), secret.end(), f->name()) != secret.end()) {
      look.ClearField(&m, f);
      if (f->cpp_type() == FieldDescriptor::CPPTYPE_STRING && !f->is_repeated())
        look.SetString(&m, f, "(left out)");
    } else if (f->cpp_type() == FieldDescriptor::CPPTYPE_MESSAGE) {
      if (!f->is_repeated())
        leave_out_secrets(*look.MutableMessage(&m, f));
      for (int i = 0; f->is_repeated() && i < look.FieldSize(m, f); ++i)
        leave_out_secrets(*look.MutableRepeatedMessage(&m, f, i));
    }
  }
}

} // namespace

std::string json_of(const Message& message) {
  std::unique_ptr<Message> shown{message.New()};
  shown->CopyFrom(message);
  leave_out_secrets(*shown);
  std::string json;
  google::protobuf::util::JsonPrintOptions options;
  options.always_print_primitive_fields = true;
  auto status = google::protobuf::util::MessageToJsonString(*shown, &json, options);
  return status.ok() ? json : "{}";
}

} // namespace sluice::codec
