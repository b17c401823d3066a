# shellcheck shell=bash
# Deletion of records, log directories, elections and reassignments.

echo '{"partitions":[{"topic":"orders","partition":0,"offset":5}],"version":1}' > deletion.json
prints 'partition: orders-0\s+low_watermark: 5' kafka-delete-records --offset-json-file deletion.json
prints '(?m)^orders:0:5' kafka-get-offsets --topic-partitions orders:0 --time -2
prints '"partition":"orders-\d","size":\d+' kafka-log-dirs --describe --topic-list orders
echo '{"partitions":[{"topic":"orders","partition":1}]}' > election.json
prints 'Valid replica already elected|Successfully completed leader election' \
  kafka-leader-election --election-type PREFERRED --path-to-json-file election.json
prints '(?i)Valid replica already elected|not needed' \
  kafka-leader-election --election-type UNCLEAN --topic orders --partition 1
echo '{"topics":[{"topic":"assigned"}],"version":1}' > topics.json
prints 'Proposed partition reassignment configuration' \
  kafka-reassign-partitions --generate --topics-to-move-json-file topics.json --broker-list 1,2,3
echo '{"version":1,"partitions":[{"topic":"assigned","partition":0,"replicas":[2]},
  {"topic":"assigned","partition":1,"replicas":[2,1]}]}' > reassignment.json
prints 'Successfully started partition reassignments' \
  kafka-reassign-partitions --execute --reassignment-json-file reassignment.json --throttle 50000000
soon_prints 'No partition reassignments found' kafka-reassign-partitions --list
prints 'Reassignment of partition .* is completed' \
  kafka-reassign-partitions --verify --reassignment-json-file reassignment.json
prints 'Partition: 0\s+Leader: 2\s+Replicas: 2\s' kafka-topics --describe --topic assigned
prints 'None of the specified partition moves are active|Successfully cancelled' \
  kafka-reassign-partitions --cancel --reassignment-json-file reassignment.json
reports 'max lag is|verification process is started' \
  kafka-replica-verification --topics-include orders --report-interval-ms 1000 --time -1
