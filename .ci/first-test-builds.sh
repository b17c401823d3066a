# shellcheck shell=bash disable=SC2154
# The modes of first-test that look at what a build tool shows. They use its functions and variables.

builds=samples/docs/new-project.md

# boot3_note PATTERN   Prints what matches in the section on Spring Boot 3.5.
boot3_note() {
  sed -n '/^### Spring Boot 3\.5/,/^## /p' $builds | grep -oP -- "$1" || fail "the section on Spring Boot 3.5 of $builds has no [$1]"
}

boot3_version() {
  boot3_note '3\.5\.\d+'
}

# shows COUNT PATTERN   So many lines of the console match, so that a missing line fails and a doubled one too.
shows() {
  [ "$(grep -cE -- "$2" "$log")" = "$1" ] || { cut -c1-300 "$log" | tail -150; fail "expected $1 lines on the console that match [$2]"; }
}

# names_page PATTERN   The console has one line that ends with the address of a page, and that page exists.
names_page() {
  shows 1 "$1file:///.*\.html$"
  [ -s "$(sed -nE "s,.*$1file://(/.*\.html)$,\1,p" "$log")" ] || fail "the page after [$1] does not exist"
}

# gradle_project NAME NUMBER_OF_THE_BUILD PAGE...   Pastes a build, and the examples and the dependencies of these pages.
gradle_project() {
  local page
  folder=$work/gradle/$1
  mkdir -p "$folder"
  # It takes the plugins from Maven Central.
  cp samples/compatibility/gradle/settings.gradle.kts "$folder"
  block $builds kotlin "$2" > "$folder/build.gradle.kts"
  for page in "${@:3}"; do
    blocks "$page" java 'package ' save "$folder"
    blocks "$page" kotlin 'dependencies {' echo >> "$folder/build.gradle.kts"
  done
}

# The builds share a daemon, as those of a user do. It has its own registry, so that no other daemon is stopped with it.
gradle_here() {
  gradle -p "$folder" -g "$tools/gradle-home" --console=plain "-Dorg.gradle.daemon.registry.base=$work/daemons" "-Dmaven.repo.local=$m2" \
    "-Dorg.gradle.jvmargs=-Xmx1500m -XX:+UseSerialGC -XX:TieredStopAtLevel=1" -Pkotlin.compiler.execution.strategy=in-process \
    "$@" < /dev/null > "$log" 2>&1
}

# gradle_test SUCCESSFUL|FAILED ARGUMENT...
gradle_test() {
  gradle_here test "${@:2}" || true
  shows 1 "^BUILD $1"
  echo "ran after $SECONDS s: gradle test ${*:2} in ${folder##*/}"
}

passed_all() {
  shows "$(grep -rhE '^ *@Test\b' "$folder/src/test" | grep -c .)" ' PASSED$'
}

# add_test CLASS STATEMENT   Saves a test that writes two records, and then does one more thing.
add_test() {
  save "$folder" "package com.example.added;

import static org.junit.jupiter.api.Assertions.*;

import io.tidemark.Cluster;
import io.tidemark.junit5.*;
import org.apache.kafka.clients.producer.*;
import org.junit.jupiter.api.Test;

@KafkaCluster(topics = @Topic(name = \"orders\"))
class $1 {
    @Test
    void writes(Cluster cluster, Producer<String, String> producer) throws Exception {
        producer.send(new ProducerRecord<>(\"orders\", \"first\")).get();
        long offset = producer.send(new ProducerRecord<>(\"orders\", \"second\")).get().offset();
        $2
    }
}"
}

# has_one_report BUILD_FOLDER TESTS   The console and the only page count these tests.
has_one_report() {
  local page=$folder/$1/tidemark/report.html
  shows 1 "Tidemark: $2 of $2 tests met a habit"
  shows "$(grep -c 'tests met a habit' "$log")" "The whole report: file://.*/$1/tidemark/report.html$"
  [ "$(echo "$folder/$1"/tidemark/report*)" = "$page" ] || fail "the run has not left exactly one report: $(ls "$folder/$1/tidemark")"
  grep -q "$2 of $2 tests met a habit" "$page" || fail "the page of the run does not count $2 tests"
}

gradle_guide() {
  gradle_project plain 1 README.md samples/docs/first-{test,faults}.md
  cp -R samples/compatibility/gradle/src "$folder"
  gradle_test SUCCESSFUL
  passed_all
  shows 0 'WARN|Tidemark: '
}

gradle_failure() {
  add_test FailingTest 'cluster.broker(1).kill(); assertEquals(7, offset, "the offset");'
  gradle_test FAILED --tests '*FailingTest'
  shows 1 'the offset ==> expected: <7> but was: <1>'
  shows 1 '^Tidemark: the cluster when FailingTest.writes failed:'
  shows 1 '^What stands out:'
  names_page 'More in '
  gradle_test FAILED -Dtidemark.evidence.dir=none
  shows 0 ' PASSED$'
  grep -q 'Tidemark refuses \[tidemark.evidence.dir\]' "$log" || fail "the console does not name the unknown setting"
}

gradle_forks() {
  add_test CountingTest 'assertEquals(1, offset);'
  add_test FirstForkTest ''
  add_test SecondForkTest ''
  echo 'tasks.test { maxParallelForks = 2; forkEvery = 1 }' >> "$folder/build.gradle.kts"
  gradle_test FAILED --tests '*ForkTest' --tests '*CountingTest' -Dtidemark.manners=offset-gaps
  has_one_report build 3
  shows 1 '^  - The test fails only with tidemark.manners=offset-gaps'
  grep -q CountingTest "$folder/build/tidemark/report.html" || fail "the page has lost the entry of a fork"
  grep -q '^Tidemark repeats the failed test' "$log" || fail "the console does not show the search for the habit"
  # The repetitions have failed too.
  names_page 'More in '
  shows 1 '^Tidemark: the cluster when'

  # Gradle would find the second run up to date, or take it from the cache.
  for _ in 1 2; do
    gradle_test SUCCESSFUL --build-cache --configuration-cache --tests '*ForkTest' -Dtidemark.manners=offset-gaps
    has_one_report build 2
  done
  ! grep CountingTest "$folder/build/tidemark/report.html" || fail "the page shows a test of an earlier run"
}

gradle_apache_kafka() {
  block samples/docs/backends.md kotlin 1 >> "$folder/build.gradle.kts"
  add_test ApacheTest 'assertNotEquals(0, ProcessHandle.current().children().count(), "the processes of the nodes");'
  gradle_test SUCCESSFUL --tests '*ApacheTest' -Dtidemark.backend=apache-kafka
  shows 1 ' PASSED$'
}

gradle_spring() {
  gradle_project boot4 2 $builds
  gradle_test SUCCESSFUL
  passed_all
  shows 1 ':: Spring Boot :: +\(v4\.'

  # The changes that the page lists for Spring Boot 3.5, which Tidemark still supports.
  gradle_project boot3 2 $builds
  sed -i -E "/org\.springframework\.boot/s/4\.[0-9]+\.[0-9]+/$(boot3_version)/; s/spring-boot-starter-kafka/spring-boot-starter/" "$folder/build.gradle.kts"
  printf 'dependencies {\n%s\n%s\n}\n' 'implementation("org.springframework.kafka:spring-kafka")' "$(boot3_note 'testImplementation\(.*\)')" \
    >> "$folder/build.gradle.kts"
  gradle_test SUCCESSFUL
  passed_all
  shows 1 ':: Spring Boot :: +\(v3\.'
}

gradle_verdict() {
  gradle_project verdict 2 samples/docs/first-verdict.md
  gradle_test SUCCESSFUL --tests '*ShopTest'
  grep -qE '^ExactlyOnce(:| after)' "$log" || fail "the console does not show the progress of the verdict"
  shows 1 '^Tidemark: ShopTest.paysEachOrderOnce$'
  names_page '^  '
}

with_gradle() {
  local part
  PATH=$tools/gradle/bin:$PATH
  command -v gradle > /dev/null || from_conda "$tools/gradle" --no-deps gradle=9.3.1
  trap 'gradle_here --stop; rm -rf "$work"' EXIT
  # The last three continue in the project of the guide.
  for part in verdict spring guide failure forks apache_kafka; do
    "gradle_$part"
  done
  echo "passed in $SECONDS s: the guide with Gradle"
}

maven_here() {
  mvn -B -ntp -f "$folder" "$@" < /dev/null > "$log" 2>&1 || { cut -c1-300 "$log" | tail -150; fail "mvn $*"; }
  echo "ran after $SECONDS s: mvn $* in ${folder##*/}"
}

with_maven() {
  folder=$work/maven/boot3
  project "$folder" $builds 2
  to_boot3 "$folder"
  maven_here test
  shows 1 'Tests run: 1, Failures: 0, Errors: 0, Skipped: 0$'
  shows 1 ':: Spring Boot :: +\(v3\.'

  folder=$work/maven/forks
  project "$folder" /dev/null 1
  insert "$folder" '</plugins>' "$(block samples/docs/findings.md xml 1)"
  add_test FirstForkTest ''
  add_test SecondForkTest ''
  add_test ThirdForkIT ''
  maven_here verify -DforkCount=2 -DreuseForks=false -Dtidemark.manners=offset-gaps
  has_one_report target 3
  maven_here test -DforkCount=2 -Dtidemark.manners=offset-gaps
  has_one_report target 2
  echo "passed in $SECONDS s: Spring Boot 3.5 and forks with Maven"
}
