#include "domain/model/definition/consequences.hpp"

#include "domain/model/definition/credits.hpp"
#include "domain/model/definition/group_warnings.hpp"
#include "domain/model/definition/lookups.hpp"
#include "domain/model/definition/slot_text.hpp"

#include <algorithm>
#include <array>
#include <functional>

namespace sluice::domain {

namespace {

std::string people_text(std::uint64_t count) {
  return std::to_string(count) + (count == 1 ? " person" : " people");
}

std::string area_title(const area_definition& area) {
  return "'" + area.id + "'" + (area.name.empty() || area.name == area.id ? "" : " (" + area.name + ")");
}

std::string times_of_area(const area_definition& area) {
  std::string text;
  for (const auto& slot : area.slots)
    text.append(text.empty() ? "" : ", ").append(text_of(slot));
  return text.empty() ? "no times" : text;
}

class consequence_list {
public:
  explicit consequence_list(const edited_sale& sale) : sale_{sale} {
    for (const auto& area : sale.after.areas)
      if (before_.find(area.id) == nullptr)
        added_.push_back(&area);
    if (sale.audience != nullptr)
      for (const auto& timetable : sale.audience->timetables)
        for (const auto& area : timetable)
          holders_[area].push_back(&timetable);
  }

  void add(const area_edit& edit) {
    const auto& id = edit.before.id;
    if (edit.reopens)
      all_.push_back({undone, edit.pointer,
                      area_title(edit.before) + " was cancelled, but the file offers it: " +
                          (sale_.force ? "it is on sale again, without its former bookings"
                                       : "it stays cancelled unless the file is forced"),
                      id});
    if (edit.before.cancelled || sale_.taken.in(id) + waiting_for(id) == 0)
      return;
    if (edit.cancels || edit.is_missing())
      return add_cancellation(edit);
    if (edit.is_cut_below(sale_.taken))
      note(cut, edit, "/capacity",
           "is cut from " + std::to_string(edit.before.capacity) + " to " + std::to_string(after_.find(id)->capacity) +
               " places: " + audience_text(id) +
               ". Nobody loses a place, and returned ones are not offered until there is room");
    if (edit.has_new_name) // an export may give a section's code to another course
      note(changed, edit, "/name",
           "is renamed to " + area_title(*after_.find(id)) + ": " + audience_text(id) +
               ". Nobody is told. If it is something else now, give it a new id");
    if (edit.has_new_times)
      add_clashes(edit);
    if (edit.has_new_terms())
      add_new_terms(edit);
  }

  std::vector<consequence> take() { return std::move(all_); }

private:
  using enum consequence_kind;

  void add_cancellation(const area_edit& edit) {
    const auto& id = edit.before.id;
    bool is_paid = sale_.before.categories[edit.before.category].price > 0 || !sale_.before.ticket_types.empty();
    auto loss = "is cancelled: " + audience_text(id) + ". They lose their places" +
                (is_paid ? " and are refunded" : "") + ", which cannot be undone";
    std::string dependants;
    for (const auto& name : groups_requiring(sale_.before, id))
      dependants.append(dependants.empty() ? ". They can also lose what requires it: " : "; ").append(name);
    loss += dependants;
    if (edit.cancels)
      note(cancelled, edit, "/cancelled", loss + notice_advice());
    else if (sale_.force && after_.find(id) == nullptr)
      note(missing, edit, "/areas",
           "is not in the file: " + audience_text(id) + ". The bookings stay, and nobody with one is told");
    else
      note(missing, edit, "/areas",
           "is not in the file, so it " + loss + notice_advice() + renaming_advice(edit.before));
  }

  void add_clashes(const area_edit& edit) {
    const auto& area = *after_.find(edit.before.id);
    auto is_new_clash = [&](const std::string& id) {
      const auto* other = after_.find(id);
      const auto* other_before = before_.find(id);
      return id != area.id && other != nullptr && other_before != nullptr && !other->cancelled &&
             first_clash(area.slots, other->slots) != nullptr &&
             first_clash(edit.before.slots, other_before->slots) == nullptr;
    };
    std::uint64_t people = 0;
    std::map<std::string, std::uint64_t> by_other;
    for (const auto* timetable : holders_[area.id]) {
      auto others = *timetable;
      std::erase_if(others, std::not_fn(is_new_clash));
      people += others.empty() ? 0 : 1;
      for (const auto& id : others)
        ++by_other[id];
    }
    std::string list;
    for (const auto& [id, count] : by_other)
      list.append(list.empty() ? "" : ", ").append(std::to_string(count)).append(" with '").append(id).append("'");
    if (people > 0)
      all_.push_back(
          {clash, edit.pointer + "/slots",
           area_title(area) + " moves into a clash for " + people_text(people) + " (" + list + "). They keep both",
           area.id, people});
  }

  void add_new_terms(const area_edit& edit) {
    const auto& area = *after_.find(edit.before.id);
    auto text = edit.has_new_times ? "moves from " + times_of_area(edit.before) + " to " + times_of_area(area) : "";
    if (edit.has_new_credits)
      text += (text.empty() ? "goes from " : " and goes from ") +
              credits_text(edit.before.credits, sale_.before.credit_decimals) + " to " +
              credits_text(area.credits, sale_.after.credit_decimals) + " credits";
    text += ": " + audience_text(area.id);
    if (auto over = edit.has_new_credits ? above_credit_limit(area.id) : 0; over > 0)
      text += ". Above `creditsPerUser` afterwards: " + people_text(over);
    if (edit.has_new_times && sale_.audience == nullptr)
      text += ". Their clashes could not be counted";
    note(changed, edit, edit.has_new_times ? "/slots" : "/credits", text + notice_advice());
  }

  std::uint64_t above_credit_limit(const std::string& id) {
    std::uint64_t people = 0;
    for (const auto* timetable : holders_[id]) {
      std::uint64_t credits = 0;
      for (const auto& own : *timetable)
        if (const auto* area = after_.find(own); area != nullptr && !area->cancelled)
          credits += area->credits;
      people += sale_.after.credits_per_user != 0 && credits > sale_.after.credits_per_user ? 1 : 0;
    }
    return people;
  }

  void note(consequence_kind kind, const area_edit& edit, const char* member, const std::string& text) {
    const auto& id = edit.before.id;
    auto people = sale_.audience != nullptr ? std::optional<std::uint64_t>{holders_[id].size()} : std::nullopt;
    all_.push_back({kind, edit.pointer + member, area_title(edit.before) + " " + text, id, people, waiting_for(id),
                    kind == cancelled});
  }

  std::uint64_t waiting_for(const std::string& id) const {
    return sale_.audience != nullptr && sale_.audience->waiting.contains(id) ? sale_.audience->waiting.at(id) : 0;
  }

  /// "3 people with a place, 2 waiting"
  std::string audience_text(const std::string& id) {
    auto taken = sale_.taken.in(id);
    auto places = std::to_string(taken) + (taken == 1 ? " place" : " places") + " held or booked";
    if (sale_.audience == nullptr)
      return places;
    auto text =
        people_text(holders_[id].size()) + " with a place" + (taken == holders_[id].size() ? "" : " (" + places + ")");
    return waiting_for(id) == 0 ? text : text + ", " + std::to_string(waiting_for(id)) + " waiting";
  }

  /// An area without an `id` gets another one with a new name, and an export may give a section a new code.
  std::string renaming_advice(const area_definition& gone) const {
    auto is_alike = [&gone](const area_definition* area) {
      return (!gone.name.empty() && area->name == gone.name) ||
             (area->capacity == gone.capacity && area->slots == gone.slots && area->groups == gone.groups);
    };
    auto twin = std::ranges::find_if(added_, is_alike);
    return twin == added_.end()
               ? ""
               : ". If the new " + area_title(**twin) + " is the same, give that the id '" + gone.id + "' instead";
  }

  const char* notice_advice() const {
    return sale_.after.notices == notice_languages::off ? ". No mail is sent without `notices`" : "";
  }

  const edited_sale& sale_;
  id_index<area_definition> before_{sale_.before.areas};
  id_index<area_definition> after_{sale_.after.areas};
  std::map<std::string, std::vector<const std::vector<std::string>*>> holders_; // their timetables, by area
  std::vector<const area_definition*> added_;
  std::vector<consequence> all_;
};

} // namespace

std::string_view word_of(consequence_kind kind) {
  constexpr std::array words{"CANCELLED", "MISSING", "CLASH", "CUT", "UNDONE", "CHANGED"};
  return words.at(static_cast<std::size_t>(kind));
}

std::vector<consequence> consequences_of(const std::vector<area_edit>& edits, const edited_sale& sale) {
  consequence_list list{sale};
  for (const auto& edit : edits)
    list.add(edit);
  return list.take();
}

} // namespace sluice::domain
