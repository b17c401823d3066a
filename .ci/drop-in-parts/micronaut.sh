# shellcheck shell=bash disable=SC2154
# The sample with Micronaut Test Resources, under JUnit and Spock. It uses the functions of quarkus.sh.

part_micronaut() {
  with_framework micronaut clean test '-Dtest=*Test,*Spec,*Check' && expect 7 1
  has_printed 'replaced.*the Kafka of Micronaut Test Resources' 'Tidemark leaves .*containers.kafka.network'
  with_framework micronaut test -Dtest=BillingTest,Failing -Dmaven.test.failure.ignore -Dtidemark.manners=worst
  has_printed 'Tests run: 3, Failures: 1, Errors: 0' 'More in .*Failing' '^Tidemark: [23] of 3 tests met a habit'
  with_framework micronaut test -Dtest=LeftAlone "$original" && expect 1 0
}
