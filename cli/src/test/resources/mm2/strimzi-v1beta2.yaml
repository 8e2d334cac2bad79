apiVersion: v1
kind: ConfigMap
metadata:
  name: metrics
---
apiVersion: kafka.strimzi.io/v1beta2
kind: KafkaMirrorMaker2
metadata:
  name: dr
spec:
  replicas: 2
  connectCluster: east
  clusters:
    - alias: west
      bootstrapServers: kafka.west.example.com:9093
      tls:
        trustedCertificates:
          - secretName: west-ca
            certificate: ca.crt
      authentication:
        type: scram-sha-512
        username: mm2
        passwordSecret:
          secretName: west-user
          password: password
    - alias: east
      bootstrapServers: kafka.east.example.com:9092
  mirrors:
    - sourceCluster: west
      targetCluster: east
      sourceConnector:
        tasksMax: 4
        config:
          replication.factor: -1
          replication.policy.class: org.apache.kafka.connect.mirror.IdentityReplicationPolicy
          sync.topic.acls.enabled: False
          topics: overridden
      checkpointConnector:
        config:
          sync.group.offsets.enabled: "true"
      heartbeatConnector: {}
      topicsPattern: orders-.*|users
      topicsBlacklistPattern: orders-tmp
      groupsPattern: billing-.*
