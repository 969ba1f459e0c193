// What the routes of the feed, its consumers, dead letters and reports share.
#pragma once

#include "api/http/routes.hpp"
#include "services/delivery/feed_port.hpp"
#include "services/delivery/feed_text.hpp"

#include <boost/asio/post.hpp>

namespace sluice::http::routes {

/// A callback for any thread. On the bridge's, it fails the call with the error, or goes on with the value.
template <class T>
std::function<void(result<T>)> or_fail(bridge& b, const call_ptr& c, std::function<void(T&)> go_on) {
  return [&b, c, go_on = std::move(go_on)](result<T> r) {
    asio::post(b.context(), [&b, c, go_on, r = std::move(r)]() mutable {
      if (r)
        go_on(*r);
      else if (r.why().code != errc::node_not_ready || !b.repeats(c))
        b.fail(c, r.why().code, r.why().detail);
    });
  };
}

/// Fails the call with a refusal, or goes on with the consumers in the reply, if it has any.
rpc::requester::on_reply or_refuse(bridge& b, const call_ptr& c,
                                   std::function<void(const std::vector<domain::consumer>&)> go_on);

/// Goes on with the present terms of all consumers, or fails the call.
void with_consumer_terms(bridge& b, const call_ptr& c, std::function<void(std::vector<domain::consumer_terms>)> go_on);
/// Goes on if a webhook takes the notices of the call's event, or fails the call.
void with_mail(bridge& b, const call_ptr& c, std::function<void()> go_on);
/// Whether none did a second ago.
bool lacks_mail(bridge& b, const std::string& event);

std::string cluster_of(bridge& b);

/// Refuses other query parameters than these, and repeated ones: a misspelt filter must not read as no filter. False: the call was answered.
bool has_only(bridge& b, const call_ptr& c, std::initializer_list<std::string_view> names);
/// A list of texts of at most 200 bytes; absent, it leaves `to` as it is.
void read_texts(json::object_reader& r, std::string_view name, std::vector<std::string>& to, std::size_t most);
void write_texts(json::json_writer& w, std::string_view name, const std::vector<std::string>& texts);

/// A time, or the beginning of a day.
std::optional<wall_time> moment_from(const std::string& text, const std::string& time_zone);
/// False: the call was answered.
bool has_passed(bridge& b, const call_ptr& c, const std::string& name, wall_time at, const std::string& time_zone);
/// Goes on with the offset that `from` means: "start", "now", a time, or an offset.
void find_offset(bridge& b, const call_ptr& c, const std::string& from, std::function<void(feed_offset&)> go_on);

/// "consumer", "webhook" or "mail".
std::string_view kind_of(const domain::consumer_terms& terms);

} // namespace sluice::http::routes
