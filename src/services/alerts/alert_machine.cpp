#include "services/alerts/alert_machine.hpp"

#include "base/core/hash/hash.hpp"
#include "services/alerts/visibility.hpp"

#include <algorithm>
#include <set>
#include <tuple>

namespace sluice::alerts {

namespace {

/// Long enough for every node to have resolved the alert and to have heard that this was sent.
constexpr std::chrono::minutes reported_after_end{10};

bool comes_before(const alert& a, const alert& b) {
  auto rank = [](const alert& x) {
    return std::tuple{!x.is_firing, -to_ms(x.resolved_at), -static_cast<int>(x.finding.severity)};
  };
  auto name = [](const alert& x) { return std::tie(x.finding.code, x.finding.node, x.finding.subject); };
  return rank(a) != rank(b) ? rank(a) < rank(b) : name(a) < name(b);
}

} // namespace

alert_key key_of(const diagnosis::finding& f) {
  return hash_of(f.code + '\n' + f.node + '\n' + f.subject);
}

alert_machine::alert_machine(std::string self, alert_policy policy, const std::vector<destination_id>& destinations,
                             const std::vector<open_alert>& restored)
    : self_{std::move(self)}, policy_{policy} {
  for (auto id : destinations)
    channels_.push_back({.id = id});
  for (const auto& open : restored) {
    if (entries_.size() == alerts_max)
      break;
    entry e{.value = open.value, .has_fired = true};
    for (auto id : destinations)
      e.deliveries.push_back({.sent = open.sent.contains(id) ? open.sent.at(id) : sent_record{}, .is_doubtful = true});
    entries_[key_of(open.value.finding)] = std::move(e);
  }
}

// ---- firing and resolving -------------------------------------------------------------------------------------------

alert_machine::output alert_machine::step(const input& in) {
  std::map<alert_key, const diagnosis::finding*> present;
  auto take = [&present](const diagnosis::findings& all) {
    for (const auto& f : all)
      if (f.severity != diagnosis::severity::notice)
        present.try_emplace(key_of(f), &f);
  };
  take(in.present);
  for (const auto& peer : in.peers)
    take(peer.findings);
  output out;
  for (auto& [key, e] : entries_) {
    auto found = present.find(key);
    follow(e, found == present.end() ? nullptr : found->second, in, out);
  }
  std::erase_if(entries_, [](const auto& pair) {
    const auto& e = pair.second;
    return !e.value.is_firing && e.absent_for >= (e.has_fired ? milliseconds{history} : gap_max);
  });
  for (const auto& [key, f] : present)
    if (!entries_.contains(key))
      admit(*f);
  for (std::size_t destination = 0; destination < channels_.size(); ++destination)
    if (auto next = plan(destination, in))
      out.notifications.push_back(std::move(*next));
  return out;
}

/// A full table first drops the alert that ended earliest, and then a warning for the sake of a critical finding.
void alert_machine::admit(const diagnosis::finding& f) {
  if (entries_.size() >= alerts_max) {
    auto worth = [](const entry& e) {
      bool is_over = !e.value.is_firing && e.absent_for.count() > 0;
      return std::tuple{is_over ? diagnosis::severity::notice : e.value.finding.severity, -e.absent_for};
    };
    auto least = std::min_element(entries_.begin(), entries_.end(),
                                  [&](const auto& a, const auto& b) { return worth(a.second) < worth(b.second); });
    if (std::get<0>(worth(least->second)) >= f.severity)
      return;
    entries_.erase(least);
  }
  entries_[key_of(f)] = {.value = {.finding = f}, .deliveries = std::vector<delivery>(channels_.size())};
}

void alert_machine::follow(entry& e, const diagnosis::finding* present, const input& in, output& out) const {
  auto& a = e.value;
  if (present != nullptr) {
    a.finding = *present;
    e.absent_for = {};
    e.present_for += in.elapsed;
    if (!a.is_firing && e.present_for >= policy_.fire_after) {
      a = {*present, true, in.now - e.present_for, {}};
      e.has_fired = true;
      out.changed.push_back(a);
    }
    return;
  }
  if (a.is_firing && !is_visible(a.finding, in.present, self_)) {
    e.absent_for = {};
    return;
  }
  e.absent_for += in.elapsed;
  if (a.is_firing && e.absent_for >= policy_.fire_after) {
    a.is_firing = false;
    a.resolved_at = in.now - e.absent_for;
    e.present_for = {};
    for (auto& d : e.deliveries)
      d.is_doubtful = true;
    out.changed.push_back(a);
  } else if (e.absent_for >= gap_max) {
    e.present_for = {};
  }
}

// ---- sending --------------------------------------------------------------------------------------------------------

bool alert_machine::is_due(const entry& e, const delivery& d, bool fires_elsewhere) const {
  if (!e.value.is_firing)
    return e.has_fired && (d.sent.as_firing || d.may_have_arrived) && !fires_elsewhere;
  bool needs_repeat = d.sent_ago >= policy_.repeat_after || (d.is_doubtful && e.present_for >= policy_.fire_after);
  return e.value.finding.severity >= policy_.least_sent && (!d.sent.as_firing || needs_repeat);
}

std::optional<notification> alert_machine::plan(std::size_t destination, const input& in) {
  auto& c = channels_[destination];
  milliseconds turn{0};
  std::set<alert_key> firing_elsewhere;
  for (auto& [key, e] : entries_)
    e.deliveries[destination].sent_ago += in.elapsed;
  for (const auto& peer : in.peers)
    for (const auto& theirs : peer.destinations) {
      if (theirs.id != c.id)
        continue;
      turn += peer.has_lower_id ? peer_wait : milliseconds{0};
      for (const auto& item : theirs.items) {
        if (item.is_firing)
          firing_elsewhere.insert(item.key);
        auto own = entries_.find(item.key);
        if (own != entries_.end() && item.sent.stamp > own->second.deliveries[destination].sent.stamp)
          own->second.deliveries[destination] = {.sent = item.sent};
      }
    }

  notification next{.destination = destination};
  bool is_any_due = false;
  bool has_waited = false;
  for (auto& [key, e] : entries_) {
    auto& d = e.deliveries[destination];
    if (!is_due(e, d, firing_elsewhere.contains(key))) {
      d.due_for.reset();
      continue;
    }
    is_any_due = true;
    d.due_for = d.due_for ? *d.due_for + in.elapsed : milliseconds{0};
    has_waited = has_waited || *d.due_for >= turn + group_wait;
    if (*d.due_for >= turn)
      next.alerts.push_back(e.value);
  }
  if (!c.in_flight.empty())
    return std::nullopt;
  c.retry_in = std::max(c.retry_in - in.elapsed, milliseconds{0});
  if (!is_any_due)
    c.backoff = {};
  if (!has_waited || c.retry_in.count() > 0)
    return std::nullopt;
  for (const auto& a : next.alerts)
    c.in_flight[key_of(a.finding)] = a.is_firing;
  std::sort(next.alerts.begin(), next.alerts.end(), comes_before);
  return next;
}

void alert_machine::on_result(std::size_t destination, bool is_delivered, wall_time now) {
  auto& c = channels_.at(destination);
  for (const auto& [key, as_firing] : c.in_flight) {
    auto found = entries_.find(key);
    if (found == entries_.end())
      continue;
    auto& d = found->second.deliveries[destination];
    auto stamp = std::max(d.sent.stamp + 1, static_cast<std::uint64_t>(std::max<std::int64_t>(to_ms(now), 0)));
    if (is_delivered)
      d = {.sent = {stamp, as_firing}};
    else
      d.may_have_arrived = d.may_have_arrived || as_firing;
  }
  c.in_flight.clear();
  c.retry_in = c.backoff = is_delivered ? milliseconds{0} : std::clamp(2 * c.backoff, retry_min, retry_max);
}

// ---- views ----------------------------------------------------------------------------------------------------------

std::vector<alert> alert_machine::alerts() const {
  std::vector<alert> all;
  for (const auto& [key, e] : entries_)
    if (e.has_fired)
      all.push_back(e.value);
  std::sort(all.begin(), all.end(), comes_before);
  return all;
}

std::vector<destination_report> alert_machine::report() const {
  std::vector<destination_report> all;
  for (std::size_t destination = 0; destination < channels_.size(); ++destination) {
    auto& out = all.emplace_back(destination_report{.id = channels_[destination].id});
    for (const auto& [key, e] : entries_) {
      const auto& d = e.deliveries[destination];
      if (e.value.is_firing || (d.sent.stamp != 0 && d.sent_ago < reported_after_end))
        out.items.push_back({key, e.value.is_firing, d.sent});
    }
  }
  return all;
}

bool alert_machine::is_open(const entry& e) {
  auto awaits_end = [](const delivery& d) { return d.sent.as_firing; };
  return e.value.is_firing || (e.has_fired && std::any_of(e.deliveries.begin(), e.deliveries.end(), awaits_end));
}

std::vector<open_alert> alert_machine::open_alerts() const {
  std::vector<open_alert> all;
  for (const auto& [key, e] : entries_) {
    if (!is_open(e))
      continue;
    auto& open = all.emplace_back(open_alert{.value = e.value});
    for (std::size_t destination = 0; destination < channels_.size(); ++destination)
      open.sent[channels_[destination].id] = e.deliveries[destination].sent;
  }
  return all;
}

} // namespace sluice::alerts
