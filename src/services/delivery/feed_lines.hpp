// Turns the facts that one read finds into lines: filters them, and gives events, blocks and seats their names.
#pragma once

#include "platform/views/read_models.hpp"
#include "services/delivery/feed_port.hpp"

#include <map>

namespace sluice::delivery {

/// Lives for one read, on one thread.
class feed_lines {
public:
  feed_lines(const views::read_models& models, const feed_request& request, feed_batch& to,
             const std::string& public_url);

  /// Adds the fact to the batch if it is asked for; the batch's offset must be just behind it.
  feed::verdict take(const feed::found_fact& f);

  /// A fact came before its names did.
  bool awaits_names() const { return awaits_names_; }

private:
  struct event_names {
    std::string id;                               // empty: of the cluster, or of an event that nobody remembers
    std::shared_ptr<const views::plan_view> plan; // null once it is removed
    bool is_listed = false;                       // in the catalogue
  };

  const event_names& names_of(event_number event);
  bool is_early(const feed::found_fact& f, const event_names& names, const std::optional<domain::fact>& what) const;
  bool is_wanted(const feed_line& line) const;
  void write(feed_line& line, const feed::found_fact& f, const std::optional<domain::fact>& what,
             const views::plan_view* plan) const;

  const views::read_models& models_;
  std::shared_ptr<const domain::catalogue_update> catalogue_;
  const feed_request& request_;
  feed_batch& batch_;
  wall_time now_;
  notice_links links_;
  std::map<event_number, event_names> names_;
  std::size_t bytes_ = 0;
  bool awaits_names_ = false;
};

} // namespace sluice::delivery
