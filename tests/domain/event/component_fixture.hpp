// A context for testing one component without an event.
#pragma once

#include "domain/event/event_context.hpp"
#include "domain/model/feature_level.hpp"

#include <memory>
#include <string>
#include <variant>
#include <vector>

namespace sluice::test {

/// An event of two areas, at the newest feature level.
struct component_fixture {
  std::shared_ptr<domain::placed_event> placed = std::make_shared<domain::placed_event>();
  std::shared_ptr<const domain::placed_event> shared = placed;
  domain::event_definition& definition = placed->definition;
  entry_time now{log_time{std::chrono::hours{1}}, wall_time{std::chrono::hours{1'000}}, domain::feature_level()};
  domain::board_publisher board;
  domain::effects out;

  component_fixture() {
    definition.currency = "EUR";
    for (std::uint32_t n = 1; n <= 2; ++n) {
      auto& block = placed->blocks.emplace_back();
      block.number = {n};
      block.area = true;
    }
  }

  /// Begins a new log entry, and forgets the effects so far.
  domain::event_context& next_entry(milliseconds later = {}) {
    out.clear();
    now.log += later;
    now.wall += later;
    return context_.emplace(event_number{1}, shared, domain::moment{now, ++index_}, board, out);
  }

  /// The users whose sessions were told anything in this entry, in order.
  std::vector<std::string> told_users() const {
    std::vector<std::string> users;
    for (const auto& effect : out)
      if (const auto* message = std::get_if<domain::tell>(&effect); message && !message->to.user.empty())
        users.push_back(message->to.user);
    return users;
  }

  template <class Effect>
  std::size_t count() const {
    std::size_t found = 0;
    for (const auto& effect : out)
      found += std::holds_alternative<Effect>(effect) ? 1 : 0;
    return found;
  }

private:
  log_index index_ = 0;
  std::optional<domain::event_context> context_;
};

} // namespace sluice::test
