# SPDX-License-Identifier: Apache-2.0
# A cluster before the component is added. Its image is apache/kafka or the stand-in. The Services are headless and need no kube-proxy.
apiVersion: v1
kind: Service
metadata: {name: kafka}
spec: {clusterIP: None, selector: {app: broker}}
---
apiVersion: v1
kind: Service
metadata: {name: nodes}
spec: {clusterIP: None, selector: {cluster: east}, publishNotReadyAddresses: true}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: east}
data:
  CLUSTER_ID: kmirrordEastCluster001
  KAFKA_HEAP_OPTS: -Xmx384m
  KAFKA_LOG_DIRS: /var/lib/kafka/data/log
  KAFKA_CONTROLLER_QUORUM_VOTERS: 100@controller-0.nodes:9093
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_DEFAULT_REPLICATION_FACTOR: "3"
  KAFKA_MIN_INSYNC_REPLICAS: "2"
  KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: "3"
  KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS: "3"
  KAFKA_LOG_CLEANER_DEDUPE_BUFFER_SIZE: "4194304"
  KAFKA_INITIAL_BROKER_REGISTRATION_TIMEOUT_MS: "600000"
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: broker
  labels: {kmirrord.io/role: broker}
spec:
  replicas: 3
  serviceName: nodes
  selector: {matchLabels: {app: broker}}
  template:
    metadata: {labels: {app: broker, cluster: east}}
    spec:
      terminationGracePeriodSeconds: 120
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 34567}
      containers:
        - name: kafka
          image: kafka:stock
          envFrom: [{configMapRef: {name: east}}]
          env:
            - name: KAFKA_NODE_ID
              valueFrom: {fieldRef: {fieldPath: "metadata.labels['apps.kubernetes.io/pod-index']"}}
            - {name: KAFKA_PROCESS_ROLES, value: broker}
            - {name: KAFKA_LISTENERS, value: "PLAINTEXT://:9092"}
            - {name: KAFKA_ADVERTISED_LISTENERS, value: "PLAINTEXT://broker-$(KAFKA_NODE_ID).nodes:9092"}
          readinessProbe: {tcpSocket: {port: 9092}, periodSeconds: 2, timeoutSeconds: 10}
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
          volumeMounts:
            - {name: data, mountPath: /var/lib/kafka/data}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: controller
  labels: {kmirrord.io/role: controller}
spec:
  serviceName: nodes
  selector: {matchLabels: {app: controller}}
  template:
    metadata: {labels: {app: controller, cluster: east}}
    spec:
      securityContext: {runAsUser: 1000, runAsGroup: 1000, fsGroup: 34567}
      containers:
        - name: kafka
          image: kafka:stock
          envFrom: [{configMapRef: {name: east}}]
          env:
            - {name: KAFKA_NODE_ID, value: "100"}
            - {name: KAFKA_PROCESS_ROLES, value: controller}
            - {name: KAFKA_LISTENERS, value: "CONTROLLER://:9093"}
          readinessProbe: {tcpSocket: {port: 9093}, periodSeconds: 2, timeoutSeconds: 10}
          securityContext:
            runAsNonRoot: true
            allowPrivilegeEscalation: false
            capabilities: {drop: [ALL]}
            seccompProfile: {type: RuntimeDefault}
          volumeMounts:
            - {name: data, mountPath: /var/lib/kafka/data}
  volumeClaimTemplates:
    - metadata: {name: data}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
