# shellcheck shell=bash
# Producers, consumers and offsets. Later files use their records, groups and transactions.

seq 1 1000 | sed 's/.*/k&:v&/' > records.txt
succeeds \
  kafka-console-producer --topic orders --reader-property parse.key=true --reader-property key.separator=: \
  --command-property acks=all < records.txt
prints '(?m)^v1000$[\s\S]*Processed a total of 1000 messages|(?m)^v1$[\s\S]*Processed a total of 1000 messages' \
  kafka-console-consumer --topic orders --from-beginning --max-messages 1000 --timeout-ms 20000
prints 'Partition:\d+\s+Offset:\d+[\s\S]*k\d+' \
  kafka-console-consumer --topic orders --from-beginning --max-messages 5 --timeout-ms 20000 \
  --formatter-property print.key=true --formatter-property print.partition=true \
  --formatter-property print.offset=true --formatter-property print.timestamp=true
prints 'Processed a total of 3 messages' \
  kafka-console-consumer --topic orders --partition 0 --offset 5 --max-messages 3 --timeout-ms 20000
prints 'Processed a total of 10 messages' \
  kafka-console-consumer --topic orders --from-beginning --max-messages 10 --timeout-ms 20000 \
  --isolation-level read_committed
prints 'Processed a total of 1000 messages' \
  kafka-console-consumer --topic orders --group new-readers --from-beginning --max-messages 1000 --timeout-ms 20000 \
  --command-property group.protocol=consumer
prints 'Processed a total of 1000 messages' \
  kafka-console-consumer --topic orders --group classic-readers --from-beginning --max-messages 1000 \
  --timeout-ms 20000
for codec in none gzip snappy lz4 zstd; do
  prints '500 records sent' \
    kafka-producer-perf-test --topic orders --num-records 500 --record-size 200 --throughput -1 \
    --command-property acks=all compression.type="$codec"
done
prints '500 records sent' \
  kafka-producer-perf-test --topic orders --num-records 500 --record-size 200 --throughput -1 \
  --command-property acks=0 enable.idempotence=false
prints '500 records sent' \
  kafka-producer-perf-test --topic orders --num-records 500 --record-size 200 --throughput -1 \
  --command-property acks=1 enable.idempotence=false
prints '2000 records sent' \
  kafka-producer-perf-test --topic orders --num-records 2000 --record-size 100 --throughput 2000 \
  --transactional-id writer --transaction-duration-ms 200
prints 'start.time' kafka-consumer-perf-test --topic orders --num-records 3000 --timeout 20000
prints 'start.time' \
  kafka-consumer-perf-test --topic orders --num-records 3000 --timeout 20000 --group fast-readers \
  --command-property group.protocol=consumer
prints 'Avg latency' kafka-e2e-latency --topic orders --num-records 100 --producer-acks all --record-size 100
prints '"acked":500|"name":"tool_data".*"acked":500' \
  kafka-verifiable-producer --topic numbers --max-messages 500 --acks -1 --value-prefix 1
prints 'records_consumed|"name":"shutdown_complete"' \
  kafka-verifiable-consumer --topic numbers --group-id classic-verifiers --max-messages 500 --reset-policy earliest \
  --group-protocol classic
prints '(?=[\s\S]*records_consumed)(?=[\s\S]*"count":[1-9])' \
  kafka-verifiable-consumer --topic numbers --group-id new-verifiers --max-messages 500 --reset-policy earliest \
  --group-protocol consumer

prints '(?m)^orders:0:\d+' kafka-get-offsets --topic orders
prints '(?m)^orders:3:0' kafka-get-offsets --topic orders --time -2
prints '(?m)^orders:0:\d+' kafka-get-offsets --topic orders --time -3
prints '(?m)^orders:0:0' kafka-get-offsets --topic orders --time 1000
prints '(?m)^orders:1:\d+' kafka-get-offsets --topic-partitions orders:1
