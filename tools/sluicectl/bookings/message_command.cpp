#include "sluicectl/bookings/message_command.hpp"

#include "sluicectl/cli/confirmation.hpp"
#include "sluicectl/cli/fields.hpp"
#include "sluicectl/events/event_text.hpp"

#include <memory>

namespace sluice::ctl {

namespace {

struct message_arguments {
  std::string event;
  std::string area;
  std::string subject;
  std::string text;
  std::string file;
  bool yes = false;
};

void send_holder_message(const settings& s, const message_arguments& a) {
  if (a.text.empty() == a.file.empty())
    throw failure{exit_code::usage, "give the message with either --text or --file"};
  auto text = a.file.empty() ? a.text : read_text(a.file);
  auto holders = "the holders of " + a.event + (a.area.empty() ? "" : " in " + printable(a.area));
  if (!a.yes)
    confirm("mail " + a.event, "Send \"" + printable(a.subject) + "\" to " + holders + "?", "yes");
  std::string body;
  json::json_writer{body}
      .begin_object()
      .field("subject", a.subject)
      .field("text", text)
      .field("area", a.area)
      .end_object();
  admin_api{s}.send(verb::post, "/admin/v1/events/" + a.event + "/messages", body);
  std::string result;
  json::json_writer{result}.begin_object().field("event", a.event).field("result", "queued").end_object();
  put_line(s.json ? result : "the message to " + holders + " is queued; see: sluicectl webhook list");
}

} // namespace

void add_message_command(CLI::App& app, const settings& common, std::function<void()>& run,
                         const CLI::Validator& is_id) {
  auto a = std::make_shared<message_arguments>();
  auto* message = app.add_subcommand("mail", "Write to everybody who has a booking for a date, or in a part of it");
  message->callback([&run, &common, a] { run = [&common, a] { send_holder_message(common, *a); }; });
  message->add_option("event", a->event, "Event ID; of a series, that of one date")
      ->required()
      ->check(is_id)
      ->type_name("");
  message->add_option("--subject", a->subject, "Subject of the mail; the event's name is appended")
      ->required()
      ->type_name("TEXT");
  message->add_option("--text", a->text, "The message, as plain text")->type_name("TEXT");
  message->add_option("--file", a->file, "Read the message from this file; - reads standard input")->type_name("FILE");
  message->add_option("--area", a->area, "Only holders in this area, section or block, or on the floor with this name")
      ->type_name("ID");
  message->add_flag("--yes", a->yes, "Do not ask for confirmation");
}

} // namespace sluice::ctl
