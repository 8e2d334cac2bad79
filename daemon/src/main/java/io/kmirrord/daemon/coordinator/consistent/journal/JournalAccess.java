// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.daemon.datapath.partition.SourceConnection;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Feature;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Grants;
import io.kmirrord.model.permission.MissingGrant;
import io.kmirrord.model.permission.Needs;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.permission.Authorizer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.kafka.common.KafkaException;

/**
 * Proves that a mirror's journal could be recorded and used, before it delays any compaction or deletion. Changes nothing. Blocks, and
 * fails with {@link NoAnswerException} if a cluster does not respond.
 */
public record JournalAccess(String mirror, Authorizer authorizer) {
    /** Each group takes its own requests, and a log line on the broker for each denial. */
    private static final int MOST_GROUPS = 100;

    /** Returns the commands that grant what is missing on the two clusters; empty if nothing is. */
    public Optional<String> missing(Scope scope, SourceClients sources, StateTopicConfig destination) {
        try (SourceConnection source = sources.open(
                        mirror, scope.settings().source(), scope.definition().sourceClusterId());
                SourceAdmin admin = source.admin(mirror, scope.settings().source())) {
            GroupScope synced = new GroupScope(scope.settings().groups());
            return missing(
                    scope.settings(),
                    SourceLogs.response(() -> SourceLogs.committed(admin.groups(), synced))
                            .offsets()
                            .keySet(),
                    source.profile().kafkaClient(),
                    destination.clientProperties());
        } catch (ProfileException | KafkaException e) {
            throw new NoAnswerException(Printable.line(String.valueOf(e.getMessage())), e);
        }
    }

    Optional<String> missing(
            MirrorSettings settings, Set<String> groups, Map<String, Object> source, Map<String, Object> destination) {
        var needed = io.kmirrord.model.permission.Scope.of(
                List.of(),
                Feature.of(settings).contains(Feature.GROUP_SYNC)
                        ? settings.groups().includes()
                        : List.of(),
                Set.of(Feature.CONSISTENT_FAILOVER));
        List<String> some = groups.stream().sorted().limit(MOST_GROUPS).toList();
        return Stream.concat(
                        advice(new Needs(Role.MIRROR, needed, mirror, List.of(), some), source).stream(),
                        advice(new Needs(Role.DAEMON, needed, mirror, List.of(), some), destination).stream())
                .reduce((one, other) -> one + "; " + other);
    }

    private Optional<String> advice(Needs needs, Map<String, Object> client) {
        List<Grant> missing = authorizer.denied(client, needs.tests()).stream()
                .flatMap(denied -> needs.missing("", denied::contains).stream())
                .map(MissingGrant::grant)
                .toList();
        return missing.isEmpty() ? Optional.empty() : Optional.of(new Grants(missing).advice(needs.role()));
    }
}
