# Runs one check of parts.sh: collects its tests from several builds in one list, builds what they need, and runs them.
# shellcheck shell=bash

# How many tests overlap. tests/SluiceChecks.cmake says how many slots each kind of test takes.
slots=${SLUICE_TEST_SLOTS:-$((4 * $(nproc)))}
output=$PWD/build/test-output
ctest_options=() # the user's
again=''         # nonempty: also run the tests that passed earlier

# build_strictly FOLDER [TARGET...]: like `build`, but warnings are errors, also those of an earlier build.
build_strictly() {
  local warnings
  build "$@"
  warnings=$(cd "$1" && ninja -t commands "${@:2}" | sed -nE 's/.*keep-warnings.* -o ([^ ]+).*/\1.warnings/p' | xargs -r cat)
  [[ $warnings == *warning:* ]] || return 0
  head -n 80 <<<"$warnings" >&2
  die "the compiler has warnings, which the checks treat as errors"
}

# tests_of FOLDER: adds the selected tests of a configured build, and builds what those need that are not left out.
tests_of() {
  local targets
  printf 'subdirs([==[%s]==])\n' "$PWD/$1" >>"$list"
  targets=$(ctest --test-dir "$1" --show-only "${selection[@]}" "${ctest_options[@]}" |
    sed -nE 's/^ *Test +#[0-9]+: //p' | { grep -vxFf "$left_out" || true; } | sed 's/^/needs_/')
  # shellcheck disable=SC2086 # one word for each target
  [[ -z $targets ]] || build_strictly "$1" $targets
}

# also NAME SECONDS TIMEOUT COMMAND...: adds a test that no build declares. It may keep one core busy.
also() {
  local name=$1 seconds=$2 timeout=$3
  shift 3
  {
    printf 'add_test(%s' "$name"
    printf ' [==[%s]==]' "$PWD/tests/measure" nice -n "${niceness:-0}" "$@"
    printf ')\nset_tests_properties(%s PROPERTIES LABELS "check-%s;%s" COST %s TIMEOUT %s' "$name" "$check" "${label:-}" "$seconds" "$timeout"
    printf ' MEASUREMENT seconds=%s SKIP_RETURN_CODE 77 RESOURCE_GROUPS background:1)\n' "$seconds"
  } >>"$list"
}

# Debian has no S3 server that is quick to set up. Without micromamba, the test of buckets is skipped.
need_s3_server() {
  [[ -x build/minio/bin/minio ]] || command -v minio >/dev/null || ! command -v micromamba >/dev/null ||
    micromamba create --quiet --yes --prefix "$PWD/build/minio" --channel conda-forge minio-server >/dev/null ||
    die "micromamba could not install minio-server"
}

# Only the long checks have a `stamp` of their source and resume, and only when they run whole:
# whoever names a test wants to see it run.
resume() {
  [[ -z $again && $(cat "$folder/source" 2>/dev/null) == "$stamp" ]] || : >"$journal"
  say "$stamp" >"$folder/source"
  ((${#ctest_options[@]} == 0)) || return 0
  awk '{last[$2] = $1} END {for (name in last) if (last[name] == "passed") print name}' "$journal" >"$left_out"
  [[ -s $left_out ]] || return 0
  say "$(wc -l <"$left_out") tests passed earlier on the same source; --again repeats them."
  selection_may_be_empty=(--no-tests=ignore)
}

# run_check NAME: calls check_NAME, which may change `selection` and fill the file `left_out`, and runs the tests that it added.
run_check() {
  local check=$1 folder=build/check/$1 began=$SECONDS
  local list=$folder/CTestTestfile.cmake left_out=$folder/left-out.txt journal=$folder/verdicts.txt selection=(-L "^check-$1\$")
  local selection_may_be_empty=()
  mkdir -p "$folder" "$output"
  rm -f "$output/$check"{.xml,-skipped.txt}
  : >"$list"
  : >"$left_out"
  if [[ -z $stamp ]]; then : >"$journal"; else resume; fi
  "check_$check"
  say "set(CTEST_CUSTOM_TESTS_IGNORE $(xargs <"$left_out"))" >"$folder/CTestCustom.cmake"

  step "Testing"
  say "building took $((SECONDS - began)) s; results go to build/test-output/"
  UBSAN_OPTIONS=print_stacktrace=1 python3 -B tools/checks/run_tests.py "$folder" "$output/$check" "$slots" \
    "${selection[@]}" "${selection_may_be_empty[@]}" "${ctest_options[@]}"
  awk '$1 == "failed" {failed[$2] = 1} $1 == "passed" && failed[$2] {failed[$2] = 0; print $2 " failed earlier on the same source, so it is flaky."}' "$journal"
}
