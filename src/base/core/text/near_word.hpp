// Which word somebody meant who mistyped it.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

namespace sluice {

/// "timezone", "time_zone" and "Time Zone" are alike.
inline std::string without_style(std::string_view name) {
  std::string plain;
  for (char c : name)
    if (c >= 'A' && c <= 'Z')
      plain += static_cast<char>(c - 'A' + 'a');
    else if (c != '_' && c != '-' && c != ' ')
      plain += c;
  return plain;
}

/// How many letters to insert, delete, exchange or swap with their neighbour until both are the same.
inline std::size_t letters_apart(std::string_view a, std::string_view b) {
  std::vector<std::vector<std::size_t>> far(a.size() + 1, std::vector<std::size_t>(b.size() + 1));
  for (std::size_t i = 0; i <= a.size(); ++i)
    for (std::size_t k = 0; k <= b.size(); ++k) {
      if (i == 0 || k == 0) {
        far[i][k] = i + k;
        continue;
      }
      far[i][k] = std::min({far[i - 1][k] + 1, far[i][k - 1] + 1, far[i - 1][k - 1] + (a[i - 1] == b[k - 1] ? 0 : 1)});
      if (i > 1 && k > 1 && a[i - 1] == b[k - 2] && a[i - 2] == b[k - 1])
        far[i][k] = std::min(far[i][k], far[i - 2][k - 2] + 1);
    }
  return far[a.size()][b.size()];
}

/// The one of `known` that is nearest to what was written; empty if none is near enough to be meant.
template <class Words>
std::string_view word_meant(std::string_view written, const Words& known) {
  auto plain = without_style(written.substr(0, 64));
  std::string_view best;
  std::size_t least = plain.size() < 4 ? 1 : plain.size() < 8 ? 2 : 3; // so many mistakes are too many
  for (std::string_view word : known)
    if (auto far = letters_apart(plain, without_style(word)); far < least) {
      least = far;
      best = word;
    }
  return best;
}

} // namespace sluice
