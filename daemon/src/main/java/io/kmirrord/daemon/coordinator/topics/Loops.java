// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.SourcePosition;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The topics that the source replicates from this cluster, directly or through others. Their applications write to this cluster, or to one
 * before it, so no confirmation allows their start. Immutable.
 *
 * @param mirrors by topic, the source's own mirror first
 */
record Loops(SortedMap<String, List<String>> mirrors) {
    private static final Logger LOG = LoggerFactory.getLogger(Loops.class);
    /** A partition of the source's state topic that has no leader must not hold up the start of new topics. */
    private static final long PATIENCE_S = 10;

    /** Reads the source's state topic; blocks. If that fails, {@link LocalSurvey} rejects the topics that clients can be using. */
    static Loops find(MirrorCalls calls, Collection<SourceTopic> topics) {
        Map<String, CompletableFuture<SourcePosition>> requested = new HashMap<>();
        for (SourceTopic topic : topics) {
            PartitionId first = new PartitionId(calls.mirror(), topic.id(), 0);
            requested.put(
                    topic.name(),
                    calls.parts()
                            .source()
                            .position(first, topic.name())
                            .copy()
                            .orTimeout(PATIENCE_S, TimeUnit.SECONDS));
        }
        SortedMap<String, List<String>> mirrors = new TreeMap<>();
        requested.forEach((topic, position) -> {
            try {
                if (await(() -> position) instanceof SourcePosition.Loop loop) {
                    mirrors.put(topic, loop.mirrors());
                }
            } catch (NoAnswerException e) {
                LOG.debug("mirror {}: the source reports no position for {}", calls.mirror(), topic, e);
            }
        });
        return new Loops(mirrors);
    }

    /** Returns why discovery skips a topic that only the source has, although it replicates it from this cluster. */
    static Refusal deletedHere(String topic, List<String> mirrors) {
        return Refusal.topic(
                        RefusalCode.MIRROR_LOOP,
                        topic,
                        "does not exist on this cluster, from which the source replicates it through " + named(mirrors))
                .advising("if it was deleted on purpose, stop and delete it on the source too, or exclude it");
    }

    /**
     * Rejects the whole start, because one that continued with other topics would tell load balancers that this cluster is a standby.
     *
     * @throws RefusedException MIRROR_LOOP if there is a loop
     */
    void requireNone() {
        if (mirrors.isEmpty()) {
            return;
        }
        List<String> first = mirrors.firstEntry().getValue();
        throw new RefusedException(
                RefusalCode.MIRROR_LOOP,
                "the source replicates " + NameList.of(mirrors.keySet()).stored() + " from this cluster through "
                        + named(first) + ", so this start would leave no writable cluster. No topic was changed."
                        + " If the applications use this cluster, nothing needs to be started. To move them, follow the"
                        + " next step that `mirrorctl --cluster SOURCE describe " + first.get(0) + "` prints."
                        + " To start other topics, select them with --topics");
    }

    private static String named(List<String> mirrors) {
        return (mirrors.size() == 1 ? "mirror " : "mirrors ") + String.join(", ", mirrors);
    }
}
