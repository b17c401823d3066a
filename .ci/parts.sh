# shellcheck shell=bash
# The parts of the gate that do not always run. They are chosen in this order:
#   1. Each part whose files the change touches runs, however long that takes. The change is the branch since it has left origin/main,
#      or on main itself the last commit, and in both cases what is not committed yet.
#   2. The part whose turn it is runs if it fits into the gate's 45 minutes, and in any case if it is the only one so far.
#   3. On main, each other part whose files have changed since the newest release runs if it fits. All parts together do not fit.
# The report lists a chosen part that has not fitted as not run.
#   BASE   the commit at which the change begins. Nothing before it counts.
#   TURN   chooses the part that runs unchanged, and the shares of tests. The default is the number of commits.
#   PARTS  replaces the choice: "all", "none", or names such as "gallery pages". These run however long they take.

# Each line has a part, the minutes that it takes in a lane, and its files as pathspecs of Git.
part_files='
gallery      5  .ci/verdicts chaos/gallery/src chaos/gallery/pom.xml chaos/src/main/*/judge/* chaos/src/main/*/exactlyonce/*
java25       5  pom.xml .mvn
java25_junit 4  fixture-junit5/src/main/*/nested/* fixture-junit5/drop-in/src/main/*/patch/*
services     7  .ci/services chaos/src/*/gateway/* chaos/src/*Postgres* chaos/src/*MariaDb* chaos/src/*Redis* chaos/src/*/judge/restore/*
systems      4  .ci/systems .gitattributes broker/*/disk/* broker/src/main/*/network/* */PortReservation.java
mutants      2  broker/src/main broker/src/test/*/simulation/*
conformance  2  .ci/conformance broker/conformance broker/src/main
pages        3  .ci/pages fixture-core/standalone/src/browser */src/main/*.css */src/main/*.js */src/main/*/html/* */src/main/*/page/*
first_test   2  .ci/first-test README.md samples/docs
class_path   3  .ci/class-path samples/class-path *pom.xml
drop_in      2  .ci/drop-in samples/drop-in fixture-junit5/drop-in
compat       2  .ci/compat fixture-core/libraries fixture-core/src/main/*/clients/* samples/src samples/pom.xml'

part_gallery() { .ci/verdicts short; }
part_services() { .ci/services; }
part_conformance() { SHORT=1 .ci/conformance; }
part_pages() { BUILT=1 .ci/pages; }
part_first_test() { .ci/first-test; }
part_class_path() { .ci/class-path short; }
part_drop_in() { .ci/drop-in short; }

part_mutants() {
  named_tests mvn -B -q -Pquick -pl broker "-Dmaven.repo.local=$TIDEMARK_FROM" test -Dtest=ClusterMutationTest \
    -Dtidemark.simulation.mutations=some -Dmaven.test.redirectTestOutputToFile || { print_failed_reports; return 1; }
}

part_compat() {
  # The samples have to compile with the oldest versions too.
  rm -r samples/target/test-classes
  .ci/compat short
}

# A seventh of the tests. Seven does not divide the number of parts, so the share differs each time that this part has its turn.
part_java25() {
  TURN=$turn budget=100 exclude_other_tests "$PWD" 7 broker chaos fixture-core fixture-junit5 samples
  all_tests env "JAVA_HOME=$(jdk 25)"
}

# All tests of the modules that load and change classes.
part_java25_junit() {
  without_skips env "JAVA_HOME=$(jdk 25)" mvn -B -q -pl fixture-junit5,fixture-junit5/spring,fixture-junit5/drop-in \
    "-Dmaven.repo.local=$TIDEMARK_FROM" verify
}

# Java 25, CRLF, and the rules of macOS and Windows: the tests of ports and files, those that read the checkout, and the slow one of
# code that differs between Java versions.
part_systems() {
  # The lint compiles the sources with CRLF. Here they keep their classes, and Maven copies the resources again.
  convert_to_crlf .
  find . -name '*.class' -exec touch {} +
  JAVA_HOME=$(jdk 25) named_tests .ci/systems/strict ports,files mvn -B -q -Pquick -pl samples -am verify \
    "-Dtest=PortReservationTest,NettyNetworkTest,FileSystemDisk*Test,*PageCache*Test,LogDirectoryTest,ConfigEffectTest,Docs*Test,OrdersTest" \
    "-Dit.test=FirstStepsIT,OwnLayoutIT,LogDirectoryMoveIT,ReplicaPageCacheIT,PowerLossIT,EveryLoginIT,ClientClockIT"
}

part_names() {
  awk 'NF { print $1 }' <<< "$part_files"
}

branch_point() {
  local fork
  fork=$(git merge-base HEAD origin/main 2> /dev/null) && [ "$fork" != "$(git rev-parse HEAD)" ] && echo "$fork"
}

newest_release() {
  basename -s .zip .ci/released/*.zip | git rev-list --no-walk --max-count=1 --stdin 2> /dev/null || echo "the newest release"
}

# may_start PART
may_start() {
  [[ " ${required[*]} " == *" $1 "* ]] \
    || [ $((SECONDS + 60 * $(awk -v part="$1" '$1 == part { print $2 }' <<< "$part_files"))) -le $((44 * 60)) ]
}

# start_parts PART...
start_parts() {
  local part
  for part; do
    await_free_lane
    if may_start "$part"; then
      in_lane "The part $part" in_built_copy "part_$part"
    else
      not_run+=("the part $part, which this change does not touch: no time was left. Run it with: .ci/full gate-$part")
    fi
  done
}

# has_changed BASE PART
has_changed() {
  local row
  read -ra row <<< "$(grep "^$2 " <<< "$part_files")"
  ! git diff --quiet "$1" -- "${row[@]:2}" || [ -n "$(git ls-files --others --exclude-standard -- "${row[@]:2}")" ]
}

# Sets turn, required and chosen, which begins with the required parts, and prints the choice. The order of the others moves on with
# the turn, so that no part is always the last.
choose_parts() {
  local base earlier commit names first part others=()
  turn=${TURN:-$(git rev-list --count HEAD)}
  # With TURN, the scripts would run a share of their short forms.
  unset TURN
  required=()
  case ${PARTS:-} in
    all) mapfile -t required < <(part_names) ;;
    none) ;;
    '')
      if base=${BASE:-$(branch_point)}; then
        earlier=$base
      else
        # Several commits may have arrived on main at once, so the parent commit alone would hide changes.
        base=HEAD~ earlier=$(newest_release)
      fi
      for commit in "$base" "$earlier"; do
        git cat-file -e "$commit^{commit}" 2> /dev/null \
          || fail "this clone has no commit [$commit] to compare with. Set BASE or PARTS, or run \"git fetch --unshallow\""
      done
      mapfile -t names < <(part_names)
      first=$((turn % ${#names[@]}))
      for part in "${names[@]:first}" "${names[@]:0:first}"; do
        if has_changed "$base" "$part"; then
          required+=("$part")
        elif [ "$part" = "${names[first]}" ] || has_changed "$earlier" "$part"; then
          others+=("$part")
        fi
      done
      echo "The change since $(git rev-parse --short "$base") touches [${required[*]}]. It is the turn of ${names[first]}."
      if [ ${#required[@]} = 0 ]; then
        required=("${others[0]}")
        others=("${others[@]:1}")
      fi
      ;;
    *) read -ra required <<< "$PARTS" ;;
  esac
  chosen=("${required[@]}" "${others[@]}")
  for part in "${chosen[@]}"; do
    grep -qxF -- "$part" <(part_names) || fail "there is no part [$part]. The parts are: $(part_names | xargs)"
  done
  echo "To repeat this run: TURN=$turn PARTS='${chosen[*]:-none}' .ci/run"
  echo "Left to other turns and to .ci/full: [$(part_names | grep -vxFf <(printf '%s\n' "${chosen[@]}") | xargs)]"
}
