// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.explain;

import io.kmirrord.cli.explain.Code.Fact;
import io.kmirrord.cli.explain.Code.Kind;
import io.kmirrord.model.settings.Precaution;
import java.util.List;
import java.util.stream.Stream;

/** Says of each item of {@code mirrorctl check} when it is open, and what its remedy costs. Pure. */
final class ReadinessItems {
    private ReadinessItems() {}

    /** Returns a code for each {@link Precaution}, the most urgent first. */
    static Stream<Code> all() {
        return Stream.of(ofTheMirror(), ofApplications(), ofOffsetsAndLimits(), ofTheWayBack())
                .flatMap(List::stream);
    }

    private static List<Code> ofTheMirror() {
        return List.of(
                item(
                                Precaution.HEALTH,
                                "the mirror has findings, such as failed partitions, missing Streams topics or no recovery point",
                                "follow the advice of `mirrorctl describe MIRROR`")
                        .with(Fact.MANUAL, "docs/operate/health.md"),
                item(
                        Precaution.SOURCE,
                        "a daemon cannot use the source",
                        "resolve the problems in the table of `mirrorctl check MIRROR`"),
                item(
                        Precaution.REHEARSAL,
                        "a step of the rehearsal of the failover fails on any daemon",
                        "follow the advice of `mirrorctl check MIRROR`"),
                item(
                                Precaution.PERMISSIONS,
                                "the daemons, you or the recovery role lack a permission for this direction or the way back",
                                "run the commands that `mirrorctl check MIRROR` prints under Missing permissions")
                        .with(Fact.MANUAL, "docs/deploy/security.md"),
                item(
                        Precaution.TOPICS,
                        "a synced group also reads a topic that no mirror of that source has, and that this mirror does not exclude. The item is unknown while the source hides topics from the mirror's principal",
                        "start the topic, or exclude it with `mirrorctl config MIRROR --add-exclude TOPIC`"),
                item(
                                Precaution.CONFIGS,
                                "only some destination brokers apply a topic config that deletes records or breaks clients",
                                "run the commands that `mirrorctl check MIRROR` prints")
                        .with(Fact.MANUAL, "docs/operate/sync.md"));
    }

    private static List<Code> ofApplications() {
        return List.of(
                item(
                                Precaution.ORDER,
                                "consistent.failover.order has an entry that matches no topic, or omits a topic that is named like those of a schema registry, of Debezium's history or of Connect's offsets",
                                "correct the order, or unset it to get the derived one")
                        .with(Fact.MANUAL, "docs/protect/consistent-failover.md"),
                item(
                                Precaution.ACLS,
                                "a principal with an ACL on a mirrored topic lacks that ACL on the destination, or one on its groups or transactional ids. An ACL that you put in acls.exclude is only listed as intended",
                                "sync the ACLs, unless another tool manages them")
                        .with(Fact.COST, "the source's administrators can then grant access on the destination")
                        .with(Fact.MANUAL, "docs/operate/sync.md"),
                item(
                        Precaution.USERS,
                        "a SCRAM user is missing, other than the mirror's own and those in users.exclude",
                        "create it. Users are not synced, so repeat every change on both clusters"),
                item(
                                Precaution.BROKER_SETTINGS,
                                "a broker config or feature of the destination could reject an application that the source accepts, or Kafka's internal topics on the destination lack replicas",
                                "change it on the destination, which usually needs a restart. If that would weaken the destination, adapt the applications, and dismiss that key as broker-settings:KEY")
                        .with(Fact.MANUAL, "docs/operate/health.md"));
    }

    private static List<Code> ofOffsetsAndLimits() {
        return List.of(
                item(
                                Precaution.AUTO_CREATE,
                                "a destination broker has auto.create.topics.enable=true",
                                "turn it off in server.properties")
                        .with(Fact.COST, "the brokers need a restart, and topics must then be created explicitly"),
                item(
                        Precaution.QUOTAS,
                        "a client quota of the source is missing. Another value is accepted",
                        "create it. Quotas are not synced"));
    }

    private static List<Code> ofTheWayBack() {
        return List.of(
                item(
                        Precaution.FAILBACK,
                        "the source has no state topic, or one of its running brokers has no working daemon and bridge, or a running bridge does not allow a mirrored topic",
                        "install kmirrord on the source too, with a source profile for the destination. Its daemons then create their state topic"),
                item(
                                Precaution.SWITCHOVER,
                                "a failback is impossible, the mirror has a prefix, stopped topics or more than 8,000 topics, or the source itself mirrors a topic",
                                "remove the cause, or plan to promote instead")
                        .with(Fact.MANUAL, "docs/runbooks/planned-switch.md"),
                item(
                                Precaution.DRILL,
                                "the mirror's history has no end-drill",
                                "run a drill with your own applications, and note how long it takes")
                        .with(Fact.COST, "the drill's topics are not replicated meanwhile")
                        .with(Fact.MANUAL, "docs/runbooks/drill.md"),
                item(
                                Precaution.STANDBY,
                                "topics were failed over to this cluster, and the former source does not mirror them. The item is not part of the report: it exists only to be dismissed",
                                "fail back. If the source will not return, or a third cluster is the standby now, dismiss the item, which ends the alert KmirrordNoStandby, also for later failovers")
                        .with(Fact.MANUAL, "docs/runbooks/alerts.md"));
    }

    private static Code item(Precaution item, String openIf, String remedy) {
        return new Code(item.word(), Kind.READINESS_ITEM, openIf, remedy).with(Fact.DISMISSIBLE, item.isDismissible());
    }
}
