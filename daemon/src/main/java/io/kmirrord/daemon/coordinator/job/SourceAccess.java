// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.statemachine.PartitionId;
import io.kmirrord.statemachine.SourcePosition;
import io.kmirrord.statemachine.assessment.UnfinishedSwitchover;
import io.kmirrord.statemachine.view.FormerMirror;
import io.kmirrord.statemachine.view.Hop;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;

/** Requests of coordinators to the sources. Thread-safe; does not block. Messages of failures are shown to operators. */
public interface SourceAccess {

    /** Asks a mirror's source for every topic that its principal may describe. */
    CompletableFuture<SourceListing> allTopics(String mirror);

    /** Returns the Admin client of a mirror's source cluster. */
    CompletableFuture<SourceAdmin> admin(String mirror);

    /** Asks by which mirrors a mirror's source has topics, by topic; those that it has of its own are left out. */
    CompletableFuture<Map<String, List<Hop>>> upstream(String mirror, Map<String, UUID> topics);

    /** Requests which of the topics a mirror's source has mirrored from this cluster, by topic. */
    CompletableFuture<Map<String, FormerMirror>> formerMirrors(String mirror, Map<String, UUID> topics);

    /** Reads the unfinished switchovers of a mirror from its source's state topic; none if the source has no such topic. */
    CompletableFuture<List<UnfinishedSwitchover>> switchovers(String mirror);

    /** Reads the mirror of each RPO limit that a mirror's source enforces without recent confirmations, by the source's topic name. */
    CompletableFuture<Map<String, String>> unconfirmedLimits(String mirror);

    /** Reads the ids of the topics that a mirror's source has from this cluster, and has stopped for a drill. */
    CompletableFuture<Set<UUID>> drilled(String mirror);

    /** Reads the daemons and mirror topics of a mirror's source; empty if it has no state topic. */
    CompletableFuture<Optional<SourceSite>> site(String mirror);

    /** Asks what the source says of a mirror of this partition from here, so what both have in common. */
    CompletableFuture<SourcePosition> position(PartitionId partition, String topic);
}
