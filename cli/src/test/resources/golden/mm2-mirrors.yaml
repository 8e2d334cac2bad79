# Mirrors of the cluster east, converted from west-east.properties of MirrorMaker 2.
# Write the source profiles, then: mirrorctl apply, mirrorctl check MIRROR, mirrorctl start MIRROR.
#
# * Topics keep their names and offsets: west.orders of MirrorMaker 2 on east becomes orders. Both topics can
#   exist until clients have moved. To keep the name west.orders instead, convert with --keep-prefix.
# * Pattern billing.v2 in topics of west matches only this name; in MirrorMaker 2 the dot matched any character.
# * Pattern (?!internal).*-events in topics of west is not a valid RE2 pattern (invalid or unsupported Perl
#   syntax): rewrite it before you run mirrorctl apply.
# * Unlike MirrorMaker 2, mirror west also syncs WRITE and ALL, except on the topic * and on names and prefixes
#   that cover kmirrord's topics or the own topics of east. Once it runs, `mirrorctl check west` names those ACLs,
#   and the missing ones on groups and transactional ids.
# * Mirror west also excludes mm2.*\.internal, .*\.checkpoints\.internal, heartbeats, .*\.heartbeats, because
#   MirrorMaker 2 gives its own topics such names. Remove a pattern that matches an application's topic.
#
# PROPERTY                               BECOMES        WHERE, OR WHY
# east.producer.compression.type         no equivalent  batches are replicated unchanged, with their compression and transactions
# no.such.property                       no equivalent  not a known MirrorMaker 2 property
# west.consumer.isolation.level          no equivalent  batches are replicated unchanged, with their compression and transactions
# clusters                               converted      names of mirrors and source profiles
# groups.exclude                         converted      groups.exclude
# replication.factor                     converted      replication.factor
# sync.group.offsets.enabled             converted      group offsets are synced, except for groups.exclude
# sync.group.offsets.interval.seconds    converted      groups.sync.interval.ms
# sync.topic.acls.enabled                converted      acls.*; also acls.allowed of the source profile
# west->east.enabled                     converted      mirror west
# west->east.topics                      converted      topics
# west->east.topics.exclude              converted      exclude
# west.bootstrap.servers                 converted      the source profile
# west.sasl.jaas.config                  converted      sasl.* of the source profile
# west.sasl.mechanism                    converted      the source profile
# west.security.protocol                 converted      the source profile
# west.ssl.truststore.location           converted      the source profile
# west.ssl.truststore.password           converted      ssl.truststore.password.file of the source profile
# config.providers                       not needed     source profiles name files with passwords
# config.providers.file.class            not needed     source profiles name files with passwords
# east->west.enabled                     not needed     the flow does not replicate to east
# east->west.topics                      not needed     the flow does not replicate to east
# east.bootstrap.servers                 not needed     connection to east: --bootstrap-server and --command-config of mirrorctl, docs/reference/settings.md for the daemons
# east.security.protocol                 not needed     connection to east: --bootstrap-server and --command-config of mirrorctl, docs/reference/settings.md for the daemons
# emit.heartbeats.interval.seconds       not needed     the daemons measure replication lag: mirrorctl list, docs/operate/health.md
# exactly.once.source.support            not needed     each record is replicated once, at its source offset
# groups                                 not needed     all groups are included by default
# offset-syncs.topic.replication.factor  not needed     offsets are preserved, so no translation is needed
# refresh.topics.interval.seconds        not needed     discovery.interval.ms of the daemons, docs/reference/settings.md
# tasks.max                              not needed     configures Kafka Connect, which kmirrord does not use
# west.consumer.max.poll.records         not needed     the daemons configure their own clients
mirrors:
  west:
    source: west
    topics:
      - orders-.*
      - users
      - billing.v2
      - (?!internal).*-events
    exclude:
      - orders-tmp-.*
      - mm2.*\.internal
      - .*\.checkpoints\.internal
      - heartbeats
      - .*\.heartbeats
    settings:
      acls.exclude: topic;orders-tmp-.*;*;*;*
      acls.include: "topic;orders-.*;*;*;*,topic;users;*;*;*,topic;billing.v2;*;*;*,topic;(?!internal).*-events;*;*;*"
      acls.sync.enabled: "true"
      acls.write.scope: mirrored
      groups.exclude: console-consumer-.*
      groups.sync.interval.ms: "5000"
      replication.factor: "3"
