// The records of a node's local store and of calls between nodes against libprotobuf, on random content.
#include "base/core/feed_offset.hpp"
#include "platform/history/stretch.hpp"
#include "platform/rpc/budget_calls.hpp"
#include "platform/rpc/buyers_calls.hpp"
#include "platform/rpc/customers_calls.hpp"
#include "platform/rpc/erasure_calls.hpp"
#include "platform/rpc/rpc_channel.hpp"
#include "platform/rpc/sale_analytics_calls.hpp"
#include "platform/views/estimates/queue_history.hpp"
#include "services/analytics/sale_profile.hpp"
#include "services/audit/archive/archive.hpp"
#include "sluice/local_store.pb.h"
#include "sluice/node_calls.pb.h"
#include "support/protobuf_check.hpp"

#include <catch2/catch.hpp>

#include <algorithm>
#include <string>
#include <vector>

namespace protobuf_test {

using namespace sluice;

namespace {

bool is_checked_by_codec_tests(const test::declared_record& record) {
  auto folders = test::codec_record_folders();
  return std::any_of(folders.begin(), folders.end(),
                     [&](const auto& folder) { return record.file.starts_with(folder); });
}

/// Questions and their answers are a line of text (base/core/wire/words.hpp), and so have no message, unless they are `packed`.
bool is_sent_as_words(const test::declared_record& record) {
  if (record.name.find("::calls::") == std::string::npos)
    return false;
  auto name = record.name.substr(record.name.rfind(':') + 1);
  return name != "packed" && test::source_text(record.file).find("packed<" + name + '>') == std::string::npos;
}

} // namespace

TEST_CASE("node: every record has a message, and agrees with libprotobuf in both directions", "[node][protobuf]") {
  test::protobuf_check check;
  check.compare<audit::archive::head>(proto::ArchiveHead{});
  check.compare<bookings::booking>(proto::ArchivedBooking{});
  check.compare<history::stretch>(proto::HistorySegment{});
  check.compare<analytics::timeline_head>(proto::TimelineHead{});
  check.compare<analytics::bucket>(proto::TimelineBucket{});
  check.compare<analytics::sale_profile>(proto::SaleProfile{});
  check.compare<views::queue_history>(proto::QueueHistory{});
  check.compare<decltype(rpc::calls::timeline::body)>(proto::TimelineCall{});
  check.compare<decltype(rpc::calls::forecast::body)>(proto::ForecastCall{});
  check.compare<decltype(rpc::calls::sale_profile::body)>(proto::SaleProfileCall{});
  check.compare<written_offset<feed_offset>>(proto::FeedOffset{});
  check.compare<decltype(rpc::calls::feed_page::body)>(proto::FeedPageCall{});
  check.compare<rpc::calls::feed_page::answer>(proto::FeedPageAnswer{});
  check.compare<rpc::calls::consumer_warnings::answer>(proto::ConsumerWarningsAnswer{});
  check.compare<decltype(rpc::calls::send_mail::body)>(proto::SendMailCall{});
  check.compare<rpc::calls::payment_demand::answer>(proto::PaymentDemandCall{});
  check.compare<decltype(rpc::calls::find_customers::body)>(proto::FindCustomersCall{});
  check.compare<rpc::calls::find_customers::answer>(proto::FindCustomersAnswer{});
  check.compare<decltype(rpc::calls::customer_history::body)>(proto::CustomerHistoryCall{});
  check.compare<decltype(rpc::calls::read_buyers::body)>(proto::ReadBuyersCall{});
  check.compare<rpc::calls::read_buyers::answer>(proto::ReadBuyersAnswer{});
  check.compare<decltype(rpc::calls::mentions::body)>(proto::MentionsCall{});
  check.compare<rpc::calls::mentions::answer>(proto::MentionsAnswer{});
  check.compare<decltype(rpc::calls::erasure_step::body)>(proto::ErasureStepCall{});
  check.compare<decltype(rpc::calls::sale::body)>(proto::SaleCall{});
  check.compare<rpc::calls::packed<rpc::encoding::sale_reply>>(proto::SaleAnswer{});

  check.check_all_fields_reached();
  auto declared = test::records_under({"src/", "actors/", "tools/"});
  std::erase_if(declared, is_checked_by_codec_tests);
  std::erase_if(declared, is_sent_as_words);
  // The sandbox provider stores its records as JSON.
  std::erase_if(declared, [](const auto& record) { return record.file.starts_with("tools/sandbox-provider/"); });
  check.check_all_records_reached(declared, {
                                                "sluice::wire::detail::map_entry", // how the reader takes any map
                                                "sluice::feed::record_head",       // reads two fields of a FeedRecord
                                            });
}

} // namespace protobuf_test
