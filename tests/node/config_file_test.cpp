#include "node/config/config_file.hpp"

#include <catch2/catch.hpp>

#include <sstream>

namespace config_file_test {

using namespace sluice::node;

namespace {

struct program {
  CLI::App app;
  std::string data;
  std::string token;
  unsigned limit = 0;
  config_file file{app};

  program() {
    app.add_option("--data", data)->default_str("var");
    app.add_option("--join-token", token);
    app.add_option("--memory-limit-mib", limit);
  }

  /// name=value of each line, or what is wrong.
  std::string read(const std::string& text) {
    std::istringstream in{text};
    std::string all;
    try {
      for (const auto& item : file.from_config(in))
        all += item.name + "=" + (item.inputs.empty() ? "" : item.inputs.front()) + ";";
    } catch (const CLI::Error& e) {
      return e.what();
    }
    return all;
  }
};

} // namespace

TEST_CASE("config_file: what editors add does no harm", "[node][config]") {
  program p;
  CHECK(p.read("\xEF\xBB\xBF"
               "data = \"mine\"\r\n") == "data=mine;");
  CHECK(p.read("data = \u201cmine\u201d\n# a comment = with an equals sign\n") == "data=mine;");
  CHECK(p.read("data\u00a0=\u00a0\u201emine\u201c\nmemory-limit-mib = 5\n") == "data=mine;memory-limit-mib=5;");
}

TEST_CASE("config_file: an array is a list with commas", "[node][config]") {
  program p;
  CHECK(p.read(R"(data = ["a", '[::1]', ] # hosts)") == "data=a,[::1];");
  CHECK(p.read("data = [\"a,b\", \u201cc\u201d]") == "data=a,b,c;");
  CHECK(p.read("data = [::1]") == "data=[::1];");
}

TEST_CASE("config_file: a diverted value does not set its option", "[node][config]") {
  program p;
  std::string diverted;
  p.file.divert("data", diverted);
  CHECK(p.read("data = \"mine\"\nmemory-limit-mib = 5\n") == "memory-limit-mib=5;");
  CHECK(diverted == "mine");
}

TEST_CASE("config_file: an empty string leaves an option without a default unset", "[node][config]") {
  program p;
  CHECK(p.read("join-token = \"\"\ndata = 'x'\n") == "data=x;");
  CHECK(p.read("join-token = '' # used up\n").empty());
  CHECK_THAT(p.read("join-token =\n"), Catch::Contains("'join-token' has no value"));
  CHECK_THAT(p.read("data = \"\"\n"), Catch::Contains("'data' has no value"));
}

TEST_CASE("config_file: an empty one is no configuration, one with comments alone is", "[node][config]") {
  program p;
  CHECK(p.read(" \r\n").find("is empty") != std::string::npos);
  CHECK(p.read("# all as usual\n").empty());
  CHECK(p.read("# old lines\rdata = 'x'\r") == "data=x;");
}

TEST_CASE("config_file: what is no option, or stands twice, is refused by name", "[node][config]") {
  program p;
  CHECK_THAT(p.read("memory_limit_mib = 5\n"), Catch::Contains("did you mean 'memory-limit-mib'"));
  CHECK_THAT(p.read("dtaa = 5\n"), Catch::Contains("did you mean 'data'"));
  CHECK_THAT(p.read("data\n"), Catch::Contains("line 1: 'data' has no value"));
  CHECK_THAT(p.read("[server]\n"), Catch::Contains("sections are not supported"));
  CHECK_THAT(p.read("data = \"a\n"), Catch::Contains("an unclosed quote"));
  CHECK(p.read("data = \"tickets #2\" # a comment\n") == "data=tickets #2;");
  CHECK_THAT(p.read("colour = 5\n"), Catch::Contains("line 1: 'colour' is not known"));
  CHECK_THAT(p.read("data = \"a\"\n\ndata = \"b\"\n"), Catch::Contains("line 3: 'data' is already set in line 1"));
}

} // namespace config_file_test
