// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.agent;

import io.kmirrord.bridge.kafka.ReflectiveMembers;
import io.kmirrord.bridge.link.DeclaredMember;
import io.kmirrord.bridge.link.Feature;
import io.kmirrord.bridge.link.Hook;
import io.kmirrord.bridge.wire.AccessQuery;
import io.kmirrord.bridge.wire.LowDisk;
import io.kmirrord.bridge.wire.MarkerQuery;
import io.kmirrord.bridge.wire.TransactionQuery;
import java.io.PrintStream;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Lists what the bridge changes or uses in Kafka beyond public classes, for {@code check} and the generated reference page. Pure. */
final class Footprint {
    /** One line of the list. */
    record Entry(String name, Feature feature, String purpose, String otherTopics, String failure) {}

    private static final List<Entry> REQUESTS = List.of(
            new Entry(
                    "AllocateProducerIds with tagged fields",
                    Feature.CORE,
                    "Carries operations to the controller. Requires CLUSTER_ACTION.",
                    "Writes holds and RPO limits.",
                    "The daemon retries; no mirror starts or stops meanwhile."),
            new Entry(
                    "DescribeConfigs for `kmirrord/truncation/*`",
                    Feature.CORE,
                    "Checks whether replicas can be truncated. Requires DESCRIBE on the cluster, or CLUSTER_ACTION between brokers.",
                    "Reads topics that a plan would make mirror topics.",
                    "The truncation waits, or the partition is replicated from scratch."),
            new Entry(
                    "DescribeConfigs for `kmirrord/disk/*`",
                    Feature.CORE,
                    "Grants a leader room above the disk floor. Requires CLUSTER_ACTION.",
                    "No.",
                    "The leader ignores that follower's floor."),
            new Entry(
                    "DescribeConfigs for `" + TransactionQuery.RESOURCE + "`",
                    Feature.CORE,
                    "Reports which mirror partitions have a transactional producer, or end with a transaction. Requires DESCRIBE on the cluster.",
                    "No.",
                    "The readiness report lists every producer instead."),
            new Entry(
                    "DescribeConfigs for `" + MarkerQuery.RESOURCE + "`",
                    Feature.CORE,
                    "Reports whether a range of offsets holds only transaction markers. Requires DESCRIBE on the cluster.",
                    "Reads topics that a failback would make mirror topics.",
                    "A failback counts the markers as writes."),
            new Entry(
                    "DescribeConfigs for `" + AccessQuery.RESOURCE + "`",
                    Feature.CORE,
                    "Reports the caller's own principal and, with DESCRIBE on the cluster, `allow.everyone.if.no.acl.found`.",
                    "No.",
                    "The daemons add no first ACL to a topic, and a start that needs one is rejected."),
            new Entry(
                    "OffsetForLeaderEpoch with a tagged field",
                    Feature.CORE,
                    "Confirms replicated offsets to a source. Only the principal in the RPO limit can confirm.",
                    "Only topics with an RPO limit.",
                    "The source rejects writes when the limit is reached."),
            new Entry(
                    "DescribeLogDirs for `" + LowDisk.TOPIC + "`",
                    Feature.DISK_REPORTS,
                    "Reports log directories at their floor. Requires DESCRIBE on the cluster.",
                    "No.",
                    "DISK_LOW is not updated."));

    private Footprint() {}

    /** Returns the entries by heading, in the order of the page. */
    static Map<String, List<Entry>> sections() {
        Map<String, List<Entry>> sections = new LinkedHashMap<>();
        sections.put(
                "Hooks",
                HookPoint.ALL.stream()
                        .sorted(Comparator.comparing(HookPoint::hook))
                        .map(Footprint::entry)
                        .toList());
        sections.put(
                "Private members",
                ReflectiveMembers.ALL.stream().map(Footprint::entry).toList());
        sections.put("Extended requests", REQUESTS);
        return sections;
    }

    private static Entry entry(HookPoint point) {
        Hook hook = point.hook();
        return new Entry(
                hook + ": " + name(point.member()), hook.feature(), hook.purpose(), hook.otherTopics(), hook.failure());
    }

    private static Entry entry(ReflectiveMembers.Use use) {
        return new Entry(
                use.members().stream().map(Footprint::name).collect(Collectors.joining(", ")),
                use.members().get(0).feature(),
                use.purpose(),
                use.otherTopics(),
                "The operation or hook that uses it fails.");
    }

    private static String name(DeclaredMember member) {
        return "`" + member.owner().substring(member.owner().lastIndexOf('/') + 1) + "." + member.name() + "`";
    }

    static void print(PrintStream out) {
        sections().forEach((heading, entries) -> {
            out.println(heading + ":");
            for (Entry entry : entries) {
                out.println("  " + entry.name().replace("`", "") + " ("
                        + entry.feature().label() + ")");
                out.println("    purpose:      " + entry.purpose());
                out.println("    other topics: " + entry.otherTopics());
                out.println("    on failure:   " + entry.failure());
            }
            out.println();
        });
    }
}
