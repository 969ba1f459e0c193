// No handler works on an I/O thread in proportion to the size of an event or a file. Work is counted in allocations.
#include "api/http/bridge_services.hpp"
#include "api/http/route.hpp"
#include "support/test_node.hpp"

#include <catch2/catch.hpp>

#include <cstdlib>
#include <regex>

namespace io_work_test {

thread_local const sluice::test::test_node* counted_node = nullptr;
thread_local std::size_t allocations = 0;

} // namespace io_work_test

void* operator new(std::size_t size) {
  using namespace io_work_test;
  allocations += counted_node != nullptr && !counted_node->is_on_staff_thread() ? 1 : 0;
  void* memory = std::malloc(std::max(size, std::size_t{1}));
  return memory != nullptr ? memory : throw std::bad_alloc{};
}

void operator delete(void* memory) noexcept {
  std::free(memory);
}

void operator delete(void* memory, std::size_t) noexcept {
  std::free(memory);
}

namespace io_work_test {

using namespace sluice;
using namespace sluice::test;

namespace {

std::string file_of(const std::string& id, int size, const std::string& dates) {
  std::string blocks;
  std::string areas;
  for (int i = 0; i < size; ++i) {
    auto start = std::string{i > 0 ? "," : ""} + R"({"category":"a","id":")";
    blocks += start + "B" + std::to_string(i) + R"(","rows":2,"seatsPerRow":10})";
    areas += start + "a" + std::to_string(i) + R"(","capacity":9})";
  }
  return R"({"id":")" + id + R"(","name":"Show","timeZone":"UTC","identity":"trusted",)" + dates +
         R"(,"categories":[{"id":"a","price":100}],"areas":[)" + areas + R"(],"sections":[{"id":"s","blocks":[)" +
         blocks + "]}]}";
}

struct cost {
  std::size_t allocations = 0;
  std::size_t written = 0; // bytes of a response that did not come from the cache
};

/// Of every route that takes no body, or an event file. The first call of each may fill a cache.
std::map<std::string, cost> costs_at(int size, bool has_staff_thread) {
  test_node node;
  if (!has_staff_thread)
    node.services().staff = node.services().staff_files = &node.use_thread(0);
  auto event = file_of("show", size, R"("startsAt":"2031-05-01T20:00")");
  auto series = file_of("season", size, R"("dates":["2031-06-01T20:00"])");
  node.admin("PUT", "/events/show", event);
  customer ann{node, "show", "ann"};
  ann.enter();
  std::map<std::string, cost> costs;
  for (const auto& r : http::all_routes()) {
    bool has_file = r.body == http::body_kind::file;
    std::string path{r.pattern};
    if ((r.method != net::method::get && !has_file) || path.find("{event}") == path.find("{series}"))
      continue;
    auto name = std::string{to_string(r.method)} + ' ' + path;
    auto body = !has_file ? "" : path.find("{series}") != std::string::npos ? series : event;
    for (auto [parameter, value] : {std::pair{"event", "show"}, {"series", "season"}, {"block", "B0"}, {"\\w+", "1"}})
      path = std::regex_replace(path, std::regex{std::string{"\\{"} + parameter + "\\}"}, value);
    for (int call = 0; call < 2; ++call) {
      allocations = 0;
      counted_node = &node;
      auto pending = node.begin(to_string(r.method), path, body, r.role ? test_node::admin_key : ann.admission);
      counted_node = nullptr;
      auto answer = pending->response();
      bool is_written_here =
          answer && answer->field("ETag").empty() && !path.starts_with("/admin/") && !path.ends_with("/stream");
      costs[name] = {allocations, is_written_here ? answer->body.size() : 0};
    }
  }
  return costs;
}

std::set<std::string> growing_routes(bool has_staff_thread) {
  constexpr int size = 300;
  auto small = costs_at(1, has_staff_thread);
  std::set<std::string> found;
  for (const auto& [name, large] : costs_at(size, has_staff_thread))
    if (large.allocations >= small[name].allocations + size / 2 || large.written >= small[name].written + size)
      found.insert(name);
  return found;
}

} // namespace

TEST_CASE("bridge: no handler's work on an I/O thread grows with the event", "[http][bridge]") {
  auto growing = growing_routes(true);
  CAPTURE(growing);
  CHECK(growing.empty());
}

TEST_CASE("bridge: that check finds the handlers of staff when they run on an I/O thread", "[http][bridge]") {
  auto found = growing_routes(false);
  CHECK(found.contains("POST /admin/v1/series/{series}/plan"));
  CHECK(found.contains("PUT /admin/v1/events/{event}"));
}

} // namespace io_work_test
