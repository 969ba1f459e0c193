#include "sim/checkers/checkers.hpp"

#include "sim/wording.hpp"

#include "actors/entity_shell.hpp"
#include "formats/codec/fact.hpp"
#include "sluice/feed.pb.h"

namespace sluice::simulation {

checkers::checkers(scene& run, const sim_provider& provider)
    : cluster{run}, lines{run, asked}, chairs{run, lines}, stock{run, asked, lines, chairs, cluster},
      money{run, asked, lines, stock, provider}, answers{run, asked, lines, stock, money}, replay{run}, tokens{run},
      limits{run, asked, lines, chairs, stock}, standby{run, lines, stock, limits}, joins{run, lines}, clients{run,
                                                                                                               asked,
                                                                                                               lines,
                                                                                                               stock},
      sales{run, asked, lines, stock, money}, erased{run}, refusals{run}, accounts{run, lines, provider}, run_{run} {
  lines.sold_out = [this](event_number event) { return stock.sold_out(event, 0, sales.lists.offered(event)); };
  lines.may_be_sold_out = [this](event_number event) {
    return stock.sold_out(event, sales.lists.reserved_max(event), sales.lists.offered(event));
  };
  standby.reserved_max = [this](event_number event) { return sales.lists.reserved_max(event); };
  stock.placed = sales.model.placed = [this](event_number event) { return placed(event); };
  answers.may_refuse_free_seats = [this](const entry_stamp& at, event_number event) {
    auto has_lists = [](const auto* d) { return domain::has_waiting_lists(*d); };
    return std::ranges::any_of(lines.in_force(event, at.index), has_lists) && !sales.model.is_quiet(at, event);
  };
  answers.was_granted = [this](const domain::extend_hold& m) {
    return refusals.granted_extensions.contains({m.hold, m.request_id});
  };
  lines.available = [this](event_number event) { return stock.available(event); };
  lines.has_any = [this](event_number event, const std::string& user) { return stock.has_any(event, user); };
  lines.has_spare_stock = [this](event_number event) { return standby.has_spare_stock(event); };
}

void checkers::executes(partition_id partition, log_index index, std::uint32_t level) {
  if (auto& levels = positions_[partition].levels; level > levels.rbegin()->second)
    levels[index] = level;
}

void checkers::feed(partition_id partition, const partition::feed_out& f) {
  if (!replay.told(partition, f.index, f.record))
    return;
  positions_[partition].waiting.emplace(f.index, f.record);
  if (on_record)
    on_record(partition, f);
}

void checkers::follow(const process& leader, partition_id partition, log_index index) {
  auto& p = positions_[partition];
  if (index <= p.index)
    return;
  p.leader = leader;
  p.index = index;
  while (!p.waiting.empty() && p.waiting.begin()->first <= index) {
    auto next = p.waiting.extract(p.waiting.begin());
    tell(partition, next.key(), next.mapped());
  }
}

bool checkers::follows(const process& leader, partition_id partition) const {
  auto known = positions_.find(partition);
  return known != positions_.end() && known->second.leader == leader;
}

void checkers::asked_of(const partition::origin& by, partition_id partition, const entity_ref& to,
                        std::shared_ptr<const test::any_message> m, bool) {
  auto& all = requests_[{by.node, by.incarnation}];
  if (by.request != all.size() + 1)
    return run_.fail("host", "a bridge does not count its requests");
  if (const auto* removal = m->get_if<domain::remove_client>())
    clients.sent(*removal, heard_of(partition, to.event));
  if (const auto* hold = m->get_if<domain::request_hold>())
    standby.asked(to, *hold);
  all.push_back({to, std::move(m), heard_of(partition, to.event)});
}

log_index& checkers::heard_of(partition_id partition, event_number event) {
  auto moved = heard_moved_.find(event);
  return moved == heard_moved_.end() ? positions_[partition].heard : moved->second;
}

void checkers::leaves(partition_id partition, event_number event) {
  heard_moved_.try_emplace(event, positions_[partition].heard);
  cluster.event_moved(event);
}

void checkers::answers_leave(partition_id partition, log_index index, const entry_stamps& stamps, const process& leader,
                             const partition::origin& to, const domain::reply& r, bool is_query) {
  replay.promised(partition, index);
  auto known = requests_.find({to.node, to.incarnation});
  if (known == requests_.end() || to.request < 1 || to.request > known->second.size())
    return run_.fail("host", "an answer to what nobody asked");
  const auto& question = known->second[to.request - 1];
  const auto& at = stamps.at(question.to.event);
  if (at.index < question.not_before + (is_query ? 0 : 1))
    return run_.fail("answers", to_string(question.to) + ", " + to_string(at) +
                                    ": this answer is older than what a client knew (index " +
                                    std::to_string(question.not_before) + ") when it was asked for");
  // Who leads no longer still answers what it was asked before, perhaps as of an entry that no leader has executed yet.
  bool is_current = follows(leader, partition) && positions_[partition].index >= index;
  if (!is_current)
    ++run_.counts[deed::late_answers];
  const auto* owner = std::get_if<domain::owner_reply>(&r);
  if (erased.concerns(question.to, *question.what) || (owner != nullptr && domain::is_alias(owner->user)))
    return; // the records show what came of it
  if (refusals.was_refused(question.to, *question.what, at.index))
    return;
  if (const auto* defined = lines.definition(question.to.event))
    tokens.answered(to.node, *defined, question.to, *question.what, r);
  if (const auto* join = question.what->get_if<domain::join>(); join != nullptr && is_current)
    joins.answered(at, question.to.event, *join, r);
  if (const auto* ends = question.what->get_if<domain::end_visits>();
      ends != nullptr && std::holds_alternative<domain::done>(r))
    lines.executed(at, question.to.event, *ends);
  if (const auto* removal = question.what->get_if<domain::remove_client>();
      removal != nullptr && is_current && std::holds_alternative<domain::clients_reply>(r))
    clients.removed(at, question.to.event, *removal);
  if (const auto* hold = question.what->get_if<domain::request_hold>();
      hold != nullptr && !std::holds_alternative<domain::refusal>(r))
    standby.granted(question.to, *hold);
  if (is_current)
    sales.answered(at, question.to, *question.what, r);
  if (is_query)
    answers.told(at, question.to, *question.what, r, is_current);
  else
    answers.answered(at, question.to, *question.what, r, is_current);
}

void checkers::heard(partition_id partition, event_number event, log_index index) {
  auto& known = heard_of(partition, event);
  known = std::max(known, index);
}

template <class Record>
void checkers::tell_models(const entry_stamp& at, event_number event, const Record& f) {
  auto tell_one = [&](auto& model) {
    if constexpr (requires { model.on(at, event, f); })
      model.on(at, event, f);
  };
  tell_one(chairs);
  tell_one(standby);
  tell_one(clients);
  tell_one(lines);
  tell_one(stock);
  tell_one(money);
  tell_one(limits);
}

void checkers::tell(partition_id partition, log_index index, const std::string& bytes) {
  proto::FeedRecord record;
  if (!record.ParseFromString(bytes))
    return run_.fail("feed", "a record does not parse");
  entry_stamps touched;
  auto level = std::prev(positions_[partition].levels.upper_bound(index))->second;
  std::vector<domain::fact> facts;
  for (const auto& item : record.items())
    if (auto fact = codec::decode_fact(item.fact())) {
      erased.read({item.event()}, item.index() != 0 ? item.index() : index, *fact);
      facts.push_back(std::move(*fact));
    } else {
      return run_.fail("feed", "a fact does not parse");
    }
  exchange_reader exchanges;
  for (std::span<const domain::fact> rest{facts}; !rest.empty();) {
    auto first = rest;
    const auto& item = record.items(static_cast<int>(facts.size() - rest.size()));
    event_number event{item.event()};
    bool has_own_clock = item.index() != 0;
    entry_stamp at{partition, has_own_clock ? item.index() : index,
                   log_time_from_ms(has_own_clock ? item.log_time_ms() : record.log_time_ms()),
                   wall_time_from_ms(has_own_clock ? item.wall_time_ms() : record.wall_time_ms()), level};
    if (auto replaced = exchanges.read(rest)) {
      tell_models(at, event, *replaced);
    } else {
      if (const auto* exchanged = std::get_if<domain::items_exchanged>(&rest.front()))
        exchanges.on(*exchanged);
      if (const auto* refund = std::get_if<domain::refund_moved>(&rest.front())) {
        exchanges.on(*refund);
        const auto& id = refund->refund.rebooked_to;
        const auto* next = refund->is_new && id ? money.find(*id) : nullptr;
        if (auto gained = next != nullptr ? stock.take_over(*id, next->hold) : std::nullopt)
          exchanges.on(*gained);
      }
      tell(at, event, rest.front());
      rest = rest.subspan(1);
    }
    for (const auto& fact : first.first(first.size() - rest.size())) {
      if (run_.telling())
        run_.say("fact " + to_string(at) + " event " + std::to_string(event.value) + ": " + words_for(fact));
      sales.recount(at, event, fact);
      if (on_fact && !std::holds_alternative<domain::cluster_changed>(fact))
        on_fact(event, at.wall, fact);
    }
    touched.emplace(event, at);
  }
  for (const auto& [event, at] : touched) {
    exchanges.end_entry(run_, at);
    chairs.end_entry(at, event);
    stock.end_entry(at, event);
    money.end_entry(at, event);
    limits.end_entry(at, event);
    sales.end_entry(at, event);
    standby.end_entry(event);
    clients.end_entry(event);
    lines.end_entry(at, event);
    if (lines.removed(event)) {
      chairs.group_ended(event);
      stock.group_ended(event);
    }
  }
}

void checkers::tell(const entry_stamp& at, event_number event, const domain::fact& fact) {
  if (std::holds_alternative<domain::cluster_changed>(fact))
    return; // of no event
  events_.insert(event);
  lines.begin_entry(at, event);
  std::visit([&](const auto& f) { tell_models(at, event, f); }, fact);
  sales.on(at, event, fact);
  accounts.on(at, fact);
}

void checkers::published(const entry_stamps& stamps, const std::vector<partition::publication_out>& all,
                         log_term term) {
  // An entry may publish a thing several times; only the last is as of its end.
  std::map<event_number, const domain::board_update*> boards;
  std::map<std::pair<event_number, block_number>, const domain::block_update*> blocks;
  for (const auto& p : all) {
    const auto& body = actors::unbox(p.body);
    publish(body);
    if (const auto* board = std::get_if<domain::board_update>(&body)) {
      boards[board->event] = board;
      lines.tell_gates(*board, term);
    } else if (const auto* block = std::get_if<domain::block_update>(&body))
      blocks[{block->event, block->block}] = block;
  }
  for (const auto& [event, board] : boards) {
    lines.compare(stamps.at(event), *board);
    standby.compare(stamps.at(event), *board);
    money.compare(*board);
    sales.compare(stamps.at(event), *board);
  }
  for (const auto& [key, block] : blocks)
    stock.compare(stamps.at(key.first), *block);
}

void checkers::publish(const domain::publication& p) {
  if (on_publication)
    on_publication(p);
  if (const auto* placed = std::get_if<domain::event_placed>(&p))
    placed_[placed->event->number] = placed->event;
  else if (const auto* removed = std::get_if<domain::event_removed>(&p))
    placed_.erase(removed->event);
  else if (const auto* board = std::get_if<domain::board_update>(&p))
    phases_[board->event] = board->phase;
  else if (const auto* ranking = std::get_if<domain::ranking_update>(&p))
    ranking_ = *ranking;
  else if (const auto* catalogue = std::get_if<domain::catalogue_update>(&p))
    catalogue_ = *catalogue;
  else if (const auto* ended = std::get_if<domain::sign_outs_update>(&p))
    for (const auto& login : ended->logins)
      signed_out.insert(login.id);
  else if (const auto* revoked = std::get_if<domain::revocations_update>(&p))
    for (const auto& one : revoked->all)
      signed_out.insert(one.subject);
}

const domain::placed_event* checkers::placed(event_number event) const {
  auto known = placed_.find(event);
  return known == placed_.end() ? nullptr : known->second.get();
}

} // namespace sluice::simulation
