# shellcheck shell=bash
# A RedpandaContainer as Kafka with a schema registry.
part_redpanda() {
  maven containers test -Dtest=RedpandaTest -Dtidemark.drop-in=strict && expect 1 1
}
