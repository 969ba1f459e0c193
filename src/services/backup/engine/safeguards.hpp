// What a restore to an earlier time must not undo, from the feed records that it discards.
#pragma once

#include "domain/model/facts.hpp"
#include "domain/model/publications.hpp"
#include "domain/model/seating/seating_messages.hpp"
#include "domain/model/tickets/ticket_messages.hpp"

#include <map>

namespace sluice::backup {

/// Of one event.
class safeguards {
public:
  struct reissue {
    std::string user;
    domain::send_tickets command;
  };

  /// In the order of the feed.
  void add(const domain::fact& record);

  /// For what was given out without a payment that names it. Reconciliation finds the rest.
  std::vector<domain::set_off_sale> withholdings(const domain::placed_event& placed) const;

  const std::vector<reissue>& reissues() const { return reissues_; }

private:
  std::map<reservation_id, std::vector<domain::priced_part>> taken_;
  std::map<reservation_id, std::string> addresses_;
  std::vector<reissue> reissues_;
};

} // namespace sluice::backup
