// A mail as it goes over the wire (RFC 5322 and MIME).
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace sluice::delivery {

struct mail_file {
  std::string name; // in ASCII; that of an image is also its content id
  std::string media_type;
  std::string bytes;
};

struct mail_message {
  std::string to;
  std::string subject;
  std::string text;
  std::string html = {};              // the same content; empty: the mail is plain text
  std::vector<mail_file> images = {}; // that `html` shows as cid:NAME
  std::vector<mail_file> attachments = {};
  std::string reply_to = {};
  std::string sender_name = {}; // if the webhook has none
};

/// A plain address in ASCII, which can stand in a header as it is.
bool is_mail_address(std::string_view text);

/// `id` makes the Message-ID, so that a mail that is sent twice is known as the same.
std::string mail_text(const mail_message& mail, const std::string& sender, const std::string& sender_name,
                      const std::string& id, std::string_view date, const std::string& subject_prefix = {});

} // namespace sluice::delivery
