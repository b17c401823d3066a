groups:
  - name: kafka
    rules:
      - alert: BrokerDown
        expr: up < 1
        for: 1m
      - alert: PartitionsUnderReplicated
        expr: kafka_server_replicamanager_underreplicatedpartitions > 0
        for: 5m
      - alert: WritesRefused
        expr: kafka_server_replicamanager_underminisrpartitioncount > 0
      - alert: NotOneActiveController
        expr: sum(kafka_controller_kafkacontroller_activecontrollercount) != 1
        for: 1m
      - alert: TransactionHangs
        expr: kafka_server_replicamanager_partitionswithlatetransactionscount > 0
      - alert: GroupFallsBehind
        expr: sum by (consumergroup, topic) (kafka_consumergroup_lag) > 100
