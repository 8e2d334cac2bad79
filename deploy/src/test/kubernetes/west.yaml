# SPDX-License-Identifier: Apache-2.0
# The source of SidecarIT. The daemons use the SCRAM listener, on which a changed password takes effect within seconds.
apiVersion: v1
kind: Service
metadata: {name: west}
spec: {clusterIP: None, selector: {app: west}, publishNotReadyAddresses: true}
---
apiVersion: v1
kind: Pod
metadata: {name: west, labels: {app: west}}
spec:
  containers:
    - name: kafka
      image: kafka:stock
      env:
        - {name: CLUSTER_ID, value: kmirrordWestCluster001}
        - {name: KAFKA_HEAP_OPTS, value: -Xmx384m}
        - {name: KAFKA_NODE_ID, value: "1"}
        - {name: KAFKA_PROCESS_ROLES, value: "broker,controller"}
        - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092,CONTROLLER://:9093,SCRAM://:9094"}
        - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://west:9092,SCRAM://west:9094"}
        - {name: KAFKA_LISTENER_SECURITY_PROTOCOL_MAP, value: "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SCRAM:SASL_PLAINTEXT"}
        - {name: KAFKA_CONTROLLER_LISTENER_NAMES, value: CONTROLLER}
        - {name: KAFKA_CONTROLLER_QUORUM_VOTERS, value: "1@localhost:9093"}
        - {name: KAFKA_SASL_ENABLED_MECHANISMS, value: SCRAM-SHA-512}
        - name: KAFKA_LISTENER_NAME_SCRAM_SCRAM___SHA___512_SASL_JAAS_CONFIG
          value: org.apache.kafka.common.security.scram.ScramLoginModule required;
        - {name: KAFKA_CONNECTIONS_MAX_REAUTH_MS, value: "20000"}
        - {name: KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR, value: "1"}
        - {name: KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS, value: "1"}
        - {name: KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE, value: "4194304"}
      readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 2, timeoutSeconds: 10}
