// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.explain;

import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.cli.base.report.TopicReport;
import io.kmirrord.cli.explain.Explanation.Finding;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.GroupSettings;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Plural;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;

/**
 * Explains a consumer group that has committed offsets on the destination. Only the coordinator can read the source, so no finding
 * claims that the offsets are equal. Pure.
 */
final class GroupFindings {
    private static final Set<String> WIDE_KINDS = Set.of("groups", "partition", "coordinator");

    private GroupFindings() {}

    /** Returns one finding for each mirror in whose topics the group has committed offsets. */
    static List<Finding> of(String group, Set<TopicPartition> committed, List<MirrorReport> mirrors) {
        List<Finding> findings = new ArrayList<>();
        for (MirrorReport mirror : mirrors) {
            Set<String> topics =
                    mirror.topics().stream().map(TopicReport::topic).collect(Collectors.toSet());
            List<TopicPartition> partitions = committed.stream()
                    .filter(partition -> topics.contains(partition.topic()))
                    .toList();
            if (!partitions.isEmpty()) {
                findings.add(finding(group, partitions, mirror));
            }
        }
        return findings;
    }

    private static Finding finding(String group, List<TopicPartition> partitions, MirrorReport mirror) {
        String offsets = "group " + group + " has committed offsets on the destination for "
                + Plural.of(partitions.size(), "partition") + " of mirror " + mirror.mirror() + " ("
                + Texts.some(partitions.stream().map(TopicPartition::toString).toList()) + "); ";
        Set<String> topics = partitions.stream().map(TopicPartition::topic).collect(Collectors.toSet());
        if (mirror.topics().stream()
                .noneMatch(topic ->
                        topics.contains(topic.topic()) && topic.desired().equals("MIRRORING"))) {
            return new Finding(offsets + "they are not being synced, because these topics are paused or stopped", "");
        }
        String config = "mirrorctl config " + mirror.mirror();
        Optional<GroupSettings> settings =
                MirrorSettings.usable(mirror.config()).map(MirrorSettings::groups);
        if (settings.isEmpty()) {
            return new Finding(
                    offsets + "this release cannot read the mirror's settings, so the sync status is unknown", config);
        }
        if (!matches(settings.get().includes(), group) || matches(settings.get().excludes(), group)) {
            return new Finding(
                    offsets + "groups.include and groups.exclude leave the group out of the offset sync", config);
        }
        if (mirror.sourceAwaySince() != null) {
            return new Finding(
                    offsets + "the mirror syncs this group, but the source has not responded since "
                            + mirror.sourceAwaySince(),
                    "mirrorctl describe " + mirror.mirror());
        }
        String status = maySkipUnnamedGroups(mirror)
                ? "the group is selected for the offset sync, but the mirror reports skipped items that may include it"
                : "the mirror syncs this group";
        return new Finding(
                offsets + status + "; to compare its offsets with the source, run:",
                "mirrorctl diff " + mirror.mirror() + " --only groups");
    }

    /** The coordinator lists only a sample of the skipped items, and some entries cover many groups. */
    private static boolean maySkipUnnamedGroups(MirrorReport mirror) {
        int skipped = mirror.notSyncedCounts().values().stream()
                .mapToInt(Integer::intValue)
                .sum();
        return skipped > mirror.notSynced().size()
                || mirror.notSynced().stream()
                        .anyMatch(one -> WIDE_KINDS.contains(one.kind()) || SyncReason.NOT_MIRRORING.is(one.reason()));
    }

    private static boolean matches(List<String> patterns, String group) {
        return Patterns.ofRecord(patterns).filter(read -> read.matches(group)).isPresent();
    }
}
