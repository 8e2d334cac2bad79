// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.requests;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.PartitionMaps;
import io.kmirrord.daemon.coordinator.sync.accounts.ClusterAccounts;
import io.kmirrord.daemon.coordinator.sync.acls.AclRound;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigRefusal;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigSituation;
import io.kmirrord.daemon.coordinator.sync.configs.ReplicaViews;
import io.kmirrord.daemon.coordinator.sync.configs.TopicConfigs;
import io.kmirrord.daemon.coordinator.sync.diff.AclComparison;
import io.kmirrord.daemon.coordinator.sync.diff.ConfigComparison;
import io.kmirrord.daemon.coordinator.sync.diff.GroupConfigComparison;
import io.kmirrord.daemon.coordinator.sync.diff.GroupReading;
import io.kmirrord.daemon.coordinator.sync.diff.Part;
import io.kmirrord.daemon.coordinator.sync.diff.QuotaComparison;
import io.kmirrord.daemon.coordinator.sync.diff.Reading;
import io.kmirrord.daemon.coordinator.sync.diff.ReplicaComparison;
import io.kmirrord.daemon.coordinator.sync.diff.TopicComparison;
import io.kmirrord.daemon.coordinator.sync.diff.UnreadTexts;
import io.kmirrord.daemon.coordinator.sync.diff.UserComparison;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.diff.Side;
import io.kmirrord.model.diff.Subject;
import io.kmirrord.model.diff.Unread;
import io.kmirrord.model.settings.ExcludedUsers;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/**
 * Reads each subject from both clusters and compares them. No read exceeds its time limit, and no subject waits for another. Read-only.
 * Immutable; blocks.
 *
 * @param source the source topics that the mirror matches or already has
 * @param unavailable why source topics cannot be used, by name
 * @param meant whether a topic is requested
 * @param roundMs wall-clock end of the last group sync round; -1 if there was none
 * @param acls decides what an ACL sync would do
 * @param limit the time limit of one read
 */
record DiffReads(
        MirrorCalls calls,
        DiffFacts facts,
        Map<String, TopicComparison.Topic> source,
        Map<String, String> unavailable,
        Predicate<String> meant,
        long roundMs,
        Supplier<AclRound> acls,
        Duration limit) {
    /** The group sync counts as running for this many intervals after its last round, because a round can be slow. */
    private static final int ROUNDS = 3;

    /** Offsets also wait for the replication lag. With this allowance, the sync counts as running until it is SYNC_STALE. */
    private static final long LAG_MS = 30_000;

    /** Compares the subjects concurrently, and returns the parts in the same order. */
    List<Part> compare(List<Subject> subjects) {
        return Calls.all(subjects.stream()
                .<Supplier<Part>>map(subject -> () -> compare(subject))
                .toList());
    }

    private Part compare(Subject subject) {
        MirrorSettings settings = facts.settings();
        try {
            return switch (subject) {
                case TOPICS -> topics();
                case CONFIGS -> settings == null ? unusable(subject, "") : configs(settings);
                case GROUPS -> settings == null ? unusable(subject, "") : groups(settings);
                case ACLS -> settings == null ? unusable(subject, "") : acls(settings);
                case QUOTAS -> accounts(subject, ClusterAccounts::quotas, QuotaComparison::of);
                case USERS ->
                    accounts(
                            subject,
                            ClusterAccounts::users,
                            (there, here) -> UserComparison.of(
                                    there, here, settings == null ? ExcludedUsers.NONE : settings.excludedUsers()));
            };
        } catch (RuntimeException e) {
            return Part.unread(List.of(UnreadTexts.of(subject, Side.DESTINATION, e)));
        }
    }

    private Part unusable(Subject subject, String why) {
        return Part.unread(List.of(new Unread(
                subject,
                Side.DESTINATION,
                "the mirror's settings are invalid" + why,
                "run `mirrorctl config " + facts.mirror().mirror() + "` to show them, and correct them with --set")));
    }

    private <T> Reading<T> there(Function<SourceAdmin, T> question) {
        return Reading.of(() -> question.apply(calls.source().admin()), limit);
    }

    private Part topics() {
        Set<String> names = new TreeSet<>(source.keySet());
        names.addAll(facts.mirrored(meant));
        return Reading.of(() -> calls.parts().destination().topics(names), limit)
                .compared(Subject.TOPICS, Side.DESTINATION, this::topics);
    }

    private Part topics(Map<String, DestinationAccess.Topic> found) {
        Map<String, TopicComparison.Topic> here = new HashMap<>();
        found.forEach((name, topic) -> here.put(
                name, new TopicComparison.Topic(topic.id(), topic.partitions().size())));
        Map<String, Desired> desiredStates = new HashMap<>();
        facts.mirror().own().forEach((name, desired) -> {
            if (meant.test(name)) {
                desiredStates.put(name, desired.state());
            }
        });
        return Part.of(new TopicComparison(
                        source, unavailable, here, desiredStates, facts.mirror().elsewhere(), topicNames())
                .differences());
    }

    private TopicNames topicNames() {
        return TopicNames.of(facts.mirror().definition().config());
    }

    private Part configs(MirrorSettings settings) {
        Set<String> names = facts.mirrored(meant);
        names.retainAll(source.keySet());
        return Reading.compare(
                Subject.CONFIGS,
                there(source -> source.configs().read(names)),
                Reading.of(() -> calls.parts().configs().read(names), limit),
                (there, here) -> Reading.of(() -> calls.parts().destination().replicaConfigs(names), limit)
                        .compared(
                                Subject.CONFIGS,
                                Side.DESTINATION,
                                replicas -> configs(settings, names, there, here, replicas)));
    }

    private Part configs(
            MirrorSettings settings,
            Set<String> names,
            Map<String, ConfigAnswer> there,
            Map<String, ConfigAnswer> here,
            Map<String, ReplicaViews> replicas) {
        Set<String> incomplete = new TreeSet<>();
        List<Difference> differences = new ArrayList<>();
        List<ConfigSituation> compared = new ArrayList<>();
        Set<String> followed = facts.followed();
        for (String name : names) {
            TopicConfigs theirs = configs(there, name);
            TopicConfigs ours = configs(here, name);
            if (theirs != null && ours != null) {
                ConfigSituation now = new ConfigSituation(
                        name,
                        theirs,
                        ours,
                        settings.configs(),
                        settings.supportUncleanElection(),
                        facts.memory(name),
                        false,
                        Map.of(),
                        calls.nowMs());
                compared.add(now);
                List<Difference> found = ConfigComparison.of(now, followed.contains(name), facts.configNotes());
                ReplicaViews views = replicas.get(name);
                differences.addAll(views == null ? found : ReplicaComparison.with(found, now, views));
                if (views != null && !views.complete()) {
                    incomplete.add(name);
                }
            }
        }
        differences.addAll(ConfigComparison.inherited(compared));
        List<Unread> unread = new ArrayList<>(denied(Side.SOURCE, there, topicNames()));
        unread.addAll(denied(Side.DESTINATION, here, TopicNames.SAME));
        if (!incomplete.isEmpty()) {
            unread.add(new Unread(
                    Subject.CONFIGS,
                    Side.DESTINATION,
                    "a broker with a replica did not report those of "
                            + NameList.of(incomplete).stored(),
                    "check the destination's brokers, then retry"));
        }
        return new Part(differences, unread);
    }

    private static @Nullable TopicConfigs configs(Map<String, ConfigAnswer> answers, String name) {
        ConfigAnswer answer = answers.get(name);
        return answer == null ? null : answer.configs();
    }

    /** Omits missing topics, which the comparison of topics reports. */
    private static List<Unread> denied(Side side, Map<String, ConfigAnswer> answers, TopicNames onSide) {
        Set<String> names = new TreeSet<>();
        Set<String> reasons = new TreeSet<>();
        answers.forEach((name, answer) -> {
            ConfigRefusal refusal = answer.refusal();
            if (refusal != null && refusal.kind() != ConfigRefusal.Kind.MISSING) {
                names.add(onSide.source(name).orElse(name));
                reasons.add(refusal.text());
            }
        });
        return names.isEmpty()
                ? List.of()
                : List.of(UnreadTexts.denied(
                        Subject.CONFIGS,
                        side,
                        names,
                        reasons.stream().findFirst().orElseThrow()));
    }

    private Part groups(MirrorSettings settings) {
        GroupScope scope;
        try {
            scope = new GroupScope(settings.groups());
        } catch (IllegalArgumentException e) {
            return unusable(Subject.GROUPS, ": " + e.getMessage());
        }
        Map<TopicPartition, StateName> states = new TreeMap<>(PartitionMaps.BY_NAME);
        Set<String> names = facts.mirrored(meant);
        facts.states().forEach((partition, state) -> {
            if (names.contains(partition.topic())) {
                states.put(partition, state);
            }
        });
        long intervalMs = settings.groups().intervalMs();
        boolean syncing = roundMs >= calls.nowMs() - ROUNDS * intervalMs - LAG_MS;
        // Read sequentially, so that the destination's offsets are no older than the source's.
        Reading<GroupReading> theirs = there(source -> GroupReading.of(source.groups(), scope));
        Reading<GroupReading> ours =
                Reading.of(() -> GroupReading.of(calls.parts().groups(), scope), limit);
        Part offsets = Reading.compare(
                Subject.GROUPS,
                theirs,
                ours,
                (there, here) -> GroupReading.compare(there, here, states, facts.groupNotes(), syncing, intervalMs));
        if (!settings.groups().configs()
                || theirs.value() == null
                || theirs.value().list().configurable().isEmpty()) {
            return offsets;
        }
        Reading<Part> configs = there(source -> GroupConfigComparison.of(
                List.of(
                        new GroupConfigComparison.Sides(
                                source.groups(), calls.parts().groups()),
                        new GroupConfigComparison.Sides(
                                source.shareGroups(), calls.parts().shares())),
                scope,
                states.keySet()));
        return offsets.and(configs.compared(Subject.GROUPS, Side.SOURCE, Function.identity()));
    }

    private Part acls(MirrorSettings settings) {
        return Reading.of(acls, limit)
                .compared(
                        Subject.ACLS,
                        Side.SOURCE,
                        round -> settings.topicNames().hasPrefix()
                                ? AclComparison.ofPrefixed(round)
                                : AclComparison.of(round, settings.acls().enabled()));
    }

    private <T> Part accounts(
            Subject subject, Function<ClusterAccounts, T> question, BiFunction<T, T, List<Difference>> comparison) {
        return Reading.compare(
                subject,
                there(source -> question.apply(source.accounts())),
                Reading.of(() -> question.apply(calls.parts().accounts()), limit),
                (there, here) -> Part.of(comparison.apply(there, here)));
    }
}
