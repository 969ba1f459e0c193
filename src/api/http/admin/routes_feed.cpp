// Reading the feed: by an offset of one's own, or as a member of a consumer, whose offset Sluice keeps.
#include "api/http/feed_calls.hpp"
#include "api/http/push/feed_stream.hpp"
#include "base/core/text/letters.hpp"
#include "base/core/text/text_id.hpp"
#include "domain/model/privacy/erasure_progress.hpp"
#include "domain/model/privacy/free_text.hpp"
#include "platform/rpc/request_id.hpp"
#include "platform/views/json/fact_view.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

std::vector<std::string> listed_in(const call_ptr& c, std::string_view name) {
  std::vector<std::string> words;
  auto text = c->req.parameter(name).value_or("");
  for (std::size_t at = 0; at < text.size(); at += words.back().size() + 1)
    words.push_back(text.substr(at, text.find(',', at) - at));
  return words;
}

/// Limit and wait. Empty: the call was answered.
std::optional<delivery::feed_request> feed_request_of(bridge& b, const call_ptr& c) {
  constexpr std::uint64_t limit_max = 10'000;
  delivery::feed_request r;
  if (!b.has_secrets(c))
    return std::nullopt;
  auto limit = query_number(c->req, "limit", r.limit);
  if (!limit)
    return reject(b, c, limit.why());
  auto wait = query_wait(c->req, b.limits().wait_max);
  if (!wait)
    return reject(b, c, wait.why());
  r.limit = std::clamp<std::uint64_t>(*limit, 1, limit_max);
  r.wait = *wait;
  return r;
}

void answer_lines(bridge& b, const call_ptr& c, delivery::feed_request request) {
  b.services().node.feed->read(std::move(request),
                               or_fail<delivery::feed_batch>(b, c, [&b, c](const delivery::feed_batch& batch) {
                                 net::response r;
                                 r.content_type = "application/x-ndjson";
                                 for (const auto& line : batch.lines)
                                   (r.body += line.json) += '\n';
                                 r.field("Feed-Offset", delivery::offset_text(batch.offset, cluster_of(b)))
                                     .field("Feed-More", batch.has_more ? "true" : "false");
                                 std::string missing;
                                 for (auto partition : batch.missing)
                                   missing.append(missing.empty() ? "" : ", ").append(std::to_string(partition.value));
                                 if (!missing.empty())
                                   r.field("Feed-Missing", missing);
                                 b.answer(c, std::move(r));
                               }));
}

/// Reads once before the stream begins: an offset that is gone gets its 410, which ends an EventSource's reconnecting.
void answer_stream(bridge& b, const call_ptr& c, delivery::feed_request request) {
  request.wait = {};
  delivery::feed_request first;
  first.after = request.after;
  first.limit = 1;
  b.services().node.feed->read(
      std::move(first), or_fail<delivery::feed_batch>(b, c, [&b, c, request](const delivery::feed_batch&) {
        b.pushes().add(c, [&](net::client_socket s) {
          return std::make_shared<feed_stream>(b.pushes(), std::move(s), b.services(), c, request);
        });
      }));
}

bool was_ever_an_event(bridge& b, const std::string& id) {
  auto shared = b.services().models.catalogue();
  auto is_named = [&](const auto& e) { return e.slug == id; };
  return std::any_of(shared->events.begin(), shared->events.end(), is_named) ||
         std::any_of(shared->former_events.begin(), shared->former_events.end(), is_named);
}

void read_feed(bridge& b, const call_ptr& c) {
  auto request = feed_request_of(b, c);
  if (!request || !has_only(b, c, {"after", "from", "event", "type", "limit", "waitMs"}))
    return;
  request->events = listed_in(c, "event");
  request->types = listed_in(c, "type");
  if (auto wrong = views::complaint_about_types(request->types); !wrong.empty())
    return b.fail(c, errc::bad_value, "type " + wrong);
  for (const auto& event : request->events)
    if (!was_ever_an_event(b, event))
      return b.fail(c, errc::event_unknown, "event must be a comma-separated list of event ids");
  auto go_on = [&b, c, request = *request](feed_offset& after) mutable {
    request.after = std::move(after);
    bool is_stream = c->req.accept.find("text/event-stream") != std::string::npos;
    (is_stream ? answer_stream : answer_lines)(b, c, std::move(request));
  };
  auto after = c->req.last_event_id.empty() ? c->req.parameter("after").value_or("") : c->req.last_event_id;
  if (after.empty())
    return find_offset(b, c, c->req.parameter("from").value_or("start"), go_on);
  or_fail<feed_offset>(b, c, go_on)(delivery::offset_from(after, cluster_of(b)));
}

void show_fact(bridge& b, const call_ptr& c) {
  auto id = delivery::fact_id_from(c->parameters.front());
  if (!id)
    return b.fail(c, errc::not_found, "this is not a valid record id");
  if (b.has_secrets(c))
    b.services().node.feed->find(*id, or_fail<delivery::feed_line>(b, c, [&b, c](delivery::feed_line& line) {
      b.answer_json(c, 200, std::move(line.json));
    }));
}

// ---- members ---------------------------------------------------------------------------------------------------------

/// False: the call was answered.
bool names_member(bridge& b, const call_ptr& c) {
  if (is_valid_name(c->parameters[0]) && is_valid_name(c->parameters[1]))
    return b.has_secrets(c);
  b.fail(c, errc::bad_id, "names of consumers and members are 1 to 64 characters of A-Z a-z 0-9 . _ ~ -");
  return false;
}

rpc::requester::on_reply answer_member(bridge& b, const call_ptr& c) {
  return or_refuse(b, c, [&b, c](const std::vector<domain::consumer>& found) {
    const auto& group = found.at(0);
    std::string text;
    json::json_writer w{text};
    w.begin_object()
        .field("generation", group.generation)
        .field("offset", delivery::offset_text(group.offset, cluster_of(b)));
    w.field("leaseSeconds", group.terms.lease_seconds).key("retry").begin_array();
    for (const auto& l : group.letters)
      w.string(l.last.fact);
    w.end_array().end_object();
    b.answer_json(c, 200, std::move(text));
  });
}

void join_consumer(bridge& b, const call_ptr& c) {
  if (names_member(b, c))
    b.partitions().propose(entity_ref::of_consumers(), domain::change_member{c->parameters[0], c->parameters[1], false},
                           answer_member(b, c));
}

void leave_consumer(bridge& b, const call_ptr& c) {
  if (names_member(b, c))
    b.partitions().propose(entity_ref::of_consumers(), domain::change_member{c->parameters[0], c->parameters[1], true},
                           [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
}

void read_share(bridge& b, const call_ptr& c) {
  if (!names_member(b, c) || !has_only(b, c, {"generation", "after", "limit", "waitMs"}))
    return;
  auto request = feed_request_of(b, c);
  if (!request)
    return;
  auto generation = query_number(c->req, "generation", 0);
  if (!generation)
    return b.fail(c, generation.why());
  if (*generation == 0)
    return b.fail(c, errc::missing_field, "generation is required: use the one from the response to the join");
  auto after = c->req.parameter("after").value_or("");
  auto own = after.empty() ? result<feed_offset>{feed_offset{}} : delivery::offset_from(after, cluster_of(b));
  if (!own)
    return b.fail(c, own.why().code, own.why().detail);
  auto read = [&b, c, request = *request, generation = *generation,
               own = *own](const std::vector<domain::consumer>& found) mutable {
    const auto& group = found.at(0);
    const auto& member = c->parameters[1];
    if (group.generation != generation || !group.members.contains(member))
      return b.fail(c, errc::generation_over, domain::generation_over_text);
    request.after = group.offset_for(member, own);
    request.events = group.terms.events;
    request.types = group.terms.types;
    request.is_kept = true;
    request.wait =
        std::min<milliseconds>(request.wait, milliseconds{group.terms.lease_seconds * 1'000} / 3); // time to commit
    request.mine = [group, member](partition_id p) { return group.gives(member, p); };
    answer_lines(b, c, std::move(request));
  };
  b.partitions().ask(entity_ref::of_consumers(), domain::ask_consumers{c->parameters[0]}, or_refuse(b, c, read));
}

/// The body's `failed` and `done`.
void read_outcomes(json::object_reader& r, std::vector<domain::fact_outcome>& to,
                   std::vector<json::document_error>& mistakes) {
  constexpr std::size_t most = 100;
  constexpr std::size_t reason_max = 300;
  auto add = [&](std::string_view field, const std::string& fact, std::string reason) {
    if (auto id = delivery::fact_id_from(fact))
      to.push_back({fact, id->partition, {}, {}, std::move(reason), {}});
    else
      r.fail(field, "must list feed records by their id");
  };
  std::vector<std::string> done;
  read_texts(r, "done", done, most);
  for (const auto& fact : done)
    add("done", fact, {});
  const auto* failed = r.take("failed", json::document::kind::array);
  if (failed != nullptr && failed->items.size() > most)
    return r.fail("failed", "must list at most 100 records: commit the offset of an earlier one");
  for (std::size_t i = 0; failed != nullptr && i < failed->items.size(); ++i) {
    std::string fact;
    std::string reason;
    json::object_reader{failed->items[i], "/failed/" + std::to_string(i), mistakes}
        .read("id", fact, true)
        .read("reason", reason)
        .finish();
    add("failed", fact,
        reason.empty() ? "no reason given"
                       : on_one_line(reason.substr(0, reason_max))); // a stack trace is cut, not refused
  }
}

/// Looks up the failed facts from the `nth` on, so that their letters name event and type; then commits.
void describe_and_commit(bridge& b, const call_ptr& c, const std::shared_ptr<domain::commit_offset>& command,
                         std::size_t nth) {
  while (nth < command->outcomes.size() && command->outcomes[nth].reason.empty())
    ++nth;
  if (nth == command->outcomes.size()) {
    for (auto& outcome : command->outcomes)
      if (!outcome.reason.empty() && domain::is_erasing(b.services().models.catalogue()->erasures))
        outcome.reason = domain::erased_text;
    return b.partitions().propose(entity_ref::of_consumers(), *command, answer_member(b, c));
  }
  b.services().node.feed->find(
      *delivery::fact_id_from(command->outcomes[nth].fact),
      or_fail<delivery::feed_line>(b, c, [&b, c, command, nth](const delivery::feed_line& line) {
        command->outcomes[nth].event = line.event;
        command->outcomes[nth].type = line.type;
        describe_and_commit(b, c, command, nth + 1);
      }));
}

void commit(bridge& b, const call_ptr& c) {
  if (!names_member(b, c))
    return;
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  domain::commit_offset command{c->parameters[0], c->parameters[1], 0, {}, {}, rpc::new_request_id()};
  std::string text;
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  r.read("generation", command.generation, 1, std::numeric_limits<std::int64_t>::max(), true)
      .read("offset", text, true);
  read_outcomes(r, command.outcomes, mistakes);
  r.finish();
  if (!b.accept(c, mistakes))
    return;
  auto offset = delivery::offset_from(text, cluster_of(b));
  if (!offset)
    return b.fail(c, offset.why().code, offset.why().detail);
  command.offset = std::move(*offset);
  describe_and_commit(b, c, std::make_shared<domain::commit_offset>(std::move(command)), 0);
}

} // namespace

std::vector<route> feed_routes() {
  using enum boost::beast::http::verb;
  using kind = body_kind;
  constexpr auto operator_ = domain::key_role::operator_;
  return {
      {get, "/api/v1/feed", kind::none, operator_, read_feed},
      {get, "/api/v1/feed/{fact}", kind::none, operator_, show_fact},
      {put, "/api/v1/consumers/{consumer}/members/{member}", kind::none, operator_, join_consumer},
      {delete_, "/api/v1/consumers/{consumer}/members/{member}", kind::none, operator_, leave_consumer},
      {get, "/api/v1/consumers/{consumer}/members/{member}/feed", kind::none, operator_, read_share},
      {post, "/api/v1/consumers/{consumer}/members/{member}/commit", kind::json, operator_, commit},
  };
}

} // namespace sluice::http::routes
