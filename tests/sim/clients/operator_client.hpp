// Operators: register, define and redefine events, open and close them, change their rates, remove them.
#pragma once

#include "sim/clients/client.hpp"
#include "sim/clients/definitions.hpp"
#include "sim/scene.hpp"

#include <functional>
#include <memory>
#include <string>
#include <vector>

namespace sluice::simulation {

/// One event under its slug; a removed one is registered again under a new number.
struct show {
  std::string slug;
  event_number number{};
  std::unique_ptr<definition_book> book;
  bool defined = false; // as far as the operator was told
};

/// Owned by one run; lasts as long.
class operator_client {
public:
  operator_client(scene& run, network& net);

  void begin();

  /// What users can choose from.
  const std::vector<show>& shows() const { return shows_; }

  /// Applies the present definition under a name that it never had.
  void rename(std::size_t which);

  /// Several edits of one event and other commands to it, all at once.
  void burst();

  /// After the storm: nothing is paused or closed that could still finish.
  void settle();

private:
  void think();
  /// As the node would that leads the event: a phase is too short to wait for `act`.
  void draw_phases();
  /// From feature level 5: postponements and pauses that end within the run.
  void interrupt_sales();
  void postpone(std::size_t which);
  void pause_briefly(std::size_t which);
  /// Does something to the event later, unless the storm is over or the event was removed.
  void later(std::size_t which, micros wait, std::function<void()> action);
  void set_admission(std::size_t which, const domain::admission_patch& patch);
  void steer(std::size_t which);
  void draw(std::size_t which);
  void act(std::size_t which);
  void enrol(std::size_t which);
  void define(std::size_t which, domain::event_definition d, bool force = false);
  void control(std::size_t which, domain::event_action action, bool force = false);

  scene& run_;
  network& net_;
  chance queue_dice_; // a separate stream for interrupt_sales
  std::vector<show> shows_;
};

} // namespace sluice::simulation
