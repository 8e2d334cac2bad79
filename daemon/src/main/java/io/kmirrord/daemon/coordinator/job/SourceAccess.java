// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.model.assessment.UnfinishedSwitchover;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.view.FormerMirror;
import io.kmirrord.model.view.Hop;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.SourcePosition;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Requests of coordinators to the sources. Thread-safe; blocks. Messages of failures are shown to operators. */
public interface SourceAccess {

    /** Lists all topics of a mirror's source that its principal may describe. */
    SourceListing allTopics(String mirror);

    /** Fails within a second if a mirror's source is known to be lost. Sends nothing while it responds. */
    void requireNotLost(String mirror);

    /** Returns the Admin client of a mirror's source cluster. */
    SourceAdmin admin(String mirror);

    /** Returns the principal and address of a mirror's client; empty if this daemon has none. Does not block. */
    Optional<Grantee> grantee(String mirror);

    /**
     * Requests the chain of mirrors through which a mirror's source received each topic. Topics that originate on the source are omitted.
     */
    Map<String, List<Hop>> upstream(String mirror, Map<String, UUID> topics);

    /** Requests which of the topics a mirror's source has mirrored from this cluster, by topic. */
    Map<String, FormerMirror> formerMirrors(String mirror, Map<String, UUID> topics);

    /** Reads the unfinished switchovers of a mirror from its source's state topic; none if the source has no such topic. */
    List<UnfinishedSwitchover> switchovers(String mirror);

    /** Reads the mirror of each RPO limit that a mirror's source enforces without recent confirmations, by the source's topic name. */
    Map<String, String> unconfirmedLimits(String mirror);

    /** Reads the ids of the topics that a mirror's source has mirrored from this cluster, and has stopped for a drill. */
    Set<UUID> drilled(String mirror);

    /** Reads the topics that a mirror's source replicates from this cluster, or once did; none if it has no state topic. */
    List<MirroredTopic> opposite(String mirror);

    /** Reads the daemons and mirror topics of a mirror's source; empty if it has no state topic. */
    Optional<SourceSite> site(String mirror);

    /**
     * Requests the position up to which the source has mirrored this partition from this cluster, which is the part that both logs share.
     * Does not block, because callers have one request in flight for each partition.
     */
    CompletableFuture<SourcePosition> position(PartitionId partition, String topic);
}
