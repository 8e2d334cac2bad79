apiVersion: kafka.strimzi.io/v1
kind: KafkaMirrorMaker2
metadata:
  name: dr
spec:
  replicas: 2
  target:
    alias: east
    bootstrapServers: kafka.east.example.com:9092
    groupId: dr
    configStorageTopic: dr-config
    offsetStorageTopic: dr-offsets
    statusStorageTopic: dr-status
  mirrors:
    - source:
        alias: west
        bootstrapServers: kafka.west.example.com:9093
        tls:
          trustedCertificates:
            - secretName: west-ca
              pattern: "*.crt"
        authentication:
          type: tls
          certificateAndKey:
            secretName: west-user
            certificate: user.crt
            key: user.key
      sourceConnector: {}
      checkpointConnector: {}
      topicsPattern: orders-.*
      topicsExcludePattern: orders-tmp
      groupsExcludePattern: test-.*
    - source:
        alias: north
        bootstrapServers: kafka.north.example.com:9092
        authentication:
          type: plain
          username: mm2
          passwordSecret:
            secretName: north-user
            password: password
      sourceConnector: {}
      topicsPattern: payments
    - source:
        alias: south
        bootstrapServers: kafka.south.example.com:9093
        tls: {}
        authentication:
          type: custom
          sasl: true
          config:
            sasl.mechanism: OAUTHBEARER
            sasl.oauthbearer.token.endpoint.url: https://login.example.com/token
            sasl.jaas.config: >-
              org.apache.kafka.common.security.oauthbearer.OAuthBearerLoginModule required
              clientId="mm2" clientSecret="hunter2" extension_pool="dr";
      sourceConnector: {}
      checkpointConnector: {}
      topicsPattern: audit
