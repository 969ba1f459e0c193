// Against the roots that RFC 6962's authors publish for their test entries, and against a plain recursion.
#include "base/core/hash/merkle_tree.hpp"

#include <catch2/catch.hpp>

#include <bit>
#include <optional>
#include <set>
#include <string>

namespace merkle_tree_test {

using namespace sluice;

namespace {

std::string bytes(std::initializer_list<int> values) {
  std::string text;
  for (int v : values)
    text += static_cast<char>(v);
  return text;
}

/// The root that an entry and its path lead to; empty if the path has another length.
std::optional<sha256_digest> root_from(const std::string& entry, std::size_t index, std::size_t size,
                                       std::vector<sha256_digest> path) {
  if (index >= size || path.empty() != (size == 1))
    return std::nullopt;
  if (size == 1)
    return sha256('\0' + entry);
  std::string sibling(path.back().begin(), path.back().end());
  path.pop_back();
  auto left = std::bit_floor(size - 1);
  auto below = index < left ? root_from(entry, index, left, path) : root_from(entry, index - left, size - left, path);
  if (!below)
    return std::nullopt;
  std::string own(below->begin(), below->end());
  return sha256('\1' + (index < left ? own + sibling : sibling + own));
}

struct kept_tree {
  void add(const std::string& entry) { tree.add(leaves.emplace_back(merkle_tree::leaf_of(entry))); }

  std::size_t size() const { return tree.size(); }

  sha256_digest root(std::size_t size) { return tree.root(size, source()); }

  std::vector<sha256_digest> path(std::size_t index, std::size_t size) { return tree.path(index, size, source()); }

  merkle_tree::leaf_source source() {
    runs_read.clear();
    return [this](std::size_t index) {
      runs_read.insert(index / merkle_tree::run);
      return leaves.at(index);
    };
  }

  merkle_tree tree;
  std::vector<sha256_digest> leaves;
  std::set<std::size_t> runs_read;
};

} // namespace

TEST_CASE("merkle tree: known roots") {
  const std::vector<std::string> entries{
      "",
      bytes({0x00}),
      bytes({0x10}),
      bytes({0x20, 0x21}),
      bytes({0x30, 0x31}),
      bytes({0x40, 0x41, 0x42, 0x43}),
      bytes({0x50, 0x51, 0x52, 0x53, 0x54, 0x55, 0x56, 0x57}),
      bytes({0x60, 0x61, 0x62, 0x63, 0x64, 0x65, 0x66, 0x67, 0x68, 0x69, 0x6A, 0x6B, 0x6C, 0x6D, 0x6E, 0x6F}),
  };
  kept_tree tree;
  CHECK(hex_of(tree.root(0)) == "e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855");
  for (const auto& entry : entries)
    tree.add(entry);
  CHECK(hex_of(tree.root(1)) == "6e340b9cffb37a989ca544e6bb780a2c78901d3fb33738768511a30617afa01d");
  CHECK(hex_of(tree.root(2)) == "fac54203e7cc696cf0dfcb42c92a1d9dbaf70ad9e621f4bd8d98662f00e3c125");
  CHECK(hex_of(tree.root(3)) == "aeb6bcfe274b70a14fb067a5e5578264db0fa9b51af5e0ba159158f329e06e77");
  CHECK(hex_of(tree.root(8)) == "5dc9da79a70659a9ad559cb701ded9a2ab9d823aad2f4960cfe370eff4604328");
}

TEST_CASE("merkle tree: every entry proves itself in every longer list, and no other does") {
  kept_tree tree;
  for (int i = 0; i < 200; ++i)
    tree.add(std::to_string(i));
  for (std::size_t size = 1; size <= tree.size(); ++size)
    for (std::size_t index = 0; index < size; ++index) {
      auto path = tree.path(index, size);
      REQUIRE(tree.runs_read.size() <= 2);
      REQUIRE(root_from(std::to_string(index), index, size, path) == tree.root(size));
      REQUIRE(root_from(std::to_string(index + 1), index, size, path) != tree.root(size));
      path.push_back(tree.root(size));
      REQUIRE_FALSE(root_from(std::to_string(index), index, size, path));
    }
  CHECK_FALSE(root_from("0", 1, 1, {}));
}

} // namespace merkle_tree_test
