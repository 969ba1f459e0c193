// folder-search FOLDER TEXT...: prints a line "TEXT: PLACE" for each place of the data folder that holds one of the texts.
#include "tests/support/folder_search.hpp"

#include <iostream>
#include <span>

int main(int count, char** words) {
  std::span arguments{words, static_cast<std::size_t>(count)};
  if (arguments.size() < 3) {
    std::cerr << "usage: folder-search FOLDER TEXT...\n";
    return 2;
  }
  try {
    for (const char* text : arguments.subspan(2))
      for (const auto& place : sluice::test::places_with(arguments[1], text))
        std::cout << text << ": " << place << '\n';
  } catch (const std::exception& e) {
    std::cerr << "folder-search: " << e.what() << '\n';
    return 1;
  }
  return 0;
}
