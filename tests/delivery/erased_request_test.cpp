// What a sender does with a request that is in progress during an erasure. delivery_sim covers the records that wait.
#include "services/delivery/feed_text.hpp"
#include "services/delivery/webhook_sender.hpp"

#include <catch2/catch.hpp>

namespace erased_request_test {

using namespace sluice;
using namespace sluice::delivery;

namespace {

struct sending_one {
  sending_one() {
    domain::consumer hook;
    hook.terms.url = "https://shop.example/";
    line.id = {{0}, 1, 0, wall_time_from_ms(1)};
    line.json = R"({"userId":"ann"})";
    step();
    sender.on_hook(now, &hook, true);
    sender.on_read(now, step().read.value().number, delivery::feed_batch{{line}, {}, false, {}});
    step();
    sender.on_hook(now, &hook, true);
    request = step().sends.at(0).number;
  }

  sender_actions step() { return sender.step(now, 1); }

  sender_time now{{}, wall_time_from_ms(2), 6};
  webhook_sender sender{"hook", "one"};
  delivery::feed_line line;
  std::uint64_t request = 0;
};

} // namespace

TEST_CASE_METHOD(sending_one, "sender: after a purge, a request is cancelled only if its record has changed",
                 "[delivery]") {
  ++now.purge_version;
  auto id = delivery::fact_text(line.id);
  REQUIRE(step().finds == std::vector{id});
  bool is_erased = GENERATE(false, true);
  if (is_erased)
    line.json = R"({"userId":"erased-"})";
  sender.on_found(now, id, line);
  auto actions = step();
  CHECK(actions.cancels == is_erased);
  CHECK(actions.finds.empty());
}

TEST_CASE_METHOD(sending_one, "sender: during an erasure, a mail server's reply is not stored", "[delivery]") {
  now.is_erasing = GENERATE(false, true);
  now.steady += milliseconds{200};
  sender.on_sent(now, request, {attempt_status::rejected, "the server refuses the mail: 552 Ann is full"});
  CHECK(step().report.value().outcomes.at(0).reason.ends_with(now.is_erasing ? "552 (erased)" : "552 Ann is full"));
}

} // namespace erased_request_test
