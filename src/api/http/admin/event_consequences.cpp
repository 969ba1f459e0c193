#include "api/http/admin/event_consequences.hpp"

#include "domain/model/definition/lookups.hpp"
#include "domain/model/waitlist/waitlist_messages.hpp"
#include "platform/rpc/sale_reports.hpp"
#include "platform/rpc/sale_request.hpp"
#include "platform/views/read_models.hpp"

#include <algorithm>
#include <boost/asio/post.hpp>
#include <iterator>
#include <sstream>

namespace sluice::http::routes {

namespace {

/// Handles one file at a time: first its waiting lists, page by page, then its bookings.
class audience_survey : public std::enable_shared_from_this<audience_survey> {
public:
  audience_survey(bridge& b, bool force, declared_events files, std::function<void()> then)
      : b_{b}, force_{force}, files_{std::move(files)}, then_{std::move(then)} {
    std::erase_if(files_, [](const auto& file) { return file->edits.empty(); });
  }

  void next_file() {
    audience_ = {};
    offers_.clear();
    if (files_.empty())
      then_();
    else if (domain::has_waiting_lists(file().compared->definition()))
      count_waiting({});
    else
      read_timetables();
  }

private:
  declared_event& file() const { return *files_.back(); }

  event_number event() const { return file().compared->placed().number; }

  void count_waiting(domain::entry_number after) {
    domain::ask_waiting_list query{.after = after, .limit = domain::ask_waiting_list::limit_max, .live_only = true};
    b_.partitions().ask(
        entity_ref::of_event(event()), query, [self = shared_from_this()](const domain::reply& reply, log_index) {
          const auto* page = std::get_if<domain::waiting_list_reply>(&reply);
          if (page == nullptr)
            return self->finish_file(nullptr);
          for (const auto& listed : page->entries)
            self->count(listed.entry);
          page->has_more ? self->count_waiting(page->entries.back().entry.number) : self->read_timetables();
        });
  }

  void count(const domain::waiting_entry& entry) {
    if (entry.state == domain::waiting_state::offered && !entry.wish.area.empty())
      offers_.push_back(entry.wish.area + ' ' + entry.user);
    else
      ++audience_.waiting[entry.wish.area];
  }

  void read_timetables() {
    rpc::sale_request request;
    request.event = event();
    request.offers = offers_;
    request.task = rpc::sale_task::timetables;
    for (const auto& edit : file().edits)
      if (file().taken.in(edit.before.id) > 0)
        request.place.append(edit.before.id).append(" ");
    if (request.place.empty())
      return finish_file(&audience_);
    b_.services().node.reports->run(request, [self = shared_from_this()](result<std::string> text) {
      boost::asio::post(self->b_.context(), [self, text = std::move(text)] { self->take_timetables(text); });
    });
  }

  void take_timetables(const result<std::string>& text) {
    if (!text)
      return finish_file(nullptr);
    std::istringstream lines{*text};
    for (std::string line; std::getline(lines, line);) {
      std::istringstream ids{line};
      audience_.timetables.emplace_back(std::istream_iterator<std::string>{ids}, std::istream_iterator<std::string>{});
    }
    finish_file(&audience_);
  }

  void finish_file(const domain::area_audience* audience) {
    auto& f = file();
    std::ranges::move(
        domain::consequences_of(f.edits, {f.compared->definition(), f.definition, f.taken, audience, force_}),
        std::back_inserter(f.consequences));
    std::ranges::stable_sort(f.consequences, [](const auto& x, const auto& y) {
      return x.kind != y.kind ? x.kind < y.kind : x.people > y.people;
    });
    files_.pop_back();
    next_file();
  }

  bridge& b_;
  bool force_;
  declared_events files_;
  std::function<void()> then_;
  domain::area_audience audience_;  // of the last of `files_`
  std::vector<std::string> offers_; // likewise
};

} // namespace

void add_consequences(bridge& b, const call_ptr& c, declared_events files, std::function<void()> then) {
  std::make_shared<audience_survey>(b, is_forced(c), std::move(files), std::move(then))->next_file();
}

} // namespace sluice::http::routes
