#include "sluicectl/bookings/booking_command.hpp"

#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"
#include "domain/model/money.hpp"
#include "sluicectl/bookings/customer_commands.hpp"
#include "sluicectl/bookings/refund_commands.hpp"
#include "sluicectl/cli/fields.hpp"

#include <map>
#include <memory>

namespace sluice::ctl {

namespace {

struct booking_arguments {
  std::string event;
  std::vector<std::string> items;
  std::uint32_t best = 0;
  std::string category;
  std::vector<std::string> ticket_types; // one for all best seats, or one for each
  std::uint32_t wheelchair = 0;
  bool allows_split = false;
  std::map<std::string, std::string> texts; // by their names in the API
  bool is_after_restore = false;
  std::optional<std::string> amount;
  std::string replaces; // a reservation
  std::vector<std::string> replaced_items;
  std::optional<std::string> refund; // of those
  change_options change;
  bool yes = false;
};

void write_best_seats(json::json_writer& w, const booking_arguments& a) {
  w.key("best").begin_object().field("quantity", a.best).field("wheelchair", a.wheelchair);
  w.field("allowSplit", a.allows_split).field("category", a.category);
  if (!a.ticket_types.empty()) {
    if (a.ticket_types.size() != 1 && a.ticket_types.size() != a.best)
      throw failure{exit_code::usage, "--ticket-type needs one type for all seats of --best, or one for each"};
    std::map<std::string, std::uint32_t> counts;
    for (const auto& type : a.ticket_types)
      counts[type] += a.ticket_types.size() == 1 ? a.best : 1;
    w.key("ticketTypes").begin_object();
    for (const auto& [type, count] : counts)
      w.field(type, count);
    w.end_object();
  }
  w.end_object();
}

void write_replaces(json::json_writer& w, admin_api& api, const booking_arguments& a) {
  w.key("replaces").begin_object().field("reservationId", a.replaces).field("paidOut", a.change.is_paid_out);
  if (!a.replaced_items.empty())
    write_typed_items(w, "items", a.replaced_items);
  if (a.refund)
    w.field("amount", typed_amount("--refund", *a.refund,
                                   text_in(api.get("/admin/v1/reservations/" + a.replaces).body, "currency")));
  w.end_object();
}

void print_booking(const admin_api& api, const json::document& booking) {
  print_reservation(booking);
  if (const auto* sale = booking.find("boxOffice");
      sale != nullptr && sale->find("overrides") != nullptr && sale->find("reason") == nullptr)
    say("sluicectl: the audit log has no reason for this override; next time, give --reason");
  auto page = text_in(booking, "ticketsUrl");
  put_line("\nThe guest's page, with the tickets: " + (page.starts_with('/') ? api.address().text() : "") +
           printable(page));
}

void require_replaced(const json::document& booking) {
  const auto* old = booking.find("replaces");
  auto state = old != nullptr ? text_in(*old, "state") : "";
  auto advice = "; pay out nothing before you have checked `sluicectl reservation show " +
                (old != nullptr ? printable(text_in(*old, "reservationId")) : "") + "`";
  if (state == "FAILED")
    throw failure{exit_code::refused, "the new booking stands, but the old items could not be returned" + advice};
  if (state == "RESOLVED" && text_in(booking, "state") != "CONFIRMED")
    throw failure{exit_code::refused, "the old items could not be replaced, so the new booking is cancelled" + advice};
  if (state == "PENDING")
    say("sluicectl: the new booking stands, and the old items are still being returned" + advice);
}

void create_booking(const settings& s, const booking_arguments& a) {
  if (a.items.empty() && a.best == 0)
    throw failure{exit_code::usage, "name what to book with --items, --best or both"};
  if (a.texts.at("payment").empty() && a.replaces.empty())
    throw failure{exit_code::usage, "--payment is required"};
  std::string body;
  json::json_writer w{body};
  w.begin_object();
  if (!a.items.empty())
    write_typed_items(w, "items", a.items);
  if (a.best > 0)
    write_best_seats(w, a);
  for (const auto& [name, text] : a.texts)
    if (!text.empty())
      w.field(name, text);
  if (a.texts.at("payment").empty())
    w.field("payment", "moved");
  w.field("afterRestore", a.is_after_restore);
  admin_api api{s};
  if (a.amount)
    w.field("amount",
            typed_amount("--amount", *a.amount, text_in(api.get("/admin/v1/events/" + a.event).body, "currency")));
  if (!a.replaces.empty())
    write_replaces(w, api, a);
  w.end_object();
  bool asks = !a.yes && !a.replaces.empty(); // a plain booking takes nothing from anybody
  auto told = run_change(
      s, api, {"reservation create --replaces", "/admin/v1/events/" + a.event + "/reservations", body, asks}, a.change);
  if (!told)
    return;
  s.json ? put_line(told->text) : print_booking(api, told->body);
  require_replaced(told->body);
}

void add_best_options(CLI::App& create, booking_arguments& a, const CLI::Validator& is_id) {
  auto* best = create.add_option("--best", a.best, "Book the best N seats that are available")
                   ->check(CLI::Range(1u, 100u).description(""))
                   ->type_name("N");
  create.add_option("--category", a.category, "Category of the best seats")->check(is_id)->needs(best)->type_name("");
  create.add_option("--ticket-type", a.ticket_types, "Ticket type of all best seats, or of each (comma-separated)")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->check(is_id)
      ->needs(best)
      ->type_name("");
  create.add_option("--wheelchair", a.wheelchair, "How many of the best seats are wheelchair spaces")
      ->needs(best)
      ->type_name("N");
  create.add_flag("--split", a.allows_split, "The best seats need not be side by side")->needs(best);
}

void add_rebooking_options(CLI::App& create, const std::shared_ptr<booking_arguments>& a, const CLI::Validator& is_id) {
  auto* replaces =
      create
          .add_option("--replaces", a->replaces,
                      "Return this reservation (ID or booking number), of any date, once the new one is made")
          ->check(is_reservation(is_id))
          ->type_name("RESERVATION");
  create.add_option("--give", a->replaced_items, "Only these items of it (comma-separated)")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->needs(replaces)
      ->type_name("ITEMS");
  create
      .add_option_function<std::string>(
          "--refund", [a](const std::string& text) { a->refund = text; },
          "Refund this amount for them, which may be 0 (default: their price, less what moves)")
      ->needs(replaces)
      ->type_name("AMOUNT");
  create
      .add_flag("--paid-out", a->change.is_paid_out, "That refund is of a box office booking, and is handed over now")
      ->needs(replaces);
  create.add_flag("--yes", a->yes, "Do not ask for confirmation of --replaces");
}

} // namespace

void add_booking_command(CLI::App& app, const settings& common, std::function<void()>& run, const CLI::Validator& is_id,
                         const CLI::Validator& is_text) {
  auto a = std::make_shared<booking_arguments>();
  auto& create =
      *app.get_subcommand("reservation")
           ->add_subcommand("create", "Book for a guest or at the box office, without the queue or a payment provider");
  create.callback([&run, &common, a] {
    run = [&common, a] {
      a->replaces = resolve_reservation(common, a->replaces);
      create_booking(common, *a);
    };
  });
  create.add_option("event", a->event, "Event ID")->required()->check(is_id)->type_name("");
  create
      .add_option("--items", a->items,
                  "Items to book (comma-separated): SEAT or AREA:QUANTITY, each with an optional @TICKET-TYPE")
      ->delimiter(',')
      ->allow_extra_args(false)
      ->type_name("ITEMS");
  add_best_options(create, *a, is_id);
  create
      .add_option(
          "--payment", a->texts["payment"],
          "How it is paid: complimentary, cash, terminal or invoice. With --replaces, the default is moved: the old items' value pays for it")
      ->check(CLI::IsMember({"complimentary", "cash", "terminal", "invoice", "moved"}).description(""))
      ->type_name("");
  auto add_text = [&](const char* option, const char* field, const char* what) {
    create.add_option(option, a->texts[field], what)->check(is_text)->type_name("");
  };
  add_text("--user", "userId", "User ID of the buyer (default: a new guest ID)");
  add_text("--name", "name", "Name of the guest, for attendee lists");
  add_text("--email", "email", "Address that gets the tickets, if the event sends notices");
  add_text("--phone", "phone", "Telephone number of the guest");
  add_text("--lang", "language", "Language of the guest's mail and tickets, among the event's languages");
  add_text("--order-id", "orderId", "Number of the receipt or invoice");
  add_text("--reason", "reason", "Reason to record in the audit log; the guest does not see it");
  create
      .add_option_function<std::string>(
          "--amount", [a](const std::string& text) { a->amount = text; },
          "Book only if this is the total, such as 19.50")
      ->type_name("AMOUNT");
  add_override_options(create, a->change);
  add_rebooking_options(create, a, is_id);
  create.add_flag("--after-restore", a->is_after_restore,
                  "Book while the sale is stopped, to enter a booking that a restore has lost");
  add_preview_options(create, a->change, "books");
}

} // namespace sluice::ctl
