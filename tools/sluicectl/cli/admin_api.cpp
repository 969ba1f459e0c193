#include "sluicectl/cli/admin_api.hpp"

#include "base/core/text/edited_text.hpp"
#include "platform/configuration/folder.hpp"

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <sstream>

#include <sys/stat.h>
#include <unistd.h>

namespace sluice::ctl {

namespace fs = std::filesystem;

namespace {

constexpr std::size_t key_bytes_max = 4096;

node_address address_or_throw(const std::string& url) {
  auto address = address_from(url);
  if (!address)
    throw failure{exit_code::usage, "--url must look like http://127.0.0.1:8080 or https://shop.example.org:8443"};
  return *address;
}

/// Of several URLs the first whose node is ready, or else the first that answers.
node_address choose_node(const settings& s) {
  std::vector<node_address> all;
  std::istringstream urls{s.url + ','};
  for (std::string url; std::getline(urls, url, ',');)
    all.push_back(address_or_throw(trimmed(url)));
  std::optional<node_address> answering;
  for (const auto& address : all.size() > 1 ? all : std::vector<node_address>{})
    try {
      if (http_client{address, s.trust}.send({verb::get, "/readyz", {}, {}, std::chrono::seconds{2}}).status == 200)
        return address;
      answering = answering.value_or(address);
    } catch (const failure&) {
      continue; // if none answers, the request to the first one says why
    }
  return answering.value_or(all.front());
}

std::string checked_key(std::string key, const std::string& from) {
  key.erase(key.find_last_not_of(" \r\n") + 1);
  bool ok = !key.empty() && key.size() <= key_bytes_max;
  for (char c : key)
    ok = ok && c > 0x20 && c < 0x7F;
  if (!ok)
    throw failure{exit_code::usage, from + " does not contain a key (a key is one line such as slk_…)"};
  return key;
}

std::string read_key(const fs::path& file) {
  std::ifstream in{file, std::ios::binary};
  std::string key(key_bytes_max + 1, '\0');
  in.read(key.data(), static_cast<std::streamsize>(key.size()));
  if (in.gcount() == 0 && !in.eof())
    throw failure{exit_code::usage, "cannot read the key file " + file.string() + "; check its path and permissions"};
  key.resize(static_cast<std::size_t>(in.gcount()));

  struct stat info {};

  if (::stat(file.c_str(), &info) == 0 && S_ISREG(info.st_mode) && (info.st_mode & 077) != 0)
    say("sluicectl: " + file.string() + " is readable by other users; run: chmod 600 " + file.string());
  return checked_key(std::move(key), file.string());
}

std::string retry_hint(const json::document& problem) {
  const auto* ms = problem.find("retryAfterMs");
  if (ms == nullptr || ms->integer <= 0)
    return {};
  return ", retry after " + std::to_string((ms->integer + 999) / 1000) + " s";
}

std::string text_of(const json::document& d, std::string_view name) {
  const auto* found = d.find(name);
  return found ? found->text : std::string{};
}

} // namespace

found_key find_admin_key(const settings& s, const node_address& node, const fs::path& folder) {
  if (!s.key_file.empty())
    return {read_key(s.key_file), {}};
  if (const char* key = std::getenv("SLUICE_ADMIN_KEY"); key != nullptr && *key != '\0')
    return {checked_key(key, "SLUICE_ADMIN_KEY"), {}};
  if (const char* file = std::getenv("SLUICE_ADMIN_KEY_FILE"); file != nullptr && *file != '\0')
    return {read_key(file), {}};
  constexpr const char* name_one = "give one with --key-file, SLUICE_ADMIN_KEY or SLUICE_ADMIN_KEY_FILE";
  if (!node.is_loopback())
    return {{}, std::string{name_one} + " (keys found in var/ are only used for a node on this machine)"};
  std::error_code ec;
  if (fs::is_regular_file(folder / "var" / "admin.key", ec))
    return {read_key(folder / "var" / "admin.key"), {}};
  std::vector<fs::path> found;
  for (const auto& entry : fs::directory_iterator{folder / "var", ec})
    if (fs::is_regular_file(entry.path() / "admin.key", ec))
      found.push_back(fs::path{"var"} / entry.path().filename() / "admin.key");
  if (auto own = fs::path{"/var/lib/sluice"} / configuration::node_key_file;
      found.empty() && ::access(own.c_str(), R_OK) == 0)
    return {read_key(own), {}};
  if (found.empty())
    return {
        {},
        std::string{name_one} +
            " (the first node of a cluster writes one to admin.key in its data folder; after `cluster setup`, root needs none)"};
  if (found.size() > 1)
    return {{},
            std::string{name_one} + " (found " + std::to_string(found.size()) + " keys below var/, such as " +
                std::min(found[0], found[1]).string() + ")"};
  return {read_key(folder / found.front()), {}};
}

admin_api::admin_api(const settings& s)
    : settings_{s}, client_{choose_node(s), s.trust}, key_{find_admin_key(s, client_.address(), fs::current_path())} {}

admin_api::answer admin_api::exchange(verb method, const std::string& target, const std::string& body,
                                      const std::string& doing, bool slow) {
  auto a = receive(method, target, body, doing, slow);
  if (!a.text.empty())
    a.body = parsed(a.status, a.text);
  return a;
}

json::document admin_api::parsed(unsigned status, std::string_view text) const {
  auto read = json::parse_json(text, {.depth_max = 64, .values_max = 8'000'000});
  if (!read)
    throw failure{exit_code::refused, address().text() + " answered " + std::to_string(status) +
                                          " without JSON, so it is probably not a Sluice node; check --url"};
  return std::move(*read);
}

admin_api::answer admin_api::get_text(const std::string& target, const std::string& doing) {
  auto a = receive(verb::get, target, {}, doing, true);
  if (a.status / 100 != 2) {
    a.body = parsed(a.status, a.text);
    refuse(a);
  }
  return a;
}

std::vector<json::document> admin_api::get_lines(const std::string& target, const std::string& doing) {
  auto a = get_text(target, doing);
  std::vector<json::document> lines;
  for (std::string_view rest = a.text; !rest.empty();) {
    auto line = rest.substr(0, rest.find('\n'));
    rest.remove_prefix(std::min(rest.size(), line.size() + 1));
    if (!line.empty())
      lines.push_back(parsed(a.status, line));
  }
  return lines;
}

admin_api::answer admin_api::receive(verb method, const std::string& target, const std::string& body,
                                     const std::string& doing, bool slow) {
  auto seconds = settings_.timeout_seconds != 0 ? settings_.timeout_seconds : slow ? 600u : 30u;
  progress shown{!settings_.json && !doing.empty()};
  auto began = std::chrono::steady_clock::now();
  if (std::exchange(has_lost_node_, true) && settings_.url.find(',') != std::string::npos) {
    client_ = http_client{choose_node(settings_), settings_.trust};
    key_ = find_admin_key(settings_, client_.address(), fs::current_path());
  }
  auto got = client_.send({method, target, body, key_.text, std::chrono::seconds{seconds}, idempotency_key_}, [&] {
    auto took = std::chrono::duration_cast<std::chrono::seconds>(std::chrono::steady_clock::now() - began);
    shown.show(doing + " … " + std::to_string(took.count()) + " s");
  });
  has_lost_node_ = false;
  answer a;
  a.status = got.status;
  a.text = std::move(got.body);
  a.fields = std::move(got.fields);
  return a;
}

error_cause cause_in(const json::document& problem) {
  return error_cause_named(problem.text_of("cause"));
}

json::document problem_of(const failure& why) {
  auto problem = json::parse_json(why.problem());
  return problem ? std::move(*problem) : json::document{};
}

bool is_forbidden(const failure& why) {
  return problem_of(why).text_of("code") == "FORBIDDEN";
}

void admin_api::refuse(const answer& a) const {
  auto code = text_of(a.body, "code");
  auto detail = text_of(a.body, "detail");
  auto request = text_of(a.body, "requestId");
  if (code.empty())
    throw failure{exit_code::refused, address().text() + " answered " + std::to_string(a.status) +
                                          ", but not like a Sluice node; check --url"};
  std::vector<mistake> mistakes;
  bool has_advice = false; // in `detail`
  if (const auto* errors = a.body.find("errors"))
    for (const auto& e : errors->items) {
      mistakes.push_back({{}, 0, text_of(e, "pointer"), text_of(e, "detail")});
      has_advice |= cause_in(e) == error_cause::needs_confirmation || cause_in(e) == error_cause::not_for_live;
    }
  std::string hint;
  if (a.status == 401 && cause_in(a.body) != error_cause::key_expired)
    hint = (key_.text.empty() ? "; " + key_.note : "; the key belongs to another cluster, or was deleted") +
           "; if the admin key is lost, see: sluicectl key recover --help";
  else if (code == "EVENT_UNKNOWN")
    hint = "; see: sluicectl event list";
  // The mistakes are listed one by one, so the summary only counts them.
  auto what = mistakes.empty() || has_advice
                  ? detail
                  : std::to_string(mistakes.size()) + (mistakes.size() == 1 ? " mistake" : " mistakes");
  throw failure{a.status == 503 || a.status == 429 ? exit_code::not_ready : exit_code::refused,
                what + hint + " (" + code + (request.empty() ? "" : ", request " + request) + retry_hint(a.body) + ")",
                std::move(mistakes), a.text};
}

admin_api::answer admin_api::get(const std::string& target, const std::string& doing, bool slow) {
  auto a = exchange(verb::get, target, {}, doing, slow);
  if (a.status >= 300)
    refuse(a);
  return a;
}

admin_api::answer admin_api::send(verb method, const std::string& target, const std::string& body,
                                  const std::string& doing, bool slow) {
  auto a = exchange(method, target, body, doing, slow || body.size() > 1024 * 1024);
  if (a.status >= 300)
    refuse(a);
  return a;
}

std::optional<admin_api::answer> admin_api::get_if_available(const std::string& target) {
  try {
    return get(target);
  } catch (const failure& why) {
    if (!why.is_temporary())
      throw;
    return std::nullopt;
  }
}

admin_api::answer admin_api::try_get(const std::string& target) {
  return exchange(verb::get, target, {}, {}, false);
}

} // namespace sluice::ctl
