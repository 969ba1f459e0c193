// The input and output that all components of an event share.
#pragma once

#include "domain/event/board_publisher.hpp"
#include "domain/model/effects.hpp"

#include <memory>
#include <string>
#include <utility>

namespace sluice::domain {

/// Lives for one call of the event. It gives a component the time and the current definition, and collects its effects.
/// It gives no access to other components: those are explicit arguments. A const context is read-only.
class event_context {
public:
  /// `placed` is read anew on each access, so the context follows a change of the definition.
  event_context(event_number number, const std::shared_ptr<const placed_event>& placed, const moment& at,
                board_publisher& board, effects& out)
      : number_{number}, placed_{placed}, at_{at}, board_{board}, out_{out} {}

  event_number number() const { return number_; }

  const entry_time& now() const { return at_.now; }

  log_index entry() const { return at_.index; }

  bool is_active(std::uint32_t level) const { return at_.now.level >= level; }

  /// Null until the first definition, and after a removal.
  const std::shared_ptr<const placed_event>& placement() const { return placed_; }

  const placed_event& placed() const { return *placed_; }

  const event_definition& definition() const { return placed_->definition; }

  effects& out() { return out_; }

  template <class Reply>
  void respond(Reply&& body) {
    out_.emplace_back(answer{std::forward<Reply>(body)});
  }

  void refuse(errc why, std::string detail = {}, error_cause cause = error_cause::none);

  /// Appends a record to the feed.
  template <class Fact>
  void record(Fact&& body) {
    out_.emplace_back(fact{std::forward<Fact>(body)});
  }

  /// Records an `event_changed` with the current admission settings.
  void record_change(const char* what, std::string by, std::string detail = {});

  template <class Address, class Body>
  void send(const Address& to, Body&& body) {
    out_.emplace_back(tell{to, std::forward<Body>(body)});
  }

  template <class Body>
  void send_to_session(std::string user, Body&& body) {
    send(entity_ref::of_session(number_, std::move(user)), std::forward<Body>(body));
  }

  /// Arrives in the next superstep.
  template <class Body>
  void send_to_self(Body&& body) {
    send(entity_ref::of_event(number_), std::forward<Body>(body));
  }

  stock_at address_of(const placed_block& block) const {
    return entity_ref::of_stock(number_, block.number, block.area);
  }

  /// The event publishes its serving board at the end of this superstep.
  void mark_board_changed() { board_.mark_changed(); }

private:
  event_number number_;
  const std::shared_ptr<const placed_event>& placed_;
  moment at_;
  board_publisher& board_;
  effects& out_;
};

} // namespace sluice::domain
