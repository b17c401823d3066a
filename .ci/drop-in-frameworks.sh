# shellcheck shell=bash disable=SC2154
# The parts of .ci/drop-in for Quarkus, Micronaut, containers, verdicts and the report of a run.

# with_framework PROJECT ARGUMENT...   DOCKER_HOST leads to no engine.
with_framework() {
  DOCKER_HOST=unix://$work/no-engine MICRONAUT_SERVER_HOST=localhost maven "$@"
}

# has_printed PATTERN...
has_printed() {
  local pattern
  for pattern; do
    grep -q "$pattern" "$log" || { tail -80 "$log"; fail "the build has not printed: $pattern"; }
  done
}

# all_of_quarkus ARGUMENT...   One test is asked to fail, for its evidence.
all_of_quarkus() {
  with_framework quarkus clean verify '-Dtest=*Test,*Check,Failing' -Dmaven.test.failure.ignore "$@"
  has_printed 'Tests run: 7, Failures: 1, Errors: 0, Skipped: 0$' 'More in .*Failing' \
    'Tests run: 2, Failures: 0, Errors: 0, Skipped: 0$' 'replaced.*the Kafka of Quarkus Dev Services'
  [ "$(find "$work/quarkus/target/tidemark" -name cluster.html | wc -l)" = 1 ] || fail "a test that has passed has evidence"
}

part_quarkus_older() {
  all_of_quarkus -Dquarkus.version=3.15.1
}

part_quarkus_current() {
  all_of_quarkus -Dtidemark.manners=worst
  has_printed '^Tidemark: [1-7] of 7 tests met a habit'
}

part_quarkus_left() {
  local setting
  for setting in "$original" -Dkafka.bootstrap.servers=kafka.invalid:1 -Dquarkus.devservices.launch-on-shared-network=true; do
    with_framework quarkus test -Dtest=LeftAlone "$setting" && expect 1 0
  done
  has_printed 'Tidemark leaves the Kafka of Quarkus Dev Services .* in a container'
}

# The sample with Quarkus Dev Services, on a current Quarkus and on an older one with long-term support.
part_quarkus() {
  part_quarkus_older
  part_quarkus_current
  part_quarkus_left
}

# The sample with Micronaut Test Resources, under JUnit and Spock.
part_micronaut() {
  with_framework micronaut clean test '-Dtest=*Test,*Spec,*Check' && expect 7 1
  has_printed 'replaced.*the Kafka of Micronaut Test Resources' 'Tidemark leaves .*containers.kafka.network'
  with_framework micronaut test -Dtest=BillingTest,Failing -Dmaven.test.failure.ignore -Dtidemark.manners=worst
  has_printed 'Tests run: 3, Failures: 1, Errors: 0' 'More in .*Failing' '^Tidemark: [23] of 3 tests met a habit'
  with_framework micronaut test -Dtest=LeftAlone "$original" && expect 1 0
}

# An application in a container reaches Kafka in its network. Needs a container engine.
part_network() {
  maven containers test '-Dtest=Network*' -Dtidemark.drop-in=strict && expect 6 2
}

# A RedpandaContainer as Kafka with a schema registry.
part_redpanda() {
  maven containers test -Dtest=RedpandaTest -Dtidemark.drop-in=strict && expect 1 1
}

# Verdicts inside Spring Boot tests with JPA, whose cluster the drop-in supplies.
part_verdict() {
  maven verdict clean test && expect 3 2
  maven verdict clean test -Pboot3 && expect 3 2
  maven verdict clean test -Dtest=ReplayCheck -Dtidemark.replay=true && expect 1 1 && says 'table payment  exactly once'
}

# has_report ARGUMENT...   One test is meant to fail, for the search.
has_report() {
  maven report -Pboot3 clean test -Dtest=ReportCheck -Dtidemark.manners=offset-gaps -Dmaven.test.failure.ignore "$@"
  has_printed 'Tests run: 2, Failures: 1, Errors: 0' '^Tidemark: 2 of 2 tests met a habit' \
    '^  - The test fails only with tidemark.manners=offset-gaps' '^    Evidence: file:.*countsOffsets' \
    '^Risks that the traffic shows (1)' '^  - The producer of the bean .kafkaProducerFactory.' \
    "^  - The test's producer created in .*sendsWithItsOwnProducer"
  [ -f "$work/report/target/tidemark/report.html" ] || fail "the report has no page"
  ! grep -rs 'no habit or incident applied' "$log" "$work/report/target/surefire-reports" || fail "habits applied, and a line denies it"
}

# The report of tidemark.manners with older versions of Spring Boot and Surefire.
part_report() {
  (cd samples/compatibility/drop-in/spring && copy_sources "$work/report")
  # The other tests need a newer Testcontainers.
  find "$work/report/src/test/java" -name '*.java' ! -name ReportCheck.java -delete
  # These versions look for the subclass of a @Configuration by its name before they generate it.
  has_report -Dboot.version=3.3.3
  has_report -Dboot.version=3.4.0 -Dsurefire.version=2.22.2
  has_report -Dboot.version=3.4.0 -Dsurefire.version=2.22.2 -Pold-launcher
}
