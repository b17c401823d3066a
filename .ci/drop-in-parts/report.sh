# shellcheck shell=bash disable=SC2154
# The report of tidemark.manners with older versions of Spring Boot and Surefire. It uses the functions of quarkus.sh.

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

part_report() {
  (cd samples/compatibility/drop-in/spring && copy_sources "$work/report")
  # The other tests need a newer Testcontainers.
  find "$work/report/src/test/java" -name '*.java' ! -name ReportCheck.java -delete
  # These versions look for the subclass of a @Configuration by its name before they generate it.
  has_report -Dboot.version=3.3.3
  has_report -Dboot.version=3.4.0 -Dsurefire.version=2.22.2
  has_report -Dboot.version=3.4.0 -Dsurefire.version=2.22.2 -Pold-launcher
}
