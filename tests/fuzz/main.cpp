// sluice-fuzz TARGET CORPUS_FOLDER [LIBFUZZER OPTION...]: runs one target under libFuzzer.
// sluice-fuzz --targets: lists the targets.
#include "fuzz/targets.hpp"

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <string_view>

extern "C" int LLVMFuzzerRunDriver(int* argc, char*** argv, int (*callback)(const std::uint8_t*, std::size_t));

namespace {

const sluice::fuzz::target* chosen = nullptr;

int check_one(const std::uint8_t* bytes, std::size_t size) {
  chosen->check({reinterpret_cast<const char*>(bytes), size});
  return 0;
}

} // namespace

int main(int argc, char** argv) {
  if (argc == 2 && std::string_view{argv[1]} == "--targets") {
    for (const auto& target : sluice::fuzz::targets())
      std::cout << target.name << '\n';
    return 0;
  }
  for (const auto& target : sluice::fuzz::targets())
    if (argc > 2 && target.name == argv[1])
      chosen = &target;
  if (chosen == nullptr) {
    std::cerr << "Usage: sluice-fuzz TARGET CORPUS_FOLDER|INPUT_FILE [LIBFUZZER OPTION...]\n"
                 "       sluice-fuzz --targets\n";
    return 2;
  }
  const std::filesystem::path corpus{argv[2]};
  if (!std::filesystem::is_regular_file(corpus)) {
    std::filesystem::create_directories(corpus);
    auto number = 0;
    for (const auto& sample : chosen->samples())
      std::ofstream{corpus / ("sample-" + std::to_string(++number)), std::ios::binary} << sample;
  }
  argv[1] = argv[0]; // libFuzzer must not take the target's name for a folder
  --argc;
  ++argv;
  return LLVMFuzzerRunDriver(&argc, &argv, check_one);
}
