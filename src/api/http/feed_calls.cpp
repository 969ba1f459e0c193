#include "api/http/feed_calls.hpp"

#include "base/json/times.hpp"
#include "domain/model/going_live/requirements.hpp"
#include "services/delivery/direct_mail.hpp"

#include <algorithm>
#include <set>

namespace sluice::http::routes {

rpc::requester::on_reply or_refuse(bridge& b, const call_ptr& c,
                                   std::function<void(const std::vector<domain::consumer>&)> go_on) {
  return [&b, c, go_on = std::move(go_on)](const domain::reply& reply, log_index) {
    if (const auto* why = std::get_if<domain::refusal>(&reply))
      return b.fail(c, *why);
    const auto* told = std::get_if<domain::consumers_reply>(&reply);
    told != nullptr ? go_on(told->consumers) : go_on({});
  };
}

void with_consumer_terms(bridge& b, const call_ptr& c, std::function<void(std::vector<domain::consumer_terms>)> go_on) {
  b.partitions().ask(entity_ref::of_consumers(), domain::ask_consumers{},
                     or_refuse(b, c, [go_on = std::move(go_on)](const auto& all) { go_on(domain::terms_of(all)); }));
}

void with_mail(bridge& b, const call_ptr& c, std::function<void()> go_on) {
  with_consumer_terms(b, c, [&b, c, go_on = std::move(go_on)](const auto& all) {
    if (domain::can_notify(all, c->plan->definition().id))
      return go_on();
    b.fail(c, errc::action_not_allowed,
           "nothing was sent, since the event has no mail server" + std::string{domain::mail_server_advice});
  });
}

bool lacks_mail(bridge& b, const std::string& event) {
  const auto* mail = b.services().node.mail;
  auto all = mail != nullptr ? mail->known_terms() : nullptr;
  return all && !domain::can_notify(*all, event);
}

std::string cluster_of(bridge& b) {
  return b.services().models.catalogue()->cluster_id;
}

bool has_only(bridge& b, const call_ptr& c, std::initializer_list<std::string_view> names) {
  std::set<std::string_view> seen;
  for (std::string_view rest = c->req.query; !rest.empty();) {
    auto pair = rest.substr(0, rest.find('&'));
    rest.remove_prefix(std::min(rest.size(), pair.size() + 1));
    auto name = pair.substr(0, pair.find('='));
    if (pair.empty() || (std::find(names.begin(), names.end(), name) != names.end() && seen.insert(name).second &&
                         c->req.parameter(name)))
      continue;
    std::string known = "the query may have these parameters, each once and percent-encoded:";
    for (auto one : names)
      (known += ' ') += one;
    b.fail(c, errc::unknown_field, known);
    return false;
  }
  return true;
}

void read_texts(json::object_reader& r, std::string_view name, std::vector<std::string>& to, std::size_t most) {
  constexpr std::size_t longest = 200;
  const auto* list = r.take(name, json::document::kind::array);
  if (list == nullptr)
    return;
  to.clear();
  for (const auto& item : list->items) {
    if (item.is != json::document::kind::string || item.text.size() > longest || to.size() == most)
      return r.fail(name, "must be a list of at most " + std::to_string(most) + " short texts");
    to.push_back(item.text);
  }
}

void write_texts(json::json_writer& w, std::string_view name, const std::vector<std::string>& texts) {
  w.key(name).begin_array();
  for (const auto& text : texts)
    w.string(text);
  w.end_array();
}

std::optional<wall_time> moment_from(const std::string& text, const std::string& time_zone) {
  return json::time_from(text.find(':') == std::string::npos ? text + " 00:00" : text, time_zone);
}

bool has_passed(bridge& b, const call_ptr& c, const std::string& name, wall_time at, const std::string& time_zone) {
  constexpr std::chrono::minutes clocks_differ{1};
  if (at <= b.clock().wall() + clocks_differ)
    return true;
  b.fail(c, errc::bad_value,
         name + " is in the future: a time without an offset is read in " + time_zone + ", where it is now " +
             json::zoned_text(b.clock().wall(), time_zone));
  return false;
}

void find_offset(bridge& b, const call_ptr& c, const std::string& from, std::function<void(feed_offset&)> go_on) {
  auto then = or_fail<feed_offset>(b, c, std::move(go_on));
  auto& facts = *b.services().node.feed;
  if (from == "start" || from == "now")
    return facts.locate(from == "now" ? wall_time::max() : wall_time{}, then);
  if (auto at = moment_from(from, "UTC"))
    return has_passed(b, c, "from", *at, "UTC") ? facts.locate(*at - milliseconds{1}, then) : void();
  if (!from.starts_with('o'))
    return b.fail(c, errc::bad_value, "from must be start, now, a time such as 2030-06-21T18:00:00Z, or an offset");
  then(delivery::offset_from(from, cluster_of(b)));
}

std::string_view kind_of(const domain::consumer_terms& terms) {
  return !terms.is_webhook() ? "consumer" : terms.sender.empty() ? "webhook" : "mail";
}

} // namespace sluice::http::routes
