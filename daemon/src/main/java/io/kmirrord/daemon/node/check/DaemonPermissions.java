// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.check;

import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.model.permission.Feature;
import io.kmirrord.model.permission.MissingGrant;
import io.kmirrord.model.permission.Needs;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.permission.Scope;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.view.PermissionOutcome;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.kafka.LiveCredentials;
import io.kmirrord.statetopic.kafka.Login;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.permission.Authorizer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.clients.CommonClientConfigs;

/** Tests every permission that this daemon needs for a mirror, on both clusters. Thread-safe; blocks. */
public record DaemonPermissions(StateTopicConfig destination, Authorizer authorizer) {
    /** Keeps an outcome below the size limit of a record. */
    private static final int MOST_GRANTS = 1_000;

    /** Each group takes its own requests, and a log line on the broker for each denial. */
    private static final int MOST_GROUPS = 500;

    /**
     * The names that a mirror selects.
     *
     * @param patterns of topics, and {@code topics} those that exist, both by the destination's names
     * @param groups those that exist on the source; none if its listing is incomplete, so that their patterns are tested
     */
    record Selection(List<String> patterns, Set<String> topics, Set<String> groups) {}

    String stateTopicOf(SourceProfile source) {
        return source.stateTopic().isEmpty() ? destination.stateTopic() : source.stateTopic();
    }

    /** @param source empty if this daemon cannot connect to it */
    PermissionOutcome test(String mirror, MirrorSettings settings, Selection selected, Optional<SourceProfile> source) {
        TopicNames names = settings.topicNames();
        Scope scope = new Scope(
                destination.stateTopic(),
                destination.progressTopic(),
                selected.patterns(),
                settings.groups().includes(),
                Feature.of(settings));
        List<MissingGrant> missing = new ArrayList<>();
        List<String> untested = new ArrayList<>();
        List<String> groups =
                selected.groups().stream().sorted().limit(MOST_GROUPS).toList();
        Needs local = new Needs(Role.DAEMON, scope.onDestination(names), mirror, selected.topics(), groups);
        missing.addAll(missing(local, destination.clientProperties(), untested));
        String servers = "";
        if (source.isPresent()) {
            Map<String, Object> client = source.get().kafkaClient();
            Needs remote = new Needs(
                    Role.MIRROR,
                    scope.onSource(names, stateTopicOf(source.get()), scope.progressTopic()),
                    mirror,
                    selected.topics().stream()
                            .flatMap(topic -> names.source(topic).stream())
                            .toList(),
                    groups);
            if (missing.addAll(missing(remote, client, untested))) {
                servers = String.valueOf(client.get(CommonClientConfigs.BOOTSTRAP_SERVERS_CONFIG));
            }
        }
        if (missing.size() > MOST_GRANTS) {
            untested.add("the next check lists " + Plural.of(missing.size() - MOST_GRANTS, "more missing grant"));
        }
        return new PermissionOutcome(missing.stream().limit(MOST_GRANTS).toList(), untested, servers);
    }

    private List<MissingGrant> missing(Needs needs, Map<String, Object> client, List<String> untested) {
        try {
            return authorizer
                    .denied(client, needs.tests())
                    .map(denied -> needs.missing(
                            Login.certainPrincipal(LiveCredentials.current(client))
                                    .orElse(""),
                            denied::contains))
                    .orElse(List.of());
        } catch (RuntimeException e) {
            // Kafka's client also throws the JDK's exceptions for a malformed response, and the other results must not
            // be lost.
            untested.add(needs.role().text() + ": " + Printable.shortLine(Problems.text(e)));
            return List.of();
        }
    }
}
