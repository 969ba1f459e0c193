// What the head of a message says to whoever passes it on.
#pragma once

#include "base/core/text/web_address.hpp"

#include <boost/beast/http.hpp>

#include <chrono>
#include <optional>
#include <string>
#include <string_view>

namespace sluice::gate {

namespace beast = boost::beast;
namespace web = boost::beast::http;

using head = web::request_header<web::fields>;

/// A site ends the visit by a response that has this field with the value "end".
inline constexpr const char* visit_command_field = "Sluice-Visit";

std::string text_of(beast::string_view v);

/// A field that can stand on several lines, as one.
std::string joined(const web::fields& h, beast::string_view name, std::string_view between = ", ");

/// Whether everybody who reads the message sees its end at the same place.
bool is_end_clear(const web::fields& h);

/// Rewrites a target in absolute form to origin form and Host (RFC 9112, 3.2.2), so that the site does not parse it
/// differently. False: the target has no form that the gate forwards.
bool to_origin_form(head& h);

/// Takes out what concerns one connection alone (RFC 9110, 7.6.1).
void drop_hop_fields(web::fields& h);

/// A redirection to the site's own address would lead people past the gate: it becomes one within it.
void keep_inside(web::fields& answer, const web_address& site);

/// Tells the sender of `request` whether its connection stays open.
void set_connection(web::fields& response, const head& request, bool keep_alive);

/// The `Upgrade` field for the upstream; empty: none. An offer of a protocol that carries further HTTP requests, such as
/// h2c, is dropped, because the gate could not check those requests.
std::string forwarded_upgrade(const web::fields& h);

/// Removes the site's cookies and credentials from a request for a node, which has no use for them and limits their size.
void drop_site_credentials(web::fields& h);

/// Removes Sluice's cookies from a request for a site, whose cache would take them for a sign of a personal page.
void drop_sluice_cookies(web::fields& h);

/// Such requests can be sent twice, and change nothing.
bool is_safe(web::verb method);

/// Whether a person looks at the answer.
bool is_browser(const head& h);

/// How long somebody wants to wait for the turn: `Prefer: wait`, in seconds, which can be left out. Empty: not at all.
std::optional<std::chrono::seconds> wished_wait(const web::fields& h);

/// What a program shows of itself.
struct shown_token {
  shown_token(std::string t, bool p) : text{std::move(t)}, is_place{p} {}

  std::string text;
  bool is_place; // in a line of ours; else it may be the site's own
};

/// In X-Queue-Token or `Authorization: Bearer`; empty: there is none.
shown_token token_in(const web::fields& h);

} // namespace sluice::gate
