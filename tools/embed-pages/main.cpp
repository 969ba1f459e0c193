// embed-pages FOLDER OUTPUT: a build step that writes the files of a folder as the C++ definition of api/http/pages.hpp.
#include "api/http/pages.hpp"

#include <brotli/encode.h>
#include <openssl/evp.h>
#include <openssl/sha.h>

#include <array>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <map>
#include <memory>
#include <set>
#include <sstream>
#include <stdexcept>
#include <string>

#define ZLIB_CONST
#include <zlib.h>

namespace {

const unsigned char* bytes_of(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

std::string sha256_of(std::string_view text) {
  std::string digest(SHA256_DIGEST_LENGTH, '\0');
  SHA256(bytes_of(text), text.size(), reinterpret_cast<unsigned char*>(digest.data()));
  return digest;
}

std::string digest_of(std::string_view text) {
  std::string digits;
  for (unsigned char byte : sha256_of(text).substr(0, 8))
    for (int half : {byte >> 4, byte & 15})
      digits += "0123456789abcdef"[half];
  return digits;
}

/// The Content-Security-Policy sources that allow the inline elements named `tag`, each after a space.
std::string hash_sources(std::string_view html, const std::string& tag) {
  std::string sources;
  for (auto at = html.find('<' + tag); at != std::string_view::npos; at = html.find('<' + tag, at)) {
    auto first = html.find('>', at) + 1;
    at = html.find("</" + tag, first);
    auto digest = sha256_of(html.substr(first, at - first));
    std::array<unsigned char, 45> base64{};
    EVP_EncodeBlock(base64.data(), bytes_of(digest), SHA256_DIGEST_LENGTH);
    sources.append(" 'sha256-").append(reinterpret_cast<const char*>(base64.data())).append("'");
  }
  return sources;
}

// Both streams are flushed to a byte boundary and left open.

std::string open_gzip(std::string_view text) {
  constexpr int window_with_gzip_header = MAX_WBITS + 16;
  z_stream stream{};
  if (deflateInit2(&stream, Z_BEST_COMPRESSION, Z_DEFLATED, window_with_gzip_header, MAX_MEM_LEVEL,
                   Z_DEFAULT_STRATEGY) != Z_OK)
    throw std::runtime_error{"zlib cannot start"};
  std::string out(deflateBound(&stream, text.size()) + 64, '\0');
  stream.next_in = bytes_of(text);
  stream.avail_in = static_cast<uInt>(text.size());
  stream.next_out = reinterpret_cast<unsigned char*>(out.data());
  stream.avail_out = static_cast<uInt>(out.size());
  bool is_whole = deflate(&stream, Z_SYNC_FLUSH) == Z_OK && stream.avail_out > 0;
  out.resize(stream.total_out);
  deflateEnd(&stream);
  if (!is_whole)
    throw std::runtime_error{"zlib failed"};
  return out;
}

std::string open_brotli(std::string_view text) {
  std::unique_ptr<BrotliEncoderState, decltype(&BrotliEncoderDestroyInstance)> encoder{
      BrotliEncoderCreateInstance(nullptr, nullptr, nullptr), BrotliEncoderDestroyInstance};
  std::string out(BrotliEncoderMaxCompressedSize(text.size()) + 64, '\0');
  const auto* next_in = bytes_of(text);
  auto* next_out = reinterpret_cast<unsigned char*>(out.data());
  auto in_left = text.size();
  auto out_left = out.size();
  do {
    if (!encoder || out_left == 0 ||
        !BrotliEncoderCompressStream(encoder.get(), BROTLI_OPERATION_FLUSH, &in_left, &next_in, &out_left, &next_out,
                                     nullptr))
      throw std::runtime_error{"Brotli failed"};
  } while (in_left > 0 || BrotliEncoderHasMoreOutput(encoder.get()));
  out.resize(out.size() - out_left);
  return out;
}

/// A C++ expression of type std::string_view.
std::string literal(std::string_view bytes) {
  std::string text = "{\"";
  for (unsigned char byte : bytes) {
    text += '\\';
    for (int shift : {6, 3, 0})
      text += static_cast<char>('0' + (byte >> shift & 7));
  }
  return text + "\", " + std::to_string(bytes.size()) + '}';
}

/// Empty if there is no such file.
std::string content_of(const std::filesystem::path& path) {
  std::ostringstream content;
  content << std::ifstream{path, std::ios::binary}.rdbuf();
  return content.str();
}

/// NAME.inserted has the scripts and styles that the page NAME inserts into itself later. It is not served.
constexpr const char* inserted_extension = ".inserted";

void write_file(std::ostream& out, const std::filesystem::path& path) {
  static const std::map<std::string, std::string> types{{".html", "text/html; charset=utf-8"},
                                                        {".css", "text/css; charset=utf-8"},
                                                        {".js", "text/javascript; charset=utf-8"},
                                                        {".json", "application/json"},
                                                        {".svg", "image/svg+xml"}};
  auto bytes = content_of(path);
  auto type = types.find(path.extension());
  if (type == types.end() || bytes.empty())
    throw std::runtime_error{path.string() + " is empty, unreadable or of an unknown type"};
  auto html = path.extension() == ".html" ? std::string_view{bytes} : std::string_view{};
  auto fixed = std::string_view{bytes}.substr(
      0, std::min(html.find(sluice::http::fallback_start), html.rfind(sluice::http::body_end)));
  auto allowed = std::string{html} + content_of(path.string() + inserted_extension);
  out << "    {" << path.filename() << ", " << literal(bytes) << ", \"" << type->second << "\", \"" << digest_of(bytes)
      << "\", \"" << hash_sources(allowed, "script") << "\", \"" << hash_sources(allowed, "style") << "\", "
      << fixed.size() << ", " << crc32_z(0, bytes_of(fixed), fixed.size()) << "u, " << literal(open_gzip(fixed)) << ", "
      << literal(open_brotli(fixed)) << "},\n";
}

} // namespace

int main(int count, char** arguments) try {
  if (count != 3)
    throw std::runtime_error{"usage: embed-pages FOLDER OUTPUT"};
  std::set<std::filesystem::path> files;
  for (const auto& entry : std::filesystem::directory_iterator{arguments[1]})
    if (entry.path().extension() != inserted_extension)
      files.insert(entry.path());
  std::ofstream out{arguments[2]};
  out << "// Generated from src/api/web; edit the files there.\n#include \"api/http/pages.hpp\"\n\n"
         "#pragma GCC diagnostic ignored \"-Woverlength-strings\"\n\n"
         "std::span<const sluice::http::embedded_file> sluice::http::embedded_files() {\n"
         "  static constexpr embedded_file all[] = {\n";
  for (const auto& file : files)
    write_file(out, file);
  if (!(out << "  };\n  return all;\n}\n" << std::flush))
    throw std::runtime_error{std::string{"cannot write "} + arguments[2]};
  return 0;

} catch (const std::exception& error) {

  std::cerr << "embed-pages: " << error.what() << '\n';
  return 1;
}
