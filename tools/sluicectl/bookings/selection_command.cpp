#include "sluicectl/bookings/selection_command.hpp"

#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cli/output.hpp"

#include <map>
#include <memory>

namespace sluice::ctl {

namespace {

struct selection_arguments {
  std::string event;
  std::string expect;
  bool is_dry_run = false;
  bool yes = false;
};

std::string selection_summary(const json::document& summary) {
  static const std::map<std::string, std::string> causes{
      {"SEAT_NOT_AVAILABLE", "oversubscribed"},
      {"REQUIREMENT_MISSING", "what it requires is not saved, or is left out"},
      {"TIME_CLASH", "clashes with another of the buyer's"},
      {"CREDITS_EXCEEDED", "over the buyer's credits"},
      {"LIMIT_PER_USER", "over a limit per user"},
      {"NOT_ELIGIBLE", "not open to the buyer, by the groups of their last join and their grants"},
      {"PREVIEW_OUTDATED", "changed since it was saved"},
      {"AREA_UNKNOWN", "cancelled or removed"},
      {"ACTION_NOT_ALLOWED", "has a price or a ticket type"}};
  auto text = "  buyers with a new result  " + figure_in(summary, "buyers") + "\n  booked                    " +
              figure_in(summary, "booked") + "\n  oversubscribed areas      " + figure_in(summary, "oversubscribed");
  for (const auto& left : list_in(summary, "leftOut")) {
    auto cause = causes.find(text_in(left, "reason"));
    text += "\n  left out                  " + figure_in(left, "count") + ": " +
            (cause != causes.end() ? cause->second : printable(text_in(left, "reason")));
  }
  if (number_in(summary, "withoutAddress") > 0)
    text += "\n  cannot be mailed          " + figure_in(summary, "withoutAddress") +
            ": no address is known; set contact, and add email to identityProvider.reportClaims before buyers save";
  return text;
}

void book_saved_selections(const settings& s, const selection_arguments& a) {
  admin_api api{s};
  auto path = "/admin/v1/events/" + a.event + "/actions/book-selections";
  auto expect = a.expect;
  if (a.is_dry_run || (expect.empty() && !a.yes)) {
    auto preview = api.send(verb::post, path + "/preview", "{}", "previewing");
    expect = text_in(preview.body, "expect");
    auto shown = "This would book the saved selections of " + a.event + ":\n" + selection_summary(preview.body);
    if (a.is_dry_run)
      return put_line(s.json ? preview.text
                             : shown + "\n`sluicectl report demand " + a.event +
                                   "` lists the areas. To do exactly this, repeat the command with --expect " +
                                   printable(expect) + " instead of --dry-run");
    confirm("event book-selections", shown, "yes");
  }
  std::string body = "{}";
  if (!expect.empty())
    json::json_writer{body = {}}.begin_object().field("expect", expect).end_object();
  auto done = api.send(verb::post, path, body, "booking");
  put_line(s.json ? done.text : "Booked the saved selections of " + a.event + ":\n" + selection_summary(done.body));
  if (number_in(done.body, "failed") > 0)
    throw failure{exit_code::refused, "the booking failed for " + figure_in(done.body, "failed") +
                                          " of these buyers, who were not told; repeat the command"};
}

} // namespace

void add_selection_command(CLI::App& event, const settings& common, std::function<void()>& run,
                           const CLI::Validator& is_id) {
  auto a = std::make_shared<selection_arguments>();
  auto* command = event.add_subcommand("book-selections",
                                       "Book every saved course that is not oversubscribed; it is safe to repeat");
  command->callback([&run, &common, a] { run = [&common, a] { book_saved_selections(common, *a); }; });
  command->add_option("event", a->event, "Event ID")->required()->check(is_id)->type_name("");
  command->add_flag("--dry-run", a->is_dry_run, "Count what would be booked and left out, and change nothing");
  command
      ->add_option("--expect", a->expect,
                   "Do only exactly what the dry run that printed this code showed, without asking")
      ->type_name("CODE");
  command->add_flag("--yes", a->yes, "Do not ask for confirmation");
}

} // namespace sluice::ctl
