#include "sluicectl/cli/output.hpp"
#include "domain/model/money.hpp"

#include "base/core/text/letters.hpp"
#include "base/json/document.hpp"

#include <algorithm>
#include <cerrno>
#include <cstdio>
#include <cstdlib>
#include <cstring>

#include <sys/ioctl.h>
#include <unistd.h>

namespace sluice::ctl {

namespace {

constexpr std::size_t mistakes_shown_max = 50;

/// Counts characters instead of bytes, and U+3000 to U+D7FF (Korean, Chinese, Japanese) twice. Good enough to align most names.
std::size_t width_of(std::string_view text) {
  std::size_t width = 0;
  for (unsigned char c : text)
    width += c >= 0xE3 && c <= 0xED ? 2 : (c & 0xC0) != 0x80 ? 1 : 0;
  return width;
}

bool looks_numeric(std::string_view text) {
  return !text.empty() && (text.front() == '-' || (text.front() >= '0' && text.front() <= '9')) &&
         std::all_of(text.begin(), text.end(),
                     [](char c) { return (c >= '0' && c <= '9') || c == '.' || c == ',' || c == '-'; });
}

/// Cuts a line to the width of the terminal: a wrapped line would break redrawing in place.
std::string fitted(std::string line, std::size_t width) {
  std::size_t columns = 0;
  for (std::size_t i = 0; i < line.size(); ++i)
    if ((static_cast<unsigned char>(line[i]) & 0xC0) != 0x80 && ++columns > width) {
      line.resize(i);
      break;
    }
  return line;
}

winsize terminal_size() {
  winsize size{};
  if (ioctl(STDOUT_FILENO, TIOCGWINSZ, &size) != 0)
    size = {};
  return size;
}

std::string place_of(const mistake& m) {
  std::string text = m.file;
  if (m.line > 0)
    text += ":" + std::to_string(m.line);
  if (!text.empty())
    text += ": ";
  return m.pointer.empty() ? text : text + m.pointer + " ";
}

} // namespace

std::string printable(std::string_view text) {
  return on_one_line(text);
}

namespace {

/// Writes text as it is. Callers escape control characters, except their own cursor movements.
void write(std::string_view text) {
  if (std::fwrite(text.data(), 1, text.size(), stdout) == text.size() && std::fflush(stdout) == 0)
    return;
  // If the reader closed the pipe, end without a message.
  throw failure{exit_code::refused,
                errno == EPIPE ? std::string{} : std::string{"cannot write the output: "} + std::strerror(errno)};
}

} // namespace

void put(std::string_view text) {
  write(on_lines(text));
}

void put_bytes(std::string_view bytes) {
  write(std::string{bytes});
}

void put_line(std::string_view text) {
  put(std::string{text} + "\n");
}

void say(std::string_view text) {
  auto line = on_lines(text) + "\n";
  std::fwrite(line.data(), 1, line.size(), stderr);
}

bool output_is_terminal() {
  const char* term = std::getenv("TERM");
  return isatty(STDOUT_FILENO) == 1 && term != nullptr && std::string_view{term} != "dumb";
}

bool messages_are_on_terminal() {
  const char* term = std::getenv("TERM");
  return isatty(STDERR_FILENO) == 1 && term != nullptr && std::string_view{term} != "dumb";
}

std::size_t terminal_width() {
  auto size = terminal_size();
  return size.ws_col > 0 ? size.ws_col : 80;
}

std::size_t terminal_height() {
  auto size = terminal_size();
  return size.ws_row > 0 ? size.ws_row : 24;
}

std::string grouped(std::int64_t value) {
  auto digits = std::to_string(value);
  auto first = digits.front() == '-' ? std::size_t{1} : std::size_t{0};
  for (auto at = digits.size(); at > first + 3;) {
    at -= 3;
    digits.insert(at, 1, ',');
  }
  return digits;
}

std::string money(std::int64_t minor_units, const std::string& currency, bool group) {
  auto text = domain::amount_text(minor_units, currency);
  if (auto point = std::min(text.find('.'), text.size()); group)
    text = (text.starts_with("-0.") ? "-0" : grouped(minor_units / domain::units_of(currency))) + text.substr(point);
  return text + ' ' + currency;
}

std::string tenths(std::int64_t value) {
  return std::to_string(value / 10) + '.' + std::to_string(value % 10);
}

table& table::add(std::vector<std::string> cells) {
  for (auto& cell : cells)
    cell = printable(cell);
  rows_.push_back(std::move(cells));
  return *this;
}

std::vector<std::string> table::lines() const {
  std::vector<std::size_t> widths(rows_.front().size());
  std::vector<bool> right(widths.size(), rows_.size() > 1);
  for (std::size_t r = 0; r < rows_.size(); ++r)
    for (std::size_t i = 0; i < rows_[r].size() && i < widths.size(); ++i) {
      widths[i] = std::max(widths[i], width_of(rows_[r][i]));
      if (r > 0 && !rows_[r][i].empty())
        right[i] = right[i] && looks_numeric(rows_[r][i]);
    }
  std::vector<std::string> lines;
  for (const auto& row : rows_) {
    std::string line;
    for (std::size_t i = 0; i < row.size() && i < widths.size(); ++i) {
      std::string padding(widths[i] - width_of(row[i]), ' ');
      line += i > 0 ? "  " : "";
      line += right[i] ? padding + row[i] : row[i] + padding;
    }
    while (line.ends_with(' '))
      line.pop_back();
    lines.push_back(std::move(line));
  }
  return lines;
}

void table::print() const {
  std::string text;
  for (const auto& line : lines())
    text += line + "\n";
  put(text);
}

namespace {

void write_pretty(const json::document& d, std::string& out, std::size_t depth) {
  using kind = json::document::kind;
  auto line = [&](std::size_t at) { out += '\n' + std::string(at * 2, ' '); };
  bool is_list = d.is == kind::array;
  if ((is_list && !d.items.empty()) || (d.is == kind::object && !d.fields.empty())) {
    out += is_list ? '[' : '{';
    auto count = is_list ? d.items.size() : d.fields.size();
    for (std::size_t i = 0; i < count; ++i) {
      line(depth + 1);
      if (!is_list) {
        json::append_json(out, d.fields[i].name);
        out += ": ";
      }
      write_pretty(is_list ? d.items[i] : d.fields[i].value, out, depth + 1);
      if (i + 1 < count)
        out += ',';
    }
    line(depth);
    out += is_list ? ']' : '}';
    return;
  }
  out += json::canonical_json(d);
}

} // namespace

std::string pretty(const json::document& d) {
  std::string text;
  write_pretty(d, text, 0);
  return text;
}

progress::progress(bool wanted) : wanted_{wanted && messages_are_on_terminal()} {}

void progress::show(std::string_view what) {
  using namespace std::chrono_literals;
  if (!wanted_ || std::chrono::steady_clock::now() - began_ < 300ms)
    return;
  auto line = "\r\x1b[2K" + printable(what);
  std::fwrite(line.data(), 1, line.size(), stderr);
  shown_ = true;
}

void progress::clear() {
  if (shown_)
    std::fputs("\r\x1b[2K", stderr);
  shown_ = false;
}

void screen::draw(const std::vector<std::string>& lines) {
  std::string text;
  if (drawn_ > 0)
    text += "\x1b[" + std::to_string(drawn_) + "A\r";
  // Leave the last line of the terminal free: a line break there would scroll the others up.
  auto room = std::max<std::size_t>(terminal_height(), 3) - 1;
  auto width = terminal_width();
  drawn_ = std::min(lines.size(), room);
  for (std::size_t i = 0; i < drawn_; ++i) {
    bool cut = i + 1 == drawn_ && lines.size() > room;
    text += "\x1b[2K" +
            fitted(cut ? "… and " + std::to_string(lines.size() - i) + " more lines" : printable(lines[i]), width) +
            "\n";
  }
  text += "\x1b[J";
  write(text);
}

void report(const failure& why, bool as_json) {
  if (why.message().empty() && why.mistakes().empty())
    return;
  if (as_json) {
    std::string text;
    json::json_writer w{text};
    w.begin_object().key("error").begin_object();
    w.field("exitCode", static_cast<int>(why.code())).field("message", why.message()).key("errors").begin_array();
    for (const auto& m : why.mistakes()) {
      w.begin_object();
      if (!m.file.empty())
        w.field("file", m.file);
      if (m.line > 0)
        w.field("line", m.line);
      w.field("pointer", m.pointer).field("detail", m.detail).end_object();
    }
    w.end_array();
    if (!why.problem().empty())
      w.key("problem").raw(why.problem());
    w.end_object().end_object();
    say(text);
    return;
  }
  for (std::size_t i = 0; i < why.mistakes().size() && i < mistakes_shown_max; ++i)
    say(printable(place_of(why.mistakes()[i]) + why.mistakes()[i].detail));
  if (why.mistakes().size() > mistakes_shown_max)
    say("… and " + std::to_string(why.mistakes().size() - mistakes_shown_max) + " more");
  if (!why.message().empty())
    say("sluicectl: " + printable(why.message()));
}

} // namespace sluice::ctl
