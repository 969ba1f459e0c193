#include "fuzz/targets.hpp"

#include "api/gate/access/request_path.hpp"
#include "base/core/assert.hpp"
#include "base/core/text/text_id.hpp"
#include "base/i18n/catalogue_file.hpp"
#include "base/net/web_socket.hpp"
#include "domain/model/definition/slot_text.hpp"
#include "formats/codec/fact.hpp"
#include "formats/codec/message.hpp"
#include "formats/codec/publication.hpp"
#include "formats/codec/reply.hpp"
#include "fuzz/payment_targets.hpp"
#include "platform/auth/tokens.hpp"
#include "platform/auth/user_token.hpp"
#include "sluicectl/import/area_builder.hpp"
#include "sluicectl/import/encoding.hpp"
#include "sluicectl/import/event_builder.hpp"
#include "sluicectl/import/seat_list.hpp"
#include "support/source_tree.hpp"

#include <algorithm>
#include <fstream>
#include <utility>

namespace sluice::fuzz {

namespace {

using namespace std::string_literals;

/// Whatever is accepted is written in a form that is accepted too, and that form is stable.
template <class Value>
void check_rewriting(std::string_view input, std::optional<Value> (*decode)(std::string_view)) {
  auto first = decode(input);
  if (!first)
    return;
  auto written = codec::encode(*first);
  auto second = decode(written);
  SLUICE_ASSERT(second && codec::encode(*second) == written, "a record changes when it is written again");
}

void check_wire_format(std::string_view input) {
  check_rewriting(input, codec::decode_reply);
  check_rewriting(input, codec::decode_publication);
  check_rewriting(input, codec::decode_fact);
  check_rewriting(input, codec::decode_charge);
  auto is_known = false;
  for (auto kind :
       {entity_kind::event, entity_kind::session, entity_kind::catalogue, entity_kind::ranking, entity_kind::consumers})
    is_known = codec::is_message_for(kind, input) || codec::is_query_for(kind, input) || is_known;
  SLUICE_ASSERT(!is_known || !codec::is_from_newer_version(input), "a known message counts as one of a newer version");
}

/// The golden bytes: each line ends with a colon and a record in hexadecimal.
std::vector<std::string> wire_format_samples() {
  std::vector<std::string> samples;
  std::ifstream file{test::source_tree() / "tests/codec/stored_bytes.txt"};
  for (std::string line; std::getline(file, line);)
    if (auto bytes = from_hex(line.substr(line.rfind(':') + 1)))
      samples.push_back(*bytes);
  return samples;
}

/// The verdict and the control frames do not depend on how TCP cuts the stream.
void check_web_socket(std::string_view input) {
  auto read_in_pieces = [input](std::size_t piece) {
    net::web_socket::reader reader;
    std::vector<std::pair<net::web_socket::frame, std::string>> frames;
    auto is_valid = true;
    for (std::size_t at = 0; is_valid && at < input.size(); at += piece)
      is_valid = reader.take(input.substr(at, piece), [&](auto kind, std::string payload) {
        SLUICE_ASSERT(payload.size() <= 125, "a control frame is too long");
        frames.emplace_back(kind, std::move(payload));
      });
    return std::pair{is_valid, frames};
  };
  auto whole = read_in_pieces(input.size());
  SLUICE_ASSERT(whole == read_in_pieces(1) && whole == read_in_pieces(7), "the frames depend on how the stream is cut");
}

std::vector<std::string> web_socket_samples() {
  return {"\x89\x82mask\x05\x08"s, "\x81\x83maskabc\x8a\x80mask\x88\x82mask\x6e\x89"s,
          "\x82\xfe\x00\x80mask"s + std::string(128, 'x') + "\x89\x80mask"};
}

/// No path that the gate accepts can be read as one with a NUL or a dot segment.
void check_gate_path(std::string_view input) {
  auto target = gate::parse_target(input);
  if (!target || target->origin_form == "*")
    return;
  SLUICE_ASSERT(target->origin_form.starts_with('/'), "the path is not absolute");
  for (const auto& path : gate::path_readings(target->origin_form)) {
    auto segments = gate::folded_path(path) + "/";
    for (const auto& forbidden : {"/../"s, "/./"s, "\0"s})
      SLUICE_ASSERT(segments.find(forbidden) == std::string::npos, "an ambiguous path is accepted");
  }
}

std::vector<std::string> gate_path_samples() {
  return {"/tickets/buy.html?seat=1", "/a\\b/../tickets/", "http://shop.example:8080/a;b=c/%2e%2E%2f/d",
          "//a/%252e./%5c/%ED%91%9C"};
}

constexpr auto token_time = wall_time{milliseconds{1'800'000'000'000}};

struct token_issuer {
  auth::token_office office{std::make_shared<const auth::key_ring>(*auth::key_ring::parse(auth::key_ring::generate())),
                            "cluster", 1, std::make_shared<auth::verified_tokens>()};
  std::vector<std::string> issued;

  token_issuer() {
    auth::claims claims;
    claims.audience = "show";
    claims.user = "ann";
    claims.ticket = {42};
    claims.event = {7};
    claims.issued = token_time;
    claims.expires = token_time + std::chrono::hours{1};
    for (auto kind : {auth::claims::kind::queue, auth::claims::kind::admission}) {
      claims.is = kind;
      issued.push_back(office.sign(claims));
    }
  }
};

token_issuer& issuer() {
  static token_issuer only;
  return only;
}

/// Only the very tokens that were issued are accepted.
void check_token(std::string_view input) {
  static const auto unrelated_key = "-----BEGIN PUBLIC KEY-----\n"
                                    "MCowBQYDK2VwAyEA11qYAYKxCrfVS/7TyWQHOg7hcvPapiMlrwIaaPcHURo=\n"
                                    "-----END PUBLIC KEY-----\n"s;
  auto was_issued = std::count(issuer().issued.begin(), issuer().issued.end(), input) > 0;
  SLUICE_ASSERT(static_cast<bool>(issuer().office.verify(input)) == was_issued, "the wrong tokens are accepted");
  static const std::vector unrelated{*auth::verification_key::from_pem(unrelated_key)};
  auto keys = auth::verification_key::from_key_set(input); // the input as a provider's key set, too
  SLUICE_ASSERT(!auth::read_user_token(input, keys ? *keys : unrelated, {}, "show", token_time).wrong.empty(),
                "a token is accepted without its key");
}

std::vector<std::string> token_samples() {
  auto samples = issuer().issued;
  samples.emplace_back(
      R"({"keys":[{"kty":"RSA","n":"sXch","e":"AQAB"},{"kty":"EC","crv":"P-256","x":"AA","y":"AQ"},)"
      R"({"kty":"OKP","crv":"Ed25519","kid":"a","x":"GrxgKQRapSoSRiDBWhNuvKpVGsUY3Ae7ZHKCd8L5Gks"}]})");
  return samples;
}

/// Any file becomes UTF-8, and its rows and errors name lines that exist. Importing a list again changes nothing.
void check_seat_list(std::string_view input) {
  auto text = ctl::as_utf8(input);
  SLUICE_ASSERT(is_utf8(text), "the text is not UTF-8");
  auto last_line = 1 + std::count_if(text.begin(), text.end(), [](char c) { return c == '\n' || c == '\r'; });
  auto previous = 0;
  ctl::table_reader rows{text, ','};
  while (auto row = rows.next()) {
    SLUICE_ASSERT(row->line > previous && row->line <= last_line, "a row has a wrong line number");
    previous = row->line;
  }
  auto seats = ctl::read_seat_list(text, {"EUR", {}, input.size() % 4 == 0});
  for (const auto& error : seats.errors)
    SLUICE_ASSERT(!error.detail.empty() && std::cmp_less_equal(error.line, last_line),
                  "an error has no text, or a wrong line number");
  ctl::import_options options;
  options.id = "show";
  options.block_seats = 4;
  auto first = ctl::build_event(seats, options);
  if (!first.errors.empty())
    return;
  auto second = ctl::build_event(seats, options, first.definition);
  SLUICE_ASSERT(second.definition == first.definition && second.kept_seats == first.definition.capacity(),
                "a second import changes the event");
}

/// A table that is accepted gives the same event when it is imported again, and its time slots read back.
void check_area_list(std::string_view input) {
  auto list = ctl::read_area_list(ctl::as_utf8(input), "EUR");
  ctl::import_options options;
  options.id = "term";
  auto first = ctl::build_areas(list, options, {});
  if (!first.errors.empty())
    return;
  SLUICE_ASSERT(ctl::build_areas(list, options, {}, first.definition).definition == first.definition,
                "a second import changes the event");
  for (const auto& area : first.definition.areas)
    for (const auto& slot : area.slots) {
      auto again = domain::slots_from(text_of(slot));
      SLUICE_ASSERT(again && *again == std::vector{slot}, "a time slot does not read back");
    }
}

std::vector<std::string> area_list_samples() {
  return {"Code,Section,Capacity,Credits,Times,Eligible\nCS 1,A,30,3,MWF 9:00-9:50am,year4\n,B,0,,Sat 22:00-01:00,\n",
          "코드;정원;강의시간\n가1;30명;월~수 오후 1시~2시 30분(공학관)\n;;2030.3.4 (월) 0900-2400\n",
          "Product\tSize\tStock\tPrice\tGroups\nHoodie\tS\t10\t49,90\ta|b\n\tM\t1.000\t\t\n"};
}

std::vector<std::string> seat_list_samples() {
  return {"SIÈGE|seat_row|구역|Price (cents)\nA1-A6|01|가|2500\nB|1||\n12a|2|나|1999.9999999\n",
          "Block;Seat;Child price;Price\nA;1-2;5;€ 25,00\nTotal;2;10;50\nB;1-Jan;;\nB;TBD;;\n",
          "Block,Row,Seat,Category,Price,x,y\r\nA,1,1,Stalls,\"25,00\",10,20\r\nA,1,2-8,Stalls,25.00,,\r\n",
          "sep=;\nHall\n\n구역;열;좌석;등급\n가;\"1\"\"\";3;VIP\n", "\xFF\xFER\0o\0w\0\t\0S\0e\0a\0t\0\n\0A\0\t\0B\0"s};
}

/// What is accepted is written in a form that gives the same messages.
void check_catalogue(std::string_view input) {
  auto file = i18n::read_catalogue_file("pl", input);
  auto again = i18n::read_catalogue_file("pl", i18n::write_catalogue_file("pl", file.messages));
  SLUICE_ASSERT(again.errors.empty() && again.messages == file.messages,
                "a catalogue changes when it is written again");
}

std::vector<std::string> catalogue_samples() {
  return {
      "msgid \"\"\nmsgstr \"Language: pl\\n\"\n\n#, fuzzy\nmsgid \"Free\"\nmsgstr \"a\"\n#~ msgid \"x\"\n",
      "msgctxt \"mail\"\r\nmsgid \"Tickets\"\r\nmsgstr \"\"\r\n\"\\\"b\\\\\"\r\nmsgid \"Pay {amount}\"\nmsgstr \"{amount}\"",
      "msgid \"{count} date\"\nmsgid_plural \"x\"\nmsgstr[0] \"a\"\nmsgstr[1] \"{count}\"\nmsgstr[2] \"c\"\n"};
}

} // namespace

std::span<const target> targets() {
  static constexpr target all[] = {{"wire_format", check_wire_format, wire_format_samples},
                                   {"web_socket", check_web_socket, web_socket_samples},
                                   {"gate_path", check_gate_path, gate_path_samples},
                                   {"token", check_token, token_samples},
                                   {"seat_list", check_seat_list, seat_list_samples},
                                   {"area_list", check_area_list, area_list_samples},
                                   {"catalogue", check_catalogue, catalogue_samples},
                                   {"webhook_signature", check_webhook_signature, webhook_signature_samples},
                                   {"provider_answer", check_provider_answer, provider_answer_samples}};
  return all;
}

} // namespace sluice::fuzz
