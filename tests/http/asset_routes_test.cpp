// An event's description and picture.
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

namespace asset_routes_test {

using namespace sluice::test;

constexpr const char* about =
    R"("description":"<b>A comedy.\n\nTwo hours.","picture":"data:image/gif;base64,R0lGODlh")";

TEST_CASE("assets: an event links to them, and its file has them", "[http]") {
  test_node node;
  node.put_event("show", {}, about);
  auto event = node.get("/api/v1/events/show");
  CHECK_THAT(event.body, !Catch::Contains("comedy"));
  auto text = node.get(event.text("/descriptionUrl"));
  CHECK(text.body == "<b>A comedy.\n\nTwo hours.");
  CHECK(text.field("Content-Type") == "text/plain; charset=utf-8");
  auto picture = node.get(node.get("/api/v1/events").text("/events/0/pictureUrl"));
  CHECK(picture.body == "GIF89a");
  CHECK(picture.field("Content-Type") == "image/gif");

  auto file = node.admin("GET", "/events/show");
  CHECK(file.text("/description") == text.body);
  CHECK(node.admin("PUT", "/events/show", file.body).number("/revision") == 1);
  node.put_event("show");
  CHECK(node.get(event.text("/pictureUrl")).problem() == "404 NOT_FOUND");
}

TEST_CASE("assets: a picture must be an image, and every node must know the setting", "[http]") {
  // HTML, the start of a PNG, a JPEG and a WebP, and HTML around an SVG
  for (std::string bytes : {"PGh0bWw+", "iVBORw0KGgo=", "/9j/2gAB", "UklGRv8AAABXRUJQ", "PGh0bWw+PHN2Zz48L3N2Zz4="})
    CHECK_THROWS_WITH(test_node{}.put_event("show", {}, R"("picture":"data:image/png;base64,)" + bytes + '"'),
                      Catch::Contains("/picture"));
}

} // namespace asset_routes_test
