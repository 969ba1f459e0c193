// Puts together what works on the facts: the feed with its consumers, and the checks and reports of sales.
#include "node/node.hpp"

#include "audit/sale_history.hpp"

namespace sluice::node {

void node::start_feed() {
  auto leads = [this](event_number event) { return cluster_->leads(event); };
  commands_ = std::make_unique<command_port>(*routes_);
  feed_ = std::make_unique<feed_reader>(feed_reader::parts{&models_, questions_.get(), routes_.get(),
                                                           std::chrono::seconds{config_.feed_retention_seconds}});
  consumers_ = std::make_unique<consumer_watch>(consumer_watch::parts{
      {commands_.get(), feed_.get(), identity_.seal_key, config_.webhook_hosts}, questions_.get(), routes_.get()});
  reconciler_ = std::make_unique<reconciler>(reconciler::parts{
      &models_, commands_.get(), config_.payment_provider, std::chrono::seconds{config_.reconcile_seconds}, leads,
      [this](event_number event, auto done) { find_feed(event, std::move(done)); },
      [this] { return bridge_services_->secrets(); }});
  warm_up_ = std::make_unique<warm_up>(
      warm_up::parts{&models_, commands_.get(), questions_.get(), routes_.get(), config_.payment_provider, leads});
  rehearsal_ =
      std::make_unique<rehearsal>(rehearsal::parts{&models_, commands_.get(), questions_.get(), routes_.get()});
  questions_->answer_with<question::feed_written>(
      [this](const auto&, const auto& done) { done(std::to_string(log_->feed_records())); });
  questions_->answer_with<question::feed_page>(
      [this](const question::feed_page& q, const auto& done) { give_page(q.body.record, done); });
  questions_->answer_with<question::sale>([this](const question::sale& q, const auto& done) {
    ask_sale(q.body.record, [done](result<std::string> r) {
      done(question::sale::answer{{r ? errc::ok : r.why().code, r ? std::move(*r) : std::string{r.why().detail}}});
    });
  });
}

void node::start_history() {
  history_ = std::make_unique<history_watch>(history_watch::parts{
      store_.get(), &models_, routes_.get(), [this] { return seen(); },
      [this](partition_id p) { caf::anon_send(partitions_[p.value], actors::checkpoint_please{}); }});
  auto update_archive = [this](event_number event, const std::function<void(bool)>& done) {
    read_feed(
        event, [done](const auto& text) { done(text && !text->empty()); },
        [this](const event_feed& facts) {
          archive updated{*store_, facts};
          return std::string{"done"};
        });
  };
  housekeeping_ = std::make_unique<housekeeping>(
      housekeeping::parts{store_.get(), &models_, commands_.get(), identity_.partitions,
                          std::chrono::seconds{config_.feed_retention_seconds},
                          [this](event_number event) { return cluster_->leads(event); }, update_archive});
}

void node::stop_feed() {
  commands_->stop();
  housekeeping_->stop();
  history_->stop();
  rehearsal_->stop();
  warm_up_->stop();
  reconciler_->stop();
  feed_->stop();
}

void node::watch_feed() {
  if (!serving_ || cluster_->feature_level() < domain::consumers_level)
    return;
  reconciler_->look();
  warm_up_->look();
  rehearsal_->look();
  history_->look();
  housekeeping_->look();
  auto handle = routes_->local().handle_of(routes_->partition_of(consumers_group));
  if (!handle)
    return consumers_->look(false);
  caf::anon_send(handle, actors::look_inside{[this](const partition::core& core) {
                   consumers_->look(core.leading() && core.knows(consumers_group));
                 }});
}

void node::give_page(const feed::page_request& asked, const questions::on_answer<question::feed_page>& done) {
  auto handle = routes_->local().handle_of(asked.partition);
  if (!handle)
    return done(std::nullopt);
  auto look = [this, asked, done](const partition::core& core) {
    auto fill = [this, asked, done, page = feed::begin_page(asked.partition, core.slots(), core.applied())]() mutable {
      log_->drain_feed();
      feed::fill_page(page, *store_, asked);
      done(question::feed_page::answer{std::move(page)});
    };
    if (!core.leading() || !pages_.run(std::move(fill)))
      done(std::nullopt);
  };
  caf::anon_send(handle, actors::look_inside{std::move(look)});
}

/// Answers it if this node leads the event, and else passes it on.
void node::ask_sale(http::sale_request asked, const on_report& done) {
  constexpr std::uint32_t hops_max = 4;
  error silent{errc::node_not_ready,
               "the node that leads this event does not answer; try again, and see `sluicectl cluster status`"};
  if (!cluster_->leads(asked.event)) {
    if (++asked.hops > hops_max)
      return done(silent);
    return questions_->ask_leader(routes_->partition_of(asked.event), question::sale{{asked}},
                                  [done, silent](auto told) {
                                    if (!told || told->record.why != errc::ok)
                                      return done(told ? error{told->record.why, told->record.text} : silent);
                                    done(std::move(told->record.text));
                                  });
  }
  switch (asked.task) {
  case http::sale_task::certificate:
  case http::sale_task::reconcile:
    return reconciler_->answer(asked, done);
  case http::sale_task::warm_up:
    return warm_up_->answer(asked, done);
  case http::sale_task::rehearse:
    return rehearsal_->answer(asked, done);
  case http::sale_task::search:
  case http::sale_task::replay:
    break;
  }
  auto report = std::make_shared<result<std::string>>(silent);
  read_feed(
      asked.event, [done, report](const auto&) { done(std::move(*report)); },
      [this, asked, report](const event_feed& facts) {
        auto view = models_.find(asked.event);
        if (asked.with_state)
          look_at_partitions(); // history is copied as far as they were seen
        if (auto plan = view ? view->plan() : nullptr)
          *report = asked.task == http::sale_task::search ? search_reservations(archive{*store_, facts}, *plan, asked)
                                                          : replay_sale(facts, *history_, *plan, asked);
        return std::string{};
      });
}

/// Anybody reads /readyz: counts only, nothing of customers.
std::vector<std::string> node::sale_warnings() const {
  auto all = consumers_->warnings();
  for (const auto& event : models_.all()) {
    auto plan = event->plan();
    if (!plan)
      continue;
    const auto& d = plan->definition();
    auto add = [&](const std::string& what) { all.push_back("event " + d.id + what); };
    event->with_board([&](const http::serving_board& board) {
      const auto& f = board.figures();
      if (f.payments_stuck > 0)
        add(" has payments whose outcome is unknown: " + std::to_string(f.payments_stuck) +
            " (sluicectl deadletter list)");
      if (f.found.count > 0)
        add(std::string{f.found.stopped.empty() ? " does not add up" : " does not add up, and blocks are off sale"} +
            " (sluicectl reconcile " + d.id + ")");
      bool is_before = f.phase == domain::event_phase::scheduled || f.phase == domain::event_phase::prequeue;
      if (is_before && !f.warm.failure.empty())
        add(" failed its warm-up: " + f.warm.failure +
            (d.warm_up == domain::warm_up_policy::require
                 ? "; it opens once that is mended, or by `sluicectl event open`"
                 : ""));
    });
  }
  return all;
}

} // namespace sluice::node
