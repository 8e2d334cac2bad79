// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.explain;

import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.status.MirrorText;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.view.Editions;
import io.kmirrord.model.view.RecordValue;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/**
 * Output of {@code explain}: all that is known of a topic, a partition or a group. Immutable.
 *
 * @param mirrors the mirrors that have it, reduced to that item
 * @param findings on why no mirror has it, or on a group
 */
public record Explanation(String name, List<MirrorReport> mirrors, List<Finding> findings) implements Report {

    /**
     * A sentence.
     *
     * @param command that changes it; empty if there is none
     */
    record Finding(String text, String command) {}

    /**
     * Looks up a name.
     *
     * @param definitions of all mirrors, by name
     * @param committed partitions in which a group of that name has offsets on the destination; empty if they are unknown
     */
    public static Explanation of(
            String name,
            List<MirrorReport> all,
            Map<String, RecordValue.Mirror> definitions,
            Optional<Set<TopicPartition>> committed,
            Grantee caller) {
        var found = all.stream()
                .map(mirror -> mirror.only(name))
                .filter(mirror -> !mirror.topics().isEmpty())
                .toList();
        var findings = new ArrayList<Finding>();
        all.forEach(mirror -> mirror.notSynced().stream()
                .filter(one -> one.kind().contains("group"))
                .filter(one -> one.name().equals(name) || one.name().startsWith(name + " in "))
                .forEach(one -> findings.add(new Finding(
                        "mirror " + mirror.mirror() + " does not sync " + one.kind() + " " + one.name() + ": "
                                + one.text() + " (" + one.reason() + ")",
                        ""))));
        if (findings.isEmpty()) {
            committed.ifPresent(partitions -> findings.addAll(GroupFindings.of(name, partitions, all)));
        }
        if (found.isEmpty() && findings.isEmpty()) {
            definitions.forEach((mirror, definition) -> findings.add(pattern(name, mirror, definition)));
            findings.add(new Finding(
                    "if " + name + " is a consumer group: "
                            + (committed.isPresent()
                                    ? "no committed offsets were found for mirror topics on the destination"
                                    : "its offsets on the destination could not be read (its coordinator is down, or "
                                            + caller.needs(Permission.DESCRIBE_ALL_GROUPS.on(name)) + ")")
                            + ", and no mirror lists it as skipped; to compare offsets with the source, run:",
                    "mirrorctl diff MIRROR --only groups"));
        }
        return new Explanation(name, found, findings);
    }

    /** Returns a copy with a further finding. */
    public Explanation with(String text) {
        List<Finding> more = new ArrayList<>(findings);
        more.add(new Finding(text, ""));
        return new Explanation(name, mirrors, more);
    }

    private static Finding pattern(String topic, String mirror, RecordValue.Mirror definition) {
        var start = "mirrorctl start " + mirror + " --topics " + Commands.word(topic);
        var excluded = matching(definition.excludes(), topic);
        if (excluded.isPresent()) {
            return new Finding(
                    "mirror " + mirror + " excludes topic " + topic + " with pattern " + excluded.get(),
                    "mirrorctl config " + mirror + " --remove-exclude " + Commands.word(excluded.get()));
        }
        if (Names.isInternal(topic)) {
            return new Finding(
                    "mirror " + mirror + " never replicates topic " + topic
                            + ", because it starts with '__' and has no known application's prefix",
                    "");
        }
        if (Editions.skipsAsTooling(definition, topic)) {
            return new Finding(
                    "topic " + topic + " belongs to a tool of the source cluster, so mirror " + mirror
                            + " replicates it only by name",
                    start);
        }
        if (matching(definition.started(), topic).isPresent()) {
            return new Finding(
                    "mirror " + mirror + " starts topic " + topic
                            + " automatically once it exists on the source and the daemons can describe it; to test their permissions, run:",
                    "mirrorctl check " + mirror);
        }
        return matching(definition.includes(), topic)
                .map(pattern -> new Finding(
                        "topic " + topic + " matches pattern " + pattern + " of mirror " + mirror
                                + ", but that pattern has not been started",
                        start))
                .orElseGet(() -> new Finding("no pattern of mirror " + mirror + " matches topic " + topic, start));
    }

    private static Optional<String> matching(List<String> patterns, String topic) {
        return patterns.stream()
                .filter(pattern -> Patterns.ofRecord(List.of(pattern))
                        .filter(read -> read.matches(topic))
                        .isPresent())
                .findFirst();
    }

    @Override
    public String print() {
        var blocks = new ArrayList<String>();
        for (var mirror : mirrors) {
            blocks.add(MirrorText.of(mirror, true, true));
            mirror.topics().stream()
                    .filter(topic -> !topic.topic().equals(name))
                    .forEach(topic -> blocks.add(topic.history()));
        }
        for (var finding : findings) {
            blocks.add(finding.text()
                    + (finding.command().isEmpty()
                            ? ""
                            : System.lineSeparator() + "    " + Commands.bare(finding.command())));
        }
        return blocks.isEmpty()
                ? "no mirrors"
                : String.join(System.lineSeparator().repeat(2), blocks);
    }
}
