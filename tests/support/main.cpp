// One Catch main for all test programs: compiled once.
#define CATCH_CONFIG_RUNNER
#include <catch2/catch.hpp>

int main(int argc, char** argv) {
  Catch::Session session;
  session.configData().rngSeed = 0; // version 3 would choose one at random
  return session.run(argc, argv);
}
