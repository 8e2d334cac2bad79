# SPDX-License-Identifier: Apache-2.0
# The daemons' permissions from docs/reference/permissions.md. Replace orders with the prefix of your mirror topics.
apiVersion: kafka.strimzi.io/v1
kind: KafkaUser
metadata:
  name: kmirrord
  labels:
    strimzi.io/cluster: east
spec:
  authentication:
    type: scram-sha-512
  authorization:
    type: simple
    acls:
      - resource: {type: topic, name: __mirror_state}
        operations: [Read, Write, DescribeConfigs]
      - resource: {type: topic, name: __mirror_progress}
        operations: [Read, Write]
      - resource: {type: transactionalId, name: kmirrord-__mirror_state-, patternType: prefix}
        operations: [Write]
      - resource: {type: topic, name: orders, patternType: prefix}
        operations: [Read, Alter, AlterConfigs]
      - resource: {type: group, name: "*"}
        operations: [Read, Delete, AlterConfigs]
      - resource: {type: topic, name: __mirror_journal., patternType: prefix}
        operations: [Create, Read, Write, Delete]
      - resource: {type: cluster}
        operations: [Alter, DescribeConfigs]
