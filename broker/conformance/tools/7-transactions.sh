# shellcheck shell=bash
# Transactions.

prints 'writer\s+\d+\s+\d+\s+CompleteCommit' kafka-transactions list
prints 'CompleteCommit' kafka-transactions describe --transactional-id writer
prints 'ProducerId\s+ProducerEpoch' kafka-transactions describe-producers --topic orders --partition 0
prints 'Topic\s+Partition' kafka-transactions find-hanging --broker-id 1
succeeds kafka-transactions forceTerminateTransaction --transactionalId writer
