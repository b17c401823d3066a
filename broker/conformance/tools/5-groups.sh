# shellcheck shell=bash
# Consumer, share and streams groups.

prints '(?m)^classic-readers\b' kafka-consumer-groups --list
prints 'classic-readers\s+(Classic\s+|)Empty|classic-readers.*Empty' kafka-consumer-groups --list --state
prints 'new-readers.*Consumer' kafka-consumer-groups --list --type consumer
prints 'GROUP[\s\S]*classic-readers\s+orders\s+\d+\s+\d+\s+\d+\s+\d+' \
  kafka-consumer-groups --describe --group classic-readers
prints 'classic-readers\s+\S*.*Empty' kafka-consumer-groups --describe --group classic-readers --state
prints 'no active members' kafka-consumer-groups --describe --group classic-readers --members
reports '(?i)not.*found|does not exist' kafka-consumer-groups --describe --group missing
prints 'classic-readers\s+orders\s+\d\s+0' \
  kafka-consumer-groups --group classic-readers --topic orders --reset-offsets --to-earliest --execute
prints 'classic-readers\s+orders\s+\d\s+10' \
  kafka-consumer-groups --group classic-readers --topic orders --reset-offsets --shift-by 10 --execute
prints 'classic-readers\s+orders\s+\d\s+\d+' \
  kafka-consumer-groups --group classic-readers --topic orders --reset-offsets --to-datetime 2020-01-01T00:00:00.000 \
  --execute
prints 'classic-readers\s+orders\s+\d\s+\d+' \
  kafka-consumer-groups --group classic-readers --topic orders --reset-offsets --by-duration PT1H --dry-run
prints 'classic-readers\s+orders\s+\d\s+\d+' \
  kafka-consumer-groups --group classic-readers --all-topics --reset-offsets --to-latest --execute
prints 'orders\s+0\s+Successful' kafka-consumer-groups --group classic-readers --topic orders:0 --delete-offsets
prints 'Deletion of requested consumer groups' kafka-consumer-groups --group classic-readers --delete
prints 'new-readers\s+Consumer\s+consumer' kafka-groups --list
prints 'classic-verifiers\b' kafka-groups --list --consumer

prints 'Completed updating' \
  kafka-configs --alter --entity-type groups --entity-name workers --add-config share.auto.offset.reset=earliest
prints 'Processed a total of 500 messages' \
  kafka-console-share-consumer --topic numbers --group workers --max-messages 500 --timeout-ms 20000
prints 'workers' kafka-share-groups --list
prints 'workers\s+numbers' kafka-share-groups --describe --group workers
prints 'workers.*Empty' kafka-share-groups --describe --group workers --state
prints 'workers\s+numbers' kafka-share-groups --reset-offsets --group workers --topic numbers --to-earliest --execute
prints 'records_consumed' kafka-verifiable-share-consumer --topic numbers --group-id workers --max-messages 100
succeeds \
  kafka-configs --alter --entity-type groups --entity-name fast-workers --add-config share.auto.offset.reset=earliest
prints 'start.time' \
  kafka-share-consumer-perf-test --topic orders --num-records 1000 --timeout 60000 --group fast-workers
omits 'rror|nsupported|xception' kafka-share-groups --delete-offsets --group workers --topic numbers
prints 'Deletion of requested share groups' kafka-share-groups --delete --group workers

succeeds kafka-streams-groups --list
prints 'Reset-offsets for input topics|Done|Seek' \
  kafka-streams-application-reset --application-id counter --input-topics orders --force
