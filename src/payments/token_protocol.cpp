#include "payments/token_protocol.hpp"

#include "codec/document.hpp"

namespace sluice::http {

std::string token_request_text(std::string_view card, std::string_view host) {
  std::string body;
  codec::json_writer w{body};
  w.begin_object().field("card", card).end_object();
  std::string text = "POST /v1/tokens HTTP/1.1\r\nHost: ";
  text += host;
  text += "\r\nAccept: application/json\r\nContent-Type: application/json\r\nContent-Length: ";
  text += std::to_string(body.size()) + "\r\n\r\n" + body;
  return text;
}

std::string read_token(unsigned status, std::string_view body) {
  auto parsed = codec::parse_json(body);
  const auto* token = parsed ? parsed->find("token") : nullptr;
  bool is_given = status >= 200 && status < 300 && token != nullptr && token->is == codec::document::kind::string;
  return is_given ? token->text : std::string{};
}

} // namespace sluice::http
