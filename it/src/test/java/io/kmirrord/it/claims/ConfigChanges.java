// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import java.util.List;

/** The changes of topic configs from which the other administrator chooses, as {@code key=value}. An empty value removes the key. */
final class ConfigChanges {
    /** These decide which records a topic keeps or admits, so two of three changes are among them. */
    private static final List<String> DECISIVE = List.of(
            "cleanup.policy=compact",
            "cleanup.policy=compact",
            "cleanup.policy=compact,delete",
            "cleanup.policy=delete",
            "cleanup.policy=",
            "retention.ms=1000",
            "retention.ms=86400000",
            "retention.ms=31536000000",
            "retention.ms=-1",
            "retention.ms=",
            "retention.bytes=1",
            "retention.bytes=1073741824",
            "max.message.bytes=100",
            "message.timestamp.before.max.ms=86400000");

    private static final List<String> OTHERS = List.of(
            "compression.type=gzip",
            "compression.gzip.level=1",
            "compression.lz4.level=1",
            "compression.zstd.level=1",
            "delete.retention.ms=3600000",
            "file.delete.delay.ms=0",
            "flush.messages=1",
            "flush.ms=1000",
            "follower.replication.throttled.replicas=*",
            "leader.replication.throttled.replicas=*",
            "index.interval.bytes=1",
            "local.retention.bytes=1",
            "local.retention.ms=1000",
            "max.compaction.lag.ms=1000",
            "max.message.bytes=5000000",
            "message.timestamp.after.max.ms=60000",
            "message.timestamp.type=LogAppendTime",
            "message.timestamp.type=CreateTime",
            "min.cleanable.dirty.ratio=0.9",
            "min.compaction.lag.ms=1000",
            "min.insync.replicas=2",
            "preallocate=false",
            "remote.log.copy.disable=true",
            "remote.log.delete.on.disable=true",
            "remote.storage.enable=true",
            "segment.bytes=1048576",
            "segment.index.bytes=1024",
            "segment.jitter.ms=100",
            "segment.ms=",
            "unclean.leader.election.enable=true");

    private ConfigChanges() {}

    static String select(int choice) {
        List<String> changes = choice % 3 == 0 ? OTHERS : DECISIVE;
        return changes.get(choice / 3 % changes.size());
    }
}
