# shellcheck shell=bash
# Topics. Later files use the topics orders and assigned.

prints 'Created topic orders' \
  kafka-topics --create --topic orders --partitions 3 --replication-factor 3 --config retention.ms=86400000
reports 'already exists' kafka-topics --create --topic orders
omits 'Error' kafka-topics --create --if-not-exists --topic orders
reports '(?i)replication factor' kafka-topics --create --topic refused --replication-factor 30
reports '(?i)illegal|invalid' kafka-topics --create --topic 'a b!' --partitions 1
prints 'Created topic assigned' kafka-topics --create --topic assigned --replica-assignment 1,1
prints '(?m)^orders$' kafka-topics --list
prints 'TopicId: \S+\s+PartitionCount: 3\s+ReplicationFactor: 3[\s\S]*retention.ms=86400000[\s\S]*Partition: 2\s+Leader: \d+' \
  kafka-topics --describe --topic orders
succeeds kafka-topics --alter --topic orders --partitions 4
prints 'PartitionCount: 4' kafka-topics --describe --topic orders
reports '(?i)partition' kafka-topics --alter --topic orders --partitions 1
omits 'Partition: ' kafka-topics --describe --under-replicated-partitions --topic orders
omits 'Partition: ' kafka-topics --describe --unavailable-partitions --topic orders
omits 'Partition: ' kafka-topics --describe --under-min-isr-partitions --topic orders
reports 'does not exist' kafka-topics --describe --topic missing
