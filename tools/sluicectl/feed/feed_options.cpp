#include "sluicectl/feed/feed_options.hpp"

#include "sluicectl/bookings/customer_commands.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/output.hpp"

namespace sluice::ctl {

namespace {

const std::string from_help = "Feed position: start, now, a time such as 2030-06-21T18:00 (UTC), or an offset";
const std::string types_help = "Filter by record type (comma-separated), such as reservation.confirmed, hold or notice";

/// A shop's order ID can look like a booking number.
std::string resolve_reference(const settings& s, const std::string& typed, const std::string& event) {
  try {
    return resolve_reservation(s, typed, event);
  } catch (const failure& why) {
    if (why.code() != exit_code::refused)
      say("sluicectl: booking numbers cannot be looked up at present, so this searches only the IDs");
    return typed;
  }
}

} // namespace

CLI::App& feed_options::command(CLI::App& parent, const std::string& word, const std::string& what,
                                const std::string& about, std::function<void()> run) {
  auto& made = *parent.add_subcommand(word, what);
  made.callback([this, run = std::move(run)] { run_ = run; });
  if (!about.empty())
    made.add_option("name", name_, "Name of the " + about)->required()->check(is_id_)->type_name("");
  return made;
}

CLI::Option* feed_options::text(CLI::App& of, const std::string& option, const std::string& field,
                                const std::string& help) {
  return of.add_option(option, fields_.texts[field], help);
}

CLI::Option* feed_options::list(CLI::App& of, const std::string& option, const std::string& field,
                                const std::string& help) {
  return of.add_option(option, fields_.lists[field], help)->delimiter(',');
}

void feed_options::add_to(CLI::App& app) {
  auto& feed = command(app, "feed", "Print the feed of domain events, one JSON record per line", "",
                       [this] { print_feed(common_, fields_, follows_, limit_); });
  text(feed, "--from,--after", "from", from_help)->default_str("start");
  list(feed, "--event", "event", "Filter by event ID (comma-separated)");
  list(feed, "--type", "type", types_help);
  feed.add_flag("-f,--follow", follows_, "Wait for new records until interrupted");
  feed.add_option("--limit", limit_, "Maximum number of records")->type_name("N");
  add_consumers(app, "consumer", "Manage feed consumers, whose offsets Sluice stores");
  add_consumers(app, "webhook", "Manage webhooks, which send feed records to your servers or email to customers");
  add_letters(app);
  add_sale(app);
}

void feed_options::add_terms(CLI::App& of, const std::string& noun, bool is_new) {
  list(of, "--event", "events", "Filter by event ID (comma-separated); '*' selects all");
  list(of, "--type", "types", types_help + "; '*' selects all");
  if (is_new)
    text(of, "--from", "from", from_help)
        ->default_str(noun == "webhook" ? "now; for mail, the first that is unsent" : "start");
  if (noun != "webhook") {
    of.add_option("--lease", fields_.numbers["leaseSeconds"],
                  "Lease duration: other members take over from a member that does not commit within it")
        ->transform(is_duration_)
        ->default_str("30s");
    return;
  }
  text(of, "address", "url", "Destination: https://HOST/PATH, or smtp://HOST:PORT or smtps://HOST for email")
      ->required(is_new);
  text(of, "--sender", "sender", "Sender address for email");
  text(of, "--sender-name", "senderName", "Name that email shows as its sender");
  of.add_option("--concurrency", fields_.numbers["concurrency"],
                "Requests at a time, in order per buyer (default: 256 for notices, 10 for email, otherwise 1)")
      ->check(CLI::Range(1u, 512u));
  auto* file =
      of.add_option("--secret-file", secret_file_,
                    "File that contains your own signing secret (whsec_…), or USER:PASSWORD for the mail server")
          ->type_name("FILE");
  if (!is_new) {
    of.add_flag("--new-secret", fields_.flags["newSecret"], "Generate and print a new signing secret")->excludes(file);
    of.add_option("--overlap", fields_.numbers["overlapSeconds"],
                  "How long the replaced secret also signs requests, such as 24h")
        ->transform(is_duration_);
  }
  of.add_option("--retry-for", fields_.numbers["retrySeconds"], "How long to retry a failed delivery")
      ->transform(is_duration_)
      ->default_str("3d");
}

void feed_options::add_consumers(CLI::App& app, const std::string& noun, const std::string& what) {
  auto& group = *app.add_subcommand(noun, what);
  group.require_subcommand(1);
  command(group, "list", "List all " + noun + "s and their lag", "", [this, noun] { list_consumers(common_, noun); });
  for (bool is_new : {true, false})
    add_terms(command(group, is_new ? "add" : "set",
                      is_new ? "Create a " + noun : "Update a " + noun + "; its offset is kept", noun,
                      [this, noun, is_new] { put_consumer(common_, noun, name_, fields_, secret_file_, is_new); }),
              noun, is_new);
  auto action = [&](const std::string& word, const std::string& help) -> CLI::App& {
    return command(group, word, help, noun,
                   [this, noun, word] { act_on_consumer(common_, noun, name_, word, fields_, yes_); });
  };
  auto& rewind = action("rewind", "Move a " + noun + "'s offset to resend or skip records");
  text(rewind, "--from,--to", "from", from_help)->required();
  rewind.add_flag("--yes", yes_, terminal_yes_help);
  action("delete", "Delete a " + noun + " with its offset and dead letters; pending records are not delivered")
      .add_flag("--yes", yes_, terminal_yes_help);
  if (noun != "webhook")
    return;
  command(group, "skipped", "List the latest notices that were not sent, with their reason", noun,
          [this] { list_skipped(common_, name_); });
  action("pause", "Pause delivery; pending records are sent after resume");
  action("resume", "Resume delivery immediately after a pause, failed deliveries or a 410 response");
}

void feed_options::add_letters(CLI::App& app) {
  auto& group = *app.add_subcommand(
      "deadletter", "Manage dead letters: work that consumers, webhooks, email or payments could not complete");
  group.require_subcommand(1);
  auto add_filters = [this](CLI::App& of) {
    text(of, "--kind", "kind", "Filter by kind: consumer, webhook, mail or payment");
    text(of, "--consumer,--webhook", "consumer", "Filter by consumer or webhook name");
    text(of, "--event", "event", "Filter by event ID");
  };
  add_filters(command(group, "list", "List dead letters with their reason, attempts and age", "",
                      [this] { list_letters(common_, fields_); }));
  for (std::string word : {"retry", "discard"}) {
    auto& act = command(
        group, word,
        word == "retry" ? "Retry dead letters immediately, with the same IDs; failed refunds are left to `refund retry`"
                        : "Discard dead letters: their records are not delivered, but stay in the feed",
        "", [this, word] { act_on_letters(common_, word, fields_, yes_); });
    list(act, "id", "ids", "Dead letter IDs, as shown by `deadletter list`");
    add_filters(act);
    act.add_flag("--all", fields_.flags["all"], "Select all dead letters");
    act.add_flag("--yes", yes_, terminal_yes_help);
  }
}

void feed_options::add_sale(CLI::App& app) {
  auto& search = command(app, "reservations", "Search an event's reservations", "event", [this] {
    fields_.texts["ref"] = resolve_reference(common_, fields_.texts["ref"], name_);
    list_reservations(common_, name_, fields_);
  });
  text(search, "--user", "user", "Filter by user ID");
  text(search, "--seat", "seat", "Filter by seat or area, given by ID or name (a seat's name is BLOCK-ROW-NUMBER)");
  text(search, "--ref", "ref",
       "Filter by reservation ID, booking number, the shop's order ID, or the provider's ID of a payment or refund");
  text(search, "--state", "state",
       "Filter by state: CONFIRMED, FAILED, REFUNDED, REFUND_FAILED, STUCK, …, or UNPAID for open invoices");
  text(search, "--from", "from", "Only reservations created at or after this date or time, in the event's time zone");
  text(search, "--before", "before", "Only reservations created before this date or time");
  auto& replay = command(app, "replay", "Show an event's state at a past point in time", "event",
                         [this] { replay_event(common_, name_, fields_); });
  text(replay, "--at", "at",
       "Time such as 2030-06-21T10:00:05, in the event's time zone unless it ends in Z or a UTC offset")
      ->required();
  text(replay, "--block", "block", "Also show the holds of this block or area");
  text(replay, "--user", "user", "Also show this user's queue entry and reservations");
  replay.add_flag_callback(
      "--state", [this] { fields_.texts["state"] = "true"; },
      "Also show the full state of the given block and user session, or else of the event; requires `history` in "
      "the event file");
  auto& reconcile = command(app, "reconcile",
                            "Compare an event's inventory with its log and the payment provider, and propose repairs",
                            "event", [this] { reconcile_event(common_, name_, fields_, yes_); });
  reconcile.add_flag("--repair", fields_.flags["repair"],
                     "Apply the proposed repairs, which book lost sales and cancel refunded bookings");
  reconcile.add_flag("--yes", yes_, terminal_yes_help);
  auto* accept = list(reconcile, "--accept", "accept",
                      "Accept these mismatches (comma-separated IDs) without repair and resume selling");
  accept->needs(text(reconcile, "--reason", "reason", "Reason for --accept, to record in the audit log"));
  command(app, "certificate", "Print the signed totals of a finished sale", "event",
          [this] { show_certificate(common_, name_); });
  auto& event = *app.get_subcommand("event");
  command(event, "warm-up", "Check that the inventory, nodes and payment provider are ready for the sale", "event",
          [this] { warm_up_event(common_, name_); });
  command(event, "rehearse", "Run a load test with simulated buyers on a hidden copy of the event", "event",
          [this] { rehearse_event(common_, name_, fields_); })
      .add_option("--people", fields_.numbers["people"], "Number of simulated buyers")
      ->check(CLI::Range(1u, 100'000u))
      ->default_str("1000");
}

} // namespace sluice::ctl
