#include "node/provider_books.hpp"

#include "codec/document.hpp"
#include "core/host_port.hpp"
#include "core/slot.hpp"
#include "core/text_id.hpp"
#include "http/crypto.hpp"
#include "http/provider_protocol.hpp"

#include <spdlog/fmt/fmt.h>

#include <charconv>

namespace sluice::node {

namespace {

constexpr std::chrono::seconds books_patience{5};

std::string_view value_in(std::string_view metadata, const std::string& name) {
  auto at = metadata.find("; " + name + "=");
  if (at == std::string_view::npos)
    return {};
  metadata.remove_prefix(at + name.size() + 3);
  return metadata.substr(0, metadata.find(';'));
}

void take_payments(const codec::document& list, const std::string& sale, provider_list& to) {
  for (const auto& item : list.items) {
    std::string reference;
    std::string word;
    provider_payment p;
    std::vector<codec::document_error> ignored;
    codec::object_reader r{item, "", ignored};
    r.read("reference", reference)
        .read("state", word)
        .read("amount", p.amount, 0, INT64_MAX)
        .read("metadata", p.metadata);
    auto id = reservation_id_from(reference);
    auto state = domain::payment_state_from(word);
    if (!id || !state ||
        !(p.metadata + ";").starts_with("sale=" + sale + ";")) // a provider may list more than it was asked for
      continue;
    p.state = *state;
    to.payments[*id] = std::move(p);
  }
}

domain::provider_answer rehearsed(domain::charge_step step) {
  using state = domain::payment_state;
  constexpr state after[] = {state::authorised, state::captured, state::voided, state::refunded};
  domain::provider_answer answer;
  answer.status = 200;
  answer.payment = after[static_cast<std::size_t>(step) - 1];
  return answer;
}

} // namespace

std::string sale_name(const http::event_view& event, const http::plan_view& plan) {
  return fmt::format("{}.{:016x}", plan.definition().id,
                     event.with_board([](const http::serving_board& b) { return b.figures().sale_key; }));
}

std::string payment_metadata(const std::string& sale, const http::plan_view& plan,
                             const std::vector<domain::priced_part>& parts) {
  constexpr std::size_t field_max = 7'000; // servers refuse header lines from 8 KiB on
  auto text = "sale=" + sale;
  std::string seats;
  std::string area;
  for (const auto& part : parts) {
    if (!plan.has(part.block))
      return text;
    const auto& block = plan.block(part.block);
    if (part.area)
      area = fmt::format("; area={}; quantity={}", block.id, part.quantity);
    for (const auto& seat : part.seats) {
      if (seat.seat >= block.seats.size() || seats.size() > field_max)
        return text;
      seats.append(seats.empty() ? "; seats=" : ",").append(block.seats[seat.seat].id);
    }
  }
  return text + seats + area;
}

std::vector<domain::wanted_part> parts_in(std::string_view metadata, const http::plan_view& plan) {
  std::vector<domain::wanted_part> parts;
  for (auto rest = value_in(metadata, "seats"); !rest.empty();) {
    auto id = rest.substr(0, rest.find(','));
    rest.remove_prefix(std::min(rest.size(), id.size() + 1));
    auto seat = plan.find_seat(id);
    if (!seat)
      return {};
    auto part = std::find_if(parts.begin(), parts.end(), [&](const auto& p) { return p.block == seat->first; });
    (part != parts.end() ? *part : parts.emplace_back(domain::wanted_part{seat->first, false, {}, 0}))
        .seats.push_back(seat->second);
  }
  if (auto id = value_in(metadata, "area"); !id.empty()) {
    const auto* area = plan.find_place(id);
    auto digits = value_in(metadata, "quantity");
    std::uint32_t quantity = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), quantity);
    if (area == nullptr || !area->area || quantity == 0)
      return {};
    parts.push_back({area->number, true, {}, quantity});
  }
  return parts;
}

provider_list::outcome outcome_without_list(long status, bool is_first_page) {
  bool is_definite = is_first_page && (status == 404 || status == 405 || status == 501);
  return is_definite ? provider_list::outcome::not_offered : provider_list::outcome::away;
}

provider_books::provider_books(const std::string& host_and_port, const std::atomic<bool>& stopping)
    : url_{"http://" + host_and_port + "/v1/payments"}, out_{{host_port_from(host_and_port)->host}, stopping} {}

provider_list provider_books::list(const std::string& sale) {
  constexpr int pages_max = 20'000;
  using outcome = provider_list::outcome;
  provider_list found{outcome::listed};
  std::string after;
  for (int page = 0; page < pages_max; ++page) {
    auto got = out_.get(fmt::format("{}?sale={}{}", url_, sale, after), books_patience);
    auto body = codec::parse_json(got.body, {.values_max = got.body.size()});
    const auto* payments = got.failure.empty() && body ? body->find("payments") : nullptr;
    using kind = codec::document::kind;
    // Some encoders write an empty list as null.
    if (payments == nullptr || (payments->is != kind::array && payments->is != kind::null))
      return {outcome_without_list(got.status, page == 0),
              {},
              got.failure.empty() ? "answered without a list" : got.failure};
    take_payments(*payments, sale, found);
    const auto* next = body->find("next");
    auto cursor = next == nullptr                              ? ""
                  : next->is == codec::document::kind::integer ? std::to_string(next->integer)
                                                               : next->text;
    if (cursor.empty())
      return found;
    auto before = std::exchange(after, "&after=");
    for (unsigned char c : cursor)
      after += fmt::format("%{:02X}", c);
    if (after == before)
      break;
  }
  return {outcome::away, {}, "its list does not end"};
}

std::optional<domain::payment_state> provider_books::state_of(const reservation_id& id) {
  auto got = out_.get(url_ + "/" + to_text(id), books_patience);
  actors::provider_request asked;
  asked.reservation = id;
  asked.inquire = true;
  http::provider_response response;
  response.status = static_cast<unsigned>(got.status);
  response.body = got.body;
  return http::read_provider_answer(asked, response, {}).payment;
}

bool provider_books::answers_inquiries(event_number event) {
  return state_of(make_routed_id<reservation_id>(slot_of(event), event, http::random_bytes<14>())).has_value();
}

void provider_front::call(actors::provider_request request, std::function<void(domain::provider_answer)> done) {
  if (is_rehearsal(request.reservation.event()) && is_known(request.step))
    return done(rehearsed(request.step));
  auto event = request.parts.empty() ? nullptr : models_.find(request.reservation.event());
  if (auto plan = event ? event->plan() : nullptr)
    request.metadata = payment_metadata(sale_name(*event, *plan), *plan, request.parts);
  else if (!request.parts.empty() && !request.inquire) // a restore finds a payment only by its metadata
    return done({429, {}, {}, milliseconds{200}});
  provider_.call(std::move(request), std::move(done));
}

} // namespace sluice::node
