#include "sim/clients/operator_client.hpp"

namespace sluice::simulation {

using domain::event_action;

operator_client::operator_client(scene& run, network& net)
    : run_{run}, net_{net}, queue_dice_{mix(run.options.seed) ^ 0x9E0F} {
  for (std::uint32_t i = 0; i < run.settings.events; ++i)
    shows_.push_back({"show" + std::to_string(i + 1), {}, nullptr, false});
}

void operator_client::begin() {
  net_.call(
      entity_ref::of_catalogue(),
      [] {
        return domain::found_cluster{"cluster", "keys", "hash"};
      },
      [](const outcome&) {});
  for (std::size_t i = 0; i < shows_.size(); ++i)
    enrol(i);
  think();
  if (run_.settings.kind == scenario::sales)
    draw_phases();
  if (run_.options.level_max >= queue_rules_level && !run_.options.speed && run_.options.spike == 0 &&
      queue_dice_.coin())
    interrupt_sales();
}

void operator_client::think() {
  run_.time.after(run_.dice.about(run_.settings.operator_think), [this] {
    if (!run_.stormy)
      return;
    act(static_cast<std::size_t>(run_.dice.below(shows_.size())));
    think();
  });
}

void operator_client::draw_phases() {
  run_.time.after(700 * ms, [this] {
    if (!run_.stormy)
      return;
    for (std::size_t i = 0; i < shows_.size(); ++i)
      if (const auto& d = shows_[i].book->current(); shows_[i].defined && !d.phases.empty() && d.has_raffle())
        draw(i);
    draw_phases();
  });
}

void operator_client::interrupt_sales() {
  run_.time.after(queue_dice_.about(8 * second), [this] {
    if (!run_.stormy)
      return;
    auto which = static_cast<std::size_t>(queue_dice_.below(shows_.size()));
    if (shows_[which].defined && run_.level() >= queue_rules_level)
      queue_dice_.coin() ? postpone(which) : pause_briefly(which);
    interrupt_sales();
  });
}

/// Soon after the new opening, a raffle is drawn, removed or reopened.
void operator_client::postpone(std::size_t which) {
  auto d = shows_[which].book->postponed();
  define(which, d);
  auto due = domain::phase_at(d, run_.wall());
  if (!due->raffle || !due->opens_after(run_.wall()))
    return;
  auto wait = ((*due->opens_at - run_.wall()).count() + queue_dice_.between(0, 800)) * ms;
  later(which, wait, [this, which] {
    auto choice = queue_dice_.below(6);
    if (choice < 2)
      draw(which);
    else if (choice < 5)
      define(which, shows_[which].book->without_raffle());
    else
      postpone(which);
  });
}

/// In half of the pauses the mode becomes `off`, which admits everybody at the end of the pause and nobody before.
void operator_client::pause_briefly(std::size_t which) {
  control(which, event_action::pause);
  auto length = queue_dice_.between(300, 4'000) * ms;
  if (queue_dice_.coin())
    later(which, length / 2,
          [this, which] { set_admission(which, shows_[which].book->patch(domain::admission_mode::off)); });
  later(which, length, [this, which] { control(which, event_action::resume); });
}

void operator_client::later(std::size_t which, micros wait, std::function<void()> action) {
  run_.time.after(wait, [this, which, number = shows_[which].number, action = std::move(action)] {
    if (run_.stormy && shows_[which].number == number)
      action();
  });
}

void operator_client::set_admission(std::size_t which, const domain::admission_patch& patch) {
  net_.call(
      entity_ref::of_event(shows_[which].number),
      [patch] {
        return domain::set_admission{patch, "operator"};
      },
      [](const outcome&) {});
}

void operator_client::enrol(std::size_t which) {
  auto& s = shows_[which];
  s.book = std::make_unique<definition_book>(run_, s.slug);
  s.number = {};
  s.defined = false;
  net_.call(
      entity_ref::of_catalogue(), [slug = s.slug] { return domain::register_event{slug}; },
      [this, which](const outcome& o) {
        const auto* made = o.as<domain::registered_reply>();
        if (made == nullptr)
          return;
        shows_[which].number = made->number;
        define(which, shows_[which].book->first());
      });
}

void operator_client::define(std::size_t which, domain::event_definition d, bool force) {
  auto number = shows_[which].number;
  auto seed = run_.dice.next();
  net_.call(
      entity_ref::of_event(number),
      [this, d, seed, force] {
        domain::define_event command{d, seed, "operator", {}, force};
        command.allows_cuts = seed % 4 == 0 && run_.level() >= domain::correction_level;
        if (run_.options.level_max >= domain::pin_level && run_.settings.level_5_from == 0)
          command.definition.series = {"season", "Season"}; // buyers rebook only within a series
        return command;
      },
      [this, which, number, d, force](const outcome& o) {
        auto& s = shows_[which];
        if (s.number != number)
          return;
        if (const auto* applied = o.as<domain::event_reply>()) {
          s.defined = true;
          s.book->accepted(d);
          if (!applied->conflicts.empty())
            ++run_.counts[deed::forced];
        } else if (o.why() == errc::event_in_sale) {
          ++run_.counts[deed::guarded];
          if (!force && run_.dice.coin())
            return define(which, d, true);
          s.book->give_up();
        }
      });
}

void operator_client::control(std::size_t which, event_action action, bool force) {
  auto number = shows_[which].number;
  net_.call(
      entity_ref::of_event(number),
      [action, force] {
        return domain::control_event{action, "hello", force, "operator"};
      },
      [this, which, number, action](const outcome& o) {
        if (action == event_action::remove && o.as<domain::done>() != nullptr && shows_[which].number == number)
          enrol(which);
      });
}

/// As the node would that leads the line.
void operator_client::steer(std::size_t which) {
  auto rate = static_cast<std::uint32_t>(run_.dice.spread(1, 9'000));
  net_.call(
      entity_ref::of_event(shows_[which].number),
      [rate] {
        return domain::steer{rate, "trouble"};
      },
      [](const outcome&) {});
}

/// Likewise, once nobody can enter the raffle any more.
void operator_client::draw(std::size_t which) {
  auto seed = std::to_string(run_.dice.next());
  // Steps of one to three people, or none.
  auto step = run_.level() >= domain::stepped_draw_level ? static_cast<std::uint32_t>(seed.back() % 4) : 0;
  net_.call(
      entity_ref::of_event(shows_[which].number),
      [seed, step, phase = domain::phase_at(shows_[which].book->current(), run_.wall())->id] {
        return domain::draw_places{seed, "root", phase, step};
      },
      [](const outcome&) {});
}

void operator_client::act(std::size_t which) {
  auto& s = shows_[which];
  if (!s.number)
    return enrol(which);
  if (s.book->current().has_raffle())
    draw(which);
  if (!s.defined)
    return define(which, s.book->next());
  auto choice = run_.dice.below(100);
  if (choice < 35)
    define(which, s.book->next());
  else if (choice < 55)
    set_admission(which, s.book->patch());
  else if (choice < 70)
    control(which, event_action::open);
  else if (choice < 78)
    control(which, event_action::pause);
  else if (choice < 86)
    control(which, event_action::resume);
  else if (choice < 90)
    control(which, event_action::close);
  else if (choice < 91)
    run_.settings.level_4_from > 0 ? control(which, event_action::say) : steer(which);
  else if (choice < 93)
    control(which, event_action::drain);
  else
    control(which, event_action::remove, run_.dice.coin());
}

void operator_client::burst() {
  auto which = static_cast<std::size_t>(run_.dice.below(shows_.size()));
  if (!shows_[which].defined)
    return;
  auto& book = *shows_[which].book;
  for (auto edits = run_.dice.below(5); edits > 0; --edits)
    define(which, run_.dice.below(4) == 0 ? book.next() : book.tightened(), run_.dice.coin());
  for (auto others = run_.dice.below(3); others > 0; --others)
    act(which);
  if (run_.dice.coin()) // mostly refused, without force
    control(which, event_action::remove);
}

void operator_client::rename(std::size_t which) {
  if (shows_[which].defined)
    define(which, shows_[which].book->renamed());
}

void operator_client::settle() {
  for (std::size_t i = 0; i < shows_.size(); ++i)
    if (shows_[i].defined) {
      if (shows_[i].book->current().has_raffle())
        draw(i);
      control(i, event_action::resume); // of a pause, and of a drain behind it
      control(i, event_action::resume);
    }
}

} // namespace sluice::simulation
