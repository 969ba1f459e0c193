#include "services/audit/reconciler/snapshot_reader.hpp"

#include "services/audit/verify/verify.hpp"

#include <ctime>

namespace sluice::audit {

namespace {

std::chrono::nanoseconds thread_cpu() {
  timespec used{};
  ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
  return std::chrono::seconds{used.tv_sec} + std::chrono::nanoseconds{used.tv_nsec};
}

} // namespace

void snapshot_reader::take(event_number event, on_snapshot done) {
  auto sale = std::make_shared<reconciliation::sale_snapshot>();
  auto failure = std::make_shared<std::string>("the event is changing its leader");
  auto fill = [this, sale, failure](const indexing::event_feed& feed) -> result<std::string> {
    auto view = models_.find(feed.event);
    auto began = thread_cpu();
    auto plan = view ? view->borrow_plan() : nullptr;
    if (!plan)
      return rpc::declined();
    try {
      sale->placed = {plan, &plan->placed()};
      read(feed, *view, *plan, *sale);
      sale->cost = std::chrono::duration_cast<std::chrono::microseconds>(thread_cpu() - began);
      return std::string{};
    } catch (const std::exception& e) {
      *failure = e.what();
      return rpc::declined();
    }
  };
  feeds_.read(event, std::move(fill), [sale, failure, done = std::move(done)](const result<std::string>& filled) {
    if (filled)
      return done(std::shared_ptr<const reconciliation::sale_snapshot>{sale});
    done(error{errc::node_not_ready, *failure + "; try again"});
  });
}

void snapshot_reader::read(indexing::event_feed feed, const views::event_view& event, const views::plan_view& plan,
                           reconciliation::sale_snapshot& to) {
  if (std::lock_guard lock{lock_}; feed.since == 0 && feed.before.empty() && first_records_.contains(feed.event))
    feed.since = first_records_[feed.event];
  auto board = event.with_board([](const views::serving_board& b) { return std::pair{b.version(), b.figures()}; });
  const auto& book = to.records.book;
  std::pair<std::int64_t, std::int64_t> sums; // as of the board
  log_index first = 0;
  auto recount = verify_stock(feed, event, plan, [&](const indexing::told_fact& f) {
    to.records.take(f.at, *f.what);
    first = first == 0 ? f.index : first;
    if (f.index <= board.first)
      sums = {book.sold, book.revenue};
  });
  to.found = board.second.found;
  to.misfits = std::move(recount.misfits);
  to.extra_seats = static_cast<std::int64_t>(board.second.sold) - sums.first;
  to.extra_revenue = board.second.revenue - sums.second;
  to.oversold = recount.oversold;
  to.seal = recount.seal;
  for (const auto& block : plan.placed().blocks)
    event.with_block(block.number, [&](const views::block_view& b) {
      to.stock[block.number] = {b.counts.available, b.seats, b.counts.held + b.counts.confirmed};
    });
  std::lock_guard lock{lock_};
  if (first_records_.insert_or_assign(feed.event, first).second)
    std::erase_if(first_records_, [this](const auto& known) { return !models_.find(known.first); });
}

} // namespace sluice::audit
