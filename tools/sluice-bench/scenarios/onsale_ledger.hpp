// What the people of `onsale` were told, in memory that the client processes share with the main process.
#pragma once

#include "sluice-bench/results/histogram.hpp"

#include <array>
#include <atomic>
#include <cstdint>
#include <memory>
#include <new>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>
#include <vector>

namespace sluice::bench::onsale {

constexpr std::size_t nodes_max = 64;          // of a cluster
constexpr std::size_t party_size = 2;          // seats per buyer
constexpr std::uint64_t front_size = 1'000;    // positions that are reported as "front"
constexpr std::size_t ahead_of_guests = 5'500; // so many that guests are far back

/// What is timed. Those up to `leave` are requests, timed from the first attempt to the final response.
enum class measure : std::uint8_t {
  page,
  icon,
  event,
  status,
  availability,
  join,
  ticket,
  progress,
  bundle,
  stream,
  readiness,
  claim,
  plan_state,
  plan,
  plan_stream,
  holds,
  reservations,
  hold,
  pay,
  reservation,
  tickets,
  leave,
  first_position,     // from the arrival
  drawn_position,     // from the end of the draw, until the person knows the position or a bound on it
  front_update,       // from an admission that anybody saw, to the next position of a person at the front
  back_update,        // the same for the others who have a stream
  far_update,         // the same for those who are far back
  notice,             // from the operator's request to the message's arrival
  far_notice_visible, // the same for a visible page that is far back
  far_notice_hidden,  // and for a hidden one
  turn,               // from a person's admission until the person knows of it
  late_turn,          // the same for those who were still following the progress
  reconnect,          // from the loss of a stream to the first event of the next
  client_delay,       // by how much a client process was late with an arrival, a poll or a retry
  count
};

constexpr auto measure_count = static_cast<std::size_t>(measure::count);

/// How often one person has made each request, without retries and without the polls that a timer repeats.
using request_counts = std::array<std::uint8_t, static_cast<std::size_t>(measure::leave) + 1>;

std::string_view name_of(measure m);

/// Text of bounded length, without pointers.
template <std::size_t Size>
class fixed_text {
public:
  void set(std::string_view text) { size_ = text.copy(bytes_.data(), Size); }

  std::string_view view() const { return {bytes_.data(), size_}; }

private:
  std::array<char, Size> bytes_{};
  std::size_t size_ = 0;
};

/// Written only by the person's process. Times are those of the steady clock, in nanoseconds.
struct person_record {
  std::uint64_t ticket = 0; // 0: no join was acknowledged
  std::uint32_t drawn = 0;  // the number that the raffle's seed gives the person; the main process writes it
  std::uint32_t told = 0;   // the number that a node gave instead of `ticket`
  std::int64_t join_sent = 0;
  std::int64_t join_acknowledged = 0;
  std::uint64_t waiting_at = 0;  // the highest version in which the person was waiting
  std::uint64_t admitted_at = 0; // the first version in which the person was admitted; 0: none
  bool has_left = false;
  bool is_gone = false;                         // makes no further request
  std::array<fixed_text<24>, party_size> seats; // of a confirmed reservation

  /// The number by which the person is admitted.
  std::uint64_t turn() const { return drawn != 0 ? drawn : ticket; }
};

/// Written only by one client process.
struct client_record {
  struct tally {
    fixed_text<96> what;
    bool is_error = false;
    std::uint64_t count = 0;
  };

  /// Counts an incident by its description. Those that find no free tally count as errors.
  void note(std::string_view what, bool is_error);

  std::array<histogram, measure_count> times;
  std::array<tally, 64> incidents;
  std::uint64_t cache_hits = 0; // of its edge, with the requests that waited for another's miss
  std::uint64_t cache_misses = 0;
  std::uint64_t pool_waits = 0; // requests that found every pooled connection busy
};

/// The progress of the run; any process may write it.
struct progress {
  /// Notes that the serving board of this version has admitted somebody.
  void note_admission(std::uint64_t version, std::int64_t now);
  /// When an admission later than `version` was first seen; 0: not yet.
  std::int64_t outdated_at(std::uint64_t version) const;

  std::atomic<bool> is_over{false};
  std::atomic<std::uint64_t> settled{0}; // people who have opened their stream, are far back, were admitted or gave up
  std::atomic<std::int64_t> streams{0};  // open queue streams
  std::atomic<std::int64_t> recovering{0}; // people who have lost their stream and have no new one
  std::atomic<std::uint64_t> sold{0};
  std::atomic<std::int64_t> draw_ended{0}; // set once `drawn` is written, to the time when the order was final
  std::atomic<std::uint64_t> resting{0};   // see `crowd_plan::awake`
  std::atomic<std::uint64_t> placed{0};    // people who know of the draw's result, rest, or wait no longer
  std::atomic<std::int64_t> notice_sent{0};
  std::atomic<std::uint64_t> informed{0};    // people who have the notice, or wait no longer
  std::atomic<std::int64_t> far_back{0};     // people who follow the progress
  std::atomic<std::uint64_t> entry_reads{0}; // answers to GET …/queue
  std::atomic<std::uint64_t> expired{0};     // people who were told that their turn has expired
  std::atomic<std::int64_t> guest_pause{
      0}; // nanoseconds by which those behind the guests arrive later; negative: not known yet
  std::atomic<bool> has_sample{false};
  request_counts sample{}; // of the first buyer who joined far back and had a stream before the turn
  std::atomic<std::uint64_t> visit_requests{0}; // of the first person, until the position showed
  std::atomic<std::uint64_t> visit_bytes{0};
  std::array<std::atomic<bool>, nodes_max> is_killed{};
  std::array<std::atomic<std::int64_t>, nodes_max> connections{};

private:
  std::atomic<std::uint64_t> newest_admission_{0};
  std::array<std::atomic<std::int64_t>, std::size_t{1} << 18> outdated_{}; // by version; later ones are not timed
};

/// Zeroed pages that child processes share after `fork`. Throws std::system_error.
std::shared_ptr<void> shared_pages(std::size_t bytes);

template <class T>
class shared_array {
  static_assert(std::is_trivially_destructible_v<T>);

public:
  explicit shared_array(std::size_t size)
      : pages_{shared_pages(size * sizeof(T))}, items_{static_cast<T*>(pages_.get()), size} {
    std::uninitialized_default_construct(items_.begin(), items_.end());
  }

  T& operator[](std::size_t i) const { return items_[i]; }

  std::span<T> all() const { return items_; }

private:
  std::shared_ptr<void> pages_;
  std::span<T> items_;
};

struct ledger {
  ledger(std::size_t people_count, std::size_t client_count) : people{people_count}, clients{client_count} {}

  progress& run() const { return progress_[0]; }

  shared_array<person_record> people;
  shared_array<client_record> clients;

private:
  shared_array<progress> progress_{1};
};

/// Compares what people were told with each other, and with the seats that the cluster has confirmed. Returns one
/// sentence for each kind of contradiction. `guest_seats` were confirmed to buyers outside the crowd.
std::vector<std::string> contradictions(std::span<const person_record> people, std::vector<std::string> confirmed,
                                        std::vector<std::string> guest_seats = {});

} // namespace sluice::bench::onsale
