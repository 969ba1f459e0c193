// The routes for an event's logo, picture and description.
#include "api/http/public/shared_answers.hpp"
#include "api/http/routes.hpp"
#include "base/core/image_file.hpp"
#include "formats/event_file/event_file_assets.hpp"

namespace sluice::http::routes {

namespace {

/// An SVG could have scripts: none runs where it is opened by itself.
void answer_uploaded(bridge& b, const call_ptr& c, const std::shared_ptr<const shared_body>& body,
                     std::string_view type, const char* caching) {
  net::response r;
  r.content_type = type;
  r.shared = {body->bytes(), body};
  r.cacheable = true;
  r.field("Cache-Control", caching).field("X-Content-Type-Options", "nosniff");
  r.field("Content-Security-Policy", "default-src 'none'; style-src 'unsafe-inline'; sandbox");
  b.answer(c, std::move(r));
}

void show_logo(bridge& b, const call_ptr& c) {
  std::string_view uri = c->plan->definition().organiser.logo; // data:image/png;base64,...
  if (uri.empty())
    return b.fail(c, errc::not_found, "the event has no logo");
  auto image = cached_body(b, *c, "logo", no_revision, [&] { return event_file::decode_data_uri(uri); });
  if (image->bytes().empty())
    return b.fail(c, errc::not_found, "the event's logo cannot be read");
  answer_uploaded(b, c, image, uri.substr(5, uri.find(';') - 5), "public, max-age=86400");
}

/// A list of events asks for many, so this wakes no idle event.
void show_asset(bridge& b, const call_ptr& c) {
  auto event = b.services().models.find(c->parameters.front());
  auto plan = event ? event->summary() : nullptr;
  const auto& digest = c->parameters.back();
  if (!plan || std::ranges::count(plan->definition().asset_digests(), digest) == 0)
    return b.fail(c, errc::not_found, "there is no such picture or description; read the event again");
  bool is_picture = digest == plan->definition().picture.digest;
  b.assets().load(digest, is_picture,
                  [&b, c, is_picture](const std::shared_ptr<const shared_body>& body, const domain::refusal& why) {
                    if (body == nullptr)
                      return b.fail(c, why);
                    answer_uploaded(b, c, body, is_picture ? image_type_of(body->bytes()) : "text/plain; charset=utf-8",
                                    "public, max-age=31536000, immutable");
                  });
}

} // namespace

std::vector<route> asset_routes() {
  using enum boost::beast::http::verb;
  return {
      {get, "/api/v1/events/{event}/logo", body_kind::none, {}, show_logo, an_event},
      {get, "/api/v1/events/{event}/assets/{digest}", body_kind::none, {}, show_asset},
  };
}

} // namespace sluice::http::routes
