#include "services/login/link_mail.hpp"

#include "platform/rpc/request_id.hpp"
#include "services/delivery/notices/notice_mail.hpp"

namespace sluice::login {

delivery::direct_mail link_mail(const domain::placed_event& placed, const std::string& to, const std::string& link,
                                wall_time expires, bool is_korean) {
  const auto& event = placed.definition;
  tickets::document_words words{placed,
                                is_korean ? domain::notice_languages::korean : domain::notice_languages::english};
  delivery::notice_section section{.language = words.language_tag(), .link = link};
  if (event.wording == domain::wording_style::courses) {
    section.headline = words("Your link to your courses", "내 수강신청 내역 링크");
    section.message = words("Open this link to see, swap or drop your courses.",
                            "아래 링크를 열면 수강신청 내역을 확인하고 정정하거나 취소할 수 있습니다.");
    section.link_label = is_korean ? "내 수강신청 내역" : "My courses";
  } else {
    section.headline = words("Your link to your bookings", "내 예매 내역 링크");
    section.message = words("Open this link to see, change or cancel your bookings.",
                            "아래 링크를 열면 예매 내역을 확인하고 변경하거나 취소할 수 있습니다.");
    section.link_label = is_korean ? "내 예매 내역" : "My bookings";
  }
  auto minutes = std::to_string(link_lifetime.count());
  section.message += words(
      " It works for " + minutes +
          " minutes. Do not pass it on.\n\nIf you did not ask for it, you can ignore this mail.",
      " 링크는 " + minutes +
          "분 동안 유효합니다. 다른 사람에게 전달하지 마세요.\n\n요청하신 적이 없다면 이 메일을 무시하셔도 됩니다.");
  delivery::direct_mail mail{rpc::new_request_id(), event.id, expires, to, section.headline};
  mail.text = section_text(section) + delivery::signature_of(words);
  mail.html = delivery::mail_html(words, section_html(section, words.colour()));
  mail.reply_to = event.seller.email;
  mail.sender_name = event.organiser.name;
  return mail;
}

} // namespace sluice::login
