// The records of the log, of checkpoints and of replication against libprotobuf, on random content.
#include "cluster/raft/types.hpp"
#include "cluster/stored_sightings.hpp"
#include "domain/catalogue/catalogue.hpp"
#include "domain/catalogue/consumers.hpp"
#include "domain/catalogue/ranking.hpp"
#include "domain/session/session.hpp"
#include "formats/codec/message.hpp"
#include "formats/codec/reply.hpp"
#include "formats/codec/written_area.hpp"
#include "formats/codec/written_block_update.hpp"
#include "formats/codec/written_event.hpp"
#include "formats/codec/written_seat_block.hpp"
#include "formats/codec/written_seats.hpp"
#include "sluice/area.pb.h"
#include "sluice/fact.pb.h"
#include "sluice/message.pb.h"
#include "sluice/publication.pb.h"
#include "sluice/raft.pb.h"
#include "sluice/seat_block.pb.h"
#include "support/any_message.hpp"
#include "support/protobuf_check.hpp"

#include <boost/mp11.hpp>
#include <catch2/catch.hpp>

#include <type_traits>

namespace protobuf_test {

using namespace sluice;

namespace {

template <class Body>
using has_wire_number = std::bool_constant<codec::is_message<Body>>;

using numbered_message =
    boost::mp11::mp_rename<boost::mp11::mp_copy_if<test::message_types, has_wire_number>, std::variant>;

} // namespace

TEST_CASE("codec: every record has a message, and agrees with libprotobuf in both directions", "[codec][protobuf]") {
  test::protobuf_check check;
  check.compare<numbered_message>(proto::Message{});
  check.compare<domain::reply>(proto::Reply{});
  check.compare<domain::publication>(proto::Publication{});
  check.compare<domain::fact>(proto::Fact{});
  check.compare<domain::charge>(proto::Charge{});
  check.compare<raft::message>(proto::RaftMessage{});
  check.compare<wire::stored_sightings>(proto::Sightings{});

  check.compare<codec::written_head<domain::event_head, domain::waiting_room::counters>>(proto::EventHead{});
  check.compare<domain::placed_event>(proto::PlacedEvent{});
  check.compare<domain::ticket_chunk>(proto::TicketChunk{});
  check.compare<codec::written_visits>(proto::VisitChunk{});
  check.compare<codec::written_block>(proto::SeatBlockRecord{});
  check.compare<codec::written_area<domain::area_state>>(proto::AreaRecord{});
  check.compare<codec::written_holds>(proto::AreaHolds{});
  check.compare<domain::session_state>(proto::SessionRecord{});
  check.compare<domain::catalogue_state>(proto::CatalogueRecord{});
  check.compare<domain::consumers_state>(proto::ConsumersRecord{});
  check.compare<domain::ranking_state>(proto::RankingRecord{});

  check.check_all_fields_reached();
  check.check_all_records_reached(
      test::records_under(test::codec_record_folders()),
      {
          // They point into other strings. The tests of entries and of the feed use the generated code.
          "sluice::partition::command_record",
          "sluice::partition::entity_record",
          "sluice::partition::entry_record",
          "sluice::partition::fault_of_entry",
          "sluice::partition::feed_record_view",
          "sluice::partition::feed_record_view::item",
          "sluice::partition::forwarded_commands",
          "sluice::partition::note_record",
          "sluice::partition::origin_record",
          "sluice::partition::peer_item",
          // Their fields are part of other records' lists, and are compared there.
          "sluice::domain::payment",
          "sluice::domain::raffle_state",
          "sluice::domain::rule_set",
          "sluice::domain::share_ledger",
          "sluice::domain::waiting_room::counters",
          // Likewise, the components of `session_state`.
          "sluice::domain::active_visit",
          "sluice::domain::announcement_inbox",
          "sluice::domain::area_removals",
          "sluice::domain::contact_store",
          "sluice::domain::exchange_history",
          "sluice::domain::group_membership",
          "sluice::domain::key_store",
          "sluice::domain::offer_table",
          "sluice::domain::purchase_limit",
          "sluice::domain::quota_usage",
          "sluice::domain::reservation_table",
          "sluice::domain::session_holds",
          "sluice::domain::standing_reporter",
          // Only written; tests/cluster/wire_test.cpp parses them as a PeerItem.
          "sluice::wire::raft_item",
          "sluice::wire::raft_item::addressed",
      });
}

} // namespace protobuf_test
