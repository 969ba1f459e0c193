# What the checks and tools/release need of the git history, above all the last commit on which tools/check --full passed.
# shellcheck shell=bash

full_record=tools/checks/full-passed

last_full_pass() { tail -n 1 "$full_record"; }

# False in a source archive, even if it was unpacked inside another repository.
has_commit() { [[ -e .git ]] && git merge-base --is-ancestor "$1" HEAD 2>/dev/null; }

# Without this, a rebase would silently end clang-tidy's checks and the selection by changes.
need_valid_record() {
  ! has_commit HEAD || has_commit "$(last_full_pass)" || [[ $(git rev-parse --is-shallow-repository) == true ]] ||
    die "$full_record names a commit that HEAD does not descend from, perhaps after a rebase; restore the file's previous version"
}

# files_changed_since COMMIT: whether the change is committed or not. The record itself is no change of the source.
files_changed_since() {
  git diff --name-only --no-renames "$1" -- . ":!$full_record"
  git ls-files --others --exclude-standard
}

# is_source_of COMMIT
is_source_of() { has_commit "$1" && [[ -z $(files_changed_since "$1") ]]; }

describe_full_pass() {
  local commit
  commit=$(last_full_pass)
  if is_source_of "$commit"; then
    say "tools/check --full has passed on this source."
  elif has_commit "$commit"; then
    say "tools/check --full last passed $(git rev-list --count "$commit..HEAD") commits ago, on ${commit:0:8}."
  else
    say "tools/check --full last passed on ${commit:0:8}, which is not in this copy's git history."
  fi
}

# record_full_pass COMMIT: the one whose source the check began with; empty if there were uncommitted changes, then or since.
record_full_pass() {
  if ! has_commit "$(last_full_pass)"; then
    say "The pass is not recorded: without the git history, clang-tidy did not see all changes."
  elif [[ -z $1 ]] || ! is_source_of "$1"; then
    say "The pass is not recorded, since the source had uncommitted changes. Commit them, and run tools/check --full again."
  elif ! is_source_of "$(last_full_pass)"; then
    sed -i "\$s/.*/$1/" "$full_record"
    say "The pass is recorded in $full_record; commit that file."
  fi
}

# Changes whenever a file other than build products and data is written, even if the change is undone. It needs no git history.
source_stamp() {
  find . \( -path './build*' -o -path './var*' -o -path "./$full_record" -o -name .git -o -name __pycache__ \) -prune -o -type f -printf '%p %C@\n' |
    LC_ALL=C sort | sha256sum | cut -c1-16
}
