#include "sandbox-provider/card_tokens.hpp"

#include "base/core/text/text_id.hpp"
#include "base/crypto/crypto.hpp"

#include <cerrno>
#include <cstring>
#include <fstream>
#include <stdexcept>

#include <fcntl.h>
#include <unistd.h>

namespace sluice::sandbox {

namespace {

constexpr std::string_view prefix = "tok_";
constexpr std::size_t key_size = 32;

/// Empty: there is none yet.
std::string read_key(const std::filesystem::path& file) {
  std::ifstream in{file};
  std::string text;
  if (!(in >> text))
    return {};
  auto key = from_hex(text);
  if (!key || key->size() != key_size)
    throw std::runtime_error{file.string() + " is damaged; without it nothing but its tokens is lost: delete it"};
  return *std::move(key);
}

} // namespace

card_tokens::card_tokens(const std::filesystem::path& folder) {
  auto file = folder / "token.key";
  key_ = read_key(file);
  if (!key_.empty())
    return;
  auto key = crypto::random_bytes<key_size>();
  auto text = hex(key) + "\n";
  int fd = ::open(file.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  bool is_written =
      fd >= 0 && ::write(fd, text.data(), text.size()) == static_cast<ssize_t>(text.size()) && ::fsync(fd) == 0;
  std::string why = is_written ? "" : std::strerror(errno);
  if (fd >= 0)
    ::close(fd);
  if (!is_written)
    throw std::runtime_error{"cannot write " + file.string() + ": " + why};
  key_.assign(key.begin(), key.end());
}

std::string card_tokens::token_of(std::string_view card) const {
  return std::string{prefix} + crypto::base64url(crypto::seal(key_, card));
}

std::optional<std::string> card_tokens::card_of(std::string_view token) const {
  if (!token.starts_with(prefix))
    return std::nullopt;
  auto sealed = crypto::from_base64url(token.substr(prefix.size()));
  return sealed ? crypto::unseal(key_, *sealed) : std::nullopt;
}

} // namespace sluice::sandbox
