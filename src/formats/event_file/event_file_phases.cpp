#include "formats/event_file/event_file_phases.hpp"

#include "domain/model/definition/json_pointer.hpp"
#include "formats/event_file/event_file_rules.hpp"
#include "formats/event_file/event_file_sale_writer.hpp"

namespace sluice::event_file {

namespace {

void write_time(json::json_writer& w, std::string_view name, const std::optional<wall_time>& time,
                const time_writer& text_of) {
  if (time)
    w.field(name, text_of(*time));
}

} // namespace

void read_phases(const json::document& list, domain::event_definition& d, const time_reader& read_time,
                 std::vector<json::document_error>& errors) {
  if (list.items.empty())
    return;
  if (d.sale_opens_at || d.sale_closes_at)
    errors.push_back(
        {errc::bad_value, d.sale_opens_at ? "/sale/opensAt" : "/sale/closesAt",
         "cannot be combined with `phases`, which have their own times: remove it, also from included files"});
  for (std::size_t i = 0; i < list.items.size(); ++i) {
    json::object_reader r{list.items[i], domain::pointer_to("/sale/phases", i), errors};
    domain::sale_phase phase{.pre_queue_seconds = d.pre_queue_seconds, .raffle = d.raffle};
    read_id_and_name(r, phase.id, phase.name);
    phase.opens_at = read_time(r, "opensAt");
    phase.closes_at = read_time(r, "closesAt");
    r.read("preQueueSeconds", phase.pre_queue_seconds, 0, 604'800);
    read_flag(r, "raffle", phase.raffle);
    phase.eligible = read_words(r, "eligible");
    r.finish();
    if (i > 0 && !d.phases.back().closes_at)
      d.phases.back().closes_at = phase.queue_opens_at();
    d.phases.push_back(std::move(phase));
  }
  d.sale_opens_at = d.phases.front().opens_at;
  d.sale_closes_at = d.phases.back().closes_at;
}

domain::area_shares read_shares(json::object_reader& area, const time_reader& read_time,
                                std::vector<json::document_error>& errors) {
  domain::area_shares shares;
  for (const auto& item : items_of(area.take("reserved"))) {
    if (item.is != json::document::kind::object) {
      area.fail("reserved", "must be a list such as [{for: majors, places: 20, until: 2030-08-20T09:00}]");
      return {};
    }
    json::object_reader r{item, domain::pointer_to(area.pointer_to("reserved"), shares.size()), errors};
    auto& share = shares.emplace_back(domain::area_share{read_words(r, "for")});
    r.read("places", share.places, 0, 10'000'000, true);
    share.until = read_time(r, "until");
    r.finish();
  }
  return shares;
}

void write_sale(json::json_writer& w, const domain::event_definition& d, const time_writer& text_of, file_style style) {
  bool is_short = style == file_style::editable;
  auto default_end = d.gate == domain::gate_mode::off ? std::optional{d.starts_at} : std::nullopt;
  bool omits_end = d.sale_closes_at == default_end && (is_short || !default_end);
  auto write_end = [&] {
    if (!omits_end)
      w.field("closesAt", d.sale_closes_at ? text_of(*d.sale_closes_at) : "never");
  };
  if (d.phases.empty() && !d.sale_opens_at && omits_end)
    return;
  w.key("sale").begin_object();
  if (d.phases.empty()) {
    write_time(w, "opensAt", d.sale_opens_at, text_of);
    write_end();
    w.end_object();
    return;
  }
  w.key("phases").begin_array();
  for (const auto& phase : d.phases) {
    w.begin_object().field("id", phase.id).field("name", phase.name);
    write_time(w, "opensAt", phase.opens_at, text_of);
    &phase == &d.phases.back() ? write_end() : write_time(w, "closesAt", phase.closes_at, text_of);
    if (!is_short || phase.pre_queue_seconds != d.pre_queue_seconds)
      w.field("preQueueSeconds", phase.pre_queue_seconds);
    if (!is_short || phase.raffle != d.raffle)
      w.field("raffle", phase.raffle);
    write_texts(w, "eligible", phase.eligible);
    w.end_object();
  }
  w.end_array().end_object();
}

void write_shares(json::json_writer& w, const domain::area_shares& shares, const time_writer& text_of,
                  std::string_view count) {
  if (shares.empty())
    return;
  w.key("reserved").begin_array();
  for (const auto& share : shares) {
    write_texts(w.begin_object(), "for", share.groups);
    w.field(count, share.places);
    write_time(w, "until", share.until, text_of);
    w.end_object();
  }
  w.end_array();
}

} // namespace sluice::event_file
