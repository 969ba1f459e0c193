#include "sandbox-provider/dialects/stripe_lists.hpp"

#include "sandbox-provider/dialects/words.hpp"

#include <functional>
#include <tuple>

namespace sluice::sandbox::dialects::stripe {

namespace {

constexpr std::int64_t timestamp_max = 99'999'999'999;
constexpr std::chrono::days event_lifetime{30};

struct paging {
  std::int64_t from = 0; // in Unix seconds, inclusive
  std::int64_t until = timestamp_max;
  std::size_t limit = 0;
  std::string starting_after;
  std::string ending_before;

  bool includes(wall_time created) const { return unix_seconds(created) >= from && unix_seconds(created) <= until; }
};

paging read_paging(params& p) {
  paging page;
  if (p.is_nested("created")) {
    auto range = p.object("created");
    auto bound = [&](std::string_view name) { return range.integer(name, 0, timestamp_max); };
    page.from = std::max(bound("gte").value_or(0), bound("gt").value_or(-1) + 1);
    page.until = std::min(bound("lte").value_or(timestamp_max), bound("lt").value_or(timestamp_max) - 1);
    range.finish();
  } else if (auto exactly = p.integer("created", 0, timestamp_max)) {
    page.from = page.until = *exactly;
  }
  page.limit = static_cast<std::size_t>(p.integer("limit", 1, 100).value_or(10));
  page.starting_after = p.text("starting_after");
  page.ending_before = p.text("ending_before");
  if (!page.starting_after.empty() && !page.ending_before.empty())
    reject({"You may only specify one of these parameters: ending_before, starting_after.", "parameters_exclusive"});
  return page;
}

struct list_entry {
  std::string_view id;
  bool matches = false; // an entry that does not match can still be the cursor
};

/// `entries` are oldest first; `write` gets an index into them.
api_reply page_reply(const api_call& call, const paging& page, const std::vector<list_entry>& entries,
                     const std::function<void(json::json_writer&, std::size_t)>& write) {
  bool goes_to_newer = !page.ending_before.empty();
  const auto& cursor = goes_to_newer ? page.ending_before : page.starting_after;
  auto at = std::find_if(entries.begin(), entries.end(), [&](const list_entry& e) { return e.id == cursor; });
  if (!cursor.empty() && at == entries.end())
    reject(
        {"No such object: '" + cursor + "'", "resource_missing", goes_to_newer ? "ending_before" : "starting_after"});
  auto position = static_cast<std::size_t>(at - entries.begin());
  auto beyond_cursor = goes_to_newer ? entries.size() - position - 1 : position;
  std::vector<std::size_t> found;
  for (std::size_t distance = 1; distance <= beyond_cursor && found.size() <= page.limit; ++distance)
    if (auto i = goes_to_newer ? position + distance : position - distance; entries[i].matches)
      found.push_back(i);
  bool has_more = found.size() > page.limit;
  if (has_more)
    found.pop_back();
  if (goes_to_newer)
    std::reverse(found.begin(), found.end());
  api_reply reply;
  json::json_writer w{reply.body};
  w.begin_object().field("object", "list").key("data").begin_array();
  for (auto i : found)
    write(w, i);
  w.end_array().field("has_more", has_more).field("url", call.request.path).end_object();
  return reply;
}

} // namespace

expansions read_expansions(params& p, object_kind kind, bool is_list) {
  std::string_view head = is_list ? "data." : "";
  auto paths = p.texts("expand", 20);
  for (auto& path : paths) {
    if (split(path, '.').size() > 4)
      reject({"You cannot expand more than 4 levels of a property: " + path, {}, "expand"});
    if (!path.starts_with(head) || !can_expand(kind, std::string_view{path}.substr(head.size())))
      reject({"This property cannot be expanded: " + path, {}, "expand"});
    path.erase(0, head.size());
  }
  return paths;
}

api_reply list_objects(const api_call& call, params& p, object_kind kind) {
  auto page = read_paging(p);
  auto expand = read_expansions(p, kind, true);
  auto intent_id = kind == object_kind::intent ? "" : p.text("payment_intent");
  auto charge_id = kind == object_kind::refund || kind == object_kind::dispute ? p.text("charge") : "";
  auto status = kind == object_kind::session ? p.choice("status", "open complete expired") : "";
  p.finish("customer customer_account customer_details payment_link subscription transfer_group");

  std::vector<object_ref> objects;
  for (const auto& c : call.state.checkouts())
    if ((intent_id.empty() || c.payment_id == intent_id) && (charge_id.empty() || c.charge_id == charge_id))
      for (const auto& object : objects_of(c, kind))
        objects.push_back(object);
  std::sort(objects.begin(), objects.end(), [](const object_ref& a, const object_ref& b) {
    return std::tuple{a.created(), a.of->number, a.index} < std::tuple{b.created(), b.of->number, b.index};
  });
  auto lag = intent_id.empty() && charge_id.empty() ? call.state.behaviour().list_lag : milliseconds{};
  std::vector<list_entry> entries;
  entries.reserve(objects.size());
  for (const auto& object : objects)
    entries.push_back({object.id(), page.includes(object.created()) && object.created() + lag <= call.now &&
                                        (status.empty() || session_status(*object.of) == status)});
  return page_reply(call, page, entries,
                    [&](json::json_writer& w, std::size_t i) { write_object(w, call.state, objects[i], expand); });
}

api_reply list_events(const api_call& call, params& p) {
  auto page = read_paging(p);
  auto pattern = p.text("type");
  auto types = p.texts("types", 20);
  p.finish("delivery_success expand");
  if (!pattern.empty() && !types.empty())
    reject({"You may only specify one of these parameters: type, types.", "parameters_exclusive"});
  auto is_wanted = [&](const std::string& type) {
    if (pattern.ends_with('*'))
      return type.starts_with(std::string_view{pattern}.substr(0, pattern.size() - 1));
    if (!pattern.empty())
      return type == pattern;
    return types.empty() || std::find(types.begin(), types.end(), type) != types.end();
  };
  const auto& events = call.state.events();
  std::vector<list_entry> entries;
  entries.reserve(events.size());
  for (const auto& e : events) {
    bool is_listed = e.created + call.state.behaviour().list_lag <= call.now && e.created + event_lifetime > call.now;
    entries.push_back(
        {e.id, e.speaks == dialect::stripe && is_listed && page.includes(e.created) && is_wanted(e.type)});
  }
  return page_reply(call, page, entries, [&](json::json_writer& w, std::size_t i) { w.raw(events[i].body); });
}

} // namespace sluice::sandbox::dialects::stripe
