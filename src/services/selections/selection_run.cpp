#include "services/selections/selection_run.hpp"

#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "platform/rpc/calls.hpp"
#include "platform/views/issuers.hpp"
#include "platform/views/json/change_view.hpp"
#include "services/selections/selection_reports.hpp"

#include <memory>
#include <mutex>

namespace sluice::selections {

namespace {

/// Sends a plan's orders, a few at a time, so that buyers' own requests get through.
class selection_run : public std::enable_shared_from_this<selection_run> {
public:
  selection_run(rpc::command_port& commands, rpc::sale_request request, rpc::on_text done)
      : commands_{commands}, request_{std::move(request)}, done_{std::move(done)} {}

  void start() {
    constexpr std::size_t at_a_time = 64;
    if (plan.orders.empty())
      return finish();
    for (std::size_t i = 0; i < at_a_time; ++i)
      send_next();
  }

  selection_plan plan;

private:
  void send_next() {
    std::unique_lock lock{lock_};
    if (sent_ == plan.orders.size())
      return;
    auto& order = plan.orders[sent_++];
    lock.unlock();
    send(order);
  }

  void send(selection_order& order) {
    auto event = request_.event;
    domain::book_selection command{
        make_routed_id<reservation_id>(slot_of(event), event, crypto::random_bytes<14>(), {}),
        make_routed_id<hold_id>(slot_of(event), event, crypto::random_bytes<14>(), {}), order.parts, order.areas,
        request_.by};
    commands_.post(entity_ref::of_session(event, order.user), command,
                   [self = shared_from_this(), &order](const domain::reply& reply) { self->take(order, reply); });
  }

  void take(selection_order& order, const domain::reply& reply) {
    const auto* why = std::get_if<domain::refusal>(&reply);
    // The plan does not know holds and offers. A refusal that names no rule may hide a booking, as a timeout does.
    bool is_final = why != nullptr && (why->rule || why->why == errc::seat_not_available) && !order.parts.empty();
    if (why != nullptr)
      order.leave_out(*why);
    if (is_final && order.is_news())
      return send(order);
    std::unique_lock lock{lock_};
    failed_ += why != nullptr && !is_final ? 1 : 0;
    bool is_last = ++answered_ == plan.orders.size();
    lock.unlock();
    is_last ? finish() : send_next();
  }

  void finish() {
    std::string text;
    json::json_writer w{text};
    write_summary(w.begin_object(), plan);
    w.field("failed", failed_).end_object();
    done_(std::move(text));
  }

  rpc::command_port& commands_;
  rpc::sale_request request_;
  rpc::on_text done_;
  std::mutex lock_; // for the three counts
  std::size_t sent_ = 0;
  std::size_t answered_ = 0;
  std::size_t failed_ = 0;
};

std::vector<views::block_view> area_stock(const views::event_view& event, const views::plan_view& plan) {
  std::vector<views::block_view> stock(plan.placed().blocks.size());
  for (const auto& block : plan.placed().blocks)
    if (block.area)
      event.with_block(block.number, [&](const views::block_view& b) { stock[block.number.value - 1] = b; });
  return stock;
}

/// Blocks. Leaves the plan in `planned`.
result<std::string> read_selections(const views::read_models& models, const indexing::event_feed& feed,
                                    const rpc::sale_request& request, selection_plan& planned) {
  auto event = models.find(request.event);
  auto plan = event ? event->plan() : nullptr;
  if (!plan)
    return rpc::declined();
  selection_book book{plan->definition()};
  feed.each([&book](const indexing::told_fact& f) {
    if (f.what)
      book.take(f.at, *f.what);
  });
  auto now = event->clock().wall();
  auto is_blocked = [bans = models.bans(), issuer = views::issuer_of(models, request.event), now](const auto& user) {
    return bans->find(user, {}, std::nullopt, now, issuer) != nullptr;
  };
  if (request.report != "grants")
    planned = plan_selections(*plan, book, area_stock(*event, *plan), is_blocked, now);
  if (request.task == rpc::sale_task::report) {
    auto page = page_of(request.report == "grants" ? grant_rows(plan->definition(), book) : demand_rows(*plan, planned),
                        request.cursor, request.count);
    if (!page)
      return page.why();
    return reports::encode_page(*page);
  }
  auto expect = views::expectation_text(planned.fingerprint());
  if (!request.reference.empty() && request.reference != expect)
    return error{errc::preview_outdated, "selections or places have changed since the preview; preview it again"};
  std::string text;
  json::json_writer w{text};
  write_summary(w.begin_object().field("expect", expect), planned);
  w.end_object();
  return text;
}

} // namespace

bool is_about_selections(const rpc::sale_request& request) {
  using enum rpc::sale_task;
  return request.task == preview_selections || request.task == book_selections ||
         (request.task == report && (request.report == "demand" || request.report == "grants"));
}

void run_selection_task(const views::read_models& models, const indexing::event_feed_source& feeds,
                        rpc::command_port& commands, const rpc::sale_request& request, const rpc::on_text& done) {
  auto run = std::make_shared<selection_run>(commands, request, done);
  feeds.read(
      request.event,
      [&models, request, run](const indexing::event_feed& feed) {
        return read_selections(models, feed, request, run->plan);
      },
      [run, done, books = request.task == rpc::sale_task::book_selections](result<std::string> read) {
        if (read && books)
          return run->start();
        done(std::move(read));
      });
}

} // namespace sluice::selections
