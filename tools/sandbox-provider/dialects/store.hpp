// The state of both dialects. Every change goes through `put` or `configure`, and is collected for the journal.
#pragma once

#include "sandbox-provider/dialects/habits.hpp"
#include "sandbox-provider/dialects/records.hpp"

#include <deque>
#include <optional>
#include <set>
#include <utility>

namespace sluice::sandbox::dialects {

struct configuration {
  habits behaviour;
  std::vector<webhook_endpoint> endpoints;

  static void fields(auto& m, auto& f) { f("habits", m.behaviour)("endpoints", m.endpoints); }
};

class store {
public:
  /// `public_url` is the base of the pages' links. `salt` must differ at every start: new ids are derived from it.
  store(std::string public_url, std::string salt) : public_url_{std::move(public_url)}, salt_{std::move(salt)} {}

  std::string new_id(std::string_view id_prefix);

  std::string page_url(const checkout& c) const { return public_url_ + "/pay/" + c.id; }

  /// By the id of the checkout or of any object that belongs to it.
  const checkout* find(std::string_view id) const;
  /// Oldest first.
  std::vector<const checkout*> with_reference(std::string_view reference) const;
  const stored_reply* reply_for(std::string_view key) const;
  /// A checkout whose page or authorisation has run out. The caller must end it.
  const checkout* next_overdue(wall_time now) const;

  const std::deque<checkout>& checkouts() const { return checkouts_; }

  const std::deque<event>& events() const { return events_; }

  const std::deque<delivery>& deliveries() const { return deliveries_; }

  /// The numbers of the deliveries that need another attempt.
  const std::set<std::uint64_t>& pending_deliveries() const { return pending_deliveries_; }

  const configuration& settings() const { return settings_; }

  const habits& behaviour() const { return settings_.behaviour; }

  // A record with the number 0 is new and gets the next number. References to stored records stay valid.
  const checkout& put(checkout c);
  const event& put(event e);
  void put(delivery d);
  void put(stored_reply r);
  void configure(configuration wanted);

  bool has_changed_checkouts() const { return !changes_.checkouts.empty(); }

  /// The changes since the last call as one line of the journal; empty if there are none.
  std::string take_changes();
  /// Applies a line of the journal. False: it is not one.
  bool replay(std::string_view line);

private:
  struct change_set {
    std::vector<checkout> checkouts;
    std::vector<event> events;
    std::vector<delivery> deliveries;
    std::vector<stored_reply> replies;
    std::optional<configuration> settings;

    static void fields(auto& m, auto& f) {
      f("checkouts", m.checkouts)("events", m.events)("deliveries", m.deliveries)("replies", m.replies);
      f("settings", m.settings);
    }
  };

  std::string public_url_;
  std::string salt_;
  std::uint64_t ids_made_ = 0;
  std::deque<checkout> checkouts_;
  std::deque<event> events_;
  std::deque<delivery> deliveries_;
  std::map<std::string, stored_reply, std::less<>> replies_;
  configuration settings_;
  change_set changes_;
  // Indexes, with the numbers of records:
  std::map<std::string, std::uint64_t, std::less<>> by_id_;
  std::multimap<std::string, std::uint64_t, std::less<>> by_reference_;
  std::set<std::pair<wall_time, std::uint64_t>> deadlines_;
  std::set<std::uint64_t> pending_deliveries_;
};

} // namespace sluice::sandbox::dialects
