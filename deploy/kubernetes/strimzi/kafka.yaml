# SPDX-License-Identifier: Apache-2.0
apiVersion: kafka.strimzi.io/v1
kind: Kafka
metadata:
  name: east
spec:
  kafka:
    # Built from docker/strimzi/Dockerfile. Always change both together.
    image: kmirrord-strimzi:1.2.0-kafka-4.3.1
    version: 4.3.1
    listeners:
      - {name: tls, port: 9093, type: internal, tls: true, authentication: {type: scram-sha-512}}
    authorization:
      type: simple
    config:
      default.replication.factor: 3
      min.insync.replicas: 2
    # A KafkaNodePool's own template.pod or template.kafkaContainer replaces the one below; Strimzi does not merge them.
    template:
      pod:
        metadata:
          labels:
            kmirrord.io/daemon: "true"
        # Both JVMs unpack native libraries into /tmp, which has 5 MiB by default.
        tmpDirSizeLimit: 100Mi
        volumes:
          - {name: kmirrord-bridge, configMap: {name: kmirrord-bridge}}
          - {name: kmirrord-daemon, configMap: {name: kmirrord, optional: true}}
          - {name: kmirrord-sources, secret: {secretName: kmirrord-sources, defaultMode: 0440, optional: true}}
          - {name: kmirrord-ca, secret: {secretName: east-cluster-ca-cert, optional: true}}
          # The User Operator creates this Secret only after the brokers have started.
          - {name: kmirrord-user, secret: {secretName: kmirrord, defaultMode: 0440, optional: true}}
      kafkaContainer:
        volumeMounts:
          - {name: kmirrord-bridge, mountPath: /mnt/kmirrord/bridge, readOnly: true}
          - {name: kmirrord-daemon, mountPath: /mnt/kmirrord/daemon, readOnly: true}
          - {name: kmirrord-sources, mountPath: /mnt/kmirrord/sources, readOnly: true}
          - {name: kmirrord-ca, mountPath: /mnt/kmirrord/ca, readOnly: true}
          - {name: kmirrord-user, mountPath: /mnt/kmirrord/user, readOnly: true}
  entityOperator:
    userOperator: {}
---
apiVersion: kafka.strimzi.io/v1
kind: KafkaNodePool
metadata:
  name: nodes
  labels:
    strimzi.io/cluster: east
spec:
  replicas: 3
  roles: [broker, controller]
  # The limit includes 1280 MiB for the daemon, so the broker's heap must not be derived from it.
  jvmOptions: {-Xms: 2g, -Xmx: 2g}
  resources:
    requests: {cpu: "1", memory: 6Gi}
    limits: {memory: 6Gi}
  storage:
    type: jbod
    volumes:
      - {id: 0, type: persistent-claim, size: 100Gi}
