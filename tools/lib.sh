# Shared by tools/run, tools/check and tools/cluster. Sourced, not run; expects the repository's root as the current folder.
# shellcheck shell=bash

say() { printf '%s\n' "$*"; }
step() { printf '\n== %s\n' "$*"; }
complain() { printf '%s: %s\n' "$(basename "$0")" "$*" >&2; }
die() {
  complain "$*"
  exit 1
}

# packages_for "KIND...": "name why" per line, for building and for these kinds of tools/packages.
packages_for() {
  local kinds="build $1"
  local when name why
  while read -r when name why; do
    if [[ " $kinds " == *" $when "* ]]; then
      printf '%s %s\n' "$name" "$why"
    fi
  done < <(grep -Ev '^[[:space:]]*(#|$)' tools/packages)
}

is_installed() {
  [[ $(dpkg-query -W -f='${db:Status-Status}' "$1" 2>/dev/null) == installed ]]
}

# offered_package "NAME|OTHER...": the first that is installed or that apt offers, or else the last.
offered_package() {
  local name
  for name in ${1//|/ }; do
    if [[ $name == "${1##*|}" ]] || is_installed "$name" || [[ $(LC_ALL=C apt-cache policy "^$name\$") == *'Candidate: '[0-9]* ]]; then
      break
    fi
  done
  say "$name"
}

# Prints "name why" of what is not there.
missing_packages() {
  local name why
  while read -r name why; do
    name=$(offered_package "$name")
    is_installed "$name" || printf '%s %s\n' "$name" "$why"
  done < <(packages_for "$1")
}

# need_version PROGRAM OLDEST NAME
need_version() {
  local found
  found=$("$1" --version 2>/dev/null | grep -oE '[0-9]+([.][0-9]+)+' | sed -n 1p) || true
  [[ -n $found ]] && printf '%s\n' "$2" "$found" | sort --version-sort --check=quiet ||
    die "needs $3 $2 or later, but $1 is ${found:-not installed}; see docs/how-to/operate/install.md#from-the-source"
}

# Installs what is missing from the packages of this machine's own sources, or says what an administrator has to.
need_packages() {
  local missing names as_root=()
  command -v dpkg-query >/dev/null && command -v apt-get >/dev/null ||
    die "needs Debian 12 or 13 (apt-get and dpkg-query are not here); on other systems, see docs/how-to/operate/install.md#try-the-demos"
  need_version "${CXX:-c++}" 16 GCC
  need_version cmake 4.4 CMake
  missing=$(missing_packages "$1")
  [[ -n $missing ]] || return 0
  mapfile -t names < <(cut -d' ' -f1 <<<"$missing")
  say "These Debian packages are missing:"
  sed -E 's/^([^ ]+) (.*)$/\1\t\2/' <<<"$missing" | while IFS=$'\t' read -r name why; do
    printf '  %-23s %s\n' "$name" "$why"
  done
  if [[ $(id -u) -ne 0 ]]; then
    if ! command -v sudo >/dev/null || ! { sudo -n true 2>/dev/null || [[ -t 0 && -t 2 ]]; }; then
      complain "there is no right to install them; ask an administrator for:"
      say "  apt-get install --no-install-recommends ${names[*]}" >&2
      exit 1
    fi
    as_root=(sudo)
  fi
  say "Installing them now."
  local quiet=(env DEBIAN_FRONTEND=noninteractive apt-get -q -y)
  # Package lists may be absent or out of date: they are fetched once, when a first try shows it.
  if ! "${as_root[@]}" "${quiet[@]}" install --no-install-recommends "${names[@]}" >/dev/null 2>&1; then
    "${as_root[@]}" "${quiet[@]}" update >/dev/null || complain "the package lists could not be refreshed; trying all the same"
    mapfile -t names < <(missing_packages "$1" | cut -d' ' -f1)
    "${as_root[@]}" "${quiet[@]}" install --no-install-recommends "${names[@]}" ||
      die "installing failed; the packages are: ${names[*]}"
  fi
}

# Other people's clients, TypeScript and type definitions, which Debian does not have.
need_npm_packages() {
  need_version node 26 Node.js
  PATH=$PWD/build/outside/node_modules/.bin:$PATH
  cmp -s tests/e2e/outside/package.json build/outside/installed.json && return 0
  install -D -m 644 tests/e2e/outside/package.json build/outside/package.json
  npm install --prefix build/outside --ignore-scripts --no-audit --no-fund --no-package-lock --loglevel=error ||
    die "npm could not install tests/e2e/outside/package.json"
  cp build/outside/package.json build/outside/installed.json
}

# configure FOLDER OPTION...: a build folder with just these options. Cheap when it is so already.
configure() {
  local folder=$1
  shift
  local wanted="$PWD $*"
  if [[ -f $folder/build.ninja && $(cat "$folder/.configured" 2>/dev/null) == "$wanted" ]]; then
    return 0
  fi
  mkdir -p "$folder"
  if ! cmake -S . -B "$folder" -G Ninja "$@" >"$folder/configure.log" 2>&1; then
    tail -n 40 "$folder/configure.log" >&2
    die "configuring $folder failed; all of it is in $folder/configure.log"
  fi
  printf '%s\n' "$wanted" >"$folder/.configured"
}

# build/, with the tests declared.
configure_build() { configure build -DCMAKE_BUILD_TYPE=Release -DSLUICE_TESTS=ON; }

# One job per core, fewer where memory is short: the largest translation units take about 2.5 GB each.
build_jobs() {
  local cores memory_mb jobs
  cores=$(nproc)
  memory_mb=$(($(awk '/^MemAvailable/ {print $2}' /proc/meminfo) / 1024))
  jobs=$((memory_mb / 2500))
  ((jobs >= 1)) || jobs=1
  ((jobs <= cores)) || jobs=$cores
  printf '%s\n' "$jobs"
}

# step_weight FOLDER LINE: about how many seconds the step in this line of ninja's output takes, by the size of its source files.
step_weight() {
  local unit
  if [[ $2 =~ Building\ CXX\ object\ (.*)/CMakeFiles/.*/([^/]*_[0-9]+[.]cpp)[.]o$ ]] && unit=$1/${BASH_REMATCH[1]}/${BASH_REMATCH[2]} && [[ -s $unit ]]; then
    say $((8 + $(cut -d'"' -f2 "$unit" | xargs cat 2>/dev/null | wc -c) / 4000))
  elif [[ $2 == *'Building CXX object'* ]]; then
    say 10
  else
    say 0
  fi
}

# build_weight FOLDER [TARGET...]: of all steps that are due.
build_weight() {
  local line total=0
  # Under its own name, a dry run would end at the check whether the file is up to date.
  ninja -C "$1" build.ninja >/dev/null 2>&1 || true # the build reports it
  cp "$1/build.ninja" "$1/dry-run.ninja"
  while IFS= read -r line; do
    total=$((total + $(step_weight "$1" "$line")))
  done < <(ninja -C "$1" -f dry-run.ninja -n "${@:2}" 2>/dev/null)
  say "$total"
}

# show_progress FOLDER WEIGHT: copies ninja's output to FOLDER/build.log, and says how far it is and how long the rest will take.
show_progress() {
  local line began=$SECONDS shown=$SECONDS finished=0 total=$2 left
  tee "$1/build.log" | while IFS= read -r line; do
    [[ $line == \[* ]] || continue
    finished=$((finished + $(step_weight "$1" "$line")))
    ((SECONDS - shown >= 15 && finished < total)) || continue
    left='' shown=$SECONDS
    ((finished * 5 < total)) || left=", about $(((SECONDS - began) * (total - finished) / finished / 60 + 1)) min left"
    say "  $((100 * finished / total)) % done$left"
  done
}

# compile FOLDER [TARGET...]: builds and shows the progress. Call it in a subshell: ninja replaces the shell, so that a signal reaches it.
compile() {
  local folder=$1 weight
  weight=$(build_weight "$@")
  shift
  exec > >(show_progress "$folder" "$weight") 2>&1
  exec ninja -C "$folder" -j "$(build_jobs)" "$@"
}

# compile_failed FOLDER: shows the errors of `compile`, and exits.
compile_failed() {
  grep -E 'FAILED|error' -A 5 "$1/build.log" | head -n 80 >&2 || true
  die "the build failed; its whole output is in $1/build.log"
}

# build FOLDER [TARGET...]
build() {
  local folder=$1 from=$SECONDS
  step "Building in $folder/"
  (compile "$@") || compile_failed "$folder"
  say "built in $((SECONDS - from)) s"
}
