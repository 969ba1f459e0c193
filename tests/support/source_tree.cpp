#include "support/source_tree.hpp"

namespace sluice::test {

std::filesystem::path source_tree() {
  return SLUICE_SOURCE_TREE;
}

} // namespace sluice::test
