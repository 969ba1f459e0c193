// Linked into a second sluiced, whose state machines fail on a command that contains one of the words in SLUICE_TEST_FAULTS.
#include "actors/entity_shell.hpp"
#include "base/core/assert.hpp"
#include "platform/version/version.hpp"

#include <cstdlib>
#include <stdexcept>

#include <alloca.h>

namespace sluice::test {

namespace {

void overflow_stack() {
  for (;;)
    *static_cast<volatile char*>(alloca(1024)) = 1;
}

void fail_if_poisoned(std::string_view command) {
  const char* enabled = std::getenv("SLUICE_TEST_FAULTS");
  auto has = [&](std::string_view word) {
    return enabled != nullptr && std::string_view{enabled}.find(word) != std::string_view::npos &&
           command.find(word) != std::string_view::npos;
  };
  SLUICE_ASSERT(!has("poison-assertion"), "a planted assertion");
  if (has("poison-exception"))
    throw std::out_of_range{"a planted exception"};
  if (has("poison-overflow"))
    overflow_stack();
}

class faulty_entity final : public actors::entity_shell {
public:
  explicit faulty_entity(std::unique_ptr<entity_shell> real) : real_{std::move(real)} {}

  /// Fails after the machine has changed.
  partition::delivered deliver(const partition::delivery& d) override {
    auto done = real_->deliver(d);
    for (const auto& message : d.messages)
      fail_if_poisoned(message.command);
    return done;
  }

  record_pieces save() override { return real_->save(); }

  record_pieces save_all() const override { return real_->save_all(); }

  std::vector<partition::boxed_publication> publish_all(const entry_time& now) override {
    return real_->publish_all(now);
  }

  partition::boxed_reply ask(const entry_time& now, const std::string& query) override {
    return real_->ask(now, query);
  }

  std::string describe() const override { return real_->describe(); }

private:
  std::unique_ptr<entity_shell> real_;
};

} // namespace

// The linker's --wrap redirects the daemon's calls to these.
#define SLUICE_MAKE_ENTITY                                                                                             \
  "_ZN6sluice6actors11make_entityERKNS_10entity_refERKSt6vectorISt4pairIjNSt7__cxx1112basic_stringIcSt11char_traitsIcESaIcEEEESaISC_EEb"
decltype(actors::make_entity) real_make_entity asm("__real_" SLUICE_MAKE_ENTITY);
decltype(actors::make_entity) make_faulty_entity asm("__wrap_" SLUICE_MAKE_ENTITY);
decltype(version::version_text) faulty_version asm("__wrap__ZN6sluice7version12version_textB5cxx11Ev");

std::unique_ptr<actors::entity_shell> make_faulty_entity(const entity_ref& ref, const loaded_pieces& pieces,
                                                         bool owes_all) {
  return std::make_unique<faulty_entity>(real_make_entity(ref, pieces, owes_all));
}

std::string faulty_version() {
  return "faulty";
}

} // namespace sluice::test
