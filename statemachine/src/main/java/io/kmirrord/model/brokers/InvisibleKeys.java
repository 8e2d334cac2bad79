// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.brokers;

import java.util.List;
import java.util.Set;

/** The broker configs whose value makes no client fail. Kafka's own are listed by name, so that a new one must be classified. */
final class InvisibleKeys {
    /** The identity, addresses and credentials of the site itself. A drill tests whether clients trust them, and are trusted. */
    private static final String IDENTITY = """
            advertised.listeners broker.id broker.rack config.providers controller.listener.names
            delegation.token.expiry.check.interval.ms early.start.listeners inter.broker.listener.name node.id process.roles
            sasl.client.callback.handler.class sasl.kerberos.kinit.cmd sasl.kerberos.min.time.before.relogin
            sasl.kerberos.ticket.renew.jitter sasl.kerberos.ticket.renew.window.factor sasl.login.callback.handler.class
            sasl.login.class sasl.login.connect.timeout.ms sasl.login.read.timeout.ms sasl.login.refresh.buffer.seconds
            sasl.login.refresh.min.period.seconds sasl.login.refresh.window.factor sasl.login.refresh.window.jitter
            sasl.login.retry.backoff.max.ms sasl.login.retry.backoff.ms sasl.mechanism.controller.protocol
            sasl.mechanism.inter.broker.protocol sasl.oauthbearer.assertion.algorithm sasl.oauthbearer.assertion.claim.aud
            sasl.oauthbearer.assertion.claim.exp.seconds sasl.oauthbearer.assertion.claim.iss
            sasl.oauthbearer.assertion.claim.jti.include sasl.oauthbearer.assertion.claim.nbf.seconds
            sasl.oauthbearer.assertion.claim.sub sasl.oauthbearer.assertion.file sasl.oauthbearer.assertion.private.key.file
            sasl.oauthbearer.assertion.private.key.passphrase sasl.oauthbearer.assertion.template.file
            sasl.oauthbearer.client.credentials.client.id sasl.oauthbearer.client.credentials.client.secret
            sasl.oauthbearer.jwks.endpoint.refresh.ms sasl.oauthbearer.jwks.endpoint.retry.backoff.max.ms
            sasl.oauthbearer.jwks.endpoint.retry.backoff.ms sasl.oauthbearer.jwks.endpoint.url
            sasl.oauthbearer.jwt.retriever.class sasl.oauthbearer.scope sasl.oauthbearer.token.endpoint.url
            security.inter.broker.protocol security.providers ssl.allow.dn.changes ssl.allow.san.changes
            ssl.endpoint.identification.algorithm ssl.engine.factory.class ssl.key.password ssl.keymanager.algorithm
            ssl.keystore.certificate.chain ssl.keystore.key ssl.keystore.location ssl.keystore.password ssl.keystore.type
            ssl.protocol ssl.provider ssl.secure.random.implementation ssl.trustmanager.algorithm ssl.truststore.certificates
            ssl.truststore.location ssl.truststore.password ssl.truststore.type
            """;

    /** The metadata quorum and the life cycle of nodes. */
    private static final String METADATA = """
            auto.leader.rebalance.enable broker.heartbeat.interval.ms broker.session.timeout.ms controlled.shutdown.enable
            controller.performance.always.log.threshold.ms controller.performance.sample.period.ms
            controller.quorum.append.linger.ms controller.quorum.auto.join.enable controller.quorum.bootstrap.servers
            controller.quorum.election.backoff.max.ms controller.quorum.election.timeout.ms controller.quorum.fetch.max.bytes
            controller.quorum.fetch.snapshot.max.bytes controller.quorum.fetch.timeout.ms controller.quorum.request.timeout.ms
            controller.quorum.retry.backoff.ms controller.quorum.voters controller.quota.window.num
            controller.quota.window.size.seconds controller.socket.timeout.ms initial.broker.registration.timeout.ms
            internal.metadata.delete.delay.millis internal.metadata.log.segment.bytes internal.metadata.max.batch.size.in.bytes
            internal.metadata.max.fetch.size.in.bytes leader.imbalance.check.interval.seconds metadata.log.dir
            metadata.log.max.record.bytes.between.snapshots metadata.log.max.snapshot.interval.ms metadata.log.segment.bytes
            metadata.log.segment.ms metadata.max.idle.interval.ms metadata.max.retention.bytes metadata.max.retention.ms
            server.max.startup.time.ms unclean.leader.election.enable unclean.leader.election.interval.ms
            unstable.api.versions.enable unstable.feature.versions.enable
            """;

    /** Storage and replication. */
    private static final String STORAGE = """
            alter.log.dirs.replication.quota.window.num alter.log.dirs.replication.quota.window.size.seconds
            compression.gzip.level compression.lz4.level compression.zstd.level cordoned.log.dirs default.replication.factor
            follower.fetch.last.tiered.offset.enable follower.replication.throttled.rate leader.replication.throttled.rate
            log.cleaner.backoff.ms log.cleaner.dedupe.buffer.size log.cleaner.io.buffer.load.factor log.cleaner.io.buffer.size
            log.cleaner.io.max.bytes.per.second log.cleaner.max.compaction.lag.ms log.cleaner.min.cleanable.ratio
            log.cleaner.threads log.dir log.dir.failure.timeout.ms log.dirs log.flush.interval.messages log.flush.interval.ms
            log.flush.offset.checkpoint.interval.ms log.flush.scheduler.interval.ms
            log.flush.start.offset.checkpoint.interval.ms log.index.interval.bytes log.index.size.max.bytes
            log.initial.task.delay.ms log.local.retention.bytes log.local.retention.ms log.preallocate log.remote.copy.lag.bytes
            log.remote.copy.lag.ms log.retention.check.interval.ms log.roll.hours log.roll.jitter.hours log.roll.jitter.ms
            log.roll.ms log.segment.delete.delay.ms num.recovery.threads.per.data.dir num.replica.alter.log.dirs.threads
            num.replica.fetchers remote.fetch.max.wait.ms remote.list.offsets.request.timeout.ms
            remote.log.index.file.cache.total.size.bytes remote.log.index.file.cache.ttl.ms
            remote.log.manager.copier.thread.pool.size remote.log.manager.copy.max.bytes.per.second
            remote.log.manager.copy.quota.window.num remote.log.manager.copy.quota.window.size.seconds
            remote.log.manager.expiration.thread.pool.size remote.log.manager.fetch.max.bytes.per.second
            remote.log.manager.fetch.quota.window.num remote.log.manager.fetch.quota.window.size.seconds
            remote.log.manager.follower.thread.pool.size remote.log.manager.task.interval.ms
            remote.log.manager.task.retry.backoff.max.ms remote.log.manager.task.retry.backoff.ms
            remote.log.manager.task.retry.jitter remote.log.manager.thread.pool.size
            remote.log.metadata.custom.metadata.max.bytes remote.log.metadata.manager.class.name
            remote.log.metadata.manager.class.path remote.log.metadata.manager.impl.prefix
            remote.log.metadata.manager.listener.name remote.log.reader.max.pending.tasks remote.log.reader.threads
            remote.log.storage.manager.class.name remote.log.storage.manager.class.path remote.log.storage.manager.impl.prefix
            remote.log.storage.system.enable replica.alter.log.dirs.io.max.bytes.per.second replica.fetch.backoff.ms
            replica.fetch.max.bytes replica.fetch.min.bytes replica.fetch.response.max.bytes replica.fetch.wait.max.ms
            replica.high.watermark.checkpoint.interval.ms replica.lag.time.max.ms replica.selector.class
            replica.socket.receive.buffer.bytes replica.socket.timeout.ms replication.quota.window.num
            replication.quota.window.size.seconds
            """;

    /** The internals of coordinators, and timing that clients follow. */
    private static final String COORDINATORS = """
            add.partitions.to.txn.retry.backoff.max.ms add.partitions.to.txn.retry.backoff.ms
            group.consumer.assignment.interval.ms group.consumer.assignor.offload.enable group.consumer.heartbeat.interval.ms
            group.consumer.regex.refresh.interval.ms group.coordinator.append.linger.ms group.coordinator.background.threads
            group.coordinator.cached.buffer.max.bytes group.coordinator.threads group.initial.rebalance.delay.ms
            group.share.assignment.interval.ms group.share.assignor.offload.enable group.share.assignors
            group.share.dlq.manager.class.name group.share.heartbeat.interval.ms group.share.initialize.retry.interval.ms
            group.share.persister.class.name group.streams.acceptable.recovery.lag group.streams.assignment.interval.ms
            group.streams.assignor.offload.enable group.streams.heartbeat.interval.ms group.streams.initial.rebalance.delay.ms
            group.streams.max.warmup.replicas group.streams.min.task.offset.interval.ms group.streams.num.warmup.replicas
            group.streams.rack.aware.assignment.tags group.streams.task.offset.interval.ms
            group.streams.topology.description.plugin.class offsets.commit.timeout.ms offsets.load.buffer.size
            offsets.retention.check.interval.ms offsets.topic.compression.codec offsets.topic.num.partitions
            offsets.topic.replication.factor offsets.topic.segment.bytes producer.id.expiration.check.interval.ms
            share.coordinator.append.linger.ms share.coordinator.cached.buffer.max.bytes
            share.coordinator.cold.partition.snapshot.interval.ms share.coordinator.load.buffer.size
            share.coordinator.snapshot.update.records.per.snapshot share.coordinator.state.topic.compression.codec
            share.coordinator.state.topic.min.isr share.coordinator.state.topic.num.partitions
            share.coordinator.state.topic.prune.interval.ms share.coordinator.state.topic.replication.factor
            share.coordinator.state.topic.segment.bytes share.coordinator.threads share.coordinator.write.timeout.ms
            share.fetch.purgatory.purge.interval.requests transaction.abort.timed.out.transaction.cleanup.interval.ms
            transaction.remove.expired.transaction.cleanup.interval.ms transaction.state.log.load.buffer.size
            transaction.state.log.min.isr transaction.state.log.num.partitions transaction.state.log.replication.factor
            transaction.state.log.segment.bytes
            """;

    /** Threads, buffers, metrics, and limits to which clients adapt. */
    private static final String RESOURCES = """
            background.threads connection.failed.authentication.delay.ms delete.records.purgatory.purge.interval.requests
            fetch.max.bytes fetch.purgatory.purge.interval.requests kafka.metrics.polling.interval.secs kafka.metrics.reporters
            max.incremental.fetch.session.cache.slots max.request.partition.size.limit metric.reporters metrics.num.samples
            metrics.recording.level metrics.sample.window.ms num.io.threads num.network.threads
            producer.purgatory.purge.interval.requests queued.max.request.bytes queued.max.requests quota.window.num
            quota.window.size.seconds request.timeout.ms socket.connection.setup.timeout.max.ms
            socket.connection.setup.timeout.ms socket.listen.backlog.size socket.receive.buffer.bytes socket.send.buffer.bytes
            telemetry.max.bytes
            """;

    /** Configs of older sources that Kafka 4 no longer has. */
    private static final String REMOVED = """
            advertised.host.name advertised.port auto.include.jmx.reporter broker.id.generation.enable
            control.plane.listener.name controlled.shutdown.max.retries controlled.shutdown.retry.backoff.ms host.name
            inter.broker.protocol.version leader.imbalance.per.broker.percentage log.message.downconversion.enable
            log.message.format.version offsets.commit.required.acks port reserved.broker.max.id
            """;

    /** The families of ZooKeeper and of common plugins for secrets, tiered storage and metrics. */
    private static final List<String> PREFIXES = List.of(
            "config.providers.",
            "confluent.metrics.",
            "confluent.support.",
            "cruise.control.",
            "password.encoder.",
            "prometheus.metrics.reporter.",
            "rlmm.config.",
            "rsm.config.",
            "zookeeper.");

    private static final Set<String> NAMES =
            Set.of((IDENTITY + METADATA + STORAGE + COORDINATORS + RESOURCES + REMOVED).split("\\s+"));

    private InvisibleKeys() {}

    static boolean contains(String key) {
        return NAMES.contains(key) || PREFIXES.stream().anyMatch(key::startsWith);
    }
}
