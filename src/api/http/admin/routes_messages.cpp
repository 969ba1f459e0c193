// The admin route for a message to the holders of an event's bookings.
#include "api/http/feed_calls.hpp"
#include "base/core/text/edited_text.hpp"
#include "base/core/text/letters.hpp"
#include "base/crypto/crypto.hpp"
#include "formats/languages/event_languages.hpp"
#include "platform/rpc/request_id.hpp"

#include <algorithm>

namespace sluice::http::routes {

namespace {

void check_message_text(json::object_reader& r, const char* name, std::string text, std::size_t bytes_max,
                        bool has_lines) {
  if (has_lines)
    std::ranges::replace_if(
        text, [](char c) { return c == '\n' || c == '\t'; }, ' ');
  if (text.empty() || text.size() > bytes_max)
    r.fail(name, "must be 1 to " + std::to_string(bytes_max) + " bytes");
  else if (auto odd = control_in(text))
    r.fail(name, complaint_about(*odd));
}

void send_message(bridge& b, const call_ptr& c) {
  auto body = json_body(c->req, b.limits());
  if (!body)
    return b.fail(c, body.why());
  domain::message_holders command{{}, {}, {}, c->key_name};
  std::vector<json::document_error> mistakes;
  json::object_reader r{*body, "", mistakes};
  r.read("subject", command.subject).read("text", command.text).read("area", command.place);
  std::erase(command.text, '\r');
  command.subject = trimmed(command.subject);
  command.text = trimmed(command.text, " \t\n");
  check_message_text(r, "subject", command.subject, domain::message_subject_bytes_max, false);
  check_message_text(r, "text", command.text, domain::message_text_bytes_max, true);
  for (auto [name, text] : {std::pair{"subject", &command.subject}, {"text", &command.text}})
    if (auto why = languages::why_mistagged(c->plan->definition(), *text); !why.empty())
      r.fail(name, why);
  r.finish();
  auto key = idempotency_key(c->req); // optional
  command.request_id =
      key ? crypto::sha256_hex(*key + '\n' + command.place + '\n' + command.subject + '\n' + command.text).substr(0, 32)
          : rpc::new_request_id();
  auto propose = [&b, c, command] {
    b.partitions().propose(event_of(c), command,
                           [&b, c](const domain::reply& reply, log_index) { answer_done(b, c, reply); });
  };
  if (b.accept(c, mistakes)) // the event itself refuses if it has no notices
    c->plan->definition().notices == domain::notice_languages::off ? propose() : with_mail(b, c, propose);
}

} // namespace

std::vector<route> message_routes() {
  return {{boost::beast::http::verb::post, "/admin/v1/events/{event}/messages", body_kind::json,
           domain::key_role::operator_, send_message, an_event}};
}

} // namespace sluice::http::routes
