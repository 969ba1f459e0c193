#include "formats/event_file/event_file.hpp"
#include "platform/views/json/viewer_redaction.hpp"

#include <catch2/catch.hpp>

#include <string>
#include <utility>
#include <vector>

namespace viewer_redaction_test {

using namespace sluice;

namespace {

std::string audit_with(const std::string& what, const std::string& subject, const std::string& detail) {
  return R"({"records":[{"index":7,"what":")" + what + R"(","subject":")" + subject + R"(","detail":")" + detail +
         R"(","by":"root"}],"seal":"1-ab","sealHolds":true})";
}

domain::event_definition event_with_codes(const std::string& codes) {
  auto file =
      json::parse_json(R"({"id":"a","name":"A","timeZone":"UTC","startsAt":"2031-05-01T20:00","gate":"renewed",)"
                       R"("lanes":[{"id":"club","weight":2,"codes":")" +
                       codes + R"("}]})");
  REQUIRE(file);
  std::vector<json::document_error> errors;
  auto definition = event_file::read_event_file(*file, errors);
  REQUIRE(errors.empty());
  return definition;
}

} // namespace

TEST_CASE("viewer redaction: audit records name no client", "[http]") {
  for (const auto* what : {"client blocked", "client unblocked"})
    CHECK(views::redacted_audit(audit_with(what, "user:ann", "Ann resells")) == audit_with(what, "(hidden)", ""));
  CHECK(views::redacted_audit(audit_with("calls kept off", "show", "3 limited; most often user:a;b (join)")) ==
        audit_with("calls kept off", "show", "3 limited"));
  const std::string passed =
      "2 requests from 2031-05-01T20:00:00Z to 2031-05-01T20:00:01Z, while the partition had no leader";
  CHECK(views::redacted_audit(audit_with("the gate let everybody pass", "show", passed + ": 192.0.2.1, 2001:db8::1")) ==
        audit_with("the gate let everybody pass", "show", passed));
  CHECK(views::redacted_audit(audit_with("withhold", "", "2 seats: for Ann")) == audit_with("withhold", "", "2 seats"));
  CHECK(views::redacted_audit(audit_with("not listed", "ann", "Ann")) == audit_with("not listed", "(hidden)", ""));
  auto other = audit_with("key added", "desk", "viewer");
  CHECK(views::redacted_audit(other) == other);
}

TEST_CASE("viewer redaction: what is not an audit is withheld", "[http]") {
  for (const auto* text : {"", "user:ann", R"({"subject":"user:ann"})"})
    CHECK(views::redacted_audit(text).empty());
}

TEST_CASE("viewer redaction: a plan does not confirm a guessed access code", "[http]") {
  auto stored = event_with_codes("EARLYBIRD");
  CHECK(views::redacted_difference(stored, event_with_codes("GUESS")).empty());
  auto changes = views::redacted_difference(stored, event_with_codes("ONE,TWO"));
  REQUIRE(changes.size() == 1);
  CHECK(changes[0].before == "1");
  CHECK(changes[0].after == "2");
}

TEST_CASE("viewer redaction: a file with hidden codes can be shown, but not applied", "[http]") {
  auto text = event_file::write_event_file(event_with_codes("EARLYBIRD"), event_file::access_codes::hidden);
  CHECK(text.find("EARLYBIRD") == std::string::npos);
  auto errors_in = [](const std::string& json, event_file::file_of from) {
    auto file = json::parse_json(json);
    REQUIRE(file);
    std::vector<json::document_error> errors;
    event_file::read_event_file(*file, errors, from);
    std::string pointers;
    for (const auto& error : errors)
      pointers += error.pointer;
    return pointers;
  };
  CHECK(errors_in(text, event_file::file_of::node).empty());
  CHECK(errors_in(text, event_file::file_of::people) == "/lanes/0/codesHidden");
  const std::string no_codes = R"("codes":[])";
  text.replace(text.find(no_codes), no_codes.size(), R"("codes":["NEW"])");
  CHECK(errors_in(text, event_file::file_of::people) == "/lanes/0/codesHidden");
}

} // namespace viewer_redaction_test
