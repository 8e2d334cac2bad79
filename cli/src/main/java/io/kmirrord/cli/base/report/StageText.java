// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.report;

import io.kmirrord.cli.base.facts.Directions;
import io.kmirrord.cli.base.io.Durations;
import io.kmirrord.model.assessment.Health;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.settings.TopicNames;
import io.kmirrord.model.stage.MirroredTopic;
import io.kmirrord.model.stage.MirroredTopics;
import io.kmirrord.model.stage.Stage;
import io.kmirrord.model.stage.TopicStage;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Groups the topics of a mirror by their stage, and puts each stage and its next step into words. Pure. */
public record StageText(MirrorReport mirror, Directions directions) {
    private static final int NAMES = 3;

    private record Staged(String topic, TopicStage stage) {
        List<Object> key() {
            return Arrays.asList(
                    stage.stage(),
                    stage.active(),
                    stage.standby(),
                    stage.confirmed(),
                    stage.next(),
                    stage.reversed(),
                    stage.latest().desired().mirror());
        }
    }

    /** Returns the stages of the report's topics, the one with the most urgent step first. */
    List<StageReport> stages() {
        Map<UUID, MirroredTopic> opposite = MirroredTopics.byId(opposite());
        Set<String> shown = mirror.topics().stream().map(TopicReport::topic).collect(Collectors.toSet());
        TopicStage.Contact contact = contact();
        return directions.own().stream()
                .filter(own -> shown.contains(own.desired().topic()))
                .map(own -> new Staged(
                        own.desired().topic(),
                        TopicStage.of(own, opposite.get(own.desired().topicId()), contact)))
                .collect(Collectors.groupingBy(Staged::key, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(this::report)
                .sorted(Comparator.comparing(StageReport::step).thenComparing(StageReport::stage))
                .toList();
    }

    /** Returns the end of the label of a stage's line, which names its topics unless it is the only stage. */
    public static String topics(StageReport stage, List<StageReport> all) {
        return all.size() == 1
                ? ""
                : " (" + NameList.first(stage.topics(), NAMES).text() + ")";
    }

    private List<MirroredTopic> opposite() {
        return directions.source().map(Directions.Source::opposite).orElse(List.of());
    }

    private TopicStage.Contact contact() {
        if (directions.source().isPresent()) {
            return TopicStage.Contact.READ;
        }
        if (Verdict.isSourceDown(mirror)) {
            return TopicStage.Contact.LOST;
        }
        return mirror.evidence().sourceResponds() ? TopicStage.Contact.REPLICATING : TopicStage.Contact.NONE;
    }

    private StageReport report(List<Staged> same) {
        TopicStage stage = same.get(0).stage();
        LongSummaryStatistics times =
                same.stream().mapToLong(one -> one.stage().sinceMs()).summaryStatistics();
        boolean moved = stage.stage() != Stage.MIRRORING && stage.stage() != Stage.DRILL;
        String since = Durations.utc(moved ? times.getMax() : times.getMin());
        return new StageReport(
                stage.stage(),
                same.stream().map(Staged::topic).toList(),
                stage.active(),
                since,
                stage.standby(),
                stage.confirmed(),
                (stage.next().isOptional() || (stage.next() == TopicStage.Step.FINISH && !stage.reversed()))
                                && mirror.health() != Health.HEALTHY
                        ? "resolve the findings that `mirrorctl describe " + mirror.mirror() + "` lists"
                        : next(stage, same),
                stage.next(),
                text(stage, since));
    }

    private String destination() {
        return directions.cluster().orElse("this cluster");
    }

    private String source() {
        return directions
                .source()
                .map(Directions.Source::name)
                .orElseGet(() -> mirror.config().getOrDefault(SourceSettings.PROFILE, "the source"));
    }

    static String name(Stage stage) {
        return stage.name().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private String text(TopicStage stage, String since) {
        String name = name(stage.stage());
        String certainty = stage.confirmed() ? "" : " (last known; " + source() + " has not confirmed it)";
        if (stage.active() == null) {
            return name + " since " + since + "; active: unknown; standby: none" + certainty;
        }
        boolean onSource = stage.active() == TopicStage.Cluster.SOURCE;
        String standby = switch (stage.standby()) {
            case PRESENT -> onSource ? destination() : source();
            case ABSENT -> "none";
            case UNKNOWN -> "unknown";
        };
        return name + "; active: " + (onSource ? source() : destination()) + " since " + since + "; standby: " + standby
                + certainty;
    }

    private String next(TopicStage stage, List<Staged> same) {
        String name = stage.latest().desired().mirror();
        // The roles of the mirror on which the step acts.
        String from = stage.reversed() ? destination() : source();
        String to = stage.reversed() ? source() : destination();
        String program = "`mirrorctl " + (stage.reversed() ? "--cluster " + to + " " : "");
        return switch (stage.next()) {
            case END_DRILL ->
                (Verdict.isSourceDown(mirror) ? "before a failover" : "when the drill is over") + ", run " + program
                        + "end-drill " + name + selection(same, topic -> topic.ending() == MirroredTopic.Ending.DRILL)
                        + "`";
            case FAIL_OVER -> mirror.about().previewFailover();
            case FINISH ->
                "to see why " + to + (stage.latest().isFollowing() ? " does not replicate" : " has not opened")
                        + " every partition, run " + program + "describe " + name + "`";
            case FAIL_BACK ->
                "to make " + from + " the standby" + (stage.confirmed() ? "" : " when it is back") + ", "
                        + failback(stage, same);
            case CONSIDER_FAILBACK ->
                "only if the applications use " + to + " and " + from + " is to be its standby, "
                        + failback(stage, same);
            case SWITCH_BACK -> {
                String selection = selection(same, topic -> true);
                // A switchover cannot rename topics.
                yield "to move the applications back to " + to + ", "
                        + (TopicNames.of(stage.latest().definition().config()).hasPrefix()
                                ? "run " + program + "plan promote " + name + selection + "`"
                                : onBoth(stage, "plan switchover " + name + selection));
            }
            case READ_SOURCE ->
                "when " + from + " responds and is a named cluster, run `mirrorctl describe " + name + "` again";
            case CHECK -> "to confirm that " + to + " is ready for a failover, run " + program + "check " + name + "`";
        };
    }

    private String failback(TopicStage stage, List<Staged> same) {
        return onBoth(
                stage,
                "plan failback " + stage.latest().desired().mirror() + selection(same, topic -> !topic.isFollowing()));
    }

    /** Returns the advice to run a command that needs both clusters by name. */
    private String onBoth(TopicStage stage, String command) {
        String profile = stage.latest().definition().config().get(SourceSettings.PROFILE);
        Optional<String> named = directions.source().map(Directions.Source::name);
        Optional<String> cluster = stage.reversed() ? named : directions.cluster();
        Optional<String> peer =
                (stage.reversed() ? directions.cluster() : named).or(() -> Optional.ofNullable(profile));
        return (cluster.isPresent() && peer.isPresent() ? "" : "name both clusters in clusters.properties, and ")
                + "run `mirrorctl --cluster " + cluster.orElse("NAME") + " " + command
                + (peer.isPresent() && peer.get().equals(profile) ? "" : " --peer " + peer.orElse("PEER")) + "`";
    }

    /** @param byDefault the topics of the step's mirror on which its command acts without a selection */
    private String selection(List<Staged> same, Predicate<MirroredTopic> byDefault) {
        TopicStage stage = same.get(0).stage();
        long all = (stage.reversed() ? opposite() : directions.own())
                .stream()
                        .filter(topic -> topic.desired()
                                .mirror()
                                .equals(stage.latest().desired().mirror()))
                        .filter(byDefault)
                        .count();
        return all == same.size()
                ? ""
                : Commands.topics(Commands.only(same.stream()
                        .map(one -> one.stage().latest().desired().topic())
                        .toList()));
    }
}
