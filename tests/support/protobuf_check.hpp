// The property test of records against libprotobuf. Catch's `--rng-seed` chooses the content.
#pragma once

#include "base/core/wire/wire_format.hpp"
#include "support/random_record.hpp"
#include "support/record_mirror.hpp"
#include "support/record_sources.hpp"
#include "support/scrambled.hpp"

#include <boost/core/demangle.hpp>
#include <catch2/catch.hpp>

#include <algorithm>
#include <memory>
#include <optional>
#include <random>
#include <set>
#include <string>
#include <vector>

namespace sluice::test {

class protobuf_check {
public:
  /// Compares `Record` and all records within it with the message, in both directions.
  template <class Record>
  void compare(const google::protobuf::Message& prototype) {
    auto make = [](std::mt19937_64& random, record_mirror mirror) {
      Record record{};
      record_randomiser{random}.fill(record);
      mirror.content(record);
      return wire::write(record);
    };
    auto rewrite = [](const std::string& bytes) {
      Record record{};
      return wire::read(bytes, record) ? std::optional{wire::write(record)} : std::nullopt;
    };
    compare(prototype, {make, rewrite});
  }

  /// Fails for a field of the compared messages that no record has filled.
  void check_all_fields_reached() const {
    for (const auto* type : messages_)
      for (int i = 0; i < type->field_count(); ++i)
        if (!reached_.fields.contains(type->field(i)))
          FAIL_CHECK(type->field(i)->full_name() << " is in no record's list of fields");
  }

  /// Fails for a record that was not compared, unless it is `exempt`, and for an exemption that is out of date.
  void check_all_records_reached(const std::vector<declared_record>& declared, std::set<std::string> exempt) const {
    std::set<std::string> compared;
    for (const auto& type : reached_.records)
      compared.insert(without_arguments(boost::core::demangle(type.name())));
    REQUIRE_FALSE(declared.empty());
    for (const auto& record : declared)
      if (!compared.contains(record.name) && exempt.erase(record.name) == 0)
        FAIL_CHECK(record.name << " in " << record.file << " is compared with no message: add one in proto/, and "
                               << "pass both to `compare` in this test");
    for (const auto& name : exempt)
      FAIL_CHECK(name << " needs no exemption: remove it from this test");
  }

private:
  /// All that depends on a record's type.
  struct erased_record {
    /// Makes a random record, copies it to the mirror, and returns what our writer makes of it.
    std::string (*make)(std::mt19937_64&, record_mirror);
    /// Our reader, then our writer. Empty: the bytes were refused.
    std::optional<std::string> (*rewrite)(const std::string&);
  };

  void compare(const google::protobuf::Message& prototype, erased_record record) {
    const auto& type = *prototype.GetDescriptor();
    add_message(type);
    std::mt19937_64 random{Catch::rngSeed()};
    int rounds = std::max(100, type.real_oneof_decl_count() > 0 ? 40 * type.field_count() : 0);
    for (int round = 0; round < rounds; ++round) {
      INFO(type.full_name() << ", seed " << Catch::rngSeed() << ", round " << round);
      std::unique_ptr<google::protobuf::Message> expected{prototype.New()};
      std::unique_ptr<google::protobuf::Message> parsed{prototype.New()};
      const auto ours = record.make(random, {*expected, reached_});
      const auto theirs = expected->SerializeAsString();

      // libprotobuf keeps unknown fields, so equal bytes also mean that it found none.
      if (!parsed->ParseFromString(ours) || parsed->SerializeAsString() != theirs)
        FAIL("the record has\n" << expected->DebugString() << "libprotobuf read\n" << parsed->DebugString());

      // The writer is now known to lose nothing, so equal bytes mean equal records.
      if (record.rewrite(theirs) != ours)
        FAIL("libprotobuf's encoding was refused or misread:\n" << expected->DebugString());

      const auto other = scrambler{random}.scrambled(type, theirs);
      REQUIRE(parsed->ParseFromString(other));
      parsed->DiscardUnknownFields();
      if (parsed->SerializeAsString() != theirs)
        FAIL("the scrambler changed the content of\n" << expected->DebugString());
      if (record.rewrite(other) != ours)
        FAIL("a scrambled encoding was refused or misread:\n" << expected->DebugString());
    }
  }

  void add_message(const google::protobuf::Descriptor& type) {
    if (!messages_.insert(&type).second)
      return;
    for (int i = 0; i < type.field_count(); ++i)
      if (const auto* inner = type.field(i)->message_type())
        add_message(*inner);
  }

  /// A type's name without its template arguments.
  static std::string without_arguments(const std::string& name) {
    std::string plain;
    int depth = 0;
    for (char c : name) {
      depth += c == '<' ? 1 : 0;
      if (depth == 0)
        plain += c;
      depth -= c == '>' ? 1 : 0;
    }
    return plain;
  }

  mirror_coverage reached_;
  std::set<const google::protobuf::Descriptor*> messages_;
};

} // namespace sluice::test
