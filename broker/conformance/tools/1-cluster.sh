# shellcheck shell=bash
# Brokers, features and the quorum.

prints '\(id: \d+ rack.*\) -> \([\s\S]*Produce\(0\): .*usable[\s\S]*Metadata\(3\)' kafka-broker-api-versions
prints 'Cluster ID: \S+' kafka-cluster cluster-id
prints '1\s+\S+\s+\d+' kafka-cluster list-endpoints
prints 'Feature: metadata.version.*FinalizedVersionLevel' kafka-features describe
prints '.' kafka-features upgrade --feature transaction.version=2 --dry-run
prints 'ClusterId:[\s\S]*LeaderId:[\s\S]*CurrentVoters:' kafka-metadata-quorum describe --status
prints 'NodeId[\s\S]*Leader' kafka-metadata-quorum describe --replication
