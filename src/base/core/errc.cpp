#include "base/core/errc.hpp"

#include <array>
#include <utility>

namespace sluice {

namespace {

constexpr auto words = std::to_array<std::pair<errc, std::string_view>>({
    {errc::ok, "OK"},
    {errc::seat_not_available, "SEAT_NOT_AVAILABLE"},
    {errc::hold_unknown, "HOLD_UNKNOWN"},
    {errc::hold_lapsed, "HOLD_LAPSED"},
    {errc::limit_per_user, "LIMIT_PER_USER"},
    {errc::credits_exceeded, "CREDITS_EXCEEDED"},
    {errc::time_clash, "TIME_CLASH"},
    {errc::not_eligible, "NOT_ELIGIBLE"},
    {errc::ticket_type_sold_out, "TICKET_TYPE_SOLD_OUT"},
    {errc::ticket_type_unknown, "TICKET_TYPE_UNKNOWN"},
    {errc::payment_running, "PAYMENT_RUNNING"},
    {errc::reservation_unknown, "RESERVATION_UNKNOWN"},
    {errc::not_cancellable, "NOT_CANCELLABLE"},
    {errc::extension_limit, "EXTENSION_LIMIT"},
    {errc::method_not_accepted, "METHOD_NOT_ACCEPTED"},
    {errc::seat_unknown, "SEAT_UNKNOWN"},
    {errc::area_unknown, "AREA_UNKNOWN"},
    {errc::too_many_seats, "TOO_MANY_SEATS"},
    {errc::sale_stopped, "SALE_STOPPED"},
    {errc::cancellation_closed, "CANCELLATION_CLOSED"},
    {errc::reservation_frozen, "RESERVATION_FROZEN"},
    {errc::amount_mismatch, "AMOUNT_MISMATCH"},
    {errc::order_conflict, "ORDER_CONFLICT"},
    {errc::refund_too_large, "REFUND_TOO_LARGE"},
    {errc::not_refundable, "NOT_REFUNDABLE"},
    {errc::payment_unavailable, "PAYMENT_UNAVAILABLE"},
    {errc::signature_invalid, "SIGNATURE_INVALID"},
    {errc::not_admitted, "NOT_ADMITTED"},
    {errc::ticket_unknown, "TICKET_UNKNOWN"},
    {errc::ticket_expired, "TICKET_EXPIRED"},
    {errc::event_not_open, "EVENT_NOT_OPEN"},
    {errc::event_closed, "EVENT_CLOSED"},
    {errc::sold_out, "SOLD_OUT"},
    {errc::line_full, "QUEUE_CAPACITY_EXCEEDED"},
    {errc::in_a_party, "IN_A_PARTY"},
    {errc::already_queued, "ALREADY_QUEUED"},
    {errc::not_leader, "NOT_LEADER"},
    {errc::overloaded, "OVERLOADED"},
    {errc::timed_out, "TIMED_OUT"},
    {errc::shutting_down, "SHUTTING_DOWN"},
    {errc::node_not_ready, "NODE_NOT_READY"},
    {errc::rate_limited, "API_RATE_LIMITED"},
    {errc::polled_too_often, "POLLED_TOO_OFTEN"},
    {errc::too_many_requests, "TOO_MANY_REQUESTS"},
    {errc::bad_request, "BAD_REQUEST"},
    {errc::bad_json, "BAD_JSON"},
    {errc::unknown_field, "UNKNOWN_FIELD"},
    {errc::missing_field, "MISSING_FIELD"},
    {errc::bad_value, "BAD_VALUE"},
    {errc::bad_id, "BAD_ID"},
    {errc::idempotency_key_missing, "IDEMPOTENCY_KEY_MISSING"},
    {errc::idempotency_key_reused, "IDEMPOTENCY_KEY_REUSED"},
    {errc::idempotency_key_in_use, "IDEMPOTENCY_KEY_IN_USE"},
    {errc::idempotency_key_invalid, "IDEMPOTENCY_KEY_INVALID"},
    {errc::cards_declined, "CARDS_DECLINED"},
    {errc::unauthenticated, "UNAUTHENTICATED"},
    {errc::token_invalid, "TOKEN_INVALID"},
    {errc::token_expired, "TOKEN_EXPIRED"},
    {errc::forbidden, "FORBIDDEN"},
    {errc::join_token_invalid, "JOIN_TOKEN_INVALID"},
    {errc::tls_required, "TLS_REQUIRED"},
    {errc::node_removed, "NODE_REMOVED"},
    {errc::not_found, "NOT_FOUND"},
    {errc::event_unknown, "EVENT_UNKNOWN"},
    {errc::block_unknown, "BLOCK_UNKNOWN"},
    {errc::key_unknown, "KEY_UNKNOWN"},
    {errc::node_unknown, "NODE_UNKNOWN"},
    {errc::consumer_unknown, "CONSUMER_UNKNOWN"},
    {errc::definition_invalid, "DEFINITION_INVALID"},
    {errc::event_in_sale, "EVENT_IN_SALE"},
    {errc::event_exists, "EVENT_EXISTS"},
    {errc::action_not_allowed, "ACTION_NOT_ALLOWED"},
    {errc::too_many_events, "TOO_MANY_EVENTS"},
    {errc::node_name_taken, "NODE_NAME_TAKEN"},
    {errc::client_blocked, "CLIENT_BLOCKED"},
    {errc::challenge_required, "CHALLENGE_REQUIRED"},
    {errc::identity_provider_unavailable, "IDENTITY_PROVIDER_UNAVAILABLE"},
    {errc::disk_retired, "DISK_RETIRED"},
    {errc::too_few_nodes, "TOO_FEW_NODES"},
    {errc::too_many_nodes, "TOO_MANY_NODES"},
    {errc::version_too_old, "VERSION_TOO_OLD"},
    {errc::generation_over, "GENERATION_OVER"},
    {errc::offset_gone, "OFFSET_GONE"},
    {errc::no_adjacent_seats, "NO_ADJACENT_SEATS"},
    {errc::not_enough_seats, "NOT_ENOUGH_SEATS"},
    {errc::exchange_costs_more, "EXCHANGE_COSTS_MORE"},
    {errc::not_exchangeable, "NOT_EXCHANGEABLE"},
    {errc::item_not_owned, "ITEM_NOT_OWNED"},
    {errc::reserved_for_waiting_list, "RESERVED_FOR_WAITING_LIST"},
    {errc::reserved_for_group, "RESERVED_FOR_GROUP"},
    {errc::still_available, "STILL_AVAILABLE"},
    {errc::already_listed, "ALREADY_LISTED"},
    {errc::no_waiting_list, "NO_WAITING_LIST"},
    {errc::waiting_list_full, "WAITING_LIST_FULL"},
    {errc::already_checked_in, "ALREADY_CHECKED_IN"},
    {errc::ticket_refunded, "TICKET_REFUNDED"},
    {errc::ticket_exchanged, "TICKET_EXCHANGED"},
    {errc::ticket_reissued, "TICKET_REISSUED"},
    {errc::login_required, "LOGIN_REQUIRED"},
    {errc::ticket_cancelled, "TICKET_CANCELLED"},
    {errc::wrong_event, "WRONG_EVENT"},
    {errc::scan_undone, "SCAN_UNDONE"},
    {errc::not_checked_in, "NOT_CHECKED_IN"},
    {errc::preview_outdated, "PREVIEW_OUTDATED"},
    {errc::erasure_blocked, "ERASURE_BLOCKED"},
    {errc::method_not_allowed, "METHOD_NOT_ALLOWED"},
    {errc::not_acceptable, "NOT_ACCEPTABLE"},
    {errc::request_timeout, "REQUEST_TIMEOUT"},
    {errc::length_required, "LENGTH_REQUIRED"},
    {errc::body_too_large, "BODY_TOO_LARGE"},
    {errc::uri_too_long, "URI_TOO_LONG"},
    {errc::unsupported_media_type, "UNSUPPORTED_MEDIA_TYPE"},
    {errc::header_too_large, "HEADER_TOO_LARGE"},
    {errc::expectation_failed, "EXPECTATION_FAILED"},
    {errc::not_implemented, "NOT_IMPLEMENTED"},
    {errc::too_many_connections, "TOO_MANY_CONNECTIONS"},
    {errc::internal, "INTERNAL"},
    {errc::storage_failed, "STORAGE_FAILED"},
    {errc::backup_failed, "BACKUP_FAILED"},
    {errc::event_suspended, "EVENT_SUSPENDED"},
});

} // namespace

std::string_view code_of(errc e) {
  for (const auto& [code, word] : words)
    if (code == e)
      return word;
  return "INTERNAL";
}

errc errc_from_code(std::string_view code) {
  for (const auto& [known, word] : words)
    if (word == code)
      return known;
  return errc::internal;
}

} // namespace sluice
