// Output for people and scripts: tables, amounts, progress. Text from files and nodes is escaped before it reaches a
// terminal.
#pragma once

#include "base/json/document.hpp"
#include "sluicectl/cli/failure.hpp"

#include <chrono>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace sluice::ctl {

/// Text for one line: line breaks, control characters and direction marks become \u001b and the like, since a terminal
/// would obey them.
std::string printable(std::string_view text);

/// Write lines to standard output at once. Control characters and direction marks are escaped as in `printable`, which JSON
/// and YAML read back. Throw if the reader has closed the pipe.
void put(std::string_view text);
void put_line(std::string_view text);
/// Without escaping, for a file or a pipe.
void put_bytes(std::string_view bytes);

/// Writes a line to standard error.
void say(std::string_view text);

bool output_is_terminal();
bool messages_are_on_terminal();

/// Columns of the terminal on standard output; 80 if unknown.
std::size_t terminal_width();
std::size_t terminal_height();

/// "1,234,567"; only for people.
std::string grouped(std::int64_t value);

/// An amount in minor units as text: 4990 EUR is "49.90 EUR", 50000 KRW is "50000 KRW".
std::string money(std::int64_t minor_units, const std::string& currency, bool group = false);

/// A number of tenths as text: 12345 is "1234.5".
std::string tenths(std::int64_t value);

/// A table whose columns are as wide as their widest cell. Columns of numbers are aligned right.
class table {
public:
  explicit table(std::vector<std::string> heads) { rows_.push_back(std::move(heads)); }

  table& add(std::vector<std::string> cells);

  std::size_t size() const { return rows_.size() - 1; }

  /// One string per line, the header first.
  std::vector<std::string> lines() const;
  void print() const;

private:
  std::vector<std::vector<std::string>> rows_;
};

/// A document as indented JSON.
std::string pretty(const json::document& d);

/// Shows one line of progress on a terminal and removes it when done. Prints nothing if the work takes less than 300 ms, or
/// if standard error is no terminal.
class progress {
public:
  explicit progress(bool wanted);
  progress(const progress&) = delete;
  progress& operator=(const progress&) = delete;

  ~progress() { clear(); }

  void show(std::string_view what);
  void clear();

private:
  bool wanted_;
  bool shown_ = false;
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
};

/// Redraws lines in place on a terminal. Cuts off what does not fit.
class screen {
public:
  void draw(const std::vector<std::string>& lines);

private:
  std::size_t drawn_ = 0;
};

/// Prints a failure to standard error, as lines or as one JSON object.
void report(const failure& why, bool as_json);

} // namespace sluice::ctl
