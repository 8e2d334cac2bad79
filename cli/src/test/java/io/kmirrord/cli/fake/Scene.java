// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.fake;

import io.kmirrord.cli.base.cluster.DestinationTopic;
import io.kmirrord.cli.base.cluster.LogOffsets;
import io.kmirrord.cli.base.command.NamedCluster;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.survey.SourceSurvey;
import io.kmirrord.model.view.Clauses;
import io.kmirrord.model.view.ComparisonCode;
import io.kmirrord.model.view.Coordinated;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.ObstacleLines;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.RecoveryPoint;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statemachine.Cuts;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.Rewind;
import io.kmirrord.statemachine.StateName;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.TopicPatterns;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;

/** Two clusters in memory, of which east mirrors west, with daemons that serve every move. Their texts resemble those of real daemons. */
public final class Scene {
    public static final int COLUMNS = 120;
    private static final long NOW_MS = FakeCluster.NOW_MS;
    private static final long END = 1_200;

    /** Not a temporary file, because remedies print its path. */
    private static final String CLUSTERS = "src/test/resources/east-west.properties";

    public final FakeCluster east = new FakeCluster();
    public final FakeCluster west = new FakeCluster();
    /** Reasons for which the coordinator's comparison fails. */
    public final List<ObstacleLines.Line> obstacles = new ArrayList<>();
    /** Reasons for which it fails once the source is closed. */
    public final List<ObstacleLines.Line> lateObstacles = new ArrayList<>();

    /** The truncations that a start records in the first partition, by topic. */
    public final Map<String, Cuts> cuts = new TreeMap<>();

    private final Map<String, List<Skipped>> reports = new TreeMap<>();
    private final Map<String, SourceSurvey.Topic> surveyed = new TreeMap<>();

    private boolean dead;

    public Scene(boolean consistent) {
        east.state.clusterId("east-id");
        west.state.clusterId("west-id");
        east.connectTo("w:9092", west);
        List<String> patterns = List.of(".*");
        east.state.seed(new StateRecord(
                new RecordKey.Mirror("west", 1, "op-0"),
                new RecordValue.Mirror(
                        Map.of("source.profile", "west", MirrorSettings.CONSISTENT, Boolean.toString(consistent)),
                        patterns,
                        List.of(),
                        patterns,
                        "west-id",
                        1,
                        false,
                        1,
                        0)));
        for (FakeCluster cluster : List.of(east, west)) {
            Surveys.coordinate(cluster);
            cluster.state.react(record -> daemons(cluster, record));
            Leaders.confirm(cluster);
        }
        mirrored("orders");
        mirrored("payments");
    }

    public FakeCluster.Run run(String line) {
        return east.runOnTerminal(
                COLUMNS, Map.of(NamedCluster.FILE_VARIABLE, CLUSTERS), ("--cluster east " + line).split(" ", -1));
    }

    public void mirrored(String topic) {
        east.state.seed(
                Samples.desired("west", topic, Desired.MIRRORING),
                Samples.state("west", topic, 0, StateName.MIRRORING, 4));
        List.of(east, west).forEach(cluster -> cluster.topics.put(topic, Samples.facts(topic, 1)));
        PartitionProgress progress = Samples.progress("west", topic, 0, END, END);
        east.progress.put(progress.partition(), progress);
        east.ends.put(new TopicPartition(topic, 0), END);
        west.offsets.put(new TopicPartition(topic, 0), new LogOffsets(0, END, -1));
        survey(topic, END, END, null);
    }

    private void survey(String topic, long source, long destination, @Nullable Skipped skipped) {
        surveyed.put(
                topic,
                new SourceSurvey.Topic(
                        Samples.id(topic),
                        true,
                        List.of(new SourceSurvey.Partition(0, source, source, destination)),
                        skipped,
                        ""));
    }

    public void killSource() {
        dead = true;
        long sinceMs = NOW_MS - 90_000;
        east.progress.replaceAll((id, last) -> new PartitionProgress(
                id,
                last.topic(),
                0,
                0,
                END + 5,
                END,
                END,
                90_000,
                sinceMs,
                0,
                "",
                NOW_MS - 1_000,
                new PartitionProgress.Confirmation(1, sinceMs, false)));
        String silence = "no broker of the source responds";
        report(Coordinated.DISCOVERY, new Skipped("mirror", "west", "SOURCE_UNREACHABLE", silence));
        List.of("groups", "configs", "acls")
                .forEach(subject -> report(subject, new Skipped(subject, "all", "ROUND_FAILED", silence)));
        store();
        obstacles.add(new ObstacleLines.Line("NOT_CHECKED", silence));
        west.failOpening(() -> CliError.UNREACHABLE.with("no response from w:9092"));
    }

    /** Damages the given number of topics in each of five ways. */
    public void damage(int each) {
        for (int number = 0; number < each; number++) {
            String suffix = each == 1 ? "" : Integer.toString(100 + number);
            Stream.of("lost", "table", "wide", "small").forEach(kind -> mirrored(kind + suffix));
            east.topics.remove("lost" + suffix);
            missing(
                    "lost" + suffix,
                    "DELETED_AT_DESTINATION",
                    END,
                    " ",
                    new Clauses(
                            "was deleted on the destination and is not recreated automatically",
                            "stop it, then start it, both with --topics, to replicate it from scratch"));
            missing(
                    "a.b" + suffix,
                    "NAME_CONFLICT",
                    50 + number,
                    ": ",
                    new Clauses(
                            "its name collides with the destination's topic 'a_b" + suffix
                                    + "', because Kafka does not distinguish '.' from '_'",
                            "exclude it, or mirror it with another prefix"));
            String table = "table" + suffix;
            report(
                    "logs",
                    new Skipped(
                            "topic",
                            table,
                            "HISTORY_DELETED",
                            "has " + (100 + number)
                                    + " older offsets that only the source has: an undeclared retention on the destination deleted them. To accept the loss, move it with --accept HISTORY_DELETED"));
            report(
                    "logs",
                    new Skipped(
                            "partition", table + "-0", "BEGINNING_LOST", "starts at offset 100 on the destination"));
            report(
                    "configs",
                    new Skipped(
                            "topic",
                            table,
                            "RETAINS_LESS",
                            "has retention.ms=1 instead of -1 on the destination. Use --accept RETAINS_LESS"));
            report(
                    "configs",
                    new Skipped(
                            "topic",
                            "small" + suffix,
                            "BREAKS_CLIENTS",
                            "has max.message.bytes=1000 instead of 1048588 on the destination, which can break clients after a failover. Use --accept BREAKS_CLIENTS"));
            String wide = "wide" + suffix;
            east.topics.put(wide, Samples.facts(wide, 1, 1));
            east.state.seed(Samples.failed("west", wide, 1, FailureCode.SOURCE_PARTITION_MISSING, 1, -1));
            report(
                    Coordinated.DISCOVERY,
                    new Skipped(
                            "topic",
                            wide,
                            "MORE_PARTITIONS_AT_DESTINATION",
                            "topic '" + wide
                                    + "' has 2 partitions on the destination and 1 on the source; partitions cannot be removed: add them on the source"));
        }
        store();
    }

    private void missing(String topic, String reason, long offsets, String separator, Clauses clauses) {
        Skipped item = new Skipped(
                "topic", topic, reason, "topic '" + topic + "'" + separator + clauses.joined(), offsets, clauses);
        report(Coordinated.DISCOVERY, item);
        survey(topic, offsets, SourceSurvey.UNKNOWN, item);
        obstacles.add(new ObstacleLines.Line(ObstacleLines.cause("topic", reason), item.text()));
    }

    public void report(String subject, Skipped item) {
        reports.computeIfAbsent(subject, key -> new ArrayList<>()).add(item);
    }

    /** Like a coordinator, names only 100 items of each subject. */
    public void store() {
        reports.forEach((subject, items) -> east.state.seed(new StateRecord(
                new RecordKey.SyncReport("west", subject, 1),
                new RecordValue.SyncReport(
                        items.stream().limit(100).toList(),
                        items.stream().collect(Collectors.toMap(Skipped::reason, item -> 1, Integer::sum)),
                        NOW_MS))));
    }

    /** Ends the reports as a stop does, and lets each cluster have records that the other one lacks. */
    public void diverge() {
        reports.values().forEach(List::clear);
        store();
        west.offsets.replaceAll((partition, before) -> new LogOffsets(0, END + 5, -1));
        east.ends.replaceAll((partition, before) -> END + 30);
        east.topics.forEach((name, topic) ->
                east.ends.put(new TopicPartition(name, topic.leaders().size() - 1), END + 30));
    }

    private List<StateRecord> daemons(FakeCluster cluster, StateRecord record) {
        RecordValue value = record.value();
        if (record.key() instanceof RecordKey.MirrorTopic key) {
            boolean restarted = value instanceof RecordValue.MirrorTopic topic && topic.desired() == Desired.MIRRORING;
            return states(cluster, key, restarted ? StateName.MIRRORING : StateName.STOPPED);
        }
        if (!(record.key() instanceof RecordKey.Request key)
                || value == null
                || value instanceof DaemonRequest.WriteCheck) {
            return List.of();
        }
        if (value instanceof DaemonRequest.SurveyRequest) {
            return Surveys.response(record, new SourceSurvey(surveyed, NOW_MS));
        }
        List<StateRecord> records = new ArrayList<>();
        Outcome outcome = done("ok", Map.of());
        if (value instanceof DaemonRequest.PromotionCheck) {
            outcome = compared(obstacles);
        } else if (value instanceof DaemonRequest.StartRequest && dead) {
            outcome = new Outcome(false, obstacles.get(0).text(), 1, NOW_MS, Map.of("code", "SOURCE_UNREACHABLE"));
        } else if (value instanceof DaemonRequest.SwitchoverCheck check) {
            outcome = compared(check.fenced() ? lateObstacles : obstacles);
        } else if (consistent(value) instanceof DaemonRequest.ScopedFailover request) {
            outcome = done(
                    "found",
                    new RecoveryPoint(NOW_MS - 91_500, 1_200, 7, 2, 340, 3, List.of("bank-1"), 4, List.of()).details());
            if (!request.preview()) {
                east.state
                        .view()
                        .topics("west")
                        .keySet()
                        .forEach(topic -> records.addAll(changed(
                                cluster,
                                new RecordKey.MirrorTopic("west", topic, Samples.GENERATION, 1, "coordinator"),
                                Desired.STOPPED)));
            }
        } else if (value instanceof DaemonRequest.StartRequest start) {
            TopicPatterns includes = Patterns.parse(start.includes());
            TopicPatterns excludes = Patterns.parse(start.excludes());
            List<String> topics = east.topics.keySet().stream()
                    .filter(topic -> includes.matches(topic) && !excludes.matches(topic))
                    .toList();
            topics.forEach(topic -> records.addAll(changed(
                    cluster,
                    new RecordKey.MirrorTopic(key.mirror(), topic, start.generation(), 0, key.requestId()),
                    Desired.MIRRORING)));
            cuts.forEach((topic, made) -> records.add(Samples.cut(key.mirror(), topic, 0, start.generation(), made)));
            outcome = done(
                    topics.size() + " topics starting in generation " + start.generation(),
                    Map.of("generation", Long.toString(start.generation()), "topics", String.join(",", topics)));
        }
        records.add(new StateRecord(new RecordKey.RequestOutcome(key.mirror(), key.requestId()), outcome));
        return Collections.unmodifiableList(records);
    }

    private static Outcome compared(List<ObstacleLines.Line> found) {
        return found.isEmpty()
                ? done(
                        "2 partitions have caught up with the source, and group offsets are synced",
                        Map.of("generation", Long.toString(Samples.GENERATION), "transactionalIds", "none"))
                : new Outcome(
                        false,
                        found.stream().limit(20).map(ObstacleLines.Line::text).collect(Collectors.joining("; ")),
                        1,
                        NOW_MS,
                        ObstacleLines.ranked(found, 200).details(ComparisonCode.LAG));
    }

    private static Outcome done(String message, Map<String, String> details) {
        return new Outcome(true, message, 1, NOW_MS, details);
    }

    private static List<StateRecord> changed(FakeCluster cluster, RecordKey.MirrorTopic key, Desired desired) {
        RecordValue.MirrorTopic topic = StateValues.topic(Samples.id(key.topic()), desired, false, false, 1);
        return Stream.concat(
                        Stream.of(new StateRecord(
                                key,
                                desired == Desired.STOPPED ? topic.withRewind(new Rewind(Map.of(), true)) : topic)),
                        states(cluster, key, StateName.valueOf(desired.name())).stream())
                .toList();
    }

    private static List<StateRecord> states(FakeCluster cluster, RecordKey.MirrorTopic key, StateName state) {
        DestinationTopic topic = cluster.topics.get(key.topic());
        return IntStream.range(0, topic == null ? 0 : topic.leaders().size())
                .mapToObj(partition -> Samples.record(
                        key.mirror(),
                        key.topic(),
                        partition,
                        Samples.recorded(state, key.generation(), 20, null, 0, -1)))
                .toList();
    }

    /** Returns a request for a consistent failover in its scoped form, and any other value as it is. */
    public static @Nullable RecordValue consistent(@Nullable RecordValue value) {
        return value instanceof DaemonRequest.ConsistentFailover plain ? plain.scoped() : value;
    }
}
