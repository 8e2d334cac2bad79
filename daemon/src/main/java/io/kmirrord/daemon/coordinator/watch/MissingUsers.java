// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.watch;

import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.accounts.ClusterAccounts;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.permission.Role;
import io.kmirrord.model.settings.ExcludedUsers;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.errors.AuthorizationException;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the SCRAM users of the source that could not authenticate on the destination after a failover. Reports nothing where a cluster
 * does not list its users. Confined to one thread; blocks.
 */
public final class MissingUsers implements PeriodicCheck.Work<Optional<ExcludedUsers>> {
    /** The subject of the reports. */
    public static final String SUBJECT = "users";

    private static final Logger LOG = LoggerFactory.getLogger(MissingUsers.class);
    /** The permission is optional, and each denied request is a line in a broker's authorizer log. */
    private static final long REJECTED_PAUSE_MS =
            LongTimers.of(Duration.ofHours(1)).toMillis();

    private final MirrorCalls calls;
    private long retryAtMs;

    public MissingUsers(MirrorCalls calls) {
        this.calls = calls;
    }

    /** Returns the mirror's setting; empty if nothing is to be compared. */
    @Override
    public Optional<ExcludedUsers> read(StateView view) {
        boolean active =
                view.topics(calls.mirror()).values().stream().anyMatch(topic -> topic.state() != Desired.STOPPED);
        return view.mirror(calls.mirror())
                .flatMap(definition -> MirrorSettings.usable(definition.config()))
                .map(MirrorSettings::excludedUsers)
                .filter(excluded -> active && !excluded.isAll());
    }

    @Override
    public List<Skipped> find(Optional<ExcludedUsers> excluded) {
        if (excluded.isEmpty() || calls.nowMs() < retryAtMs) {
            return List.of();
        }
        ClusterAccounts source = calls.source().admin().accounts();
        Role role = Role.MIRROR;
        try {
            Map<String, List<String>> there = new TreeMap<>(source.users());
            there.keySet().removeIf(excluded.get()::contains);
            // The mirror's own user is not a client that moves.
            source.ownUser().ifPresent(there::remove);
            role = Role.DAEMON;
            return there.isEmpty()
                    ? List.of()
                    : missing(there, calls.parts().accounts().users());
        } catch (NoAnswerException e) {
            if (!(e.reason() instanceof AuthorizationException || e.reason() instanceof UnsupportedVersionException)) {
                throw e;
            }
            LOG.info(
                    "mirror {}: SCRAM users are not compared; retrying in an hour: {}",
                    calls.mirror(),
                    e.reason() instanceof AuthorizationException
                            ? calls.state()
                                    .completed(Permission.DESCRIBE_CLUSTER
                                            .onCluster()
                                            .advice(role))
                            : e.getMessage());
            retryAtMs = calls.nowMs() + REJECTED_PAUSE_MS;
            return List.of();
        }
    }

    private static List<Skipped> missing(Map<String, List<String>> there, Map<String, List<String>> here) {
        List<Skipped> items = new ArrayList<>();
        there.forEach((user, mechanisms) -> {
            List<String> missing = new ArrayList<>(mechanisms);
            missing.removeAll(here.getOrDefault(user, List.of()));
            if (!missing.isEmpty()) {
                items.add(
                        new Skipped(
                                "user",
                                user,
                                SyncReason.USERS_MISSING.name(),
                                "has no " + String.join(" or ", missing)
                                        + " credentials on the destination, which its clients need after a failover. Create them with"
                                        + " `kafka-configs.sh --alter --entity-type users`, or add the user to the mirror's users.exclude"));
            }
        });
        return items;
    }
}
