#include "sim/clients/feed_readers.hpp"

#include "sluice/feed.pb.h"

namespace sluice::simulation {

namespace {

/// One run in eight, as for ban_operator.
bool has_readers(const scene& run) {
  return (run.options.seed % 16 == 6 || run.options.seed % 16 == 11) && run.settings.level_4_from == 0 &&
         !run.options.speed;
}

bool any_partition(partition_id) {
  return true;
}

std::string fact_name(const feed::fact_id& id) {
  return std::to_string(id.partition.value) + "/" + std::to_string(id.index) + "/" + std::to_string(id.item);
}

} // namespace

void feed_readers::begin() {
  if (!has_readers(run_))
    return;
  checkers_.on_record = [this](partition_id partition, const partition::feed_out& f) { learn(partition, f); };
  domain::add_consumer group{"books", {}, {}, "add"};
  group.terms.lease_seconds = 3;
  net_.call(
      entity_ref::of_consumers(), [group] { return group; }, [](const outcome&) {});
  read_alone();
  for (auto& m : members_)
    work(m);
  if (!run_.settings.is_audited)
    return;
  domain::add_consumer hook{"shop", {}, {}, "add-hook"};
  hook.terms.url = "https://shop.example/";
  hook.terms.retry_seconds = 8;
  net_.call(
      entity_ref::of_consumers(), [hook] { return hook; }, [](const outcome&) {});
  send_webhook();
  send_webhook(); // by a leader that has not heard of its successor
}

void feed_readers::learn(partition_id partition, const partition::feed_out& f) {
  proto::FeedRecord record;
  record.ParseFromString(f.record);
  auto at = wall_time_from_ms(record.wall_time_ms());
  std::uint32_t nth = 0;
  for (const auto& item : record.items())
    ordinals_[{partition, f.index, nth++, at}] = written_[{item.event()}]++;
  end_[partition] = {f.index, 0, at};
}

feed::pages feed_readers::pages_after(const feed_offset& offset) {
  feed::pages all;
  for (auto& node : home_.nodes())
    for (const auto& [partition, r] : node.replicas()) {
      if (!node.up() || !r->core().leading() || (run_.stormy && run_.dice.permille(150)))
        continue;
      auto was_stormy = std::exchange(run_.stormy, false); // the power goes only within a node's own turn
      node.writer().write_feed();
      run_.stormy = was_stormy;
      feed::page_request asked{partition, position_in(offset, partition),
                               static_cast<std::uint32_t>(run_.dice.below(1'000))};
      if (feed::needs_current_leader(asked, r->core().applied()) && &*r != home_.leader(partition)) {
        all.erase(partition); // its read barrier fails
        continue;
      }
      auto& page = all[partition] = feed::begin_page(partition, r->core().slots(), r->core().applied());
      feed::fill_page(page, node.disk(), asked);
    }
  return all;
}

bool feed_readers::read(feed_offset& offset, progress& seen, bool may_repeat,
                        const std::function<bool(partition_id)>& mine) {
  return feed::merge(pages_after(offset), offset, mine, [&](const feed::found_fact& f) {
    auto nth = ordinals_.at(f.id);
    auto& next = seen[f.event];
    if (nth > next || (nth < next && !may_repeat))
      run_.fail("feed", std::string{may_repeat ? "a group" : "a reader"} + " gets fact " + std::to_string(nth) +
                            " of event " + std::to_string(f.event.value) + ", but " + std::to_string(next) +
                            " is next");
    next = std::max(next, nth + 1);
    return run_.dice.permille(30) ? feed::verdict::enough : feed::verdict::go_on;
  });
}

void feed_readers::read_alone() {
  run_.time.after(run_.dice.about(700 * ms), [this] {
    read(own_, seen_alone_, false, any_partition);
    if (run_.stormy)
      read_alone();
  });
}

void feed_readers::work(member& m) {
  bool oversleeps = run_.dice.permille(80);
  run_.time.after(run_.dice.about(oversleeps ? 5 * second : 800 * ms), [this, &m] {
    if (!run_.stormy)
      return;
    if (m.group) {
      m.own = m.group->offset_for(m.name, m.own);
      read(m.own, seen_by_group_, true, [&](partition_id p) { return m.group->gives(m.name, p); });
      if (!run_.dice.permille(100))
        return commit(m);
    }
    m = {m.name}; // it crashed, or was told to join again
    net_.call(
        entity_ref::of_consumers(),
        [&m] {
          return domain::change_member{"books", m.name};
        },
        [this, &m](const outcome& o) {
          if (const auto* told = o.as<domain::consumers_reply>())
            m.group = told->consumers.at(0);
          work(m);
        });
  });
}

void feed_readers::commit(member& m) {
  domain::commit_offset command{"books", m.name, m.group->generation,
                                m.own,   {},     "commit-" + std::to_string(++requests_)};
  if (run_.dice.coin()) // it claims that the others' shares are read to their end
    for (const auto& [partition, last] : end_)
      if (!m.group->gives(m.name, partition))
        command.offset[partition] = last;
  net_.call(
      entity_ref::of_consumers(), [command] { return command; },
      [this, &m](const outcome& o) {
        if (const auto* told = o.as<domain::consumers_reply>())
          m.group = told->consumers.at(0);
        else if (o.why() == errc::generation_over)
          m.group.reset();
        work(m);
      });
}

void feed_readers::send_webhook() {
  run_.time.after(run_.dice.about(500 * ms), [this] {
    if (!run_.stormy)
      return;
    net_.ask(entity_ref::of_consumers(), domain::ask_consumers{"shop"}, [this](const outcome& o) {
      send_webhook();
      const auto* told = o.as<domain::consumers_reply>();
      if (told == nullptr || !run_.stormy)
        return;
      auto report = send(told->consumers.at(0));
      if (!run_.dice.permille(100)) // else it crashed
        net_.call(
            entity_ref::of_consumers(), [report] { return report; }, [](const outcome&) {});
    });
  });
}

domain::report_sent feed_readers::send(const domain::consumer& hook) {
  domain::report_sent report{hook.name, hook.generation, hook.offset};
  report.request_id = "report-" + std::to_string(++requests_);
  auto post = [&](const std::string& fact, partition_id partition) {
    if (run_.dice.permille(100))
      return domain::fact_outcome{fact, partition, {}, {}, "refused", {}, run_.dice.permille(200)};
    received_.insert(fact);
    ++report.delivered;
    return domain::fact_outcome{fact, partition, {}, {}, {}};
  };
  for (const auto& l : hook.letters)
    report.outcomes.push_back(post(l.last.fact, l.last.partition));
  feed::merge(pages_after(report.offset), report.offset, any_partition, [&](const feed::found_fact& f) {
    auto sent = post(fact_name(f.id), f.id.partition);
    if (sent.reason.empty())
      return feed::verdict::go_on;
    report.outcomes.push_back(sent);
    return feed::verdict::enough;
  });
  return report;
}

void feed_readers::check_webhook(const domain::consumer& hook) {
  auto known = received_;
  for (const auto& l : hook.letters)
    known.insert(l.last.fact);
  auto is_passed = [&](const feed::fact_id& id) { // by index alone: wall time may have fallen
    auto at = position_in(hook.offset, id.partition);
    return !at.is_before({id.index, id.item + 1, at.at});
  };
  for (const auto& [id, nth] : ordinals_)
    if (is_passed(id) && !known.contains(fact_name(id)))
      return run_.fail("feed",
                       "a webhook went past fact " + fact_name(id) + ", which has neither arrived nor a letter");
}

void feed_readers::read_the_rest() {
  if (!has_readers(run_))
    return;
  auto to_the_end = [this, written = written_](feed_offset offset, progress seen, bool may_repeat) {
    while (!run_.failed() && read(offset, seen, may_repeat, any_partition)) {
    }
    for (const auto& [event, count] : written)
      if (seen[event] < count)
        run_.fail("feed", "it ends after " + std::to_string(seen[event]) + " of " + std::to_string(count) +
                              " facts of event " + std::to_string(event.value));
  };
  net_.ask(entity_ref::of_consumers(), domain::ask_consumers{{}, run_.settings.is_audited},
           [this, to_the_end](const outcome& o) {
             to_the_end(own_, seen_alone_, false);
             to_the_end({}, {}, false);
             if (const auto* told = o.as<domain::consumers_reply>(); told != nullptr)
               for (const auto& c : told->consumers)
                 c.terms.is_webhook() ? check_webhook(c) : to_the_end(c.offset, seen_by_group_, true);
           });
}

} // namespace sluice::simulation
