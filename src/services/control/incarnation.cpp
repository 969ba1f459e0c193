#include "services/control/incarnation.hpp"

#include "base/crypto/crypto.hpp"

#include <string>

namespace sluice::control {

namespace {

constexpr const char* starts_fact = "starts";
constexpr int starts_shift = 16;
constexpr int generation_shift = 48;
constexpr std::uint64_t starts_mask = 0xFFFF'FFFF;

std::uint64_t stored_starts(storage::log_store& store) {
  return std::stoull(store.get_fact(starts_fact).value_or("0"));
}

} // namespace

std::uint64_t new_incarnation(storage::log_store& store, std::uint32_t generation) {
  auto starts = stored_starts(store) + 1;
  store.put_fact(starts_fact, std::to_string(starts));
  std::uint16_t random = 0;
  crypto::fill_random(&random, sizeof(random));
  return std::uint64_t{generation} << generation_shift | starts << starts_shift | random;
}

std::uint64_t start_of(std::uint64_t incarnation) {
  return incarnation >> starts_shift & starts_mask;
}

std::uint64_t lowest_of_same_start(std::uint64_t incarnation) {
  return incarnation >> starts_shift << starts_shift;
}

void skip_incarnations(storage::log_store& store, std::uint64_t own, std::uint64_t forgotten) {
  auto starts = start_of(forgotten);
  if (forgotten >> generation_shift == own >> generation_shift && starts > stored_starts(store))
    store.put_fact(starts_fact, std::to_string(starts));
}

} // namespace sluice::control
