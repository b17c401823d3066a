# shellcheck shell=bash
# Keeps the night within its time. A soak tries fresh seeds for a fixed time, and a matrix runs a share of its cases.
#   BUDGET  scales all times and shares, in percent. It is 100 by default; 300 gives three times as much.
#   TURN    chooses the shares. .ci/full takes the number of the day, so that consecutive nights cover each case.
#           Without it, a script runs all cases of its matrix.
budget=${BUDGET:-100}
[[ $budget =~ ^[1-9][0-9]{0,5}$ ]] || fail "BUDGET is [$budget]; expected a percentage such as 50 or 300"
[[ ${TURN:-0} =~ ^(0|[1-9][0-9]{0,14})$ ]] || fail "TURN is [$TURN]; expected a number such as 7"

# scaled AMOUNT   Prints a time or a count for this budget, at least 1.
scaled() {
  echo $((($1 * budget + 99) / 100))
}

# turns N   Prints how many turns cover a matrix for this budget, if N turns cover it for the default budget.
turns() {
  if [ -n "${TURN:-}" ]; then echo $((($1 * 100 + budget - 1) / budget)); else echo 1; fi
}

# share N   Prints this turn's share of the lines of its input: every N-th line for the default budget, and at least one.
share() {
  awk -v turns="$(turns "$1")" -v turn="${TURN:-0}" '
    { lines[NR] = $0 }
    END {
      if (NR == 0) { print "FAILED: a matrix has no cases" > "/dev/stderr"; exit 1 }
      if (turns > NR) turns = NR
      for (i = 1 + turn % turns; i <= NR; i += turns) print lines[i]
    }'
}

# share_of N CASE...   The same for its arguments.
share_of() {
  printf '%s\n' "${@:2}" | share "$1"
}

# test_methods FILE...   Prints a pattern of Maven for each test method and each nested class of these test classes. A method that is
# taken for a test by mistake fails the check that the named tests have run.
test_methods() {
  awk '
    FNR == 1 { class = FILENAME; sub(/.*\//, "", class); sub(/\.java$/, "", class) }
    /^\r?$/ { isOther = isNested = 0 }
    /^    @(Before|After|Override)/ { isOther = 1 }
    /^    @Nested/ { isNested = 1 }
    !isOther && match($0, /^    void [A-Za-z0-9_]+/) { print class "#" substr($0, 10, RLENGTH - 9) }
    isNested && match($0, /^    class [A-Za-z0-9_]+/) { print class "$" substr($0, 11, RLENGTH - 10) }' "$@"
}

# other_test_classes N FOLDER...   Prints the test classes in these folders that are not in this turn's share, as a file of
# exclusions for Surefire and Failsafe. Such a file replaces their exclusion of nested classes, so it has that one too.
other_test_classes() {
  local all
  all=$(find "${@:2}" -name target -prune -o \( -name '*Test.java' -o -name '*IT.java' \) -print \
    | sed -n 's,.*/src/test/java/,,p' | LC_ALL=C sort -u)
  echo '**/*$*'
  grep -vxFf <(share "$1" <<< "$all") <<< "$all" || true
}

# rotation N   Prints the options of Maven with which each test class runs its first test and this turn's share of the others.
rotation() {
  local autodetection=-Djunit.jupiter.extensions.autodetection
  echo "$autodetection.enabled=true $autodetection.include=io.tidemark.rules.Rotation" \
    "-Drotation.turn=${TURN:-0} -Drotation.turns=$(turns "$1")"
}

# require_no_skipped REPORTS   Fails if Failsafe has skipped a test. With TURN, the rotation skips some on purpose.
require_no_skipped() {
  [ -n "${TURN:-}" ] || grep -q '<skipped>0</skipped>' "$1/failsafe-summary.xml" || fail "tests were skipped; $1 has the reasons"
}

# container_tests N   Prints the options of Maven that choose two container tests, and this turn's share of the other classes.
# Of each class, a share of its tests runs.
container_tests() {
  local classes
  classes=$(find fixture-core/containers/src/test -name '*Container*IT.java' -printf '%f\n' | sed 's/\.java$//' | LC_ALL=C sort \
    | share "$1" | paste -sd,)
  # The share of the tests moves on whenever a class has its turn.
  echo "-Dit.test=TidemarkContainerIT,ContainerBackendIT,$classes $(TURN=${TURN:+$((TURN / $(turns "$1")))} rotation 12)"
}
