// The records of a node's local store and of calls between nodes against libprotobuf, on random content.
#include "services/analytics/sale_profile.hpp"
#include "services/audit/archive/archive.hpp"
#include "base/core/feed_offset.hpp"
#include "platform/history/stretch.hpp"
#include "platform/rpc/budget_calls.hpp"
#include "platform/rpc/customers_calls.hpp"
#include "platform/rpc/erasure_calls.hpp"
#include "platform/rpc/questions.hpp"
#include "platform/rpc/sale_analytics_calls.hpp"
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

/// Questions and their answers are a line of text (core/words.hpp), and so have no message, unless they are `packed`.
bool is_sent_as_words(const test::declared_record& record) {
  if (record.name.find("::question::") == std::string::npos)
    return false;
  auto name = record.name.substr(record.name.rfind(':') + 1);
  return name != "packed" && test::source_text(record.file).find("packed<" + name + '>') == std::string::npos;
}

} // namespace

TEST_CASE("node: every record has a message, and agrees with libprotobuf in both directions", "[node][protobuf]") {
  namespace question = node::question;
  test::protobuf_check check;
  check.compare<node::archive::head>(proto::ArchiveHead{});
  check.compare<node::booking>(proto::ArchivedBooking{});
  check.compare<history::stretch>(proto::HistorySegment{});
  check.compare<analytics::timeline_head>(proto::TimelineHead{});
  check.compare<analytics::bucket>(proto::TimelineBucket{});
  check.compare<analytics::sale_profile>(proto::SaleProfile{});
  check.compare<decltype(question::timeline::body)>(proto::TimelineCall{});
  check.compare<decltype(question::forecast::body)>(proto::ForecastCall{});
  check.compare<decltype(question::sale_profile::body)>(proto::SaleProfileCall{});
  check.compare<written_offset<feed_offset>>(proto::FeedOffset{});
  check.compare<decltype(question::feed_page::body)>(proto::FeedPageCall{});
  check.compare<question::feed_page::answer>(proto::FeedPageAnswer{});
  check.compare<question::consumer_warnings::answer>(proto::ConsumerWarningsAnswer{});
  check.compare<question::payment_demand::answer>(proto::PaymentDemandCall{});
  check.compare<decltype(question::find_customers::body)>(proto::FindCustomersCall{});
  check.compare<question::find_customers::answer>(proto::FindCustomersAnswer{});
  check.compare<decltype(question::customer_history::body)>(proto::CustomerHistoryCall{});
  check.compare<decltype(question::mentions::body)>(proto::MentionsCall{});
  check.compare<question::mentions::answer>(proto::MentionsAnswer{});
  check.compare<decltype(question::erasure_step::body)>(proto::ErasureStepCall{});
  check.compare<decltype(question::sale::body)>(proto::SaleCall{});
  check.compare<question::packed<rpc::encoding::sale_reply>>(proto::SaleAnswer{});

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
