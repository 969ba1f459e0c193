#include "model/story.hpp"

#include "model/rules.hpp"
#include "model/views.hpp"

namespace sluice::model {

namespace {

/// Operations that work on the same things. Some faults need several of them in a row.
const std::vector<std::set<std::string_view>> themes{
    {"buy", "return as the buyer", "refund", "exchange as the buyer"},
    {"buy as a party", "rebook", "pay", "end a payment"},
    {"buy", "rebook", "rebook at the counter", "pay", "end a payment", "let time pass"},
    {"sell at the counter", "exchange as staff", "commit an earlier preview", "refund"},
    {"sell at the counter", "withhold or release stock", "join the waiting list", "leave the waiting list", "refund"},
    {"buy", "move at the counter", "refund", "settle money owed", "sell on invoice", "pay an invoice"},
    {"buy", "refund", "refuse or accept refunds", "end a refund later", "settle money owed", "advance a dispute",
     "repeat an earlier report"},
    {"buy", "return as the buyer", "refund in the dashboard", "refuse or accept refunds", "end a refund later",
     "settle money owed", "look at a payment"},
    {"buy", "move at the counter", "refund in the dashboard", "refuse or accept refunds", "cancel a date"},
    {"buy", "scan a ticket", "rebook", "pay", "exchange as staff"},
};

} // namespace

std::vector<step> steps_of(std::uint64_t seed, const series& show) {
  static const std::vector lists{purchase_operations(), change_operations(), money_operations(), provider_operations(),
                                 event_operations()};
  const std::set<std::string_view> theme_of_extras{"buy", "rebook", "pay", "end a payment"};
  std::mt19937_64 numbers{~seed};
  bool is_about_extras = show.has_group_rules && numbers() % 3 == 0;
  const auto& theme = is_about_extras ? theme_of_extras : themes[numbers() % themes.size()];
  auto percent_of_others = numbers() % (is_about_extras ? 30 : 70);
  std::vector<const operation*> choices;
  for (const auto& list : lists)
    for (const auto& one : list)
      if (theme.contains(one.name))
        choices.insert(choices.end(), 2 * one.weight, &one);
      else if (numbers() % 100 < percent_of_others)
        choices.insert(choices.end(), one.weight, &one);
  std::vector<step> steps(40);
  for (auto& one : steps)
    one = {choices[numbers() % choices.size()], numbers()};
  return steps;
}

std::optional<violation> play(sale& s, const std::vector<step>& steps) {
  try {
    for (const auto& [what, seed] : steps) {
      dice d{seed};
      auto before = s.api.transcript().size();
      what->run(s, d);
      if (s.api.transcript().size() == before)
        continue; // it has changed nothing
      s.settle();
      check_holds_and_bookings(s);
      check_rules(s);
      s.office.check_records();
    }
    dice d{steps.size()};
    for (auto& b : s.bookings)
      clear_up(s, d, b);
    check_holds_and_bookings(s);
    check_views(s);
    erase_and_delete(s);
    return std::nullopt;
  } catch (const violation& broken) {
    return broken;
  } catch (const std::exception& error) {
    return violation{"nothing throws", error.what()};
  }
}

} // namespace sluice::model
