# shellcheck shell=bash
# Runs the steps of .ci/run and .ci/full: measures them, and cleans up. The first failure ends the run, unless goes_on is set.
# shellcheck source=.ci/lib.sh
source .ci/lib.sh

work=$(mktemp -d)
touch "$work/started"
goes_on=${GO_ON:-}
times=()
failed=()
not_run=()
foreground=
background=
beside=()
watchdog=
longest_step_minutes=
engine=
# Only .ci/full sets it, after these lines.
unset LACKS_FILE

clean_up() {
  local group
  for group in $foreground $background "${beside[@]}" $watchdog; do
    kill -- "-$group" 2> /dev/null || true
    wait "$group" || true
  done
  [ -z "$engine" ] || .ci/engine stop "$engine"
  rm -rf "$work"
}
trap clean_up EXIT
trap 'cat "$work/background.log"; fail "the step in the background, whose output is above"' USR1

# Starts a command in a process group of its own, which clean_up can end.
spawn() {
  set -m
  "$@" < /dev/null &
  set +m
}

# step NAME COMMAND...
step() {
  printf '\n=== %(%T)T %s\n' -1 "$1"
  spawn "${@:2}"
  foreground=$!
  if [ -n "$longest_step_minutes" ]; then
    spawn end_late "$1" "$foreground"
    watchdog=$!
  fi
  await "$1" "$foreground"
  [ -z "$watchdog" ] || kill -- "-$watchdog" 2> /dev/null || true
  foreground='' watchdog=''
}

# end_late NAME GROUP   Ends a step that hangs, so that it fails and the other steps still run.
end_late() {
  sleep $((longest_step_minutes * 60))
  echo "$1 has not ended within $longest_step_minutes minutes, and is stopped" >&2
  kill -- "-$2"
}

# step_of_root NAME COMMAND...   A step that only root can run. For anybody else, the report lists it as not run.
step_of_root() {
  if is_root; then step "$@"; else not_run+=("$1: it needs root"); fi
}

# await NAME PROCESS [START]
await() {
  local start=${3:-$SECONDS}
  if ! wait "$2"; then
    if [ -s "${LACKS_FILE:-}" ]; then
      not_run+=("$1: $(cat "$LACKS_FILE")")
      rm "$LACKS_FILE"
      return
    fi
    [ -n "$goes_on" ] || fail "$1"
    echo "FAILED: $1" >&2
    failed+=("$1")
  fi
  times+=("$(printf '%3d min %02d s  %s' $(((SECONDS - start) / 60)) $(((SECONDS - start) % 60)) "$1")")
  echo "${times[-1]}"
}

# Runs a command beside the next steps, with the CPU time that they leave, so it must have no timeouts. Its failure ends the
# step that runs then, unless goes_on is set.
in_background() {
  spawn with_idle_priority "$@" > "$work/background.log" 2>&1
  background=$!
}

with_idle_priority() {
  local self=$BASHPID
  chrt --idle --pid 0 "$self" 2> /dev/null || renice -n 19 -p "$self" > /dev/null
  "$@" &
  wait $! || { [ -n "$goes_on" ] || kill -USR1 $$; false; }
}

# await_background NAME
await_background() {
  printf '\n=== %(%T)T %s\n' -1 "$1"
  await "$1" "$background"
  background=
  cat "$work/background.log"
}

need_engine() {
  [ -z "$engine" ] || return 0
  docker version > /dev/null 2>&1 && return
  engine=$(mktemp -d)
  step "A container engine for the tests, since there is none" .ci/engine start "$engine"
  export DOCKER_HOST=unix://$engine/docker.sock
  # Ryuk, and the search for the address of the engine, would need images from a registry.
  export TESTCONTAINERS_RYUK_DISABLED=true TESTCONTAINERS_HOST_OVERRIDE=localhost
}

# all_tests [PREFIX...]   Runs the README's command for the tests.
all_tests() {
  without_skips "$@" bash -c "$(block README.md sh 2)"
}

# without_skips COMMAND...   Runs tests. On Linux, none may be skipped for what the machine lacks.
without_skips() {
  "$@" || { print_failed_reports; return 1; }
  if find . -regextype egrep -regex '.*/(surefire|failsafe)-reports/TEST-.*\.xml' -newer "$work/started" -print0 \
    | { xargs -0 grep -H -B1 '<skipped' || true; } | cut -c1-400 | grep .; then
    fail "tests were skipped, and CI must run all of them. Install what the reason names"
  fi
}

# modules_with TAG...   Prints the modules that have a test with one of these tags.
modules_with() {
  git grep --untracked -lE "^ *@Tag\(\"($(IFS='|'; echo "$*"))\"\)" -- '*.java' | sed 's,/src/test/.*,,' | sort -u
}

# tagged_tests PROFILE TAGS MODULE   Runs the tests of a module that have these tags, against the jars in TIDEMARK_FROM.
# In one build, a module would wait for the tests of the modules that it depends on.
tagged_tests() {
  local log=$work/${3//\//-}.log
  if ! mvn -B "-P$1" "-Dgroups=$2" -pl "$3" "-Dmaven.repo.local=$TIDEMARK_FROM" -Dmaven.test.redirectTestOutputToFile verify 2>&1 \
    | tee "$log" | grep --line-buffered -E 'Building Tidemark|Tests run:|ERROR|Total time'; then
    inside "$3" print_failed_reports
    return 1
  fi
  grep -q 'Tests run: [1-9]' "$log" || fail "no test of $3 with the tags [$2] has run"
}

# exclude_other_tests COPY N FOLDER...   Makes Maven in a copy of the sources run only this turn's share of the test classes in these folders.
exclude_other_tests() {
  other_test_classes "${@:2}" > "$1.excluded"
  printf -- '-D%s.excludesFile=%s\n' surefire "$1.excluded" failsafe "$1.excluded" >> "$1/.mvn/maven.config"
}

# Maven leaves logs and stack traces in files, which a machine of CI does not keep. The names of the failed tests come last, since
# a summary of the run may show only the end of the output.
print_failed_reports() {
  local report reports
  mapfile -t reports < <(find . -path '*/target/*-reports/*.txt' ! -name '*-output.txt' -newer "$work/started" \
    -exec grep -lE '<<< (FAILURE|ERROR)' {} + | head -5)
  [ ${#reports[@]} != 0 ] || return 0
  for report in "${reports[@]}"; do
    printf '\n--- %s\n' "$report"
    tail -30 "${report%.txt}-output.txt" 2> /dev/null | cut -c1-400 || true
    head -120 "$report" | cut -c1-400
  done
  printf '\n--- The failed tests\n'
  grep -hE -A4 --no-group-separator ' -- Time elapsed.*<<< (FAILURE|ERROR)' "${reports[@]}" | awk 'NF && !/^\tat / && n++ < 16' | cut -c1-400 || true
}

# inside FOLDER COMMAND...
inside() (
  cd "$1" || exit
  "${@:2}"
)

# Copies the sources to a folder, with CRLF in all text files but scripts.
copy_with_crlf() {
  copy_sources "$1"
  grep -rIlZ --exclude-dir={.ci,.git,target} '' "$1" | xargs -0 perl -0777 -pi -e 's/\r?\n/\r\n/g unless /\A#!/'
}

report() {
  printf '\nThe steps took %d min %02d s:\n' $((SECONDS / 60)) $((SECONDS % 60))
  printf '%s\n' "${times[@]}"
  [ ${#not_run[@]} = 0 ] || printf 'NOT RUN: %s\n' "${not_run[@]}"
  [ ${#failed[@]} = 0 ] || fail "these steps:$(printf '\n  - %s' "${failed[@]}")"
  if [ ${#not_run[@]} = 0 ]; then
    echo "All steps passed"
  elif [ -n "${MUST_RUN:-}" ]; then
    fail "MUST_RUN is set, and ${#not_run[@]} steps were not run"
  else
    echo "The steps that ran have passed; ${#not_run[@]} were not run"
  fi
}
