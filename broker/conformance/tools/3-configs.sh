# shellcheck shell=bash
# Configs, quotas, SCRAM users and subscriptions to client metrics.

prints 'Completed updating' \
  kafka-configs --alter --entity-type topics --entity-name orders \
  --add-config max.message.bytes=200000,cleanup.policy=delete
prints 'max.message.bytes=200000 .*DYNAMIC_TOPIC_CONFIG' \
  kafka-configs --describe --entity-type topics --entity-name orders
prints 'min.insync.replicas=[\s\S]*retention.bytes=' \
  kafka-configs --describe --all --entity-type topics --entity-name orders
prints 'Completed updating' \
  kafka-configs --alter --entity-type topics --entity-name orders --delete-config max.message.bytes
reports '(?i)unknown topic config|invalid' \
  kafka-configs --alter --entity-type topics --entity-name orders --add-config nosuch.config=1
reports '(?i)invalid value' \
  kafka-configs --alter --entity-type topics --entity-name orders --add-config retention.ms=abc

prints 'Completed updating' \
  kafka-configs --alter --entity-type brokers --entity-name 1 --add-config log.cleaner.threads=1
prints 'log.cleaner.threads=1' kafka-configs --describe --entity-type brokers --entity-name 1
prints 'log.dirs=|num.io.threads=' kafka-configs --describe --all --entity-type brokers --entity-name 1
prints 'Completed updating' \
  kafka-configs --alter --entity-type brokers --entity-name 1 --delete-config log.cleaner.threads
prints 'Completed updating' \
  kafka-configs --alter --entity-type brokers --entity-default --add-config message.max.bytes=1048600
prints 'message.max.bytes=1048600' kafka-configs --describe --entity-type brokers --entity-default
prints 'Completed updating' \
  kafka-configs --alter --entity-type brokers --entity-default --delete-config message.max.bytes
reports '(?i)cannot|invalid' \
  kafka-configs --alter --entity-type brokers --entity-name 1 --add-config log.dirs=elsewhere
prints 'kafka|=INFO|=WARN' kafka-configs --describe --entity-type broker-loggers --entity-name 1

prints 'Completed updating' \
  kafka-configs --alter --entity-type clients --entity-name billing \
  --add-config producer_byte_rate=1048576,consumer_byte_rate=1048576
prints 'producer_byte_rate=1048576' kafka-configs --describe --entity-type clients --entity-name billing
prints 'Completed updating' \
  kafka-configs --alter --entity-type users --entity-name alice --entity-type clients --entity-default \
  --add-config request_percentage=200
prints 'request_percentage=200' \
  kafka-configs --describe --entity-type users --entity-name alice --entity-type clients --entity-default
prints 'Completed updating' \
  kafka-configs --alter --entity-type clients --entity-name billing \
  --delete-config producer_byte_rate,consumer_byte_rate
prints 'Completed updating' \
  kafka-configs --alter --entity-type users --entity-name alice --entity-type clients --entity-default \
  --delete-config request_percentage
prints 'Completed updating' \
  kafka-configs --alter --entity-type ips --entity-name 127.9.9.9 --add-config connection_creation_rate=1000
prints 'connection_creation_rate=1000' kafka-configs --describe --entity-type ips --entity-name 127.9.9.9
prints 'Completed updating' \
  kafka-configs --alter --entity-type ips --entity-name 127.9.9.9 --delete-config connection_creation_rate

prints 'Completed updating' \
  kafka-configs --alter --entity-type users --entity-name bob \
  --add-config 'SCRAM-SHA-512=[iterations=4096,password=pw]'
prints 'SCRAM-SHA-512=iterations=4096' kafka-configs --describe --entity-type users --entity-name bob
prints 'Completed updating' kafka-configs --alter --entity-type users --entity-name bob --delete-config SCRAM-SHA-512

prints 'Completed updating' \
  kafka-configs --alter --entity-type groups --entity-name classic-readers \
  --add-config consumer.heartbeat.interval.ms=6000
prints 'consumer.heartbeat.interval.ms=6000' \
  kafka-configs --describe --entity-type groups --entity-name classic-readers
prints 'Completed updating' \
  kafka-configs --alter --entity-type groups --entity-name classic-readers \
  --delete-config consumer.heartbeat.interval.ms

prints 'Altered client metrics' \
  kafka-client-metrics --alter --name producer-metrics --metrics org.apache.kafka.producer. --interval 60000
prints 'producer-metrics' kafka-client-metrics --list
prints 'interval.ms=60000' kafka-client-metrics --describe --name producer-metrics
prints 'Deleted client metrics' kafka-client-metrics --delete --name producer-metrics
