// No sequence of commands may stop a state machine, since every replica would stop, and again at each restart.
// SLUICE_COMMAND_SEEDS=FIRST:COUNT runs other seeds; SLUICE_COMMAND_TRACE=1 prints the commands.
#include "base/core/at_work.hpp"
#include "domain/any_commands/cluster_clients.hpp"
#include "domain/any_commands/sale_clients.hpp"

#include <catch2/catch.hpp>

#include <cstdlib>
#include <iostream>

namespace sluice::test::any_commands {

class random_log {
public:
  explicit random_log(std::uint64_t seed) : dice_{seed} {
    now_ = {log_time_from_ms(1'000), wall_time_from_ms(1'900'000'000'000), feature_level_at_start()};
    commands_max_ = dice_.one_of({4U, 10U, 24U});
  }

  void run_entry() {
    pass_time();
    if (!clients_ || host_.is_removed(clients_->event()))
      clients_.emplace(event_number{++events_}, dice_, now_, host_, out_);
    auto commands = next_commands();
    if (is_traced_)
      for (const auto& c : commands)
        std::cerr << to_ms(now_.log) << " level " << now_.level << ' ' << to_string(c.to) << ' '
                  << codec::describe_message(c.body) << '\n';
    auto result = host_.execute(now_, commands);
    notes_ = std::move(result.notes);
    clients_->learn(result);
    for (const auto& [command, reply] : result.answers) {
      if (const auto* r = std::get_if<domain::reservation_reply>(&reply))
        states_seen.insert(r->state);
      if (const auto* why = std::get_if<domain::refusal>(&reply); why != nullptr && is_traced_)
        std::cerr << "  refused " << code_of(why->why) << ' ' << codec::describe_message(command.body) << '\n';
    }
    host_.checkpoint();
    for (const auto& ref : host_.entities())
      if (dice_.chance(5))
        host_.reload(ref, now_);
  }

  std::set<domain::reservation_state> states_seen;

private:
  std::uint32_t feature_level_at_start() {
    return dice_.chance(50) ? domain::feature_level() : dice_.chance(60) ? 5 + dice_.below(2) : 1 + dice_.below(4);
  }

  void pass_time() {
    milliseconds passed{dice_.chance(97) ? dice_.one_of({0, 1, 100, 100, 1'000, 5'000})
                                         : dice_.one_of({60'000, 600'000, 8 * 86'400'000})};
    now_.log += passed;
    now_.wall += now_.level >= 5 && dice_.chance(1) ? -passed : passed;
    if (now_.level < domain::feature_level() && dice_.chance(1))
      ++now_.level;
  }

  /// Pulses come first, as in a partition, but can be late. A bridge can send a command again at any time.
  std::vector<encoded_command> next_commands() {
    out_.commands = std::move(notes_);
    for (const auto& ref : host_.due(now_.log))
      if (dice_.chance(80))
        out_.commands.insert(out_.commands.begin(), {ref, codec::encode(domain::pulse{})});
    for (auto count = 1 + dice_.below(commands_max_); count > 0; --count) {
      auto before = out_.commands.size();
      if (dice_.chance(8))
        add_cluster_command(dice_, now_, host_, out_);
      else
        clients_->act();
      sent_.insert(sent_.end(), out_.commands.begin() + static_cast<std::ptrdiff_t>(before), out_.commands.end());
      if (!sent_.empty() && dice_.chance(10)) {
        auto age = dice_.below(std::min(sent_.size(), dice_.one_of<std::size_t>({1, 10, 100})));
        out_.commands.push_back(sent_[sent_.size() - 1 - age]);
      }
    }
    return std::move(out_.commands);
  }

  dice dice_;
  entry_time now_;
  entry_host host_;
  command_writer out_{dice_, now_};
  std::optional<sale_clients> clients_;
  std::vector<encoded_command> notes_;
  std::vector<encoded_command> sent_;
  std::uint32_t events_ = 0;
  std::uint32_t commands_max_ = 0;
  bool is_traced_ = std::getenv("SLUICE_COMMAND_TRACE") != nullptr;
};

TEST_CASE("any commands: every entry ends, answers its commands, and leaves a state that can be loaded", "[domain]") {
  constexpr int entries = 100;
  const char* chosen = std::getenv("SLUICE_COMMAND_SEEDS");
  std::string range = chosen != nullptr ? chosen : "1:20";
  auto first = std::stoull(range);
  auto count = std::stoull(range.substr(range.find(':') + 1));
  std::set<domain::reservation_state> states_seen;
  for (auto seed = first; seed < first + count; ++seed) {
    INFO("seed " << seed);
    random_log log{seed};
    for (int entry = 1; entry <= entries; ++entry)
      must_do([&] { return "seed " + std::to_string(seed) + ", entry " + std::to_string(entry); },
              [&] { log.run_entry(); });
    states_seen.merge(log.states_seen);
  }
  using enum domain::reservation_state;
  if (chosen == nullptr) // the commands get past the first refusals
    for (auto state : {paying, confirmed, failed, cancelled, refund_pending, refunded})
      CHECK(states_seen.contains(state));
}

} // namespace sluice::test::any_commands
