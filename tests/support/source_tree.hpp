#pragma once

#include <filesystem>

namespace sluice::test {

/// The root of the checkout that the tests were built from.
std::filesystem::path source_tree();

} // namespace sluice::test
