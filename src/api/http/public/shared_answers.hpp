// Responses that are the same for every client.
#pragma once

#include "api/http/content_coding.hpp"
#include "api/http/routes.hpp"

namespace sluice::http::routes {

inline bool accepts_gzip(const net::request& r) {
  return best_coding(r.accept_encoding, content_coding::gzip) == content_coding::gzip;
}

/// A cacheable response in one coding, or 304 if the client's ETag matches. Only without a match is `body` called, for shared bytes.
net::response conditional_response(const net::request& asked, const std::string& tag, bool is_gzip, const auto& body) {
  auto etag = "\"" + tag + (is_gzip ? "-gzip\"" : "\"");
  net::response r;
  r.cacheable = true;
  r.field("ETag", etag);
  if (net::names_tag(asked.if_none_match, etag)) {
    r.status = 304;
    return r;
  }
  r.shared = body();
  if (is_gzip)
    r.field("Content-Encoding", "gzip");
  return r;
}

/// The resource `name` of the call's event. It is built again only when the plan or `revision()` has changed.
inline std::shared_ptr<const shared_body> cached_body(bridge& b, const call& c, const std::string& name,
                                                      std::function<std::string()> revision,
                                                      std::function<std::string()> build) {
  return b.services().responses.get(
      {c.plan->definition().id + '/' + name, c.plan, std::move(revision), std::move(build)});
}

/// Answers with JSON that is the same for everyone, and cacheable for 1 s.
inline void answer_shared(bridge& b, const call_ptr& c, const std::shared_ptr<const shared_body>& body) {
  bool is_gzip = body->is_worth_compressing() && accepts_gzip(c->req);
  auto r = conditional_response(c->req, body->tag(), is_gzip, [&] {
    return net::shared_bytes{is_gzip ? body->gzip() : body->bytes(), body};
  });
  r.field("Cache-Control", "public, max-age=1");
  if (body->is_worth_compressing())
    r.field("Vary", "Accept-Encoding");
  b.answer(c, std::move(r));
}

inline void answer_shared(bridge& b, const call_ptr& c, std::string json) {
  answer_shared(b, c, std::make_shared<const shared_body>(std::move(json)));
}

} // namespace sluice::http::routes
