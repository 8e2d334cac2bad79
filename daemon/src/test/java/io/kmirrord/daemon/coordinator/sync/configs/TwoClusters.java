// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.configs;

import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.watch.MinInSyncRaise;
import io.kmirrord.daemon.fake.FakeConfigs;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.fake.RecordedStates;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.view.ConfigOrigins;
import io.kmirrord.model.view.FormerMirror;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Two clusters in memory that mirror one topic in turn. */
abstract class TwoClusters {
    static final UUID ID = new UUID(1, 1);
    static final String MIN_IN_SYNC = "min.insync.replicas";
    static final long TWO_DAYS_MS = 2 * 86_400_000L;

    final AtomicLong clock = new AtomicLong(1_000_000);
    final Cluster west = new Cluster("west");
    final Cluster east = new Cluster("east");

    final class Cluster {
        final String id;
        final FakeStateTopic state = new FakeStateTopic();
        final FakeConfigs configs = new FakeConfigs();
        long generation;
        int revision;
        boolean readable = true;

        Cluster(String id) {
            this.id = id;
        }

        Cluster other() {
            return id.equals("west") ? east : west;
        }

        void define(Map<String, String> settings) {
            Map<String, String> config = new HashMap<>(settings);
            config.put("source.bootstrap.servers", "source:9092");
            state.put(
                    new RecordKey.Mirror("m", ++revision, "op"),
                    new RecordValue.Mirror(config, List.of("t"), List.of(), other().id, 1, false, 0));
        }

        void desire(int number, Desired desired) {
            state.put(
                    new RecordKey.MirrorTopic("m", "t", generation, number, "op"),
                    StateValues.topic(ID, desired, false, false, 0));
        }

        /** Stops the other direction, and starts a generation. */
        void follow() {
            if (other().generation > 0) {
                other().desire(1, Desired.STOPPED);
            }
            if (revision == 0) {
                define(Map.of());
            }
            generation++;
            desire(0, Desired.MIRRORING);
            StateRecord record = RecordedStates.of("m", "t", ID, 0, generation, StateName.MIRRORING, null);
            state.put(record.key(), record.value());
        }

        /** Starts the first generation with the record that the creation of the topic writes. */
        void create(boolean followsDefaults) {
            follow();
            state.put(
                    new RecordKey.ConfigSync("m", "t", generation),
                    new RecordValue.ConfigSync(
                            0, Map.of(), Map.of(), false, 0, new ConfigOrigins(followsDefaults, Map.of(), null)));
        }

        Map<String, FormerMirror> former(Map<String, UUID> topics) {
            if (!other().readable) {
                throw new NoAnswerException("the state topic has no leader");
            }
            return other().state.ask(view -> FormerMirror.read(view, id, topics));
        }

        List<String> round() {
            return new ConfigSync(
                            new MirrorState(state, state, "m", 1, clock::get),
                            () -> other().configs,
                            this::former,
                            configs,
                            topics -> Map.of("t", ID),
                            topics -> Map.of(),
                            topics -> topics)
                    .rounds().now().stream().map(Skipped::reason).toList();
        }

        /** Syncs until every delay has passed, and returns the topic's configs. */
        Map<String, String> settled() {
            round();
            clock.addAndGet(TWO_DAYS_MS);
            round();
            round();
            return configs.own("t");
        }

        void state(StateName name) {
            StateRecord record = RecordedStates.of("m", "t", ID, 0, generation, name, null);
            state.put(record.key(), record.value());
        }

        void failOver() {
            desire(1, Desired.STOPPED);
            state(StateName.STOPPED);
        }

        /** Runs the check of a new coordinator, and returns the topic's own minimum. */
        @Nullable
        String minInSync(int replicas, int inSync) {
            List<Integer> brokers = IntStream.rangeClosed(1, replicas).boxed().toList();
            DestinationAccess.Topic topic = new DestinationAccess.Topic(
                    "t", ID, List.of(new DestinationAccess.Partition(0, 1, brokers, brokers.subList(0, inSync))));
            new MinInSyncRaise(new MirrorState(state, state, "m", 1, clock::get), configs, _ -> Map.of("t", topic))
                    .run();
            return configs.own("t").get(MIN_IN_SYNC);
        }

        ConfigOrigins origins() {
            return Objects.requireNonNull(state.ask(view -> view.configSyncs("m"))
                            .get(new RecordKey.ConfigSync("m", "t", generation)))
                    .origins();
        }
    }
}
