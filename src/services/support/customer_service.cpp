#include "services/support/customer_service.hpp"

#include "actors/cluster_router.hpp"
#include "base/core/text/ascii.hpp"
#include "base/core/text/text_id.hpp"
#include "base/core/time/wall_clock.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/times.hpp"
#include "base/logging/logging.hpp"
#include "domain/model/catalogue/client_name.hpp"
#include "domain/model/seating/places.hpp"
#include "platform/indexing/feed_records.hpp"
#include "platform/views/issuers.hpp"
#include "services/support/match_refinement.hpp"
#include "services/support/search_terms.hpp"

#include <algorithm>

namespace sluice::support {

namespace {

constexpr std::size_t waiting_calls_max = 2'000; // a request makes one for each partition
constexpr std::size_t history_events_max = 100;  // an export has all
constexpr std::string_view no_history = "null";

/// Event files can have put a seat into several blocks.
std::vector<rpc::seat_ref> seats_called(const views::plan_view& plan, const std::string& text) {
  std::vector<rpc::seat_ref> found;
  for (const auto& block : plan.placed().blocks)
    for (seat_index i = 0; i < block.seats.size(); ++i)
      if (domain::is_called(text, plan.place_name(block.number), block, block.seats[i]))
        found.push_back({block.number, i});
  return found;
}

search_result within(const std::optional<std::set<event_number>>& events, search_result found) {
  if (events)
    std::erase_if(found.matches, [&](const auto& match) { return !events->contains(match.event); });
  return found;
}

void write_ban(json::json_writer& w, const domain::catalogue_update& catalogue, const std::string& user,
               const std::string& issuer) {
  auto ban = std::ranges::find_if(catalogue.bans, [&](const auto& one) {
    return one.client == domain::user_client(user) && (one.issuer.empty() || one.issuer == issuer);
  });
  if (ban == catalogue.bans.end())
    return;
  w.key("blocked").begin_object().field("until", json::to_text(ban->until));
  w.field("reason", ban->reason).field("by", ban->by).end_object();
}

} // namespace

/// The events are asked one after the other, so that one customer cannot fill the queues of the nodes.
struct customer_service::history_round {
  std::string user;
  bool is_export = false;
  rpc::on_text done;
  std::string issuer;
  search_result found = {};
  std::vector<event_number> unasked = {}; // the last one is next
  std::vector<std::string> histories = {};
  std::vector<event_number> missing = {};
};

customer_service::customer_service(const parts& p) : parts_{p}, local_{p.store, p.indexes} {
  serve<rpc::calls::find_customers>(
      lookups_, [this](const auto& query) { return local_.find(query, *parts_.models.catalogue()); });
  serve<rpc::calls::scan_customers>(scans_, [this](const auto& query) { return local_.scan(query, stopping_); });
  p.calls.answer_with<rpc::calls::customer_history>(
      [this](const rpc::calls::customer_history& q, const on_document& done) { serve_history(q.body.record, done); });
}

void customer_service::stop() {
  stopping_ = true;
  lookups_.stop();
  scans_.stop();
}

// ---- asking ----

template <class Question>
void customer_service::ask_partitions(rpc::partition_query query, search_result found, on_found done) {
  std::vector<std::pair<partition_id, Question>> requests;
  for (query.partition = {0}; query.partition.value < parts_.calls.partitions(); ++query.partition.value)
    requests.emplace_back(query.partition, Question{{query}});
  auto merge = [all = std::move(found), done = std::move(done)](const auto& answers) mutable {
    for (partition_id partition{0}; partition.value < answers.size(); ++partition.value) {
      const auto& answer = answers[partition.value];
      if (!answer) {
        all.missing.insert(partition);
        continue;
      }
      const auto& part = answer->record;
      all.matches.insert(all.matches.end(), part.matches.begin(), part.matches.end());
      all.is_truncated = all.is_truncated || part.is_truncated;
      if (part.is_indexing)
        all.indexing.insert(partition);
    }
    done(std::move(all));
  };
  parts_.calls.gather(requests, std::move(merge));
}

void customer_service::search(const rpc::customer_request& request, rpc::on_text done) {
  rpc::partition_query query{{}, request.text, request.event};
  query.is_partial = request.is_partial;
  if (auto view = request.event ? parts_.models.find(request.event) : nullptr)
    if (auto plan = view->plan())
      query.seats = seats_called(*plan, request.text);
  on_found answer = [this, request, done = std::move(done)](search_result all) {
    auto found = std::make_shared<search_result>(within(request.only, std::move(all)));
    parts_.buyers.find(users_matched_by_address(found->matches), {},
                       [this, found, request, done](const rpc::found_holdings& now) {
                         drop_former_addresses(found->matches, request.text, now.all, request.finds_former_addresses);
                         set_issuers(found->matches, parts_.models);
                         done(search_json(std::move(*found), *parts_.models.catalogue()));
                       });
  };
  auto scan_if_needed = [this, query, is_thorough = request.is_thorough, has_queue = !request.is_for_bookings,
                         answer](search_result found) {
    bool may_have_only_queued = has_queue && query.event && query.seats.empty() && found.matches.empty();
    if ((is_thorough || may_have_only_queued) && is_valid_user(query.text))
      return ask_partitions<rpc::calls::scan_customers>(query, std::move(found), answer);
    answer(std::move(found));
  };
  ask_partitions<rpc::calls::find_customers>(query, {}, std::move(scan_if_needed));
}

void customer_service::history(const rpc::customer_request& request, rpc::on_text done) {
  auto round = std::make_shared<history_round>(history_round{request.text, false, std::move(done), request.issuer});
  auto collect = [this, round, only = request.only](search_result found) {
    collect_histories(round, within(only, std::move(found)));
  };
  rpc::partition_query query{{}, request.text, {}, {}, true};
  if (request.event) {
    collect_histories(round, {{{request.text, request.event, {}, {}}}, {}, {}});
  } else if (request.is_thorough) {
    ask_partitions<rpc::calls::scan_customers>(query, {}, collect);
  } else {
    ask_partitions<rpc::calls::find_customers>(query, {}, collect);
  }
}

void customer_service::export_all(const rpc::customer_request& request, rpc::on_text done) {
  auto round = std::make_shared<history_round>(history_round{request.text, true, std::move(done), request.issuer});
  ask_partitions<rpc::calls::scan_customers>({{}, request.text, {}, {}, true}, {}, [this, round](search_result found) {
    collect_histories(round, std::move(found));
  });
}

std::string customer_service::reference_of(const std::string& user) const {
  constexpr std::size_t size = 10;
  auto mac = crypto::hmac_sha256{"customer " + parts_.models.catalogue()->ticket_secret}.sign(user);
  return "cus_" + base32({reinterpret_cast<const std::uint8_t*>(mac.data()), size});
}

void customer_service::collect_histories(const std::shared_ptr<history_round>& round, search_result found) {
  auto issuer = views::keep_person(parts_.models, found.matches, round->issuer);
  if (!issuer)
    return round->done(issuer.why());
  round->issuer = *issuer;
  std::set<event_number> events;
  for (const auto& match : found.matches)
    events.insert(match.event);
  for (; !round->is_export && events.size() > history_events_max; found.is_truncated = true)
    events.erase(events.begin());
  round->unasked.assign(events.begin(), events.end());
  round->found = std::move(found);
  ask_next_history(round);
}

void customer_service::ask_next_history(const std::shared_ptr<history_round>& round) {
  if (round->unasked.empty())
    return round->done(finish(*round));
  auto event = round->unasked.back();
  round->unasked.pop_back();
  auto take = [this, round, event](result<rpc::calls::document> answer) {
    if (!answer)
      round->missing.push_back(event);
    else if (answer->text != no_history)
      round->histories.push_back(std::move(answer->text));
    // A call can fail at once, and thousands of them must not nest.
    if (!lookups_.run([this, round] { ask_next_history(round); }))
      round->done(error{errc::overloaded, "too many searches are waiting; try again"});
  };
  parts_.calls.ask_leader(parts_.routes.partition_of(event), rpc::calls::customer_history{{{event, 0, round->user}}},
                          std::move(take));
}

result<std::string> customer_service::finish(const history_round& round) const {
  auto catalogue = parts_.models.catalogue();
  const auto& found = round.found;
  if (round.is_export && (!found.missing.empty() || found.is_truncated || !round.missing.empty()))
    return error{errc::node_not_ready, "the export would be incomplete, because a partition did not answer; "
                                       "try again, and see `sluicectl cluster status`"};
  std::string text;
  json::json_writer w{text};
  w.begin_object().field("userId", round.user).field("reference", reference_of(round.user));
  if (!round.issuer.empty())
    w.field("issuer", round.issuer);
  if (round.is_export)
    w.field("exportedAt", json::to_text(wall_now()));
  write_ban(w, *catalogue, round.user, round.issuer);
  w.key("events").begin_array();
  for (const auto& history : round.histories)
    w.raw(history);
  w.end_array();
  if (!round.is_export) {
    write_gaps(w, found);
    w.key("missingEvents").begin_array();
    for (auto event : round.missing)
      w.string(event_id_of(*catalogue, event));
    w.end_array().field("truncated", found.is_truncated);
  }
  w.end_object();
  return text;
}

// ---- answering ----

template <class Question>
void customer_service::serve(actors::task_queue& queue,
                             std::function<rpc::partition_matches(const rpc::partition_query&)> compute) {
  using on_answer = rpc::rpc_channel::on_answer<Question>;
  auto handle = [this, &queue, compute = std::move(compute)](const Question& q, const on_answer& done) {
    const auto& query = q.body.record;
    auto replica = parts_.routes.local().handle_of(query.partition);
    if (!replica)
      return done(rpc::not_the_leader());
    auto look = [&queue, compute, query, done](const partition::core& core) {
      if (!core.leading()) // a follower cannot tell how far it is behind
        return done(rpc::not_the_leader());
      if (!queue.run([compute, query, done] { done(typename Question::answer{compute(query)}); }, waiting_calls_max))
        done(rpc::declined());
    };
    caf::anon_send(replica, actors::look_inside{std::move(look)});
  };
  parts_.calls.answer_with<Question>(std::move(handle));
}

void customer_service::serve_history(const rpc::history_query& query, const on_document& done) {
  if (parts_.calls.forward_to_leader(query.event, rpc::calls::customer_history{{query}}, done))
    return;
  parts_.feeds.find(query.event, [this, user = query.user, done](std::optional<indexing::event_feed> feed) {
    if (!feed || !scans_.run([this, feed = *feed, user, done] { done(read_history(feed, user)); }, waiting_calls_max))
      done(rpc::declined());
  });
}

result<rpc::calls::document> customer_service::read_history(const indexing::event_feed& feed, const std::string& user) {
  auto view = parts_.models.find(feed.event);
  auto plan = view ? view->plan() : nullptr;
  if (!plan && parts_.models.exists(feed.event))
    return rpc::declined(); // still loading
  customer_history history{user};
  auto read = [&](std::string_view needle, const std::function<void(log_index, wall_time, const domain::fact&)>& take) {
    feed.each_earlier([&](const indexing::told_fact& f) {
      if (f.what)
        take(f.index, f.at, *f.what);
    });
    indexing::record_reader record;
    std::vector<indexing::feed_item> items;
    auto after = std::max<log_index>(feed.since, 1) - 1;
    parts_.indexes.scan_event(feed.partition, feed.event, after, [&](log_index index, std::string_view bytes) {
      if (bytes.find(needle) == std::string_view::npos)
        return !stopping_;
      record.open(index, bytes);
      items.clear();
      record.decode([&](event_number event, auto) { return event == feed.event; }, items);
      for (const auto& item : items)
        take(item.event_index, item.at, item.what);
      return !stopping_;
    });
  };
  try {
    read(encoded_user(user), [&](auto, auto, const domain::fact& f) { history.survey(f); });
    if (history.is_known())
      read({}, [&](log_index index, wall_time at, const domain::fact& f) { history.take(index, at, f); });
  } catch (const std::exception& e) {
    logging::warn("history.incomplete event={} why={}; try again once `sluicectl cluster status` says all is well",
                  feed.event.value, e.what());
    return rpc::declined();
  }
  if (stopping_)
    return rpc::declined();
  if (!history.is_known())
    return rpc::calls::document{std::string{no_history}};
  return rpc::calls::document{history_json(history, event_id_of(*parts_.models.catalogue(), feed.event), plan.get())};
}

} // namespace sluice::support
