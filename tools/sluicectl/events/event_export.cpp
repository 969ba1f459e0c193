#include "sluicectl/events/event_export.hpp"

#include "base/core/hash/facts_seal.hpp"
#include "base/core/text/percent_encoding.hpp"
#include "base/core/time/wall_clock.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/events/export_file.hpp"

#include <memory>

namespace sluice::ctl {

namespace {

struct export_arguments {
  std::string event;
  std::string file;
  bool deletes = false;
  bool yes = false;
};

class event_exporter {
public:
  event_exporter(const settings& s, const export_arguments& given)
      : settings_{s}, given_{given}, api_{s}, path_{"/admin/v1/events/" + percent_encoded(given.event)} {}

  void run() {
    auto stats = api_.get(path_ + "/stats").body;
    if (given_.deletes)
      check_deletable();
    export_file file{given_.file};
    if (given_.deletes && !given_.yes)
      confirm("event export --delete",
              "After the export, '" + given_.event + "' is deleted. The file cannot be imported.\n" +
                  event_deletion_effects,
              given_.event);
    copy_overview(file, stats);
    copy_lists(file);
    bool has_feed = copy_records_if_allowed(file, number_in(stats, "eventNumber"));
    bool is_consistent = text_in(api_.get(path_ + "/verify", "verifying", true).body, "seal") == seal_;
    if (given_.deletes && !is_consistent)
      refuse_deletion("it changed during the export; try again");
    file.finish(is_consistent, has_all_records_);
    if (!is_consistent)
      say("sluicectl: the event changed during the export, so the parts of the file may disagree");
    if (!has_feed)
      say("sluicectl: the file lacks the feed records, which a limited key cannot read; it has all reservations");
    else if (!has_all_records_)
      say("sluicectl: the file lacks the feed records that are older than --feed-retention; it has all reservations");
    if (given_.deletes)
      delete_exported();
    report_result(file);
  }

private:
  [[noreturn]] void refuse_deletion(const std::string& why) const {
    throw failure{exit_code::refused, given_.event + " was neither exported nor deleted: " + why};
  }

  /// The node decides whether deleting is safe.
  void request_deletion(bool is_dry_run) {
    std::string body;
    json::json_writer w{body};
    w.begin_object().field("dryRun", is_dry_run);
    if (!is_dry_run)
      w.field("seal", seal_);
    w.end_object();
    constexpr unsigned no_content = 204;
    if (api_.send(verb::post, path_ + "/actions/delete-finished", body, "checking the event", true).status !=
        no_content)
      throw foreign_answer("result of the check");
  }

  void check_deletable() {
    try {
      request_deletion(true);
    } catch (const failure& why) {
      throw failure{
          why.code(), given_.event + " was neither exported nor deleted: " + why.message(), {}, why.problem()};
    }
  }

  void copy_certificate(export_file& file) {
    try {
      file.add("certificate", api_.get(path_ + "/certificate", "comparing with the payment provider", true).text);
    } catch (const failure& why) {
      if (given_.deletes)
        throw failure{why.code(), given_.event + " was neither exported nor deleted: " + why.message()};
      say("sluicectl: the file has no end-of-sale certificate: " + why.message());
    }
  }

  void copy_overview(export_file& file, const json::document& stats) {
    std::string header;
    json::json_writer w{header};
    w.begin_object().field("format", "sluice-event-export").field("version", 1).field("event", given_.event);
    w.field("exportedAt", json::to_text(wall_now())).end_object();
    file.add("export", header);
    if (text_in(stats, "phase") == "CLOSED")
      copy_certificate(file); // first, since its comparison can add records
    file.add("keys", json::canonical_json(api_.get("/.well-known/jwks.json").body));
    auto verified = api_.get(path_ + "/verify", "verifying", true);
    seal_ = text_in(verified.body, "seal");
    // The node gives a lasting seal until its records are rewritten.
    if (auto seal = facts_seal_from(seal_); given_.deletes && seal && seal->is_lasting)
      refuse_deletion("an erasure is still changing its records; wait until `sluicectl customer erasures` shows it as "
                      "finished");
    file.add("verification", verified.text);
    file.add("definition", json::canonical_json(api_.get(path_, "reading the event file").body));
    file.add("stats", api_.get(path_ + "/stats").text);
    file.add("fairness", api_.get(path_ + "/fairness", "reading the queue's order", true).text);
    auto audit = api_.get(path_ + "/audit", "reading the audit log", true).body;
    for (const auto& entry : list_in(audit, "records")) {
      created_at_ = created_at_.empty() ? text_in(entry, "at") : created_at_;
      file.add("audit", json::canonical_json(entry));
    }
  }

  static failure foreign_answer(std::string_view list) {
    return {exit_code::refused,
            "the answer with the " + std::string{list} + " did not come from a Sluice node; check --url and any proxy"};
  }

  /// Copies the items of `list` from `page` and the pages after it. `target` has a query.
  void copy_pages(export_file& file, const std::string& kind, const std::string& target, std::string_view list,
                  admin_api::answer page) {
    while (true) {
      if (page.body.find(list) == nullptr)
        throw foreign_answer(list);
      for (const auto& item : list_in(page.body, list))
        file.add(kind, json::canonical_json(item));
      const auto* next = page.body.find("next");
      if (next == nullptr || next->is == json::document::kind::null)
        return;
      auto after = next->is == json::document::kind::string ? next->text : std::to_string(next->integer);
      page = api_.get(target + "&after=" + percent_encoded(after), "reading " + std::string{list}, true);
    }
  }

  void copy_lists(export_file& file) {
    auto copy = [&](const std::string& kind, const std::string& target, std::string_view list) {
      copy_pages(file, kind, path_ + target, list, api_.get(path_ + target, "reading " + std::string{list}, true));
    };
    copy("reservation", "/reservations?limit=10000", "reservations");
    copy("refund", "/refunds?limit=10000", "refunds");
    copy("attendee", "/reports/attendees?format=json", "rows");
    for (const char* by : {"day", "category", "ticketType", "payment"})
      copy(std::string{"sales."} + by, std::string{"/reports/sales?by="} + by, "rows");
  }

  void take_record(export_file& file, std::string_view line, std::int64_t event_number) {
    auto record = json::parse_json(line, {.values_max = line.size()});
    if (!record)
      throw failure{exit_code::refused, "the node sent a feed record that is not JSON; check --url"};
    auto number = number_in(*record, "eventNumber");
    if (event_number != 0 && number != 0 && number != event_number)
      return; // of a deleted event with the same id
    has_all_records_ = has_all_records_ || text_in(*record, "timestamp") == created_at_;
    file.add("record", line);
  }

  void copy_records(export_file& file, std::int64_t event_number) {
    auto target = "/api/v1/feed?limit=10000&event=" + percent_encoded(given_.event);
    for (std::string after;;) {
      auto page = api_.get_text(target + after, "reading the feed");
      if (page.fields["feed-offset"].empty())
        throw foreign_answer("records");
      if (!page.fields["feed-missing"].empty())
        throw failure{exit_code::not_ready, "partitions " + printable(page.fields["feed-missing"]) +
                                                " have no leader, so records may be missing; try again"};
      for (std::string_view rest = page.text; !rest.empty();) {
        auto line = rest.substr(0, rest.find('\n'));
        rest.remove_prefix(std::min(rest.size(), line.size() + 1));
        if (!line.empty())
          take_record(file, line, event_number);
      }
      if (page.fields["feed-more"] != "true")
        return;
      after = "&after=" + percent_encoded(page.fields["feed-offset"]);
    }
  }

  bool copy_records_if_allowed(export_file& file, std::int64_t event_number) {
    try {
      copy_records(file, event_number);
      return true;
    } catch (const failure& why) {
      if (!is_forbidden(why))
        throw;
      if (auto role = text_in(api_.get("/admin/v1/session").body, "role"); role != "operator" && role != "admin")
        throw;
      return false;
    }
  }

  void delete_exported() {
    try {
      request_deletion(false);
    } catch (const failure& why) {
      throw failure{why.code(),
                    given_.event + " was exported to " + given_.file + ", but deleting it failed: " + why.message(),
                    {},
                    why.problem()};
    }
  }

  void report_result(const export_file& file) const {
    auto figure = [&](const char* kind) { return grouped(static_cast<std::int64_t>(file.count(kind))); };
    if (!settings_.json)
      return put_line(given_.event + ": exported to " + printable(given_.file) +
                      (given_.deletes ? " and deleted" : "") + " (reservations: " + figure("reservation") +
                      ", refunds: " + figure("refund") + ", records: " + figure("record") + ")");
    std::string text;
    json::json_writer w{text};
    w.begin_object().field("id", given_.event).field("file", given_.file).field("deleted", given_.deletes);
    w.field("reservations", file.count("reservation")).field("refunds", file.count("refund"));
    w.field("records", file.count("record")).end_object();
    put_line(text);
  }

  const settings& settings_;
  const export_arguments& given_;
  admin_api api_;
  std::string path_;
  std::string seal_;       // of the event's records, before the rest was read
  std::string created_at_; // the time of its first record
  bool has_all_records_ = false;
};

} // namespace

void add_export_command(CLI::App& app, const settings& common, std::function<void()>& run,
                        const CLI::Validator& is_id) {
  auto a = std::make_shared<export_arguments>();
  auto* command = app.get_subcommand("event")->add_subcommand(
      "export", "Write an event with its reservations, refunds and records to a file, and optionally delete it");
  command->callback([&run, &common, a] { run = [&common, a] { event_exporter{common, *a}.run(); }; });
  command->add_option("event", a->event, "Event ID")->required()->check(is_id)->type_name("");
  command->add_option("file", a->file, "File to create; it will contain personal data")->required()->type_name("");
  auto* deletes = command->add_flag("--delete", a->deletes,
                                    "Then delete the event; refused unless it is over and no money is open or owed");
  command->add_flag("--yes", a->yes, "Do not ask for confirmation")->needs(deletes);
}

} // namespace sluice::ctl
