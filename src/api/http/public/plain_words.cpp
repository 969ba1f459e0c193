#include "api/http/public/plain_words.hpp"

#include <algorithm>
#include <span>

namespace sluice::http::routes {

namespace {

constexpr rewording at_a_site[] = {
    {"Positions are drawn when the sale opens.", "Positions are drawn when entry begins.",
     "순서는 입장이 시작되면 추첨으로 정합니다."},
    {"The sale is paused. You keep your position.", "Entry is paused. You keep your position.",
     "입장이 잠시 멈췄습니다. 내 순서는 유지됩니다."},
    {"The opening is delayed. You keep your position.", "Entry is delayed. You keep your position.",
     "입장 시작이 늦어지고 있습니다. 내 순서는 유지됩니다."},
    {"People are let in when the sale opens.", "People are let in when entry begins.",
     "입장이 시작되면 차례대로 들어갑니다."},
    {"The sale opens", "Entry begins", "입장 시작"},
    {"Your turn is kept until the sale opens. This page refreshes itself.",
     "Your turn is kept until entry begins. This page refreshes itself.",
     "입장이 시작될 때까지 내 차례가 유지됩니다. 이 화면은 자동으로 새로 고쳐집니다."},
    {"The sale is postponed", "Entry is postponed", "입장이 연기되었습니다"},
    {"Nobody can join yet: the sale opens later.", "Nobody can join yet: entry begins later.",
     "아직 줄을 설 수 없습니다. 입장은 나중에 시작됩니다."},
    {"The sale has ended, or takes nobody new.", "Nobody else is let in at the moment.",
     "지금은 더 이상 입장할 수 없습니다."},
    {"None of the remaining phases of the sale is open to you.", "None of the remaining phases is open to you.",
     "남은 기간 중에는 입장할 수 있는 기간이 없습니다."},
};

constexpr rewording for_courses[] = {
    {"Positions are drawn when the sale opens.", "Positions are drawn when registration opens.",
     "순서는 수강신청이 시작되면 추첨으로 정합니다."},
    {"The sale is paused. You keep your position.", "Registration is paused. You keep your position.",
     "수강신청이 잠시 멈췄습니다. 내 순서는 유지됩니다."},
    {"The opening is delayed. You keep your position.", "The opening is delayed. You keep your position.",
     "수강신청 시작이 늦어지고 있습니다. 내 순서는 유지됩니다."},
    {"You are on stand-by: everything may be sold when your turn comes.",
     "You are on stand-by: all courses may be full when your turn comes.",
     "예비 순번입니다. 차례가 왔을 때 여석이 없을 수 있습니다."},
    {"The event may sell out before your turn comes.", "All courses may be full before your turn comes.",
     "차례가 오기 전에 모든 과목이 마감될 수 있습니다."},
    {"People are let in when the sale opens.", "Students are let in when registration opens.",
     "수강신청이 시작되면 차례대로 입장합니다."},
    {"The sale opens", "Registration opens", "수강신청 시작"},
    {"Your turn is kept until the sale opens. This page refreshes itself.",
     "Your turn is kept until registration opens. This page refreshes itself.",
     "수강신청이 시작될 때까지 내 차례가 유지됩니다. 이 화면은 자동으로 새로 고쳐집니다."},
    {"The sale is postponed", "Registration is postponed", "수강신청이 연기되었습니다"},
    {"Seats are chosen on a page that needs JavaScript. Turn it on, or open this link on another device.",
     "Courses are chosen on a page that needs JavaScript. Turn it on, or open this link on another device.",
     "과목 선택 화면에는 자바스크립트가 필요합니다. 자바스크립트를 켜거나 다른 기기에서 아래 링크를 여세요."},
    {"Choose seats", "Choose courses", "과목 선택하기"},
    {"You can wait here without JavaScript. To choose seats when it is your turn you will need it, here or on another device.",
     "You can wait here without JavaScript. To choose courses when it is your turn you will need it, here or on another device.",
     "자바스크립트 없이 줄을 설 수 있습니다. 차례가 되어 과목을 고를 때는 이 기기나 다른 기기에서 자바스크립트가 필요합니다."},
    {"Nobody can join yet: the sale opens later.", "Nobody can join yet: registration opens later.",
     "아직 줄을 설 수 없습니다. 수강신청은 나중에 시작됩니다."},
    {"The sale has ended, or takes nobody new.", "Registration has ended, or takes nobody new.",
     "수강신청이 끝났거나 더 이상 줄을 설 수 없습니다."},
    {"Everything is sold.", "All courses are full.", "모든 과목이 마감되었습니다."},
    {"Your phase has not begun yet.", "Your registration period has not begun yet.",
     "아직 내 수강신청 기간이 아닙니다."},
    {"Your phase", "Your registration period", "내 수강신청 기간"},
    {"None of the remaining phases of the sale is open to you.",
     "None of the remaining registration periods is open to you.",
     "남은 수강신청 기간 중에는 신청할 수 있는 기간이 없습니다."},
    {"Signing in for this event needs JavaScript. Turn it on, or use another device.",
     "Signing in for registration needs JavaScript. Turn it on, or use another device.",
     "수강신청에 로그인하려면 자바스크립트가 필요합니다. 자바스크립트를 켜거나 다른 기기를 이용하세요."},
    {"This event asks browsers to show that they are no robots, which needs JavaScript. Turn it on, or use another device.",
     "Registration asks browsers to show that they are no robots, which needs JavaScript. Turn it on, or use another device.",
     "수강신청에서는 로봇이 아님을 확인하며, 이 확인에는 자바스크립트가 필요합니다. 자바스크립트를 켜거나 다른 기기를 이용하세요."},
    {"Join this line on the organiser's own website.", "Join this line on your school's own website.",
     "학교 웹사이트에서 줄을 서세요."},
};

} // namespace

const rewording* rewording_for(const domain::event_definition& event, std::string_view usual) {
  std::span<const rewording> table;
  if (event.wording == domain::wording_style::courses)
    table = for_courses;
  else if (!event.sells())
    table = at_a_site;
  auto found = std::ranges::find(table, usual, &rewording::usual);
  return found == table.end() ? nullptr : &*found;
}

} // namespace sluice::http::routes
