#include "base/core/latency_histogram.hpp"
#include "base/json/document.hpp"
#include "node/monitoring/json_log.hpp"

#include <catch2/catch.hpp>

#include <map>

namespace json_log_test {

using namespace sluice;
using pairs = std::map<std::string, std::string>;

json::document logged(std::string_view text, std::string_view request = {}) {
  auto line = node::json_log_line({{}, "info", "n1", text, request});
  CHECK(line.find('\n') == std::string::npos);
  auto parsed = json::parse_json(line);
  REQUIRE(parsed);
  return *parsed;
}

pairs fields_of(std::string_view text) {
  pairs all;
  auto line = logged(text);
  for (const auto& f : line.find("fields")->fields)
    all[f.name] = f.value.text;
  return all;
}

TEST_CASE("json_log: keys become fields, and the explanation stays in the message", "[node]") {
  CHECK(fields_of(R"(finding.started code=X subject="event a" at=10.0.0.1:80: see b=c)") ==
        pairs{{"code", "X"}, {"subject", "event a"}, {"at", "10.0.0.1:80"}});
  CHECK(fields_of("backup.again why=it has no leader try=2 empty= try=3") ==
        pairs{{"why", "it has no leader"}, {"try", "2"}, {"empty", ""}});
  CHECK(fields_of(R"(a.b open="x)") == pairs{{"open", "\"x"}});
  CHECK(fields_of("").empty());
  CHECK(logged("backup.postponed: no leader").text_of("event") == "backup.postponed");
  CHECK(logged("plain words").find("event") == nullptr);
  CHECK(logged("a.b name=\xFF\n\"}").text_of("message") == "a.b name=\\xff\\u000a\"}");
}

TEST_CASE("json_log: the request id comes from the line, or else from the thread", "[node]") {
  CHECK(logged("a.b request-id=r1", "r2").text_of("requestId") == "r1");
  CHECK(logged("a.b", "r2").text_of("requestId") == "r2");
  CHECK(logged("a.b").find("requestId") == nullptr);
}

TEST_CASE("latency_histogram: bounds are inclusive, and an unused one has no series", "[node]") {
  metrics::latency_histogram first;
  metrics::latency_histogram sum;
  metrics::scrape out{false};
  sum.write(out, "h", "", {});
  CHECK(out.samples().empty());
  for (std::int64_t us : {-3, 500, 501, 61'000'000})
    first.observe(std::chrono::microseconds{us});
  sum.add(first);
  sum.add(first);
  sum.write(out, "h", "", {});
  const auto& buckets = out.samples().at(0).buckets;
  CHECK(buckets[0].cumulative_count == 4);
  CHECK(buckets[buckets.size() - 2].cumulative_count == 6);
  CHECK(buckets.back().cumulative_count == 8);
  CHECK(out.samples()[0].value == Approx(122.002002));
}

} // namespace json_log_test
