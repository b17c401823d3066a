# shellcheck shell=bash
# The clients of Kafka's system tests, a segment on disk, and the deletion of all topics.

prints 'Created' kafka-topics --create --topic compatibility --partitions 1 --replication-factor 3
succeeds \
  kafka-client-compatibility --topic compatibility --offsets-for-times-supported true --cluster-id-supported true \
  --expect-record-too-large-exception false --num-cluster-nodes 3 --create-topics-supported true \
  --describe-acls-supported true --describe-configs-supported true --idempotent-producer-supported true
prints 'Created' kafka-topics --create --topic copies --partitions 1
prints '"consumed":100|"remaining"' \
  kafka-transactional-copier --input-topic numbers --input-partition 0 --output-topic copies \
  --transactional-id copier --transaction-size 20 --consumer-group copiers --max-messages 100
prints 'baseOffset: 0 ' kafka-dump-log --files "$LOG_DIR/orders-1/00000000000000000000.log" --print-data-log

succeeds kafka-topics --delete --topic '[a-z].*'
omits 'orders|assigned|numbers|compatibility|copies' kafka-topics --list
