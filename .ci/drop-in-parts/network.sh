# shellcheck shell=bash
# An application in a container reaches Kafka in its network. Needs a container engine.
part_network() {
  maven containers test '-Dtest=Network*' -Dtidemark.drop-in=strict && expect 6 2
}
