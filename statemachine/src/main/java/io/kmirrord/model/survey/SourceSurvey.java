// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.survey;

import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.RefusalCode;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Topics and offsets of a mirror's source. All of it was read after the request was written, so it is current for the
 * requester whatever the clocks say. Immutable.
 *
 * @param topics every topic of the mirror and every source topic that its patterns match, in the order of their names
 * @param atMs the coordinator's wall clock
 */
public record SourceSurvey(Map<String, Topic> topics, long atMs) implements SurveyResult {
    /** An offset that could not be read. */
    public static final long UNKNOWN = -1;

    /** Reason of a matching topic that is not started automatically. */
    public static final String NOT_STARTED = RefusalCode.NOT_STARTED.name();

    /** Reason of a matching topic that discovery has not handled yet. */
    public static final String DISCOVERY_PENDING = "DISCOVERY_PENDING";

    /** Reason of a mirror topic whose name now belongs to another topic on the source. */
    public static final String SOURCE_TOPIC_RECREATED = RefusalCode.SOURCE_TOPIC_RECREATED.name();

    public SourceSurvey {
        topics = Collections.unmodifiableMap(new TreeMap<>(topics));
    }

    /**
     * A topic.
     *
     * @param id on the source; null if the source does not list the topic or it cannot be used, and then it has no partitions
     * @param matching false for a topic of the mirror that the mirror's patterns no longer match
     * @param partitions all that the source has, by number
     * @param skipped why the topic is not replicated; null for a topic of the mirror, in any desired state, for which
     *     discovery found no problem
     * @param unread why some offsets are {@link #UNKNOWN}; empty if there is no such problem
     */
    public record Topic(
            @Nullable UUID id,
            boolean matching,
            List<Partition> partitions,
            @Nullable Skipped skipped,
            String unread) {
        public Topic {
            partitions = List.copyOf(partitions);
        }
    }

    /**
     * Offsets of a source partition. Each can be {@link #UNKNOWN}.
     *
     * @param lastStable below the high watermark while a transaction is open
     * @param destinationEnd high watermark of the mirror partition, read after the source's offsets; unknown if there is no
     *     mirror partition or it has no leader. After a stop it includes the mark and the records of clients
     */
    public record Partition(long logStart, long lastStable, long highWatermark, long destinationEnd) {}
}
