// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.daemon.coordinator.consistent.plan.Round.Offset;
import io.kmirrord.daemon.coordinator.consistent.plan.Scenario.Trait;
import io.kmirrord.statemachine.Rewind.Target;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** One seeded history of a source, its destination and its journal, which can be failed over at any moment. */
final class ModelMirror {
    static final double DURATION_MS = 24_000;

    final Timeline time;

    private final ModelSource source;
    private final List<ModelReplica> replicas;
    private final ModelRecorder recorder;

    ModelMirror(Scenario scenario, long seed) {
        time = new Timeline(seed);
        source = new ModelSource(time, scenario);
        double roundTrip = time.chance(0.5) ? 0 : 100;
        replicas = source.partitions.stream()
                .map(log -> new ModelReplica(source, log, roundTrip))
                .toList();
        recorder = new ModelRecorder(source, replicas, roundTrip);
        if (scenario.has(Trait.STUCK)) {
            time.after(time.between(4_000, DURATION_MS), recorder::stop);
        }
        if (scenario.has(Trait.CUT)) {
            ModelReplica cut = replicas.get(time.below(replicas.size()));
            time.after(time.between(4_000, 8_000), () -> cut.pause(DURATION_MS));
        }
        if (scenario.has(Trait.PAUSE)) {
            List<ModelReplica> paused =
                    time.chance(0.2) ? replicas : List.of(replicas.get(time.below(replicas.size())));
            double duration = time.between(500, 1.5 * Scenario.WINDOW_MS);
            time.after(time.between(0, DURATION_MS - 4_000), () -> paused.forEach(replica -> replica.pause(duration)));
        }
    }

    void pause(int partition, double durationMs) {
        replicas.get(partition).pause(durationMs);
    }

    /** Returns whether the recording is past its start, which waits for the transactions that were open. */
    boolean isRecording() {
        return !recorder.journal.isEmpty()
                && time.now() > recorder.journal.get(0).atMs() + 2_000;
    }

    /** Returns whether the coordinator has found a recovery point of all topics. */
    boolean hadPoint() {
        return recorder.hadPoint;
    }

    /** Plans as if the source had failed now, and the newest rounds might not have been written. */
    List<Verdict.Point> plan() throws NoRecoveryPoint {
        List<Round> journal = recorder.journal;
        int certain = time.below(source.topics.size());
        List<String> topics = IntStream.range(0, source.topics.size())
                .filter(topic -> !source.scenario.has(Trait.SUBSET) || topic == certain || time.chance(0.6))
                .mapToObj(topic -> source.topics.get(topic).name())
                .toList();
        List<Verdict.Point> points = new ArrayList<>();
        for (Verdict verdict : new ModelSearch(
                        source, journal.subList(0, Math.max(1, journal.size() - time.below(2))), replicas)
                .find(topics)) {
            if (verdict instanceof Verdict.Blocked blocked) {
                throw new NoRecoveryPoint(blocked.problem().cause(), blocked.reason());
            }
            points.add((Verdict.Point) verdict);
        }
        return points;
    }

    Oracle check(List<Verdict.Point> points) {
        Map<Integer, Target> targets = new HashMap<>();
        points.forEach(point -> targets.putAll(point.plan().targets()));
        return new Oracle(
                source,
                replicas,
                targets,
                points.stream()
                        .flatMap(point -> point.plan().offsets().stream())
                        .toList());
    }

    /** Checks a failover that truncates nothing. Its group offsets are up to date, which favours it. */
    Oracle checkPlainFailover() {
        Map<Integer, Target> targets = new HashMap<>();
        replicas.forEach(replica -> targets.put(replica.log.number, new Target(replica.end, -1, List.of())));
        List<Offset> offsets = new ArrayList<>();
        for (ModelTask task : source.tasks) {
            task.positions.forEach((partition, offset) -> {
                if (offset > 0) {
                    offsets.add(new Offset(task.name, partition, Math.min(offset, replicas.get(partition).end), ""));
                }
            });
        }
        return new Oracle(source, replicas, targets, offsets);
    }
}
