// The embedded pages: their codings, their policy, and the pings that their scripts rely on.
#include "api/http/content_coding.hpp"
#include "support/gunzip.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

#include <algorithm>

namespace pages_test {

using namespace sluice;
using namespace sluice::test;
using namespace std::chrono_literals;
using http::content_coding;

TEST_CASE("pages: the smallest accepted coding is chosen", "[http][pages]") {
  CHECK(http::best_coding("") == content_coding::identity);
  CHECK(http::best_coding("deflate, zebra, gzipped") == content_coding::identity);
  CHECK(http::best_coding("gzip;q=0") == content_coding::identity);
  CHECK(http::best_coding("GZip ; q=0.5") == content_coding::gzip);
  CHECK(http::best_coding("br;q=0.000,gzip") == content_coding::gzip);
  CHECK(http::best_coding("gzip, deflate, br, zstd") == content_coding::brotli);
}

TEST_CASE("pages: a gzip body is the fixed part and the rest, whatever its length", "[http][pages]") {
  auto files = http::embedded_files();
  auto page = std::find_if(files.begin(), files.end(), [](const auto& f) { return f.name == "index.html"; });
  REQUIRE(page != files.end());
  std::string rest(GENERATE(0, 1, 65'535, 65'536, 140'000), 'x');
  net::response r;
  set_content(r, *page, rest, content_coding::gzip);
  bool is_equal =
      gunzip(std::string{r.shared.bytes} + r.body) == std::string{page->bytes.substr(0, page->fixed_size)} + rest;
  CHECK(is_equal);
}

TEST_CASE("pages: each coding has its own ETag, and the completed link to the plain pages", "[http][pages]") {
  test_node node;
  const std::string path = "/?event=shop&to=/cart";
  auto compressed = node.get(path, {}, {{"Accept-Encoding", "gzip"}});
  CHECK(compressed.field("Content-Encoding") == "gzip");
  CHECK(compressed.field("Vary") == "Accept-Encoding");
  CHECK(gunzip(compressed.body).find("href=\"plain/shop?to=%2Fcart\"") != std::string::npos);

  auto unchanged = node.get(path, {}, {{"Accept-Encoding", "gzip"}, {"If-None-Match", compressed.field("ETag")}});
  CHECK(unchanged.status == 304);
  CHECK(unchanged.field("Content-Security-Policy") == compressed.field("Content-Security-Policy"));
  auto other = node.get(path, {}, {{"Accept-Encoding", "br"}, {"If-None-Match", compressed.field("ETag")}});
  CHECK(other.status == 200);
  CHECK(other.field("Content-Encoding") == "br");
}

TEST_CASE("pages: a gate's waiting page is neither indexed nor cached", "[http][pages]") {
  test_node node;
  auto waiting = node.get(GENERATE("/?event=shop", "/?to=/cart"), {}, {{"Accept-Encoding", "br"}});
  CHECK(waiting.field("X-Robots-Tag") == "noindex");
  CHECK(waiting.field("Cache-Control") == "no-store");
  auto own = node.get("/", {}, {{"Accept-Encoding", "br"}});
  CHECK(own.field("X-Robots-Tag").empty());
  CHECK(own.field("Cache-Control") == "max-age=0, s-maxage=5");
}

TEST_CASE("pages: a stream that asks for pings gets one after 10 silent seconds", "[http][pages]") {
  test_node node;
  node.put_event("show");
  auto stream = node.begin("GET", "/api/v1/events/show/seats/stream?ping=true");
  auto first = stream->response().value().body;
  node.pass(9'900ms);
  CHECK(stream->response().value().body == first);
  node.pass(10'200ms);
  CHECK(stream->response().value().body == first + "event: ping\ndata: {}\n\nevent: ping\ndata: {}\n\n");
}

} // namespace pages_test
