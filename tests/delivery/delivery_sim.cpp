#include "delivery/delivery_sim.hpp"

#include "domain/catalogue/consumers.hpp"
#include "services/delivery/feed_text.hpp"
#include "services/delivery/webhook_sender.hpp"
#include "sim/chance.hpp"

#include <algorithm>

namespace delivery_sim {

using namespace sluice;
using namespace sluice::delivery;

namespace {

constexpr std::int64_t second = 1'000;
constexpr std::int64_t storm_ends = 60 * second;
constexpr std::uint32_t partitions = 2; // each has one event

/// How the receiver treats one buyer. All but `unknown` recover when the storm ends.
enum class habit : std::uint8_t { healthy, slow, rejected, failing, silent, unknown };

struct sim_record {
  delivery::feed_line line;
  std::size_t buyer = 0;
  std::int64_t written = 0;
  std::int64_t turn_ends = INT64_MAX; // by its deadline or by a later record
  bool was_attempted = false;
  bool was_accepted = false;
  bool was_refused = false;
  bool was_logged = false; // as skipped
};

struct sim_process {
  explicit sim_process(const std::string& instance) : machine{"hook", instance} {}

  webhook_sender machine;
  bool is_alive = true;
  std::set<std::uint64_t> requests;
  std::set<delivery::turn_id> ended_turns; // that the feed has returned to it
};

using process_ptr = std::shared_ptr<sim_process>;

class world {
public:
  world(std::uint64_t seed, weather kind, planted_bug bug) : dice_{seed}, kind_{kind}, bug_{bug} {
    terms_.url = "https://shop.example/";
    terms_.retry_seconds = 86'400;
    terms_.types = {kind == weather::flood || seed % 4 < 2 ? "notice" : "reservation"};
    terms_.concurrency = kind != weather::flood && seed % 4 == 2 ? 16 : 0;
    apply(domain::add_consumer{"hook", terms_, {}, "add"});
    draw_habits();
    draw_feed();
    start_process();
    if (kind == weather::stormy)
      draw_storm();
  }

  outcome run() {
    for (std::int64_t check_at = second; result_.checker.empty(); check_at += second) {
      while (result_.checker.empty() && agenda_.begin()->first < check_at) {
        auto next = agenda_.extract(agenda_.begin());
        now_ = next.key();
        next.mapped()();
      }
      if (is_settled())
        break;
      if (now_ > 400 * second)
        fail("stuck", "records are still unsent long after the storm");
    }
    for (const auto& partition : feed_)
      for (const auto& r : partition)
        check_not_lost(r);
    result_.skipped = hook().skipped;
    return result_;
  }

private:
  // ---- the scenario --------------------------------------------------------------------------------------------------

  void draw_habits() {
    habits_.resize(kind_ == weather::flood ? 7'000 : 30);
    if (kind_ == weather::flood) {
      habits_[0] = habit::silent;
      return;
    }
    // In feed order a request that takes long delays the others by design.
    bool may_block = kind_ == weather::stormy || is_ordered_by_buyer(terms_);
    habits_[0] = habits_[1] = habits_[2] = habits_[3] = habit::rejected;
    habits_[4] = habit::failing;
    habits_[5] = habit::unknown;
    habits_[6] = may_block ? habit::silent : habit::healthy;
    habits_[7] = may_block ? habit::slow : habit::healthy;
  }

  sim_record& add_record(std::size_t buyer, std::int64_t written, const char* type) {
    auto partition = static_cast<std::uint32_t>(buyer % partitions);
    auto& r = feed_[partition].emplace_back();
    r.buyer = buyer;
    r.written = written;
    r.line.id = {{partition}, feed_[partition].size(), 0, wall_at(written)};
    r.line.event = "show-" + std::to_string(partition);
    r.line.type = type;
    return r;
  }

  void draw_feed() {
    std::map<std::size_t, std::size_t> open_turns; // by buyer: the position of its record
    std::int64_t at = 0;
    for (std::size_t n = 0; n < (kind_ == weather::flood ? habits_.size() : 150); ++n) {
      at += kind_ == weather::flood ? 0 : dice_.between(0, 400);
      auto buyer = kind_ == weather::flood ? n : dice_.below(habits_.size());
      auto& records = feed_[buyer % partitions];
      if (auto open = open_turns.extract(buyer)) {
        auto& end = add_record(buyer, at, "ticket.ended");
        end.line.turn = records[open.mapped()].line.turn;
        end.line.is_turn_end = true;
        records[open.mapped()].turn_ends = std::min(records[open.mapped()].turn_ends, at);
      }
      bool is_turn = kind_ != weather::flood && terms_.takes_notices() && dice_.permille(400);
      auto& r = add_record(buyer, at, is_turn ? "ticket.called" : "reservation.confirmed");
      r.line.user = "buyer-" + std::to_string(buyer);
      r.line.json = "{}";
      r.line.for_customer = delivery::notice{r.line.user, true, "subject", "text"};
      if (!is_turn)
        continue;
      r.turn_ends = at + dice_.between(3, 20) * second;
      r.line.claim_before = wall_at(r.turn_ends);
      r.line.turn = delivery::turn_id{{r.line.id.partition.value + 1}, {static_cast<std::uint32_t>(n + 1)}};
      if (dice_.coin())
        open_turns[buyer] = records.size() - 1;
    }
  }

  void draw_storm() {
    auto some_time = [this] { return dice_.between(0, storm_ends - 20 * second); };
    for (auto n = dice_.below(8); n > 0; --n) // many short outages make the receiver flap
      after(some_time(), [this] { down_until_ = now_ + dice_.spread(100, 20 * second); });
    for (auto n = dice_.below(5); n > 0; --n)
      after(some_time(), [this] { // a crash, or a former leader that runs on for a while
        after(dice_.coin() ? 0 : dice_.spread(500, 15 * second), [old = current_] { old->is_alive = false; });
        start_process();
      });
    for (auto n = dice_.below(2); n > 0; --n)
      after(some_time(), [this] {
        apply(domain::control_consumer{"hook", domain::consumer_action::pause});
        after(dice_.spread(100, 10 * second), [this] {
          apply(domain::control_consumer{"hook", domain::consumer_action::resume});
        });
      });
    for (auto n = dice_.below(4); n > 0; --n)
      after(some_time(), [this] { erase(dice_.below(8)); }); // mostly somebody whose records wait for a retry
  }

  /// The buyer's later records stand for those under the alias.
  void erase(std::size_t buyer) {
    for (auto& r : feed_[buyer % partitions])
      if (r.buyer == buyer && !r.line.is_turn_end) {
        r.line.user = "erased-" + std::to_string(buyer);
        r.line.json = R"({"erased":true})";
      }
    ++purge_version_;
  }

  bool is_stormy() const { return kind_ == weather::stormy && now_ < storm_ends; }

  // ---- time and the entity -------------------------------------------------------------------------------------------

  static wall_time wall_at(std::int64_t ms) { return wall_time_from_ms(1'800'000'000'000 + ms); }

  sender_time time() const {
    return {host_time{milliseconds{now_}}, wall_at(now_), bug_ == planted_bug::ignores_purges ? 0 : purge_version_};
  }

  entry_time entry() const { return {log_time_from_ms(now_), wall_at(now_), domain::feature_level()}; }

  void after(std::int64_t delay, std::function<void()> what) { agenda_.emplace(now_ + delay, std::move(what)); }

  std::int64_t latency() { return is_stormy() ? dice_.spread(1, 700) : dice_.between(1, 10); }

  bool is_lost() { return is_stormy() && dice_.permille(40); }

  const domain::consumer& hook() const { return entity_.state().all.at("hook"); }

  domain::reply apply(const domain::consumers_message& m) {
    domain::effects out;
    entity_.apply({entry(), 1}, m, out);
    return std::get<domain::answer>(out.back()).body;
  }

  // ---- the host ------------------------------------------------------------------------------------------------------

  void start_process() {
    current_ = std::make_shared<sim_process>("process-" + std::to_string(++processes_));
    tick(current_);
  }

  void tick(const process_ptr& p) {
    answer(p, 100, [this, p] { tick(p); });
  }

  void answer(const process_ptr& p, std::int64_t delay, std::function<void()> input) {
    after(delay, [this, p, input = std::move(input)] {
      if (!p->is_alive)
        return;
      input();
      step(p);
    });
  }

  void step(const process_ptr& p) {
    auto actions = p->machine.step(time(), SIZE_MAX);
    if (actions.cancels)
      p->requests.clear();
    for (const auto& skipped : actions.skipped)
      record_of(*delivery::fact_id_from(skipped.fact)).was_logged = true;
    for (const auto& order : actions.sends)
      send(p, order);
    if (actions.ask)
      after(latency(), [this, p, asked = *actions.ask] { ask(p, asked); });
    if (actions.report)
      after(latency(), [this, p, sent = *actions.report] { report(p, sent); });
    if (actions.read)
      read(p, std::make_shared<read_order>(std::move(*actions.read)), now_ + second);
    for (const auto& id : actions.finds)
      answer(p, latency(), [this, p, id] {
        using found = result<delivery::feed_line>;
        p->machine.on_found(time(), id,
                            is_lost() ? found{errc::node_not_ready, ""}
                                      : found{as_seen(record_of(*delivery::fact_id_from(id)).line)});
      });
    if (p->requests.size() > concurrency_of(terms_) || hook().letters.size() > domain::consumers::letters_max ||
        p->machine.records_held() > webhook_sender::window_max + domain::consumers::letters_max)
      fail("bounds", std::to_string(p->machine.records_held()) + " records are held");
  }

  void ask(const process_ptr& p, const domain::ask_consumers& asked) {
    auto told = std::get<domain::consumers_reply>(entity_.ask(entry(), asked)).consumers.at(0);
    answer(p, latency(), [this, p, told] { p->machine.on_hook(time(), is_lost() ? nullptr : &told, true); });
  }

  void report(const process_ptr& p, domain::report_sent sent) {
    std::erase_if(sent.outcomes, [this](const domain::fact_outcome& o) {
      return o.kind == domain::outcome_kind::skipped ? bug_ == planted_bug::drops_skipped
                                                     : bug_ == planted_bug::drops_failures && !o.reason.empty();
    });
    domain::reply timeout = domain::refusal{errc::timed_out, "", {}};
    auto said = is_lost() ? timeout : apply(sent);
    for (std::uint32_t n = 0; n < partitions; ++n)
      for (; checked_[n] < position_in(hook().offset, {n}).index; ++checked_[n])
        check_not_lost(feed_[n][checked_[n]]);
    answer(p, latency(), [this, p, said = is_lost() ? timeout : said] { p->machine.on_reported(time(), said); });
  }

  // ---- the feed ------------------------------------------------------------------------------------------------------

  sim_record& record_of(const feed::fact_id& id) { return feed_[id.partition.value][id.index - 1]; }

  delivery::feed_line as_seen(delivery::feed_line line) const {
    if (bug_ == planted_bug::forgets_buyer || bug_ == planted_bug::one_lane_for_all)
      line.user = bug_ == planted_bug::forgets_buyer ? "" : "everybody";
    if (bug_ == planted_bug::ignores_deadline)
      line.claim_before = wall_time::max();
    line.is_turn_end = line.is_turn_end && bug_ != planted_bug::ignores_turn_end;
    return line;
  }

  /// Merges the partitions by time. In a storm, a page is short or a partition does not answer.
  delivery::feed_batch page_for(const delivery::feed_request& request) {
    delivery::feed_batch batch;
    batch.offset = request.after;
    auto limit = bug_ == planted_bug::reads_without_limit ? SIZE_MAX
                 : is_stormy()                            ? 1 + dice_.below(20)
                                                          : request.limit;
    auto missing = is_lost() ? dice_.below(partitions) : partitions;
    while (batch.lines.size() < limit) {
      const sim_record* oldest = nullptr;
      for (std::uint32_t n = 0; n < partitions; ++n)
        if (auto next = position_in(batch.offset, {n}).index; n != missing && next < feed_[n].size())
          if (const auto& r = feed_[n][next]; r.written <= now_ && (oldest == nullptr || r.written < oldest->written))
            oldest = &r;
      if (oldest == nullptr)
        break;
      const auto& id = oldest->line.id;
      batch.offset[id.partition] = {id.index, 0, id.at};
      batch.lines.push_back(oldest->line);
    }
    return batch;
  }

  void read(const process_ptr& p, const std::shared_ptr<read_order>& order, std::int64_t until) {
    auto batch = page_for(order->request);
    if (batch.lines.empty() && now_ < until)
      return after(100, [this, p, order, until] { read(p, order, until); });
    answer(p, latency(), [this, p, order, batch]() mutable {
      if (is_lost())
        return p->machine.on_read(time(), order->number, error{errc::node_not_ready, ""});
      for (auto& line : batch.lines) {
        if (line.is_turn_end)
          p->ended_turns.insert(*line.turn);
        line = as_seen(line);
      }
      p->machine.on_read(time(), order->number, std::move(batch));
    });
  }

  // ---- the receiver --------------------------------------------------------------------------------------------------

  std::pair<attempt, std::int64_t> receive(const sim_record& r) {
    using enum attempt_status;
    auto usual = kind_ == weather::flood ? 200 : dice_.between(5, 40);
    auto its = habits_[r.buyer];
    if (now_ < down_until_)
      return {dice_.coin() ? attempt{unreachable, "no connection"}
                           : attempt{failed, "answered 503", milliseconds{dice_.permille(100) ? 3 * second : 0}},
              usual};
    if (its == habit::unknown)
      return {{refused, "no such user"}, usual};
    if (its == habit::healthy || now_ >= storm_ends)
      return {{}, usual};
    if (its == habit::slow)
      return {{}, dice_.between(1, 12) * second};
    if (its == habit::silent)
      return {{failed, "timed out"}, kind_ == weather::flood ? storm_ends : 15 * second};
    return {{its == habit::rejected ? rejected : failed, "answered with an error"}, usual};
  }

  void send(const process_ptr& p, const send_order& order) {
    auto& r = record_of(order.line->id);
    if (order.line->json != r.line.json)
      fail("erased", delivery::fact_text(r.line.id) + " is sent as it was before an erasure");
    result_.erased += r.line.user.starts_with("erased-") && !r.was_accepted ? 1 : 0;
    check_send(*p, r);
    r.was_attempted = true;
    p->requests.insert(order.number);
    auto [came, took] = receive(r);
    after(took, [this, &r, status = came.status] { // also if the sender has crashed
      r.was_refused = r.was_refused || status == attempt_status::refused;
      if (status != attempt_status::delivered)
        return;
      ++(std::exchange(r.was_accepted, true) ? result_.duplicates : result_.delivered);
      if (habits_[r.buyer] == habit::healthy)
        result_.last_delivery_ms = now_;
    });
    answer(p, took, [this, p, number = order.number, result = came] {
      p->requests.erase(number);
      p->machine.on_sent(time(), number, result);
    });
  }

  // ---- checkers ------------------------------------------------------------------------------------------------------

  void fail(const char* checker, const std::string& detail) {
    if (result_.checker.empty())
      result_ = {checker, detail + " at " + std::to_string(now_) + " ms"};
  }

  void check_send(const sim_process& p, const sim_record& r) {
    auto id = delivery::fact_text(r.line.id);
    if (r.line.turn && (wall_at(now_) >= r.line.claim_before || p.ended_turns.contains(*r.line.turn)))
      fail("stale", id + " is sent after its turn");
    if (kind_ == weather::flood)
      return; // one record for each buyer, and a queue by design
    bool by_buyer = is_ordered_by_buyer(terms_);
    if (by_buyer && r.line.user.starts_with("erased-"))
      return; // a sender cannot tell that a user id and its alias are one buyer
    for (const auto* earlier = feed_[r.line.id.partition.value].data(); earlier != &r; ++earlier) {
      bool is_over = earlier->was_accepted || earlier->was_refused || now_ >= earlier->turn_ends;
      if (!earlier->line.is_turn_end && (by_buyer ? earlier->buyer == r.buyer && !is_over : !earlier->was_attempted))
        fail("order", id + " overtakes " + delivery::fact_text(earlier->line.id));
    }
    if (kind_ == weather::calm && habits_[r.buyer] == habit::healthy && now_ - r.written > second / 2)
      fail("isolation", id + " waited for " + std::to_string(now_ - r.written) + " ms");
  }

  /// For a record behind the committed offset.
  void check_not_lost(const sim_record& r) {
    if (r.was_accepted || r.line.is_turn_end)
      return;
    auto id = delivery::fact_text(r.line.id);
    auto lists = [&](const std::vector<domain::letter>& all) {
      return std::any_of(all.begin(), all.end(), [&](const auto& l) { return l.last.fact == id; });
    };
    if (!lists(hook().letters) && !lists(hook().last_skipped))
      fail("lost", id + " has neither arrived nor is it listed");
    if (r.was_logged && now_ < r.turn_ends)
      fail("lost", id + " is skipped although it is current");
  }

  bool is_settled() const {
    for (std::uint32_t n = 0; n < partitions; ++n)
      if (checked_[n] < feed_[n].size())
        return false;
    return std::all_of(hook().letters.begin(), hook().letters.end(), [](const auto& l) { return l.last.is_final; });
  }

  simulation::chance dice_;
  weather kind_;
  planted_bug bug_;
  std::int64_t now_ = 0;
  std::multimap<std::int64_t, std::function<void()>> agenda_;
  domain::consumer_terms terms_;
  domain::consumers entity_;
  std::vector<habit> habits_;
  std::array<std::vector<sim_record>, partitions> feed_;
  std::array<std::size_t, partitions> checked_{}; // records behind the committed offset
  std::int64_t down_until_ = 0;
  std::uint64_t purge_version_ = 0;
  process_ptr current_;
  std::uint32_t processes_ = 0;
  outcome result_;
};

} // namespace

outcome run(std::uint64_t seed, weather kind, planted_bug bug) {
  return world{seed, kind, bug}.run();
}

} // namespace delivery_sim
