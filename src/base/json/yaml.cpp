#include "base/json/yaml.hpp"

#include <boost/json/stream_parser.hpp>
#include <yaml-cpp/eventhandler.h>
#include <yaml-cpp/exceptions.h>
#include <yaml-cpp/mark.h>
#include <yaml-cpp/parser.h>

#include <algorithm>
#include <charconv>
#include <map>
#include <sstream>
#include <unordered_set>
#include <vector>

namespace sluice::json {

using kind = document::kind;

namespace {

/// Thrown through the parser to stop it, since it has no other way to end early.
struct stopped {
  text_error why;
};

bool is_digit(char c) {
  return c >= '0' && c <= '9';
}

bool is_one_of(std::string_view text, std::initializer_list<std::string_view> words) {
  return std::find(words.begin(), words.end(), text) != words.end();
}

/// [-+]?[0-9]+ without a leading zero.
bool is_integer(std::string_view text) {
  if (text.starts_with('-') || text.starts_with('+'))
    text.remove_prefix(1);
  return !text.empty() && std::all_of(text.begin(), text.end(), is_digit) && (text.size() == 1 || text.front() != '0');
}

/// [-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?, with a point or an exponent
bool is_real(std::string_view text) {
  std::size_t at = text.starts_with('-') || text.starts_with('+') ? 1 : 0;
  auto digits = [&] {
    auto from = at;
    while (at < text.size() && is_digit(text[at]))
      ++at;
    return at - from;
  };
  auto whole = digits();
  std::size_t fraction = 0;
  if (at < text.size() && text[at] == '.') {
    ++at;
    fraction = digits();
  }
  if (whole + fraction == 0)
    return false;
  bool is_whole = fraction == 0 && text[at - 1] != '.';
  if (at < text.size() && (text[at] == 'e' || text[at] == 'E')) {
    ++at;
    if (at < text.size() && (text[at] == '-' || text[at] == '+'))
      ++at;
    if (digits() == 0)
      return false;
    is_whole = false;
  }
  // Digits without a point or exponent are an integer or, with a leading zero, a string.
  return at == text.size() && !is_whole;
}

/// As JSON writes them, and within what a double holds: 12E4567 is a code, and .5 has to be read as it stands.
bool is_json_number(std::string_view text) {
  auto digits = text.substr(text.starts_with('-') ? 1 : 0);
  auto point = digits.find('.');
  double value = 0;
  auto parsed = std::from_chars(text.data(), text.data() + text.size(), value);
  return !digits.empty() && is_digit(digits[0]) && (digits[0] != '0' || digits.size() == 1 || !is_digit(digits[1])) &&
         (point == std::string_view::npos || (point + 1 < digits.size() && is_digit(digits[point + 1]))) &&
         parsed.ec == std::errc{} && parsed.ptr == text.data() + text.size();
}

/// What stands in a word processor's quotes, which mean what plain ones do; empty: it does not.
std::string_view in_typographic_quotes(std::string_view text) {
  constexpr std::pair<std::string_view, std::string_view> pairs[] = {
      {"“", "”"}, {"„", "“"}, {"„", "”"}, {"‘", "’"}, {"«", "»"}};
  for (const auto& [open, close] : pairs)
    if (text.size() > open.size() + close.size() && text.starts_with(open) && text.ends_with(close))
      return text.substr(open.size(), text.size() - open.size() - close.size());
  return {};
}

/// The value of an unquoted scalar: its type follows from its form.
document plain(const std::string& text) {
  document d;
  if (auto quoted = in_typographic_quotes(text); !quoted.empty()) {
    d.is = kind::string;
    d.text = quoted;
    return d;
  }
  if (is_one_of(text, {"true", "True", "TRUE", "false", "False", "FALSE"})) {
    d.is = kind::boolean;
    d.boolean = text.front() == 't' || text.front() == 'T';
    return d;
  }
  if (is_integer(text)) {
    auto from = text.data() + (text.front() == '+' ? 1 : 0);
    auto parsed = std::from_chars(from, text.data() + text.size(), d.integer);
    d.is = parsed.ec == std::errc{} ? kind::integer : kind::real;
    if (d.is == kind::real)
      d.text = text; // too large for any field
    return d;
  }
  d.is = is_real(text) && is_json_number(text) ? kind::real : kind::string;
  d.text = text;
  return d;
}

/// Builds the tree from the parser's events.
class yaml_tree_builder final : public YAML::EventHandler {
public:
  explicit yaml_tree_builder(const text_limits& limits) : limits_{limits} {}

  document root;
  bool begun = false;

  void OnDocumentStart(const YAML::Mark& mark) override {
    if (begun)
      stop(mark, "a second document begins here, but a file describes one event");
    begun = true;
  }

  void OnDocumentEnd() override {}

  void OnNull(const YAML::Mark& mark, YAML::anchor_t anchor) override { add(mark, anchor, {}); }

  void OnAlias(const YAML::Mark& mark, YAML::anchor_t anchor) override {
    auto known = anchored_.find(anchor);
    if (known == anchored_.end())
      stop(mark, "an alias refers to a value that contains it");
    count(mark, known->second.size);
    place(mark) = known->second.value;
  }

  void OnScalar(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                const std::string& text) override {
    bool quoted = tag == "!" || tag == "tag:yaml.org,2002:str";
    if (!quoted && tag != "?" && !tag.empty())
      stop(mark, "tags are not supported");
    if (wants_key())
      return take_key(mark, text);
    document d;
    if (quoted) {
      d.is = kind::string;
      d.text = text;
    } else {
      d = plain(text);
    }
    d.is_yaml = true;
    add(mark, anchor, std::move(d));
  }

  void OnSequenceStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                       YAML::EmitterStyle::value) override {
    begin(mark, tag, anchor, kind::array);
  }

  void OnSequenceEnd() override { end(); }

  void OnMapStart(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor,
                  YAML::EmitterStyle::value) override {
    begin(mark, tag, anchor, kind::object);
  }

  void OnMapEnd() override { end(); }

private:
  struct tree_size {
    std::size_t values = 0;
    std::size_t text_bytes = 0;
  };

  struct open_value {
    document* at;
    YAML::anchor_t anchor;
    tree_size size_before;
    std::optional<std::string> key;
    std::unordered_set<std::string> keys;
  };

  struct anchored_value {
    document value;
    tree_size size;
  };

  [[noreturn]] static void stop(const YAML::Mark& mark, std::string why) {
    throw stopped{{mark.is_null() ? 0 : mark.line + 1, std::move(why)}};
  }

  /// Called before anything is copied.
  void count(const YAML::Mark& mark, tree_size more) {
    size_.values += more.values;
    size_.text_bytes += more.text_bytes;
    if (size_.values > limits_.values_max)
      stop(mark, "there are too many values, counting what aliases repeat: shorten it, or use fewer aliases");
    if (size_.text_bytes > limits_.text_bytes_max)
      stop(mark, "there is too much text, counting what aliases repeat: shorten it, or use fewer aliases");
  }

  bool wants_key() const { return !open_.empty() && open_.back().at->is == kind::object && !open_.back().key; }

  void take_key(const YAML::Mark& mark, const std::string& text) {
    if (text == "<<")
      stop(mark, "merge keys are not supported");
    if (!open_.back().keys.insert(text).second)
      stop(mark, "the key '" + text.substr(0, 64) + "' appears twice");
    count(mark, {0, text.size()});
    open_.back().key = text;
    key_line_ = mark.line + 1;
  }

  /// The line of the next value: that of its key, if it has one. The parser places an empty or nested value a line later.
  int line_of(const YAML::Mark& mark) const { return !open_.empty() && open_.back().key ? key_line_ : mark.line + 1; }

  /// Creates the next value in its parent. The reference stays valid until the value is complete: siblings come later.
  document& place(const YAML::Mark& mark) {
    if (open_.empty())
      return root;
    auto& parent = open_.back();
    if (parent.at->is == kind::array)
      return parent.at->items.emplace_back();
    if (!parent.key)
      stop(mark, "a key must be text");
    parent.at->fields.push_back({std::move(*parent.key), {}});
    parent.key.reset();
    return parent.at->fields.back().value;
  }

  void add(const YAML::Mark& mark, YAML::anchor_t anchor, document d) {
    tree_size size{1, d.text.size()};
    count(mark, size);
    d.line = line_of(mark);
    auto& at = place(mark);
    at = std::move(d);
    if (anchor != YAML::NullAnchor)
      anchored_[anchor] = {at, size};
  }

  void begin(const YAML::Mark& mark, const std::string& tag, YAML::anchor_t anchor, kind what) {
    if (tag != "?" && tag != "!" && !tag.empty())
      stop(mark, "tags are not supported");
    if (open_.size() >= limits_.depth_max)
      stop(mark, "this is nested too deeply");
    auto before = size_;
    count(mark, {1, 0});
    auto line = line_of(mark);
    auto& at = place(mark);
    at.is = what;
    at.line = line;
    open_.push_back({&at, anchor, before, {}, {}});
  }

  void end() {
    auto done = std::move(open_.back());
    open_.pop_back();
    if (done.anchor == YAML::NullAnchor)
      return;
    tree_size size{size_.values - done.size_before.values, size_.text_bytes - done.size_before.text_bytes};
    count({}, size); // counts the copy kept for aliases
    anchored_[done.anchor] = {*done.at, size};
  }

  text_limits limits_;
  std::vector<open_value> open_;
  std::map<YAML::anchor_t, anchored_value> anchored_;
  tree_size size_;
  int key_line_ = 0;
};

int line_at(std::string_view text, std::size_t offset) {
  auto end = text.begin() + static_cast<std::ptrdiff_t>(std::min(offset, text.size()));
  return 1 + static_cast<int>(std::count(text.begin(), end, '\n'));
}

/// Walks through valid JSON text and its document together, and stores the line of each value.
class line_finder {
public:
  explicit line_finder(std::string_view text) : text_{text} {}

  void visit(document& d) {
    skip_to_value();
    d.line = line_;
    switch (d.is) {
    case kind::array:
      ++at_;
      for (auto& item : d.items)
        visit(item);
      skip_to_value();
      ++at_;
      return;
    case kind::object:
      ++at_;
      for (auto& [name, value] : d.fields) {
        skip_to_value();
        skip_string();
        visit(value);
      }
      skip_to_value();
      ++at_;
      return;
    case kind::string:
      return skip_string();
    default:
      while (at_ < text_.size() && !is_between(text_[at_]) && text_[at_] != '}' && text_[at_] != ']')
        ++at_;
    }
  }

private:
  static bool is_between(char c) { return c == ' ' || c == '\t' || c == '\r' || c == '\n' || c == ',' || c == ':'; }

  void skip_to_value() {
    for (; at_ < text_.size() && is_between(text_[at_]); ++at_)
      line_ += text_[at_] == '\n' ? 1 : 0;
  }

  void skip_string() {
    for (++at_; at_ < text_.size() && text_[at_] != '"'; ++at_)
      at_ += text_[at_] == '\\' ? 1 : 0;
    ++at_;
  }

  std::string_view text_;
  std::size_t at_ = 0;
  int line_ = 1;
};

std::string hint_for(std::string_view message) {
  if (message.find("map value") != std::string_view::npos)
    return " (put text with a colon in plain quotes, \"like this\")";
  if (message.find("flow") != std::string_view::npos)
    return " (a bracket is open; # begins a comment, so put text with a # in quotes)";
  if (message.find("anchor") != std::string_view::npos || message.find("alias") != std::string_view::npos)
    return " (put text that begins with * or & in quotes)";
  return {};
}

/// Whether this line, or the one before it, begins with a tab. Parsers notice it late.
bool is_tabbed(std::string_view text, int line) {
  for (int at = 1; !text.empty() && at <= line; ++at) {
    auto row = text.substr(0, text.find('\n'));
    if (at + 1 >= line && row.substr(0, row.find_first_not_of(" \t")).find('\t') != std::string_view::npos)
      return true;
    text.remove_prefix(std::min(text.size(), row.size() + 1));
  }
  return false;
}

} // namespace

std::optional<text_error> parse_yaml(std::string_view text, document& to, const text_limits& limits) {
  // Aliases of aliases multiply: 600 bytes can stand for a billion values.
  auto bounded = limits;
  bounded.values_max = std::min(limits.values_max, 100'000 + 16 * text.size());
  yaml_tree_builder builder{bounded};
  try {
    std::istringstream in{std::string{text}};
    YAML::Parser parser{in};
    while (parser.HandleNextDocument(builder)) {
    }
  } catch (const stopped& s) {
    return s.why;
  } catch (const YAML::Exception& e) {
    auto line = e.mark.is_null() ? 0 : e.mark.line + 1;
    if (is_tabbed(text, line))
      return text_error{line, "it is indented with a tab, which YAML does not allow: use spaces"};
    return text_error{line, "it is not well-formed YAML: " + e.msg + hint_for(e.msg)};
  }
  if (!builder.begun)
    return text_error{1, "it is empty"};
  to = std::move(builder.root);
  return std::nullopt;
}

std::optional<text_error> parse_json_with_lines(std::string_view text, document& to, const text_limits& limits) {
  auto parsed = parse_json(text, {limits.depth_max, limits.values_max});
  if (!parsed) {
    // Parse again to find the line of the mistake.
    boost::json::parse_options options;
    options.max_depth = limits.depth_max;
    boost::json::stream_parser again{{}, options};
    boost::json::error_code ec;
    auto used = again.write_some(text.data(), text.size(), ec);
    int line = ec ? line_at(text, used) : used < text.size() ? line_at(text, used) : 0;
    if (!ec && used == text.size() && !again.done())
      line = line_at(text, text.size());
    return text_error{line, "it is not valid JSON: " + parsed.why().detail};
  }
  to = std::move(*parsed);
  line_finder{text}.visit(to);
  return std::nullopt;
}

} // namespace sluice::json
