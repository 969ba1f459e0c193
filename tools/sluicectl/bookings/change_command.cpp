#include "sluicectl/bookings/change_command.hpp"

#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "base/json/document.hpp"
#include "sluicectl/bookings/refund_commands.hpp"
#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/cli/output.hpp"

#include <CLI/CLI.hpp>

#include <algorithm>
#include <array>

namespace sluice::ctl {

namespace {

struct override_option {
  const char* word; // in the API
  const char* flag;
  const char* effect;
};

constexpr std::array<override_option, 5> override_options{{
    {"offSale", "--off-sale", "Take seats or places that are kept off sale"},
    {"waitingList", "--skip-waiting-list", "Go ahead of the people on the waiting list"},
    {"capacity", "--over-capacity", "Exceed an area's capacity; the next returned place is not sold again"},
    {"limits", "--ignore-limits", "Ignore the rules per buyer; quotas apply"},
    {"price", "--waive-price", "Exchange or move to dearer items without charging the difference"},
}};

std::string previewed_items(const json::document& preview, std::string_view name) {
  std::string text;
  for (const auto& item : list_in(preview, name)) {
    text.append(text.empty() ? "" : "; ");
    text += item.find("seat") == nullptr
                ? text_in(item, "name") + " [" + text_in(item, "area") + "] × " + figure_in(item, "quantity")
                : text_in(item, "place") + ", row " + text_in(item, "row") + ", seat " + text_in(item, "number") +
                      " [" + text_in(item, "seat") + "]";
    if (auto type = text_in(item, "ticketTypeName"); !type.empty())
      text.append(" (").append(type).append(")");
  }
  return text;
}

std::string refund_way(const json::document& preview, const change_options& options) {
  auto by = text_in(preview, "refundBy");
  return by == "shop"          ? ", which the shop must return"
         : by == "original"    ? ", owed until you refund it from the original payment with `sluicectl refund retry`"
         : by != "boxOffice"   ? ", through the payment provider"
         : options.is_paid_out ? ", which you hand over now"
                               : ", owed until you record the payout with `sluicectl refund resolve`";
}

bool is_given(const change_options& options, const std::string& word) {
  auto found = options.overrides.find(word);
  return found != options.overrides.end() && found->second;
}

/// The flags that the preview needs and the command lacks.
std::string missing_overrides(const json::document& preview, const change_options& options) {
  std::string flags;
  for (const auto& needed : list_in(preview, "overrides"))
    for (const auto& option : override_options)
      if (needed.text == option.word && !is_given(options, option.word))
        flags.append(flags.empty() ? "" : " ").append(option.flag);
  return flags;
}

std::string preview_text(const json::document& preview, const change_options& options) {
  std::string text;
  auto line = [&](const std::string& label, const std::string& value) {
    constexpr std::size_t label_width = 10;
    if (!value.empty())
      text += "  " + label + std::string(label_width - label.size(), ' ') + printable(value) + "\n";
  };
  auto amount = [&](std::string_view name) {
    return number_in(preview, name) > 0 ? money(number_in(preview, name), text_in(preview, "currency")) : "";
  };
  line("books", previewed_items(preview, "takes"));
  if (auto given = previewed_items(preview, "gives"); !given.empty()) {
    line("returns", given);
    line("", std::string{"these tickets stop being valid; "} +
                 (options.keeps_off_sale ? "they stay off sale"
                                         : "within the capacity, they go to the waiting list or on sale"));
    auto dependants = previewed_items(preview, "alsoRemoves");
    line("also ends", dependants.empty() ? "" : dependants + ", which cannot be kept without them");
    line("", amount("alsoRefunds").empty() ? "" : "for a separate refund of " + amount("alsoRefunds"));
    line("", flag_in(preview, "voidsCheckIn") ? "one of them is checked in" : "");
    line("keeps",
         flag_in(preview, "cancels") ? "nothing: the booking is cancelled" : previewed_items(preview, "keeps"));
  }
  line("collect", amount("charge"));
  line("moves", amount("moved").empty() ? "" : amount("moved") + " from the old booking; collect nothing");
  line("credits", amount("credited").empty() ? "" : amount("credited") + " of the unpaid invoice");
  line("refunds", number_in(preview, "refund") > 0 ? amount("refund") + refund_way(preview, options)
                  : list_in(preview, "gives").empty() && amount("assigned").empty() ? ""
                                                                                    : "nothing");
  line("waits", amount("waiting").empty()
                    ? ""
                    : amount("waiting") + " of that, since a refund at the provider may be the same money");
  line("assigns", amount("assigned").empty() ? "" : amount("assigned") + " that was refunded at the provider");
  line("leaves",
       amount("unassigned").empty() ? "" : amount("unassigned") + " unassigned; see `sluicectl refund assign`");
  line("waives", amount("waived"));
  line("breaks", text_in(preview, "brokenRule"));
  line("overrides", texts_in(preview, "overrides"));
  const auto* notice = preview.find("notice");
  bool only_assigns = !amount("assigned").empty() && amount("refund").empty() && list_in(preview, "gives").empty();
  line("tells", only_assigns                       ? "nobody: no money is sent"
                : notice == nullptr                ? "nobody: the event sends no notices"
                : notice->find("email") != nullptr ? text_in(*notice, "email")
                                                   : "nobody by mail: the booking has no address");
  if (const auto* old = preview.find("replaces"))
    text += "and in the old booking, of " + printable(text_in(*old, "event")) + ":\n" + preview_text(*old, options);
  return text;
}

std::string body_of_change(const change_request& request, const change_options& options, const std::string& expect) {
  std::string more;
  json::json_writer w{more};
  w.begin_object();
  // A booking has these two as fields of their own.
  bool is_booking = request.path.ends_with("/reservations");
  std::vector<std::string> words;
  for (const auto& [word, is_set] : options.overrides)
    if (is_set && !(is_booking && (word == "offSale" || word == "limits")))
      words.push_back(word);
  if (!words.empty()) {
    w.key("overrides").begin_array();
    for (const auto& word : words)
      w.string(word);
    w.end_array();
  }
  if (is_booking)
    w.field("offSale", is_given(options, "offSale")).field("ignoreLimits", is_given(options, "limits"));
  if (options.keeps_off_sale)
    w.field("keepOffSale", true);
  if (options.is_paid_out && !is_booking)
    w.field("paidOut", true);
  if (!expect.empty())
    w.field("expect", expect);
  w.end_object();
  return more == "{}" ? request.fields : request.fields.substr(0, request.fields.size() - 1) + "," + more.substr(1);
}

/// What the refusal of a commit is worth adding.
std::string override_advice(admin_api& api, const change_request& request, const change_options& options) {
  try {
    auto preview = api.send(verb::post, request.path + "/preview", body_of_change(request, options, {}));
    auto flags = missing_overrides(preview.body, options);
    return flags.empty() ? "" : "; to do it anyway, add " + flags;
  } catch (const failure&) {
    return {}; // no override helps
  }
}

/// A repeat may have none, since the first attempt has changed the booking.
std::optional<admin_api::answer> preview_to_confirm(admin_api& api, const change_request& request,
                                                    const change_options& options) {
  try {
    return ask_preview(api, request.path, body_of_change(request, options, {}));
  } catch (const failure& why) {
    if (options.idempotency_key.empty() || why.is_temporary())
      throw;
    return std::nullopt;
  }
}

} // namespace

void add_preview_options(CLI::App& command, change_options& to, const std::string& effect) {
  command.add_flag("--dry-run", to.is_dry_run, "Show the seats, the money and who is told, and change nothing");
  command
      .add_option("--expect", to.expect,
                  "Do only exactly what the dry run that printed this code showed, without asking")
      ->type_name("CODE");
  command
      .add_option("--idempotency-key", to.idempotency_key,
                  "Repeating the command with the same key " + effect + " only once (default: a new random key)")
      ->check(complaint_about_idempotency_key)
      ->type_name("KEY");
}

void add_override_options(CLI::App& command, change_options& to) {
  for (const auto& option : override_options)
    command.add_flag(option.flag, to.overrides[option.word], option.effect);
}

void add_return_options(CLI::App& command, change_options& to) {
  command.add_flag("--keep-off-sale", to.keeps_off_sale, "Do not sell the returned seats or places again");
  command.add_flag("--paid-out", to.is_paid_out, "The refund of a box office booking is handed over now");
}

admin_api::answer ask_preview(admin_api& api, const std::string& path, const std::string& body) {
  return api.send(verb::post, path + "/preview", body, "previewing");
}

std::optional<admin_api::answer> run_change(const settings& s, admin_api& api, const change_request& request,
                                            const change_options& options) {
  if (options.is_dry_run) {
    auto preview = ask_preview(api, request.path, body_of_change(request, options, {}));
    auto flags = missing_overrides(preview.body, options);
    if (!flags.empty() && !s.json) { // an override can do more than lift its refusal, such as spare a buyer's parking
      auto overridden = options;
      for (const auto& word : list_in(preview.body, "overrides"))
        overridden.overrides[word.text] = true;
      preview = ask_preview(api, request.path, body_of_change(request, overridden, {}));
    }
    put_line(s.json ? preview.text
                    : request.heading + "This would do the following:\n" + preview_text(preview.body, options) +
                          "To do exactly this, repeat the command with " + flags + (flags.empty() ? "" : " ") +
                          "--expect " + printable(text_in(preview.body, "expect")) + " instead of --dry-run");
    return std::nullopt;
  }
  auto expect = options.expect;
  if (request.asks && expect.empty()) {
    std::string question = request.heading;
    if (auto preview = preview_to_confirm(api, request, options)) {
      question += "This does the following:\n" + preview_text(preview->body, options);
      if (auto flags = missing_overrides(preview->body, options); !flags.empty())
        throw failure{exit_code::refused, "nothing was done, since this needs the overrides " +
                                              texts_in(preview->body, "overrides") + "; to do it anyway, add " + flags};
      expect = text_in(preview->body, "expect");
    }
    if (!options.idempotency_key.empty())
      question += "If the same command was run with this key before, nothing more is done.\n";
    confirm(request.command, question + "It cannot be undone.", "yes");
  }
  auto key = options.idempotency_key.empty() ? hex(crypto::random_bytes<12>()) : options.idempotency_key;
  api.set_idempotency_key(key);
  try {
    return post_with_retries(api, request.path, body_of_change(request, options, expect),
                             "to do it at most once, repeat the command with --idempotency-key " + key);
  } catch (const failure& why) {
    if (why.is_temporary() || options.overrides.empty())
      throw;
    throw failure{why.code(), why.message() + override_advice(api, request, options), why.mistakes(), why.problem()};
  }
}

} // namespace sluice::ctl
