#include "sim/hosts/reconciler_host.hpp"

#include "base/core/text/text_id.hpp"
#include "services/reconciliation/metadata.hpp"

namespace sluice::simulation {

namespace {

constexpr milliseconds reconcile_interval{2'000};

/// A client may pick only nodes that are down, and give up. The reconciler's own node is up, so in the calm its calls arrive.
void reach(scene& run, network& net, const entity_ref& to, const test::any_message& m, bool is_query,
           const network::handler& done, int tries = 8) {
  auto or_again = [&run, &net, to, m, is_query, done, tries](const outcome& o) {
    if (o.reply || run.stormy || tries == 1)
      return done(o);
    reach(run, net, to, m, is_query, done, tries - 1);
  };
  if (is_query)
    net.ask(to, m, or_again);
  else
    net.call(
        to, [m] { return m; }, or_again);
}

} // namespace

reconciler_host::reconciler_host(scene& run, checkers& all, network& net, sim_provider& provider)
    : run_{run}, checkers_{all}, net_{net}, provider_{provider}, dice_{mix(run.options.seed) ^ 0x2EC0} {}

std::string reconciler_host::sale_name(const domain::placed_event& event) {
  return reconciliation::sale_name(event.definition.id, mix(event.number.value));
}

void reconciler_host::listen() {
  checkers_.on_fact = [this](event_number event, wall_time at, const domain::fact& f) { learn(event, at, f); };
  checkers_.on_publication = [this](const domain::publication& p) {
    if (const auto* board = std::get_if<domain::board_update>(&p))
      events_[board->event].board = *board;
    else if (const auto* placed = std::get_if<domain::event_placed>(&p))
      placed_[placed->event->number] = placed->event;
  };
  provider_.metadata_of = [this](const provider_request& r) {
    auto known = placed_.find(r.reservation.event());
    return known == placed_.end()
               ? std::string{}
               : reconciliation::payment_metadata(sale_name(*known->second), *known->second, r.parts);
  };
}

void reconciler_host::learn(event_number event, wall_time at, const domain::fact& f) {
  auto& model = events_[event];
  model.records.take(at, f);
  check_freeze(model, f);
  if (const auto* defined = std::get_if<domain::stock_defined>(&f))
    model.blocks[defined->block].on_sale = std::int64_t{defined->capacity} - defined->blocked;
  if (const auto* checked = std::get_if<domain::sale_checked>(&f);
      checked != nullptr && on_verdict && (checked->what == "mismatch" || checked->what == "agreed"))
    on_verdict(event, *checked);
  const auto* moved = std::get_if<domain::stock_moved>(&f);
  if (moved == nullptr)
    return;
  using enum domain::stock_move;
  auto& block = model.blocks[moved->block];
  if (moved->move == held) {
    block.places_taken += moved->quantity;
    block.seats_taken.insert(moved->seats.begin(), moved->seats.end());
  } else if (moved->move == released || moved->move == lapsed || moved->move == returned) {
    block.places_taken -= moved->quantity;
    for (auto seat : moved->seats)
      block.seats_taken.erase(seat);
  }
}

void reconciler_host::check_freeze(event_model& model, const domain::fact& f) {
  if (const auto* checked = std::get_if<domain::sale_checked>(&f);
      checked != nullptr && checked->mismatch == reconciliation::restored_id)
    model.awaits_operator = false;
  const auto* moved = std::get_if<domain::refund_moved>(&f);
  if (moved == nullptr || !moved->is_new || !model.awaits_operator)
    return;
  const auto& refund = moved->refund;
  bool is_payout = refund.amount > 0 && !moved->is_by_hand && !refund.is_owed();
  if (is_payout && (refund.source == domain::refund_source::buyer || refund.source == domain::refund_source::admin))
    run_.fail("reconciliation", to_text(moved->reservation) + " is refunded while its event waits after a restore");
}

void reconciler_host::start(bool is_restored) {
  machine_.emplace(reconcile_interval);
  restored_at_ = is_restored ? run_.wall() : wall_time{};
  is_securing_ = is_restored;
  observe();
  if (is_restored)
    feed(reconciliation::restore_begun{sales(), {.is_brief = run_.options.seed % 3 == 0}});
  tick();
}

void reconciler_host::tick() {
  constexpr std::uint64_t ticks_per_observation = 5;
  run_.time.after(200 * ms, [this] {
    if (!machine_)
      return;
    if (run_.stormy && !is_securing_ && dice_.permille(10)) { // a restart, or another leader
      machine_.emplace(reconcile_interval);
      ++life_;
      requests_.clear();
      paused_.clear();
      ticks_ = 0;
    }
    if (ticks_++ % ticks_per_observation == 0)
      observe();
    else if (machine_->is_busy())
      feed(reconciliation::tick{});
    tick();
  });
}

std::vector<reconciliation::sale_status> reconciler_host::sales() const {
  std::vector<reconciliation::sale_status> all;
  for (const auto& [number, placed] : placed_)
    if (auto known = events_.find(number);
        known != events_.end() && known->second.board && !checkers_.lines.removed(number))
      all.emplace_back(reconciliation::status_of(placed, *known->second.board)).sale_key = mix(number.value);
  return all;
}

void reconciler_host::observe() {
  auto catalogue = std::make_shared<domain::catalogue_update>(checkers_.catalogue());
  catalogue->epoch = 1;
  catalogue->feature_level = run_.level();
  catalogue->restored_at = restored_at_;
  auto lag = provider_.list_lag();
  feed(reconciliation::observation{std::move(catalogue),
                                   {{{}, false, false, lag},
                                    {std::string{stripe_account}, true, true, lag},
                                    {std::string{toss_account}, true, false, lag}},
                                   sales()});
}

void reconciler_host::request(reconciliation::operator_request asked, on_report done) {
  if (!machine_)
    return;
  asked.request = ++last_number_;
  asked.by = "operator";
  requests_.emplace(asked.request, std::move(done));
  observe();
  feed(asked);
}

void reconciler_host::feed(const reconciliation::input& in) {
  reconciliation::outputs out;
  machine_->on({host_time{std::chrono::microseconds{run_.time.now()}}, run_.wall()}, in, out);
  for (const auto& output : out)
    std::visit([this](const auto& body) { this->perform(body); }, output);
}

std::function<void(const reconciliation::input&)> reconciler_host::receiver() {
  return [this, life = life_](const reconciliation::input& in) {
    if (machine_ && life == life_)
      feed(in);
  };
}

std::shared_ptr<const reconciliation::sale_snapshot> reconciler_host::snapshot_of(event_number event) {
  auto sale = std::make_shared<reconciliation::sale_snapshot>();
  auto& model = events_[event];
  sale->placed = placed_.at(event);
  sale->records = model.records;
  sale->found = model.board->found;
  for (const auto& block : sale->placed->blocks) {
    const auto& counted = model.blocks[block.number];
    auto& stock = sale->stock[block.number];
    stock.available = static_cast<std::uint32_t>(std::max<std::int64_t>(0, counted.on_sale - counted.places_taken));
    stock.taken = static_cast<std::uint32_t>(counted.places_taken);
    for (seat_index s = 0; s < block.seats.size(); ++s)
      stock.seats.push_back(block.seats[s].on_sale() && !counted.seats_taken.contains(s)
                                ? domain::seat_status::available
                                : domain::seat_status::confirmed);
  }
  return sale;
}

void reconciler_host::perform(const reconciliation::list_call& c) {
  list_key key{c.from.serial, c.account, c.query.what};
  if (auto paused = paused_.extract(key)) {
    if (paused.mapped().query != c.query)
      run_.fail("reconciliation", "a list does not resume at the page that was rate-limited");
    if (run_.time.now() < paused.mapped().until)
      run_.fail("reconciliation", "a list does not wait as long as the provider asked");
  }
  provider_.list(c.account, c.query, [this, c, key, life = life_, reply = receiver()](domain::list_page page) {
    if (page.fault == domain::call_fault::busy && life == life_)
      paused_[key] = {c.query, run_.time.now() + page.come_back.count() * ms};
    reply(reconciliation::page_listed{c, std::move(page)});
  });
}

void reconciler_host::perform(const reconciliation::read_call& c) {
  provider_.read(c.account, c.reservation, c.ref, [c, reply = receiver()](provider_answer a) {
    reply(reconciliation::payment_read{c, std::move(a)});
  });
}

void reconciler_host::perform(const reconciliation::snapshot_call& c) {
  run_.time.after(dice_.between(1, 30) * ms, [this, c, reply = receiver()] {
    if (checkers_.lines.removed(c.from.event) || (run_.stormy && dice_.permille(30)))
      return reply(reconciliation::snapshot_taken{c.from, error{errc::node_not_ready, "no leader"}});
    reply(reconciliation::snapshot_taken{c.from, snapshot_of(c.from.event)});
  });
}

/// Any answer to a query comes from a confirmed leader, and the snapshots have all that a leader has executed.
void reconciler_host::perform(const reconciliation::barrier_call& c) {
  reach(run_, net_, entity_ref::of_event(c.from.event), domain::ask_ticket{"nobody", {1}}, true,
        [c, reply = receiver()](const outcome& o) {
          reply(reconciliation::replied{c.from, o.reply ? domain::reply{domain::done{}}
                                                        : domain::refusal{errc::timed_out, {}, {}}});
        });
}

void reconciler_host::perform(const reconciliation::event_call& c) {
  std::visit(
      [&](auto message) {
        if constexpr (requires { message.request_id; })
          message.request_id = "reconciler-" + std::to_string(++last_number_);
        send(entity_ref::of_event(c.from.event), message, std::is_same_v<decltype(message), domain::ask_owner>, c.from);
      },
      c.message);
}

void reconciler_host::perform(const reconciliation::session_call& c) {
  if (const auto* restore = std::get_if<domain::restore_payment>(&c.message)) {
    const auto* p = provider_.find(restore->reservation);
    if (p == nullptr || !p->is_added)
      return run_.fail("reconciliation",
                       "it takes the cluster's own payment " + to_text(restore->reservation) + " for a lost one");
    if (restore->parts.empty() == (p->captured > 0))
      return run_.fail("reconciliation",
                       "it undoes a sale, or books what was not paid: " + to_text(restore->reservation));
  }
  std::visit(
      [&](const auto& message) {
        send(entity_ref::of_session(c.from.event, c.user), message,
             std::holds_alternative<domain::ask_reservation>(c.message), c.from);
      },
      c.message);
}

void reconciler_host::perform(const reconciliation::catalogue_call&) {
  run_.fail("reconciliation", "it takes the payment of another event for a lost one");
}

void reconciler_host::perform(const reconciliation::request_answered& a) {
  auto report = a.report ? *a.report : nullptr;
  if (!report || report->compared.is_blind())
    run_.say("reconciler: a request fails: " + (report ? report->compared.provider_failure : a.report.why().detail));
  if (auto known = requests_.extract(a.request))
    run_.time.after(ms, [done = std::move(known.mapped()), report] { done(report.get()); });
}

void reconciler_host::send(const entity_ref& to, const test::any_message& m, bool is_query,
                           const reconciliation::caller& from) {
  const auto* note = m.get_if<domain::note_mismatches>();
  bool begins_wait =
      from.what == reconciliation::caller::kind::restore && note != nullptr && note->found.awaits_operator;
  auto done = [this, from, begins_wait, reply = receiver()](const outcome& o) {
    if (begins_wait && o.reply && std::holds_alternative<domain::done>(*o.reply))
      events_[from.event].awaits_operator = true;
    auto why = checkers_.lines.removed(from.event) ? errc::event_unknown : errc::timed_out;
    reply(reconciliation::replied{from, o.reply ? *o.reply : domain::refusal{why, {}, {}}});
  };
  reach(run_, net_, to, m, is_query, done);
}

} // namespace sluice::simulation
