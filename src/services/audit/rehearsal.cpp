#include "services/audit/rehearsal.hpp"

#include "actors/cluster_router.hpp"
#include "base/core/slot.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/document.hpp"
#include "domain/model/definition/placement.hpp"
#include "platform/rpc/command_port.hpp"
#include "platform/rpc/request_id.hpp"

#include <algorithm>

namespace sluice::audit {

namespace {

constexpr std::chrono::minutes rehearsal_lasts_max{5};

/// The event's stock and prices, open to anybody at once. It pays by card whatever the event does: no call reaches a provider.
domain::event_definition hidden_copy(const domain::event_definition& of) {
  domain::event_definition d;
  std::tie(d.id, d.name, d.starts_at, d.local_date, d.currency) =
      std::tie(of.id, of.name, of.starts_at, of.local_date, of.currency);
  std::tie(d.categories, d.sections, d.areas, d.gate) = std::tie(of.categories, of.sections, of.areas, of.gate);
  d.off_sale = of.off_sale;
  for (auto& category : d.categories) // without rules, which would turn the rehearsal's buyers away
    category = {category.id, category.name, category.price};
  for (auto& area : d.areas)
    area = {area.id, area.name, area.category, area.capacity};
  d.admission.mode = domain::admission_mode::off;
  d.hold_ttl_seconds = 30;
  return d;
}

/// People who each join, claim their turn, and buy one seat or place while there are any.
class crowd {
public:
  crowd(rpc::command_port& commands, const domain::placed_event& copy, std::uint64_t people)
      : commands_{commands}, event_{copy.number}, people_{people} {
    for (const auto& block : copy.blocks)
      for (std::uint32_t i = 0; i < (block.area ? block.capacity : block.seats.size()) && wishes_.size() < people; ++i)
        if (block.area)
          wishes_.push_back({block.number, true, {}, 1});
        else if (block.seats[i].on_sale())
          wishes_.push_back({block.number, false, {i}, 0});
  }

  void run(const std::atomic<bool>& stopping) {
    constexpr int at_a_time = 64;
    auto began = clock::now();
    std::atomic<std::uint64_t> next{0};
    std::vector<std::thread> threads(at_a_time);
    for (auto& t : threads)
      t = std::thread{[&] {
        for (auto n = next++; n < people_ && !stopping && clock::now() - began < rehearsal_lasts_max; n = next++)
          finished_ += visit(n) ? 1 : 0;
      }};
    for (auto& t : threads)
      t.join();
    took_ = std::chrono::ceil<milliseconds>(clock::now() - began);
  }

  bool is_through() const { return finished_ == people_; }

  void write(json::json_writer& w) {
    w.field("people", people_)
        .field("sold", sold_.load())
        .field("failed", people_ - finished_)
        .field("failure", failure_);
    w.field("tookMs", took_.count())
        .field("peoplePerMinute", finished_ * 60'000 / static_cast<std::uint64_t>(took_.count()));
    w.key("steps").begin_array();
    for (const auto* name : {"join", "claim", "hold", "pay"})
      if (auto& times = times_[name]; !times.empty()) {
        std::sort(times.begin(), times.end());
        w.begin_object()
            .field("step", name)
            .field("p50Ms", times[times.size() / 2].count())
            .field("p99Ms", times[times.size() * 99 / 100].count())
            .end_object();
      }
    w.end_array();
  }

private:
  using clock = std::chrono::steady_clock;

  /// Empty: it was refused. Being told that everything is sold is no failure.
  template <class Reply, class To, class Body>
  std::optional<Reply> step(const char* name, const To& to, const Body& body, errc* why = nullptr) {
    auto began = clock::now();
    auto reply = commands_.send(to, body);
    std::lock_guard lock{lock_};
    times_[name].push_back(std::chrono::ceil<milliseconds>(clock::now() - began));
    const auto* refused = std::get_if<domain::refusal>(&reply);
    if (refused == nullptr)
      return std::get<Reply>(reply);
    if (why != nullptr)
      *why = refused->why;
    if (refused->why != errc::sold_out)
      failure_ = std::string{name} + ": " + std::string{code_of(refused->why)};
    return std::nullopt;
  }

  bool visit(std::uint64_t n) {
    auto user = "rehearsal-" + std::to_string(n);
    auto line = entity_ref::of_event(event_);
    errc why{};
    auto ticket = step<domain::ticket_reply>("join", line, domain::join{user}, &why);
    if (!ticket)
      return why == errc::sold_out;
    auto turn = step<domain::visit_reply>("claim", line,
                                          domain::claim_turn{user, ticket->ticket, {crypto::random_bytes<16>()}});
    return turn && (n >= wishes_.size() || buy(user, turn->id, wishes_[n]));
  }

  bool buy(const std::string& user, const admission_id& turn, const domain::wanted_part& wish) {
    constexpr int looks_max = 2'000;
    auto session = entity_ref::of_session(event_, user);
    auto hold = make_routed_id<hold_id>(slot_of(event_), event_, crypto::random_bytes<14>());
    auto held = step<domain::hold_reply>("hold", session, domain::request_hold{{"hold"}, turn, hold, {wish}});
    if (!held)
      return false;
    reservation_id id{hold.bytes};
    auto method = held->amount == 0 ? domain::payment_method::free : domain::payment_method::card;
    auto paid = step<domain::reservation_reply>("pay", session,
                                                domain::pay_hold{{"pay"}, turn, hold, id, method, "tok_rehearsal"});
    for (int looks = 0; paid && paid->state == domain::reservation_state::paying && looks < looks_max; ++looks) {
      std::this_thread::sleep_for(milliseconds{5});
      paid = step<domain::reservation_reply>("look", session, domain::ask_reservation{id});
    }
    bool is_sold = paid && paid->state == domain::reservation_state::confirmed;
    sold_ += is_sold ? 1 : 0;
    return is_sold;
  }

  rpc::command_port& commands_;
  event_number event_;
  std::uint64_t people_;
  std::vector<domain::wanted_part> wishes_;
  std::atomic<std::uint64_t> finished_{0};
  std::atomic<std::uint64_t> sold_{0};
  milliseconds took_{};
  std::mutex lock_;
  std::map<std::string, std::vector<milliseconds>> times_;
  std::string failure_; // the last one
};

} // namespace

void rehearsal::stop() {
  stopping_ = true;
  queue_.stop();
}

void rehearsal::look() {
  for (const auto& copy : parts_.models->all(true))
    if (copy->plan() && copy->with_board([](const views::serving_board& b) {
          return b.known() && b.figures().opened + 2 * rehearsal_lasts_max < wall_now();
        }))
      queue_.run([this, copy] { remove(copy->number()); }, 1);
}

void rehearsal::answer(const rpc::sale_request& asked, const rpc::on_text& done) {
  if (running_.exchange(true))
    return done(error{errc::action_not_allowed, "a rehearsal is running; wait for its end"});
  queue_.run([this, asked, done] {
    auto report = run(asked);
    running_ = false;
    done(std::move(report));
  });
}

void rehearsal::remove(event_number copy) const {
  auto reply = parts_.commands->send(
      entity_ref::of_event(copy),
      domain::control_event{domain::event_action::remove, {}, true, "rehearsal", rpc::new_request_id()});
  const auto* refused = std::get_if<domain::refusal>(&reply);
  if (auto view = parts_.models->find(copy); view && refused != nullptr && refused->why == errc::event_unknown)
    view->end(); // this node missed its removal
}

event_number rehearsal::number_beside(event_number event) const {
  for (;;) {
    std::uint32_t random = 0;
    crypto::fill_random(&random, sizeof random);
    event_number copy{first_rehearsal.value + random % (consumers_group.value - first_rehearsal.value)};
    if (parts_.routes->assigned().partitions() == 1 ||
        parts_.routes->partition_of(copy) != parts_.routes->partition_of(event))
      return copy;
  }
}

result<std::string> rehearsal::run(const rpc::sale_request& asked) {
  auto view = parts_.models->find(asked.event);
  auto plan = view ? view->plan() : nullptr;
  if (!plan)
    return error{errc::node_not_ready, "the event's leader is starting; try again"};
  auto number = number_beside(asked.event);
  domain::taken_stock none;
  auto copy = domain::place(number, nullptr, {}, hidden_copy(plan->definition()), &none, false);
  if (!copy)
    return copy.why();
  auto defined =
      parts_.commands->send(entity_ref::of_event(number),
                            domain::define_event{copy->definition, number.value, asked.by, rpc::new_request_id()});
  if (const auto* refused = std::get_if<domain::refusal>(&defined))
    return error{refused->why, refused->detail};
  crowd people{*parts_.commands, *copy, asked.count};
  people.run(stopping_);
  auto partition = parts_.routes->partition_of(number);
  auto report = parts_.asked->wait_for_leader(partition, rpc::calls::verify{number, 0, {}});
  auto recount = report ? report->text : std::string{};
  remove(number);
  auto parsed = json::parse_json(recount, {.values_max = recount.size()});
  bool adds_up = parsed && parsed->find("ok") != nullptr && parsed->find("ok")->boolean;
  std::string text;
  json::json_writer w{text};
  w.begin_object()
      .field("event", plan->definition().id)
      .field("ok", adds_up && people.is_through())
      .field("addsUp", adds_up);
  w.field("partition", partition.value).field("usersPerMinute", plan->definition().admission.users_per_minute);
  people.write(w);
  w.end_object();
  return text;
}

} // namespace sluice::audit
