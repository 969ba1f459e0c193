// Bookings, exchanges, returns and waiting lists at random, against a naive model of a few courses.
#include "support/listed_sale.hpp"
#include "support/property.hpp"

#include <array>

namespace exchange_model_test {

using namespace sluice;
using namespace sluice::test;

namespace {

constexpr std::size_t courses = 3; // the first two clash
constexpr std::size_t students = 6;
constexpr std::uint32_t limit = 3;
constexpr std::array<const char*, courses> course_ids{"maths", "lab", "art"};

using basket = std::array<std::uint32_t, courses>;

struct model_entry {
  std::size_t student = 0;
  std::size_t course = 0;
  std::uint32_t quantity = 0;
  waiting_state state = waiting_state::waiting;
};

/// After every change, offers stock to the first entry that can use it, until there is none.
struct model {
  basket capacity{2, 2, 2};
  std::array<basket, students> booked{};
  std::vector<model_entry> entries;

  basket has(std::size_t student) const {
    auto all = booked[student];
    for (const auto& e : entries)
      if (e.student == student && e.state == waiting_state::offered)
        all[e.course] += e.quantity;
    return all;
  }

  std::uint32_t available(std::size_t course) const {
    auto left = capacity[course];
    for (std::size_t student = 0; student < students; ++student)
      left -= has(student)[course];
    return left;
  }

  bool may_take(std::size_t student, std::size_t course, std::uint32_t quantity,
                std::optional<std::size_t> gives = std::nullopt) const {
    auto all = has(student);
    all[course] += quantity;
    if (gives)
      --all[*gives];
    return quantity <= available(course) && all[0] + all[1] + all[2] <= limit && (all[0] == 0 || all[1] == 0);
  }

  /// False if the order between two courses would decide, which nothing promises.
  bool make_offers() {
    for (;;) {
      std::vector<model_entry*> next;
      for (std::size_t course = 0; course < courses; ++course)
        for (auto& e : entries)
          if (e.course == course && e.state == waiting_state::waiting && may_take(e.student, course, e.quantity)) {
            next.push_back(&e);
            break;
          }
      if (next.size() != 1)
        return next.empty();
      next.front()->state = waiting_state::offered;
    }
  }
};

class run {
public:
  explicit run(std::uint64_t seed) : random_{seed} {
    g_.file.limit_per_user = limit;
    for (std::size_t course = 0; course < courses; ++course) {
      g_.area_at(block_of(course)).capacity = 2;
      g_.area_at(block_of(course)).waiting_list = true;
    }
    g_.area_at(g_.maths).slots = g_.area_at(g_.lab).slots = {g_.hours(9, 10)};
    g_.apply();
    for (std::size_t student = 0; student < students; ++student)
      g_.enter(name_of(student).c_str());
  }

  /// False: the model cannot follow from here on.
  bool step() {
    auto student = below(random_, students);
    auto course = below(random_, courses);
    auto quantity = chance(random_, 25) ? 2U : 1U;
    auto action = below(random_, 100);
    if (action < 25)
      book(student, course, quantity);
    else if (action < 50)
      list(student, course, quantity);
    else if (action < 80)
      give(student, course, action < 65 ? std::optional{(course + quantity) % courses} : std::nullopt);
    else if (action < 98)
      end_entry(action < 90);
    else
      raise(course);
    if (!m_.make_offers())
      return false;
    g_.settles();
    compare();
    return true;
  }

  std::size_t offers() const {
    auto moves = g_.all<waiting_entry_moved>();
    return static_cast<std::size_t>(std::ranges::count(moves, waiting_state::offered, &waiting_entry_moved::state));
  }

private:
  static std::uint32_t block_of(std::size_t course) { return listed_sale::maths + static_cast<std::uint32_t>(course); }

  static std::string name_of(std::size_t student) { return "s" + std::to_string(student); }

  bool succeeds(std::size_t student, const any_message& command) {
    return !std::holds_alternative<refusal>(g_.run(g_.session_of(name_of(student)), command).value());
  }

  void book(std::size_t student, std::size_t course, std::uint32_t quantity) {
    auto wish = g_.wish(name_of(student), {group::places(block_of(course), quantity)});
    bool expected = m_.may_take(student, course, quantity);
    REQUIRE(succeeds(student, wish) == expected);
    if (!expected)
      return;
    g_.book(name_of(student), hold_reply{wish.hold, {}, 0, {}});
    m_.booked[student][course] += quantity;
  }

  void list(std::size_t student, std::size_t course, std::uint32_t quantity) {
    auto is_same = [&](const model_entry& e) { return e.student == student && e.course == course && is_live(e.state); };
    if (std::ranges::any_of(m_.entries, is_same))
      return;
    bool expected = m_.available(course) < quantity;
    REQUIRE(succeeds(student, g_.listing({course_ids[course], {}, quantity})) == expected);
    if (expected)
      m_.entries.push_back({student, course, quantity});
  }

  void give(std::size_t student, std::size_t course, std::optional<std::size_t> takes) {
    auto place = listed_sale::one(block_of(course));
    const auto& all = g_.of(name_of(student)).state().reservations;
    auto found = std::ranges::find_if(all, [&](const auto& r) {
      return r.second.state == reservation_state::confirmed && divide(r.second.parts, {place});
    });
    REQUIRE((found != all.end()) == (m_.booked[student][course] > 0));
    if (found == all.end())
      return;
    bool expected = !takes || m_.may_take(student, *takes, 1, course);
    auto command = takes ? any_message{g_.swap(found->first, {place}, {listed_sale::one(block_of(*takes))})}
                         : any_message{g_.giving_back(found->first, {place})};
    REQUIRE(succeeds(student, command) == expected);
    if (expected)
      --m_.booked[student][course];
    if (expected && takes)
      ++m_.booked[student][*takes];
  }

  void end_entry(bool accepts) {
    for (std::uint32_t i = 0; i < m_.entries.size(); ++i) {
      auto& e = m_.entries[i];
      bool is_offered = e.state == waiting_state::offered;
      if (!is_live(e.state) || !chance(random_, is_offered ? 70 : 5))
        continue;
      if (is_offered && accepts) {
        g_.pays({i + 1});
        m_.booked[e.student][e.course] += e.quantity;
      } else {
        g_.get<done>(g_.queue, leave_waiting_list{name_of(e.student), {i + 1}});
      }
      e.state = !is_offered ? waiting_state::left : accepts ? waiting_state::accepted : waiting_state::declined;
      return;
    }
  }

  void raise(std::size_t course) {
    g_.area_at(block_of(course)).capacity = m_.capacity[course] += 3;
    g_.apply();
  }

  void compare() {
    REQUIRE_FALSE(g_.head().waitlists.lists.due(true));
    for (std::uint32_t i = 0; i < m_.entries.size(); ++i)
      REQUIRE(word_of(g_.state({i + 1})) == word_of(m_.entries[i].state));
    std::uint32_t sold = 0;
    for (std::size_t course = 0; course < courses; ++course) {
      REQUIRE(g_.the_area(block_of(course)).counts().available == m_.available(course));
      for (const auto& student : m_.booked)
        sold += student[course];
    }
    REQUIRE(g_.head().sales.sold == sold);
  }

  rng random_;
  listed_sale g_;
  model m_;
};

} // namespace

TEST_CASE("exchanges and waiting lists agree with a naive model", "[domain][waitlist][property]") {
  std::size_t offers = 0;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    run one{seed};
    for (int step = 0; step < 120; ++step) {
      INFO("seed " << seed << ", step " << step);
      if (!one.step())
        break;
    }
    offers += one.offers();
  }
  CHECK(offers > 100);
}

} // namespace exchange_model_test
