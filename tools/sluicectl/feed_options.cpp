#include "feed_options.hpp"

namespace sluice::ctl {

namespace {

const std::string from_help = "start, now, a time such as 2030-06-21T18:00 (UTC), or an offset";
const std::string types_help = "only these types, with commas: reservation.confirmed, hold, notice";

} // namespace

CLI::App& feed_options::command(CLI::App& parent, const std::string& word, const std::string& what,
                                const std::string& about, std::function<void()> run) {
  auto& made = *parent.add_subcommand(word, what);
  made.callback([this, run = std::move(run)] { run_ = run; });
  if (!about.empty())
    made.add_option("name", name_, "of the " + about)->required()->check(is_id_)->type_name("");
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
  auto& feed = command(app, "feed", "print the facts: everything that happened, one JSON a line", "",
                       [this] { print_feed(common_, fields_, follows_, limit_); });
  text(feed, "--from,--after", "from", from_help)->default_str("start");
  list(feed, "--event", "event", "only of these events, with commas");
  list(feed, "--type", "type", types_help);
  feed.add_flag("-f,--follow", follows_, "wait for more, until interrupted");
  feed.add_option("--limit", limit_, "facts at most")->type_name("N");
  add_consumers(app, "consumer", "programs that read the feed, and whose offset Sluice keeps");
  add_consumers(app, "webhook", "send facts to your servers, and notices to customers by mail");
  add_letters(app);
  add_sale(app);
}

void feed_options::add_terms(CLI::App& of, const std::string& noun, bool is_new) {
  list(of, "--event", "events", "only of these events, with commas; '*': all");
  list(of, "--type", "types", types_help + "; '*': all");
  if (is_new)
    text(of, "--from", "from", from_help)->default_str(noun == "webhook" ? "now" : "start");
  if (noun != "webhook") {
    of.add_option("--lease", fields_.numbers["leaseSeconds"],
                  "others take over from a member that does not commit for so long")
        ->transform(is_duration_)
        ->default_str("30s");
    return;
  }
  text(of, "address", "url", "https://HOST/PATH; for mail smtp://HOST:PORT or smtps://HOST")->required(is_new);
  text(of, "--sender", "sender", "the address that mail comes from");
  of.add_option("--secret-file", secret_file_, "has a secret of your own (whsec_…), or the mail server's USER:PASSWORD")
      ->type_name("FILE");
  of.add_option("--retry-for", fields_.numbers["retrySeconds"], "how long a fact that failed is sent again")
      ->transform(is_duration_)
      ->default_str("3d");
}

void feed_options::add_consumers(CLI::App& app, const std::string& noun, const std::string& what) {
  auto& group = *app.add_subcommand(noun, what);
  group.require_subcommand(1);
  command(group, "list", "all of them, and how far they are behind", "",
          [this, noun] { list_consumers(common_, noun); });
  for (bool is_new : {true, false})
    add_terms(command(group, is_new ? "add" : "set", is_new ? "make one" : "change one; it keeps its offset", noun,
                      [this, noun, is_new] { put_consumer(common_, noun, name_, fields_, secret_file_, is_new); }),
              noun, is_new);
  auto action = [&](const std::string& word, const std::string& help) -> CLI::App& {
    return command(group, word, help, noun,
                   [this, noun, word] { act_on_consumer(common_, noun, name_, word, fields_); });
  };
  text(action("rewind", "give it facts again, or let it skip some"), "--from,--to", "from", from_help)->required();
  action("delete", "delete it with its offset and its dead letters");
  if (noun != "webhook")
    return;
  action("pause", "send nothing for now; facts wait");
  action("resume", "go on at once after a pause, failures or a 410");
}

void feed_options::add_letters(CLI::App& app) {
  auto& group = *app.add_subcommand("deadletter", "what consumers, webhooks, mail and payments could not finish");
  group.require_subcommand(1);
  auto add_filters = [this](CLI::App& of) {
    text(of, "--kind", "kind", "only consumer, webhook, mail or payment");
    text(of, "--consumer,--webhook", "consumer", "only of this consumer or webhook");
    text(of, "--event", "event", "only of this event");
  };
  add_filters(
      command(group, "list", "each with reason, attempts and age", "", [this] { list_letters(common_, fields_); }));
  for (std::string word : {"retry", "discard"}) {
    auto& act = command(group, word,
                        word == "retry" ? "try them again at once, under the same ids"
                                        : "give them up; their facts stay in the feed",
                        "", [this, word] { act_on_letters(common_, word, fields_); });
    list(act, "id", "ids", "as the list has them");
    add_filters(act);
    act.add_flag("--all", fields_.flags["all"], "all there are");
  }
}

void feed_options::add_sale(CLI::App& app) {
  auto& search = command(app, "reservations", "search an event's reservations", "event",
                         [this] { list_reservations(common_, name_, fields_); });
  text(search, "--user", "user", "only this user's");
  text(search, "--seat", "seat", "only for this seat or area: its id, or its name (a seat's is BLOCK-ROW-NUMBER)");
  text(search, "--state", "state", "only CONFIRMED, FAILED, REFUNDED, STUCK, …");
  text(search, "--from", "from", "made on this day, at this time or later, in the event's time zone");
  text(search, "--before", "before", "made before this day or time");
  auto& replay = command(app, "replay", "an event as it was at a moment of its sale", "event",
                         [this] { replay_event(common_, name_, fields_); });
  text(replay, "--at", "at", "2030-06-21T10:00:05 in the event's time zone, or with Z or an offset")->required();
  text(replay, "--block", "block", "also the holds of this block or area");
  text(replay, "--user", "user", "also this user's ticket and reservations");
  replay.add_flag_callback(
      "--state", [this] { fields_.texts["state"] = "true"; },
      "also the whole state of that block and that user's session, or else of the event; needs `history` in its file");
  auto& reconcile = command(app, "reconcile",
                            "compare an event's stock, its log and the payment provider; says what a repair would do",
                            "event", [this] { reconcile_event(common_, name_, fields_); });
  reconcile.add_flag("--repair", fields_.flags["repair"], "do that");
  auto* accept = list(reconcile, "--accept", "accept", "leave these mismatches as they are, and sell again");
  accept->needs(text(reconcile, "--reason", "reason", "why, for the audit"));
  command(app, "certificate", "the signed figures of a sale that is over", "event",
          [this] { show_certificate(common_, name_); });
  auto& event = *app.get_subcommand("event");
  command(event, "warm-up", "check that stock, nodes and the payment provider are ready for the sale", "event",
          [this] { warm_up_event(common_, name_); });
  command(event, "rehearse", "send a synthetic crowd through a hidden copy", "event",
          [this] { rehearse_event(common_, name_, fields_); })
      .add_option("--people", fields_.numbers["people"], "how many")
      ->check(CLI::Range(1u, 100'000u))
      ->default_str("1000");
}

} // namespace sluice::ctl
