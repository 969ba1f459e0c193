# What each check installs, builds and runs. check_NAME selects the tests with the label check-NAME, unless it sets `selection`.
# shellcheck shell=bash disable=SC2034,SC2154 # runner.sh and tools/check share variables with this file

list_parts() {
  cat <<'END'
full           the same as --full
optimised      the unit tests of the modules without I/O and the one-node simulation, without sanitizers
long           the longest end-to-end tests: the nemesis, the alert drill, nginx, Prometheus
seeds          long simulations and generated requests, with new seeds
engines        a purchase in WebKit and in Firefox
releases       upgrades from earlier releases, which are built from git history
compatibility  the last release's API and CLI suites, against these programs
procedures     the manual's procedures on test hosts; needs root
platforms      the README, the package, the image and the client on fresh Debian 12 and 13; needs root
planted        the simulators must find each planted bug
sanitizers     the modules without I/O, with every check of the sanitizers
threads        ThreadSanitizer
fuzz           libFuzzer, two minutes for each parser
clang          a build with clang, file by file, and its unit tests
tidy           clang-tidy of all source, with the static analyzer
END
}

part_names() { list_parts | cut -d' ' -f1; }

# main_build [KIND...]: the tests of build/, with these kinds of tools/packages.
main_build() {
  need_packages "tests $*"
  configure_build
  [[ " $* " != *" check "* ]] || need_npm_packages
  tests_of build
}

# Debug (-Og): compiling with sanitizers takes half as long as with -O2, which the tests do not win back.
# sanitized_build FOLDER CHECKS_LEFT_OUT
sanitized_build() {
  configure "$1" -DCMAKE_BUILD_TYPE=Debug -DSLUICE_TESTS=ON -DSLUICE_PURE_ONLY=ON -DSLUICE_SANITIZE=address,undefined -DSLUICE_SANITIZE_EXCEPT="$2"
  tests_of "$1"
}

# lint [COMMAND...]: the command runs clang-tidy's part.
lint() {
  local label=lint niceness=19
  also lint 90 1200 "$PWD/tools/lint" layout includes links planted scripts python pages
  also clang_tidy 120 4800 "$@" "$PWD/tools/lint" cpp
}

# A release that this copy cannot build makes its tests skip.
build_releases() {
  need_packages releases
  tools/released "$@" || (($? == 77))
}

check_quick() {
  selection=(-L '^unit$' -L "^$module\$")
  main_build
}

check_basic() { main_build check; }

# One build, and of the slow tests as many as fit. It uses no result of an earlier run.
check_ci() {
  local commits=0 since
  selection=(-L '^check-(basic|ci|full)$')
  need_packages "tests check e2e lint"
  configure_build
  since=$(last_full_pass)
  ! has_commit HEAD || commits=$(git rev-list --count HEAD)
  { ! has_commit "$since" || files_changed_since "$since"; } | python3 -B tools/checks/selection.py build "$commits" >"$left_out"
  main_build check e2e lint
  need_s3_server
  rm -rf build/check/ci/cache
  lint env XDG_CACHE_HOME="$PWD/build/check/ci/cache"
}

check_full() {
  local from seed
  main_build check e2e lint
  build_strictly build sluice-sim
  if has_commit HEAD; then from=$(git rev-parse HEAD); else from=$(source_stamp); fi
  seed=$((0x${from:0:7} * 1000))
  niceness=19 also new_seeds 300 3600 "$PWD/build/bin/sluice-sim" --seeds "$seed..$((seed + 999))" --keep-going
  need_s3_server
  # The checks of every pointer access double the time of code generation and mostly repeat AddressSanitizer's.
  sanitized_build build-asan null,alignment,pointer-overflow,vptr,object-size
  lint
}

check_optimised() { main_build; }

check_long() { main_build check e2e namespaces long; }

check_seeds() {
  local seed=$((RANDOM * 32768 + RANDOM + 1000000)) bin=$PWD/build/bin
  need_packages tests
  configure_build
  build_strictly build sluiced sandbox-provider sluice-sim raft-sim control_sim_tests cluster_tests model_tests
  also new_models 300 1200 env SLUICE_MODEL_SEEDS="$seed..$((seed + 2999))" "$bin/model_tests" "[promises]"
  also new_requests 60 600 env SLUICE_SEED="$seed" SLUICE_BIN="$bin" "$PWD/tests/e2e/run" property_test
  also long_simulation 300 600 "$bin/sluice-sim" --seeds "$seed..$((seed + 1000000))" --minutes 5
  also long_control_simulation 300 900 env SLUICE_CONTROL_SEEDS="$seed..$((seed + 9999))" "$bin/control_sim_tests" "[seeds]"
  also long_address_simulation 300 900 "$bin/cluster_tests" "[addresses-long]"
  also long_raft_simulation 300 600 "$bin/raft-sim" --seeds "$seed..$((seed + 1000000))" --minutes 5
}

check_engines() { main_build engines; }

check_releases() {
  build_releases
  main_build check e2e
}

check_compatibility() {
  local tree=$PWD/build/last-release suites suite
  main_build check e2e long
  build_strictly build sluiced sluicectl sandbox-provider e2e_programs
  suites=$(python3 -B tools/checks/compatibility.py "$tree")
  ln -s "$PWD/build-released" "$tree" # some cases need the programs that tools/released builds
  cd "$tree" && need_npm_packages && cd - >/dev/null || return # the versions that these suites were written for
  for suite in $suites; do
    also "released_$suite" 30 900 env SLUICE_BIN="$PWD/build/bin" SLUICE_TEST_OUTPUT="$output/released_$suite" "$tree/tests/e2e/run" "$suite"
  done
}

check_procedures() {
  build_releases 0.2
  main_build check e2e namespaces procedures
}

check_platforms() {
  local run=$PWD/tests/platforms/run release
  slots=1 # each step uses all cores, and they share the systems
  need_packages tests
  for release in bookworm trixie; do
    also "readme_$release" 1800 7200 "$run" readme "$release"
    also "package_$release" 1500 7200 "$run" package "$release"
  done
  also mixed_systems 600 7200 "$run" mixed bookworm trixie
  also image 400 7200 "$run" image trixie # longer tests start first, so the package is there
  also client 200 7200 "$run" client trixie
}

check_planted() {
  local planted=(python3 -B "$PWD/tests/planted/planted.py") tree=$PWD/build-planted/source bug
  need_packages tests
  "${planted[@]}" copy "$tree"
  (
    cd "$tree" || exit
    configure build -DCMAKE_BUILD_TYPE=Release -DSLUICE_TESTS=ON -DSLUICE_PURE_ONLY=ON
    build build sluice-sim raft-sim sim_tests cluster_tests domain_tests
  )
  for bug in $("${planted[@]}" list); do
    also "planted_$bug" 15 3600 "${planted[@]}" search "$tree/build/bin" "$bug"
  done
  also shrinking 10 600 env SLUICE_BUG=second_ticket "$tree/build/bin/sim_tests" "[shrinking]"
}

check_sanitizers() {
  selection=(-L '^check-(full|sanitizers)$')
  need_packages tests
  sanitized_build build-ubsan ''
}

# ThreadSanitizer cannot see the synchronisation inside Debian's CAF and RocksDB, so tests that run those are left out.
check_threads() {
  local programs=(net_tests http_tests) program
  need_packages tests
  configure build-tsan -DCMAKE_BUILD_TYPE=Debug -DSLUICE_TESTS=ON -DSLUICE_SANITIZE=thread
  build_strictly build-tsan "${programs[@]}"
  for program in "${programs[@]}"; do
    also "${program}_threads" 60 900 "$PWD/build-tsan/bin/$program"
  done
}

# configure_clang FOLDER OPTION...: with the C++ library of GCC 16, not Debian's.
configure_clang() { configure "$@" -DCMAKE_CXX_COMPILER=clang++-22 "-DCMAKE_CXX_FLAGS=--gcc-install-dir=$(dirname "$(g++ -print-libgcc-file-name)")"; }

check_fuzz() {
  local targets target
  need_packages "tests clang fuzz"
  configure_clang build-fuzz -DCMAKE_BUILD_TYPE=Debug -DSLUICE_TESTS=ON -DSLUICE_SANITIZE=address,undefined,fuzzer-no-link
  build_strictly build-fuzz sluice-fuzz
  targets=$(build-fuzz/bin/sluice-fuzz --targets)
  for target in $targets; do
    also "fuzz_$target" 120 600 "$PWD/build-fuzz/bin/sluice-fuzz" "$target" "$PWD/build-fuzz/corpus/$target" \
      -max_total_time=120 -timeout=60 "-artifact_prefix=$output/fuzz-$target-"
  done
}

check_clang() {
  selection=(-L '^unit$' -LE '^sim$')
  need_packages "tests clang"
  configure_clang build-clang -DCMAKE_BUILD_TYPE=Release -DSLUICE_TESTS=ON -DSLUICE_UNITY=OFF
  build_strictly build-clang
  tests_of build-clang
}

check_tidy() {
  need_packages "tests lint"
  also clang_tidy_all 5700 14400 "$PWD/tools/lint" cpp-all
}
