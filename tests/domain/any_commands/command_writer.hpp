// Encodes commands, and gives some of them a field with any value that a reader accepts.
#pragma once

#include "domain/any_commands/dice.hpp"
#include "domain/any_commands/entry_host.hpp"
#include "domain/model/feature_level.hpp"
#include "formats/codec/message.hpp"
#include "support/random_record.hpp"

#include <string>
#include <vector>

namespace sluice::test {

/// The encoded record with one field as `other`, a record of the same type, has it.
std::string with_field_of(dice& d, const std::string& record, const std::string& other);

class command_writer {
public:
  command_writer(dice& d, const entry_time& now) : dice_{d}, now_{now} {}

  /// Leaves out what bridges keep out of the log: unreadable commands, and most of those of a level that is not active.
  template <class Body>
  void add(const entity_ref& to, Body body) {
    if (dice_.chance(4)) {
      Body other{};
      record_randomiser{dice_.engine()}.fill(other);
      if (!wire::read(with_field_of(dice_, wire::write(body), wire::write(other)), body))
        return;
    }
    if (domain::level_of(body) <= now_.level || dice_.chance(5))
      commands.push_back({to, codec::encode(body)});
  }

  std::vector<encoded_command> commands;

private:
  dice& dice_;
  const entry_time& now_;
};

} // namespace sluice::test
