# SPDX-License-Identifier: Apache-2.0
# Two clusters: west has one node, east three. Each node has the storage bridge and a daemon. A producer and a consumer use the
# topic orders. docker/demo builds the images and starts the services in order. Ports are open on this host only.
name: kmirrord-demo

x-kafka: &kafka
  image: kmirrord-demo-kafka
  pull_policy: never
  restart: unless-stopped
  healthcheck:
    # A broker opens its port when it is ready. Kafka's tools would start a JVM for every check.
    test: ["CMD", "bash", "-c", "exec 3<>/dev/tcp/127.0.0.1/9092"]
    interval: 5s
    timeout: 10s
    start_period: 10m

x-kafka-environment: &kafka-environment
  # The image's settings, with a disk floor of 256 MiB: the default of 10 GiB is more than a laptop's VM may have free.
  JDK_JAVA_OPTIONS: -javaagent:/opt/kmirrord-bridge/bridge/storage-bridge.jar=socket.path=/run/kmirrord-bridge/bridge.sock,allowed.users=10001,fences.required=true,disk.floor.bytes=268435456
  KAFKA_HEAP_OPTS: -Xmx512m
  KAFKA_LOG_DIRS: /var/lib/kafka/data
  KAFKA_OFFSETS_TOPIC_NUM_PARTITIONS: "3"
  KAFKA_TRANSACTION_STATE_LOG_NUM_PARTITIONS: "3"
  KAFKA_PROCESS_ROLES: broker,controller
  KAFKA_LISTENERS: INTERNAL://:9092,REPLICATION://:9094,HOST://:19092,CONTROLLER://:9093
  KAFKA_LISTENER_SECURITY_PROTOCOL_MAP: INTERNAL:PLAINTEXT,REPLICATION:PLAINTEXT,HOST:PLAINTEXT,CONTROLLER:PLAINTEXT
  # A switchover cannot move the clients of the brokers' own listener.
  KAFKA_INTER_BROKER_LISTENER_NAME: REPLICATION
  KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
  KAFKA_GROUP_INITIAL_REBALANCE_DELAY_MS: "0"

x-west: &west
  <<: *kafka-environment
  CLUSTER_ID: kmirrordWestCluster001
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@west-1:9093
  KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: "1"
  KAFKA_TRANSACTION_STATE_LOG_REPLICATION_FACTOR: "1"
  KAFKA_TRANSACTION_STATE_LOG_MIN_ISR: "1"

x-east: &east
  <<: *kafka-environment
  CLUSTER_ID: kmirrordEastCluster001
  KAFKA_CONTROLLER_QUORUM_VOTERS: 1@east-1:9093,2@east-2:9093,3@east-3:9093
  KAFKA_DEFAULT_REPLICATION_FACTOR: "3"
  KAFKA_MIN_INSYNC_REPLICAS: "2"

x-kmirrord: &kmirrord
  image: kmirrord-demo
  pull_policy: never
  restart: unless-stopped
  stop_grace_period: 15s
  environment:
    # At the demo's throughput, the optimizing compiler costs more CPU time than it saves.
    JDK_JAVA_OPTIONS: -XX:TieredStopAtLevel=1
  healthcheck:
    # Not /readyz: a daemon is not ready until the first mirror has created the state topic.
    test: ["CMD", "healthcheck", "/healthz"]
    interval: 5s
    start_period: 10m

x-client: &client
  image: kmirrord-demo-kafka
  pull_policy: never
  # Started once the topic exists.
  profiles: [clients]
  restart: unless-stopped
  entrypoint: ["bash", "/demo/client"]
  environment:
    JDK_JAVA_OPTIONS: -XX:TieredStopAtLevel=1
    KAFKA_HEAP_OPTS: -Xmx128m
  volumes:
    - ./config/client:/demo/client:ro
    - clients-data:/var/lib/kafka/data

services:
  west-1:
    <<: *kafka
    environment:
      <<: *west
      KAFKA_NODE_ID: "1"
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://west-1:9092,REPLICATION://west-1:9094,HOST://localhost:19091
    ports:
      - "127.0.0.1:19091:19092"
    volumes:
      - west-1-bridge:/run/kmirrord-bridge
      - west-1-data:/var/lib/kafka/data

  west-1-kmirrord:
    <<: *kmirrord
    depends_on:
      # Its volume gets owner and mode from the node's image.
      west-1:
        condition: service_started
    volumes:
      - west-1-bridge:/run/kmirrord-bridge
      - west-1-kmirrord-data:/var/lib/kmirrord
      - ./config/west.properties:/etc/kmirrord/kmirrord.properties:ro
    configs:
      - {source: east-profile, target: /etc/kmirrord/sources/east.properties}

  east-1:
    <<: *kafka
    environment:
      <<: *east
      KAFKA_NODE_ID: "1"
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://east-1:9092,REPLICATION://east-1:9094,HOST://localhost:19092
    ports:
      - "127.0.0.1:19092:19092"
    volumes:
      - east-1-bridge:/run/kmirrord-bridge
      - east-1-data:/var/lib/kafka/data

  east-1-kmirrord:
    <<: *kmirrord
    depends_on:
      # Its volume gets owner and mode from the node's image.
      east-1:
        condition: service_started
    volumes:
      - east-1-bridge:/run/kmirrord-bridge
      - east-1-kmirrord-data:/var/lib/kmirrord
      - ./config/east.properties:/etc/kmirrord/kmirrord.properties:ro
    configs:
      - {source: west-profile, target: /etc/kmirrord/sources/west.properties}

  east-2:
    <<: *kafka
    environment:
      <<: *east
      KAFKA_NODE_ID: "2"
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://east-2:9092,REPLICATION://east-2:9094,HOST://localhost:19093
    ports:
      - "127.0.0.1:19093:19092"
    volumes:
      - east-2-bridge:/run/kmirrord-bridge
      - east-2-data:/var/lib/kafka/data

  east-2-kmirrord:
    <<: *kmirrord
    depends_on:
      # Its volume gets owner and mode from the node's image.
      east-2:
        condition: service_started
    volumes:
      - east-2-bridge:/run/kmirrord-bridge
      - east-2-kmirrord-data:/var/lib/kmirrord
      - ./config/east.properties:/etc/kmirrord/kmirrord.properties:ro
    configs:
      - {source: west-profile, target: /etc/kmirrord/sources/west.properties}

  east-3:
    <<: *kafka
    environment:
      <<: *east
      KAFKA_NODE_ID: "3"
      KAFKA_ADVERTISED_LISTENERS: INTERNAL://east-3:9092,REPLICATION://east-3:9094,HOST://localhost:19094
    ports:
      - "127.0.0.1:19094:19092"
    volumes:
      - east-3-bridge:/run/kmirrord-bridge
      - east-3-data:/var/lib/kafka/data

  east-3-kmirrord:
    <<: *kmirrord
    depends_on:
      # Its volume gets owner and mode from the node's image.
      east-3:
        condition: service_started
    volumes:
      - east-3-bridge:/run/kmirrord-bridge
      - east-3-kmirrord-data:/var/lib/kmirrord
      - ./config/east.properties:/etc/kmirrord/kmirrord.properties:ro
    configs:
      - {source: west-profile, target: /etc/kmirrord/sources/west.properties}

  # The clients' bootstrap address.
  kafka:
    image: haproxy:2.8.32@sha256:da3a992b30200e7e6e437c3efb6664d20e0fdfe4d37c29c3bdbb8b4dd6d1d247
    restart: unless-stopped
    environment:
      KMIRRORD_STATE_DIR: /tmp
      KMIRRORD_UNPRIVILEGED: "true"
    volumes:
      - ../deploy/haproxy/haproxy.cfg:/usr/local/etc/haproxy/haproxy.cfg:ro
      - ../deploy/haproxy/kmirrord.lua:/usr/share/kmirrord/haproxy/kmirrord.lua:ro

  producer:
    <<: *client
    command: [produce]

  consumer:
    <<: *client
    command: [consume]

  # In its own container, so that it works whichever cluster is down.
  mirrorctl:
    image: kmirrord-demo
    pull_policy: never
    profiles: [mirrorctl]
    entrypoint: [mirrorctl]
    healthcheck:
      disable: true
    environment:
      MIRRORCTL_CLUSTERS: /etc/kmirrord/clusters.properties
    volumes:
      - ./config/clusters.properties:/etc/kmirrord/clusters.properties:ro

  # The demo's clusters have no authorizer, so anyone who reaches this port can change east's mirrors.
  api:
    <<: *kmirrord
    entrypoint: [mirrorctl, --cluster, east, serve, --listen, "0.0.0.0:8480", --evaluation]
    depends_on:
      east-1:
        condition: service_healthy
    healthcheck:
      test: ["CMD", "healthcheck", "/v1/openapi.json", "8480"]
      interval: 5s
      start_period: 10m
    environment:
      MIRRORCTL_CLUSTERS: /etc/kmirrord/clusters.properties
    ports:
      - "127.0.0.1:8480:8480"
    volumes:
      - ./config/clusters.properties:/etc/kmirrord/clusters.properties:ro

  prometheus:
    image: prom/prometheus:v2.53.0@sha256:075b1ba2c4ebb04bc3a6ab86c06ec8d8099f8fda1c96ef6d104d9bb1def1d8bc
    restart: unless-stopped
    ports:
      - "127.0.0.1:9090:9090"
    volumes:
      - ./prometheus.yml:/etc/prometheus/prometheus.yml:ro
      # As in the repository: prometheus.yml names them by their relative path.
      - ../deploy/prometheus:/etc/deploy/prometheus:ro

  grafana:
    image: grafana/grafana:11.1.0@sha256:079600c9517b678c10cda6006b4487d3174512fd4c6cface37df7822756ed7a5
    restart: unless-stopped
    environment:
      GF_AUTH_ANONYMOUS_ENABLED: "true"
      GF_AUTH_DISABLE_LOGIN_FORM: "true"
      GF_ANALYTICS_REPORTING_ENABLED: "false"
      GF_ANALYTICS_CHECK_FOR_UPDATES: "false"
      GF_DASHBOARDS_DEFAULT_HOME_DASHBOARD_PATH: /var/lib/grafana/dashboards/overview.json
    ports:
      - "127.0.0.1:3000:3000"
    volumes:
      - ./grafana/datasource.yml:/etc/grafana/provisioning/datasources/datasource.yml:ro
      - ./grafana/dashboards.yml:/etc/grafana/provisioning/dashboards/dashboards.yml:ro
      - ../deploy/grafana:/var/lib/grafana/dashboards:ro

# Not bind mounts: the daemon rejects a source profile that belongs to another user than itself or root.
configs:
  west-profile:
    content: |
      bootstrap.servers=west-1:9092
  east-profile:
    content: |
      bootstrap.servers=east-1:9092,east-2:9092,east-3:9092

volumes:
  clients-data:
  west-1-bridge:
  west-1-data:
  west-1-kmirrord-data:
  east-1-bridge:
  east-1-data:
  east-1-kmirrord-data:
  east-2-bridge:
  east-2-data:
  east-2-kmirrord-data:
  east-3-bridge:
  east-3-data:
  east-3-kmirrord-data:
