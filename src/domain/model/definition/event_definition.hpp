// What an operator says about an event: the content of an event file. Plain data, checked here once, for the CLI, the
// admin API and the machine alike.
#pragma once

#include "base/core/error_cause.hpp"
#include "base/core/ids.hpp"
#include "base/core/text/translated_text.hpp"
#include "base/core/time/time.hpp"
#include "domain/model/billing/tax.hpp"
#include "domain/model/definition/area_share.hpp"
#include "domain/model/definition/call_limit.hpp"
#include "domain/model/definition/cancel_policy.hpp"
#include "domain/model/definition/identity_provider.hpp"
#include "domain/model/definition/plan_shape.hpp"
#include "domain/model/definition/sale_phase.hpp"
#include "domain/model/definition/sale_settings.hpp"
#include "domain/model/definition/settings.hpp"
#include "domain/model/definition/time_slot.hpp"
#include "domain/model/feature_level.hpp"
#include "domain/model/payment/payment_types.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace sluice::domain {

/// Who has to queue.
enum class admission_mode : std::uint8_t {
  automatic = 0, // whoever comes while nobody waits and there is room passes at once
  always = 1,    // everybody, for a batch at least
  off = 2,       // nobody: everybody is let in, whatever rate and cap say
  reject = 3,    // nobody new is taken
};

inline constexpr std::string_view mode_words[] = {"auto", "always", "off", "reject"};

/// How the waiting room lets people through; see `admission_table`.
struct admission_settings {
  std::uint32_t users_per_minute = 600;
  std::uint32_t max_active_users = 1000; // ADMITTED and ACTIVE ones together
  std::uint32_t active_ttl_seconds = 600;
  std::uint32_t claim_window_seconds = 120;
  std::uint32_t waiting_ttl_seconds = 86400;
  std::uint32_t batch_ms = 100;
  std::uint32_t max_waiting_users = 0;
  std::uint32_t away_after_seconds = 0; // only for the replay of `mark_away`
  std::uint32_t away_ttl_seconds = 0;
  bool admit_by_stock = false;
  admission_mode mode = admission_mode::automatic;
  std::uint32_t queue_above_per_minute = 0;
  bool adaptive = false;
  std::uint32_t slowest_per_minute = 0;
  std::uint32_t max_visit_seconds = 0; // 0: no limit

  /// How long a visit lasts if nothing renews or ends it.
  std::uint32_t visit_seconds() const {
    return max_visit_seconds == 0 ? active_ttl_seconds : std::min(active_ttl_seconds, max_visit_seconds);
  }

  std::uint32_t away_seconds() const { return away_ttl_seconds == 0 ? 1'800 : away_ttl_seconds; }

  /// How long a turn is kept.
  std::uint32_t kept_away_seconds() const { return std::max(away_seconds(), claim_window_seconds); }

  /// As far as `adaptive` may go.
  std::uint32_t slowest() const {
    auto least = slowest_per_minute == 0 ? users_per_minute / 10 : slowest_per_minute;
    return least < 1 ? 1 : least > users_per_minute ? users_per_minute : least;
  }

  static void fields(auto& m, auto& f);
  friend bool operator==(const admission_settings&, const admission_settings&) = default;
};

/// Rows are only ever added, at the end.
inline constexpr setting<admission_settings> admission_table[] = {
    number<&admission_settings::users_per_minute>(1, "usersPerMinute", 1, 6'000'000,
                                                  "maximum number of users admitted per minute"),
    number<&admission_settings::max_active_users>(2, "maxActiveUsers", 1, 1'000'000,
                                                  "maximum number of users who are admitted at the same time"),
    number<&admission_settings::active_ttl_seconds>(3, "activeTtlSeconds", 5, 86'400, "how long a user's visit lasts"),
    number<&admission_settings::claim_window_seconds>(
        4, "claimWindowSeconds", 1, 86'400,
        "how long an admitted user's slot stays reserved; after that, a claim waits for the next free one"),
    number<&admission_settings::waiting_ttl_seconds>(5, "waitingTtlSeconds", 10, 604'800,
                                                     "how long a user can wait in the queue before the entry expires"),
    number<&admission_settings::batch_ms>(6, "batchMs", 10, 10'000, "interval between two admission batches"),
    number<&admission_settings::max_waiting_users>(7, "maxWaitingUsers", 0, 1'000'000'000,
                                                   "maximum length of the queue; 0 means no limit"),
    number<&admission_settings::away_after_seconds>(8, "awayAfterSeconds", 0, 3'600,
                                                    "has no effect, since every turn is kept")
        .since(admission_control_level),
    number<&admission_settings::away_ttl_seconds>(
        9, "awayTtlSeconds", 0, 604'800, "how long a turn is kept, at least `claimWindowSeconds`; 0 means 30 minutes")
        .since(admission_control_level),
    flag<&admission_settings::admit_by_stock>(10, "admitByStock",
                                              "whether to admit only as many users as the remaining seats can serve")
        .since(admission_control_level),
    choice<&admission_settings::mode>(
        11, "mode", mode_words,
        "who must queue: with `auto`, users who arrive while others wait or a limit is reached; with "
        "`always`, everyone; with `off`, nobody; `reject` refuses new users")
        .since(admission_control_level),
    number<&admission_settings::queue_above_per_minute>(
        12, "queueAbovePerMinute", 0, 6'000'000,
        "join rate per minute above which every user must queue; 0 disables this")
        .since(admission_control_level),
    flag<&admission_settings::adaptive>(
        13, "adaptive",
        "whether to lower the admission rate automatically while the payment provider, the nodes or the shop "
        "are overloaded")
        .since(admission_control_level),
    number<&admission_settings::slowest_per_minute>(
        14, "slowestPerMinute", 0, 6'000'000,
        "lowest admission rate per minute that `adaptive` can set; 0 means a tenth of `usersPerMinute`")
        .since(admission_control_level),
    number<&admission_settings::max_visit_seconds>(
        15, "maxVisitSeconds", 0, 604'800,
        "maximum length of a visit, however often `gate: renewed` extends it; 0 means no limit")
        .since(visit_limit_level)
        .omitted_by_default(),
};

void admission_settings::fields(auto& m, auto& f) {
  list_settings<admission_settings>(m, f, admission_table);
}

/// A change to a running event's admission: only what is set changes, at once.
struct admission_patch {
  std::array<std::optional<std::uint32_t>, std::size(admission_table)> values = {}; // by row of the table

  template <auto Member>
  std::optional<std::uint32_t> get() const {
    return values[row_of<Member>()];
  }

  template <auto Member>
  void set(std::uint32_t value) {
    values[row_of<Member>()] = value;
  }

  static void fields(auto& m, auto& f) {
    for (std::size_t row = 0; row < m.values.size(); ++row)
      f(admission_table[row].number, m.values[row]);
  }

  friend bool operator==(const admission_patch&, const admission_patch&) = default;

private:
  template <auto Member>
  static constexpr std::size_t row_of() {
    std::size_t row = 0;
    while (admission_table[row].get != detail::get<Member>)
      ++row;
    return row;
  }
};

/// The feature level that a program needs to understand the change.
std::uint32_t level_of(const admission_patch& patch);

admission_settings patched(admission_settings settings, const admission_patch& patch);

/// Where a caller's user id comes from.
enum class identity_mode : std::uint8_t {
  trusted = 0,   // the caller's userId is taken as is
  anonymous = 1, // the node mints a visitor id
  keyed = 2,     // the caller's userId, from callers who show a key
  signed_ = 3,   // the organiser's site names the user in a token that it signs
};

inline constexpr std::string_view identity_words[] = {"trusted", "anonymous", "keyed", "signed"};

inline std::string_view word_of(identity_mode mode) {
  return identity_words[static_cast<std::size_t>(mode)];
}

/// Whether those who joined under `from` keep their places and bookings to themselves under `to`. Names nobody had to prove must
/// not lead to what was somebody's own. From `trusted`, callers with a key may take over: tokens of before end, and the callers get
/// new ones; without callers nobody could tell a buyer from who used the name.
constexpr bool keeps_places_apart(identity_mode from, identity_mode to) {
  using enum identity_mode;
  return from == to || (from == trusted ? to == keyed || to == signed_ : to != trusted);
}

/// Whether the line stands in front of another site, which lets people pass as long as their visit lasts.
enum class gate_mode : std::uint8_t {
  off = 0,
  fixed = 1,   // a visit lasts activeTtlSeconds
  renewed = 2, // from the last use of the site on
};

inline constexpr std::string_view gate_words[] = {"off", "fixed", "renewed"};

/// The longest that a visit lasts from its claim, in seconds. Empty: it can be renewed without end.
inline std::optional<std::uint32_t> longest_visit(gate_mode gate, const admission_settings& a) {
  if (gate != gate_mode::renewed)
    return a.visit_seconds();
  return a.max_visit_seconds > 0 ? std::optional{a.max_visit_seconds} : std::nullopt;
}

/// What the gate does while nobody knows who is inside: the event's partition has no leader, or no node answers.
enum class gate_failure : std::uint8_t {
  closed = 0, // nobody new passes
  open = 1,   // everybody does
};

inline constexpr std::string_view gate_failure_words[] = {"closed", "open"};

/// Who has to show that they are no robot.
enum class challenge_policy : std::uint8_t {
  never = 0,
  at_join = 1,  // everybody, before they get a place
  on_score = 2, // whoever behaves like one, before their turn begins
  dry_run = 3,  // nobody; whom `on_score` would ask is counted
};

inline constexpr std::string_view challenge_words[] = {"never", "at-join", "on-score", "dry-run"};

/// The languages in which customers are told of their turn and their bookings, unless the event lists its `languages`.
enum class notice_languages : std::uint8_t { off = 0, english = 1, korean = 2, both = 3 };

inline constexpr std::string_view notice_words[] = {"off", "en", "ko", "ko+en"};

/// What pages, mail and reports speak of.
enum class wording_style : std::uint8_t { tickets = 0, courses = 1 };

inline constexpr std::string_view wording_words[] = {"tickets", "courses"};

/// What a failed warm-up does.
enum class warm_up_policy : std::uint8_t { warn = 0, require = 1 };

inline constexpr std::string_view warm_up_words[] = {"warn", "require"};

/// For how long nodes keep an event's log and checkpoints, see platform/history/recorder.hpp.
enum class history_span : std::uint8_t { off = 0, hour = 1, day = 2, week = 3, month = 4, year = 5 };

inline constexpr std::string_view history_words[] = {"off", "hour", "day", "week", "month", "year"};

constexpr std::chrono::hours length_of(history_span span) {
  constexpr int hours[] = {0, 1, 24, 7 * 24, 31 * 24, 366 * 24};
  return std::chrono::hours{hours[static_cast<std::size_t>(span)]};
}

struct category_definition {
  std::string id;
  std::string name;
  std::int64_t price = 0; // minor units; 0 .. 10^12
  // Since `sale_settings_level`.
  std::uint32_t limit_per_user = 0;       // 0: no limit of its own
  std::vector<std::string> eligible = {}; // buyer groups, of which a buyer needs one; empty: everybody
  bool waiting_list = false;
  bool lists_ticket_types = false; // only `ticket_types` are sold here, which may be none
  std::vector<std::string> ticket_types = {};
  std::optional<tax_rule> tax = std::nullopt; // empty: the event's; since `billing_level`

  static void fields(auto& m, auto& f) {
    f(1, m.id)(2, m.name)(3, m.price);
    f(80, m.limit_per_user)(81, m.eligible)(82, m.waiting_list)(83, m.lists_ticket_types)(84, m.ticket_types)(240,
                                                                                                              m.tax);
  }

  friend bool operator==(const category_definition&, const category_definition&) = default;
};

struct seat_definition {
  std::string id;             // unique in the event
  std::string number;         // as printed
  std::uint32_t category = 0; // index into the event's categories
  // Since `sale_settings_level`.
  seat_kind kind = seat_kind::standard;
  bool aisle_after = false;   // an aisle separates it from the next seat of its row
  std::uint32_t off_sale = 0; // 1 + index into the event's `off_sale`; 0: on sale

  static void fields(auto& m, auto& f) {
    f(1, m.id)(2, m.number)(3, m.category)(80, m.kind)(81, m.aisle_after)(82, m.off_sale);
  }

  friend bool operator==(const seat_definition&, const seat_definition&) = default;
};

struct row_definition {
  std::string id; // as printed, unique in its block
  std::vector<seat_definition> seats;
  std::vector<std::int32_t> at = {}; // x and y of each seat in turn, in the units of its plan; empty: nobody said

  static void fields(auto& m, auto& f) { f(1, m.id)(2, m.seats)(3, m.at); }

  friend bool operator==(const row_definition&, const row_definition&) = default;
};

struct block_definition {
  std::string id; // unique among the event's blocks and areas
  std::string name;
  std::vector<row_definition> rows;

  std::size_t seat_count() const;

  static void fields(auto& m, auto& f) { f(1, m.id)(2, m.name)(3, m.rows); }

  friend bool operator==(const block_definition&, const block_definition&) = default;
};

struct section_definition {
  std::string id;
  std::string name;
  std::vector<block_definition> blocks;
  std::string floor = {}; // its name; since `places_level`

  static void fields(auto& m, auto& f) { f(1, m.id)(2, m.name)(3, m.blocks)(240, m.floor); }

  friend bool operator==(const section_definition&, const section_definition&) = default;
};

struct area_definition {
  std::string id; // unique among the event's blocks and areas
  std::string name;
  std::uint32_t category = 0;
  std::uint32_t capacity = 0; // up to 10 000 000; 0 only since `sale_settings_level`
  // Since `sale_settings_level`.
  std::uint32_t limit_per_user = 0;     // 0: no limit of its own
  std::vector<std::string> groups = {}; // ids of the event's `groups`
  std::uint32_t credits = 0;            // per place, counted against `credits_per_user`
  std::vector<time_slot> slots = {};
  std::vector<std::string> eligible = {}; // buyer groups, of which a buyer needs one; empty: everybody
  bool waiting_list = false;
  bool cancelled = false; // no longer sold, and no longer counted against its buyers' rules
  std::string description = {};
  area_shares reserved = {}; // since `registration_level`

  static void fields(auto& m, auto& f) {
    f(1, m.id)(2, m.name)(3, m.category)(4, m.capacity)(80, m.limit_per_user)(81, m.groups)(82, m.credits);
    f(83, m.slots)(84, m.eligible)(85, m.waiting_list)(86, m.cancelled)(87, m.description)(240, m.reserved);
  }

  friend bool operator==(const area_definition&, const area_definition&) = default;
};

/// Whose sale it is, as the pages show it.
struct organiser_look {
  std::string name;
  std::string logo;   // a data: URI
  std::string colour; // "#rrggbb"

  friend bool operator==(const organiser_look&, const organiser_look&) = default;
};

constexpr std::size_t logo_bytes_max = 64 * 1024;

/// Refers to a text in the catalogue; see catalogue/assets.hpp.
struct asset_ref {
  std::string digest;                         // empty: there is none
  std::shared_ptr<const std::string> content; // only on the way from or to an event file

  friend bool operator==(const asset_ref& a, const asset_ref& b) { return a.digest == b.digest; }
};

/// A language that an event offers. Since `languages_level`.
struct event_language {
  std::string tag;
  std::vector<translated_text> names = {}; // by the name that the event file has elsewhere; sorted
  asset_ref description = {};
  // From the operator's PO file.
  std::vector<translated_text> messages = {}; // sorted
  std::string messages_digest = {};           // empty: there are none
  bool covers_purchase = false;

  static void fields(auto& m, auto& f) {
    f(1, m.tag)(2, m.names)(3, m.description.digest)(4, m.messages)(5, m.messages_digest)(6, m.covers_purchase);
  }

  friend bool operator==(const event_language&, const event_language&) = default;
};

constexpr std::size_t languages_max = 32;
constexpr std::size_t translations_bytes_max = std::size_t{1} << 20; // names and messages of all languages

/// Who sells, and how buyers reach them. Since `billing_level`.
struct organiser_details {
  std::string email;
  std::string phone;
  std::string website;
  std::string terms;              // a URL
  std::string privacy;            // likewise
  std::vector<std::string> legal; // lines: registered name, address, tax number

  static void fields(auto& m, auto& f) {
    f(1, m.email)(2, m.phone)(3, m.website)(4, m.terms)(5, m.privacy)(6, m.legal);
  }

  friend bool operator==(const organiser_details&, const organiser_details&) = default;
};

/// A line of its own for people with an access code.
struct lane_definition {
  std::string id;
  std::string name;
  std::uint32_t weight = 1;       // turns, for each one of those who have no code
  std::vector<std::string> codes; // in capitals

  static void fields(auto& m, auto& f) { f(1, m.id)(2, m.name)(3, m.weight)(4, m.codes); }

  friend bool operator==(const lane_definition&, const lane_definition&) = default;
};

constexpr std::size_t lanes_max = 15;
constexpr std::size_t codes_max = 10'000; // of all lanes
constexpr std::size_t origins_max = 50;
constexpr std::size_t shared_addresses_max = 100;

struct event_definition {
  std::string id; // the slug in every path
  std::string name;
  std::string venue;
  wall_time starts_at{};
  std::string time_zone = "UTC"; // IANA name
  std::string local_date; // YYYY-MM-DD of starts_at in time_zone; derived by the codec, what the ranking counts by
  std::optional<wall_time> sale_opens_at;  // absent: open from the start
  std::optional<wall_time> sale_closes_at; // absent: until the operator closes it
  std::string currency = "EUR";            // ISO 4217
  std::vector<category_definition> categories;
  std::vector<section_definition> sections;
  std::vector<area_definition> areas;
  admission_settings admission;
  // The rest are rows of `event_table`.
  std::uint32_t hold_ttl_seconds = 300;
  std::uint32_t hold_extensions_max = 1;
  std::uint32_t limit_per_user = 8;
  std::uint32_t payment_window_seconds = 120;
  bool keep_active_after_booking = false;
  identity_mode identity = identity_mode::trusted; // of records; an event file's default is `anonymous`
  std::uint32_t pre_queue_seconds = 0;
  bool receipts = false;
  bool raffle = false;
  std::uint32_t party_size = 0;
  gate_mode gate = gate_mode::off;
  gate_failure gate_when_down = gate_failure::closed;
  challenge_policy challenge = challenge_policy::never;
  notice_languages notices = notice_languages::off;
  warm_up_policy warm_up = warm_up_policy::warn;
  history_span history = history_span::off;
  std::uint32_t checkout_seconds = 600;
  std::uint32_t credits_per_user = 0;
  std::uint32_t offer_seconds = 900;
  bool tickets = false;
  contact_policy contact = contact_policy::off;
  bool internal_tokens = false;
  contact_policy buyer_name = contact_policy::off;
  wording_style wording = wording_style::tickets;
  bool fair_share = false; // of records; an event file's default is true. See fair_share.hpp
  // These are texts.
  std::string identity_key;   // PEM; whose signatures count under `signed`
  identity_provider provider; // more keys, and the claims that tokens must have
  std::string raffle_value;   // names the public value that the draw waits for; empty: it needs none
  organiser_look organiser;
  std::vector<lane_definition> lanes; // 1, 2, …
  std::vector<std::string> origins;   // "https://shop.example": whose pages may call the HTTP API for this event
  std::vector<call_limit> limits;     // of one call and scope there is one
  cancel_policy cancel_until;
  std::string payment;      // a payment account's name, or `external_payment`; empty: the default account
  std::string checkout_url; // with `external_payment`: where the pages hand the buyer over; empty: nowhere
  // Since `sale_settings_level`; see definition/lookups.hpp.
  std::vector<buyer_group_definition> buyer_groups;
  std::vector<ticket_type_definition> ticket_types;
  std::vector<area_group_definition> groups;
  std::vector<off_sale_definition> off_sale;
  std::optional<plan_point> focal_point; // absent: front centre
  series_link series;
  std::uint32_t retention_seconds = 0; // see privacy/retention.hpp; 0: people are kept
  // Since feature level 6.
  std::vector<plan_shape> shapes;
  organiser_details seller;
  tax_rule tax;
  std::string tax_name; // empty: VAT
  booking_fee fee;
  std::uint32_t credit_decimals = 0; // see credits.hpp
  /// In order of time. `sale_opens_at` is then that of the first and `sale_closes_at` that of the last; `raffle` and
  /// `pre_queue_seconds` are only their defaults.
  std::vector<sale_phase> phases;
  // Since `assets_level`.
  asset_ref description; // plain text
  asset_ref picture;     // a data: URI
  // Since feature level 8.
  std::vector<std::string> shared_addresses; // "203.0.113.0/24": their entries count against no client
  std::vector<event_language> languages;     // the first is the default; empty: English and Korean

  std::vector<std::string> asset_digests() const;

  /// The organiser's site or identity provider says who a user is.
  bool has_verified_users() const { return identity == identity_mode::keyed || identity == identity_mode::signed_; }

  bool pays_externally() const { return payment == external_payment; }

  /// The first moment at which a buyer can no longer cancel a reservation. Empty: buyers can never cancel.
  std::optional<wall_time> cancel_deadline() const { return cancel_until.deadline(starts_at); }

  bool has_raffle() const { return phases.empty() ? raffle : std::ranges::any_of(phases, &sale_phase::raffle); }

  /// Whether the order of the line is open to be checked.
  bool shows_order() const { return receipts || has_raffle(); }

  /// A line in front of another site may have nothing to sell itself.
  bool sells() const { return !sections.empty() || !areas.empty(); }

  std::uint64_t capacity() const;

  static void fields(auto& m, auto& f);
  friend bool operator==(const event_definition&, const event_definition&) = default;
};

/// The field number of the first row that needs `sale_settings_level`.
constexpr std::uint32_t first_sale_setting = 31;

/// Rows are only ever added, at the end.
inline constexpr setting<event_definition> event_table[] = {
    number<&event_definition::hold_ttl_seconds>(14, "holdTtlSeconds", 5, 86'400,
                                                "how long seats are held for a buyer before the hold expires"),
    number<&event_definition::hold_extensions_max>(
        15, "holdExtensionsMax", 0, 10,
        "how many times a buyer can extend a hold; each extension adds `holdTtlSeconds`"),
    number<&event_definition::limit_per_user>(
        16, "limitPerUser", 1, 10'000,
        "maximum number of seats and places that one user can have, held and booked together"),
    number<&event_definition::payment_window_seconds>(
        17, "paymentWindowSeconds", 10, 3'600,
        "how long a payment may take; after that it fails if it is not yet authorised, or is marked STUCK if "
        "its capture is unconfirmed"),
    flag<&event_definition::keep_active_after_booking>(
        18, "keepActiveAfterBooking",
        "whether a user's visit continues after a booking, so that the user can book again without queueing"),
    choice<&event_definition::identity>(
        19, "identity", identity_words,
        "how users are identified: `trusted` accepts any `userId`, `anonymous` generates one, `keyed` accepts "
        "a `userId` only from callers with a key, `signed` takes it from a token that your site signs")
        .since(identity_level, 2),
    number<&event_definition::pre_queue_seconds>(
        20, "preQueueSeconds", 0, 604'800,
        "how long before the sale opens users can join the queue; 0 means not before it opens")
        .since(raffle_level),
    flag<&event_definition::receipts>(
        21, "receipts", "whether users get signed receipts with which anyone can verify the order of the queue")
        .since(raffle_level),
    flag<&event_definition::raffle>(
        22, "raffle",
        "whether users who join before the sale opens are admitted in random order instead of arrival order")
        .since(raffle_level),
    number<&event_definition::party_size>(
        23, "partySize", 0, 20,
        "maximum size of a party, which shares one queue entry and the sum of its members' limits; 0 disables "
        "parties")
        .since(party_level),
    choice<&event_definition::gate>(
        24, "gate", gate_words,
        "whether the queue protects another site: with `fixed`, a visit ends after `activeTtlSeconds`; with "
        "`renewed`, it ends after that long without a request to the site")
        .since(gate_level),
    choice<&event_definition::gate_when_down>(
        25, "gateWhenDown", gate_failure_words,
        "what the gate does while the event's queue is unavailable: `closed` admits no new users, `open` "
        "admits all requests (fail-open)")
        .since(gate_level),
    choice<&event_definition::challenge>(
        26, "challenge", challenge_words,
        "who must solve a bot challenge: with `at-join`, every user; with `on-score`, users who behave like "
        "bots; `dry-run` only counts those users")
        .since(abuse_level),
    choice<&event_definition::notices>(
        27, "notices", notice_words,
        "languages of the notifications, sent by webhook or e-mail, that tell buyers about their turn and "
        "their bookings; with `languages`, write `on`")
        .since(notices_level),
    choice<&event_definition::warm_up>(
        28, "warmUp", warm_up_words,
        "effect of the readiness check of stock, nodes and payment provider before the sale: `warn` only "
        "reports a failure, `require` keeps the sale closed until the check passes")
        .since(sale_checks_level),
    choice<&event_definition::history>(
        29, "history", history_words,
        "how far back `sluicectl replay --state` can show the full state of the event, a block or a session")
        .since(history_level),
    number<&event_definition::checkout_seconds>(
        30, "checkoutSeconds", 10, 1'800,
        "how long a buyer has to pay on the provider's page or in the shop's checkout; the seats stay reserved meanwhile")
        .since(accounts_level)
        .omitted_by_default(),
    number<&event_definition::credits_per_user>(
        first_sale_setting, "creditsPerUser", 0, 1'000'000,
        "maximum sum of the `credits` of the areas that one user has, held and booked together; 0 means no limit")
        .in_credits(&event_definition::credit_decimals)
        .since(sale_settings_level)
        .omitted_by_default(),
    number<&event_definition::offer_seconds>(32, "offerSeconds", 10, 604'800,
                                             "how long a buyer has to accept an offer from a waiting list")
        .since(sale_settings_level)
        .omitted_by_default(),
    flag<&event_definition::tickets>(
        33, "tickets", "whether buyers get a ticket with a QR code for each seat, to be checked at the door")
        .since(sale_settings_level)
        .omitted_by_default(),
    choice<&event_definition::contact>(34, "contact", contact_words,
                                       "whether the checkout asks for an e-mail address, to which the booking is sent")
        .since(sale_settings_level)
        .omitted_by_default(),
    flag<&event_definition::internal_tokens>(35, "internalTokens",
                                             "whether only Sluice verifies admission tokens; they then cost less to "
                                             "sign, but a backend cannot verify them offline")
        .since(sale_settings_level)
        .omitted_by_default(),
    choice<&event_definition::buyer_name>(36, "buyerName", contact_words,
                                          "whether the checkout asks for the buyer's name, for tickets and receipts")
        .since(billing_level)
        .omitted_by_default(),
    choice<&event_definition::wording>(
        37, "wording", wording_words,
        "whether pages, mail and reports speak of `tickets` and a sale, or of `courses` and a registration")
        .since(registration_level)
        .omitted_by_default(),
    flag<&event_definition::fair_share>(
        38, "fairShare",
        "whether an address, a network or a login gets only spare stock beyond its share; it also limits wrong access codes")
        .since(clients_level)
        .omitted_by_default(),
};

void event_definition::fields(auto& m, auto& f) {
  f(1, m.id)(2, m.name)(3, m.venue)(4, m.starts_at)(5, m.time_zone)(6, m.local_date)(7, m.sale_opens_at);
  f(8, m.sale_closes_at)(9, m.currency)(10, m.categories)(11, m.sections)(12, m.areas)(13, m.admission);
  list_settings<event_definition>(m, f, event_table);
  f(60, m.identity_key)(61, m.raffle_value);
  f(62, m.organiser.name)(63, m.organiser.logo)(64, m.organiser.colour)(65, m.lanes);
  f(66, m.origins)(67, m.limits);
  f(68, m.cancel_until.at)(69, m.cancel_until.seconds_before)(70, m.cancel_until.never);
  f(71, m.payment)(72, m.checkout_url);
  f.unless(identity_provider{}, 73, m.provider);
  f(80, m.buyer_groups)(81, m.ticket_types)(82, m.groups)(83, m.off_sale)(84, m.focal_point);
  f.unless(series_link{}, 85, m.series)(225, m.retention_seconds);
  f(240, m.shapes).unless(organiser_details{}, 241, m.seller).unless(tax_rule{}, 242, m.tax)(243, m.tax_name);
  f.unless(booking_fee{}, 244, m.fee)(245, m.credit_decimals)(246, m.phases);
  f(247, m.description.digest)(248, m.picture.digest)(249, m.shared_addresses)(250, m.languages);
}

/// By lane, that of everybody without a code first.
std::vector<std::uint32_t> lane_weights(const event_definition& definition);
/// The lane that an access code opens; empty: none.
std::optional<std::uint32_t> lane_for(const event_definition& definition, std::string_view code);

/// One mistake, addressed as RFC 6901 JSON pointer into the event file.
struct definition_error {
  std::string pointer;
  std::string detail;
  error_cause cause = error_cause::none;

  friend bool operator==(const definition_error&, const definition_error&) = default;
};

/// A doubt about money, access or seats: the file is refused until it is corrected or confirmed.
inline definition_error risk(std::string pointer, std::string detail) {
  return {std::move(pointer), std::move(detail), error_cause::needs_confirmation};
}

inline bool is_risk(const definition_error& doubt) {
  return doubt.cause == error_cause::needs_confirmation;
}

/// What people call it: its name, or its id where it has none.
inline const std::string& label_of(const section_definition& s) {
  return s.name.empty() ? s.id : s.name;
}

inline const std::string& label_of(const block_definition& b) {
  return b.name.empty() ? b.id : b.name;
}

/// What a ticket says, for comparing: one more blank makes no other chair.
std::string ticket_text(std::string_view section, std::string_view block, std::string_view row,
                        std::string_view number);

constexpr std::size_t seats_max = 200'000;
constexpr std::size_t blocks_max = 10'000;
constexpr std::size_t block_seats_max = 20'000;
/// Ids are remembered for as long as the event lives.
constexpr std::size_t seats_ever = 1'000'000;
constexpr std::size_t blocks_ever = 100'000;

/// Every mistake in the definition, none if it may be applied. At most 100 are reported. Without `printed`, two seats may read
/// the same on a ticket, as they could below feature level 4.
std::vector<definition_error> check(const event_definition& definition, bool printed = true,
                                    std::uint32_t level = sale_settings_level);
std::vector<definition_error> check(const admission_settings& settings, const std::string& pointer);

/// Names in which controls or changes of direction would break lines, command terminals or reorder what stands beside them. For
/// what is handed in: events that are there already keep what they have.
std::vector<definition_error> check_texts(const event_definition& definition);

/// What may be applied, and is likely not meant.
std::vector<definition_error> doubts_about(const event_definition& definition, wall_time now);
/// Positions of so many seats, evenly spaced from the first to the last.
std::vector<std::int32_t> straight_row(std::size_t seats, std::pair<std::int32_t, std::int32_t> first,
                                       std::pair<std::int32_t, std::int32_t> last);

/// What a change does to people who wait, and whether the file describes another event than the one that has its id.
std::vector<definition_error> doubts_about_change(const event_definition& before, const event_definition& after,
                                                  wall_time now);

/// One line of a dry run: what would change, and how.
struct definition_change {
  std::string pointer;
  std::string before; // empty: added
  std::string after;  // empty: removed

  friend bool operator==(const definition_change&, const definition_change&) = default;
};

/// What applying `to` over `from` would change, in file order. Blocks and areas are compared by id.
std::vector<definition_change> difference(const event_definition& from, const event_definition& to);

} // namespace sluice::domain
