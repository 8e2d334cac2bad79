// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import io.kmirrord.bridge.timers.LongTimers;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.sync.ReportWriter;
import io.kmirrord.daemon.coordinator.sync.SyncReports;
import io.kmirrord.daemon.coordinator.sync.acls.AclTexts;
import io.kmirrord.daemon.coordinator.sync.acls.RestrictionRecords;
import io.kmirrord.daemon.threads.CpuShare;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.MirrorReports;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.view.Releases;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statetopic.access.AclCommandLines;
import io.kmirrord.statetopic.access.Restriction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclPermissionType;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows the source's later restrictions, and reports the mirror topics that are more open than on the source. Confined to the thread
 * that starts topics; blocks.
 */
public final class AccessCheck {
    private static final Logger LOG = LoggerFactory.getLogger(AccessCheck.class);

    /** The subject of the reports about DENYs that the source no longer has. */
    private static final String KEPT = "restrictions";

    /** Each denied request is a line in a broker's authorizer log, and an authorizer comes only with a restart. */
    private static final long UNLISTED_PAUSE_MS =
            LongTimers.of(Duration.ofMinutes(10)).toMillis();

    private final MirrorCalls calls;
    private final CpuShare share = new CpuShare();
    private long retryAtMs;

    public AccessCheck(MirrorCalls calls) {
        this.calls = calls;
    }

    /** Runs one comparison, and returns the time until the next one. A failure leaves the last reports unchanged. */
    public Duration run() {
        share.run(() -> {
            try {
                calls.facts().ifPresent(this::compare);
            } catch (NoAnswerException e) {
                LOG.debug("mirror {}: access not compared with the source: {}", calls.mirror(), e.getMessage());
            }
        });
        return share.pause(calls.parts().timing().discovery());
    }

    private void compare(MirrorFacts facts) {
        // A stopped topic belongs to the destination's administrator, and its source may be closed on purpose.
        Set<String> topics = facts.own().values().stream()
                .filter(own -> own.state() != Desired.STOPPED
                        && own.topicId() != null
                        && facts.withState().contains(own.topicId()))
                .map(DesiredTopic::topic)
                .collect(Collectors.toSet());
        long nowMs = calls.nowMs();
        boolean due = !topics.isEmpty()
                && nowMs >= retryAtMs
                && calls.state().readOwn(view -> Releases.isUpgraded(view, nowMs));
        Optional<TopicAccess> access = due
                ? TopicAccess.read(calls, facts, topics, Set.of())
                        .filter(one -> one.local().isKnown())
                : Optional.empty();
        if (due && access.isEmpty()) {
            retryAtMs = nowMs + UNLISTED_PAUSE_MS;
        }
        Map<String, String> wider = new TreeMap<>(access.map(TopicAccess::wider).orElse(Map.of()));
        access.ifPresent(one -> wider.putAll(one.restrict(_ -> true)));
        List<AclBinding> left = access.map(one -> removeOutdated(one, facts)).orElse(List.of());
        left.stream()
                .filter(acl -> !isDeny(acl))
                .forEach(acl ->
                        wider.putIfAbsent(acl.pattern().name(), "the source has revoked an ACL, so " + removal(acl)));
        report(
                MirrorReports.ACCESS,
                AclSettings.acceptsWiderAccess(facts.definition().config())
                        ? List.of()
                        : wider.entrySet().stream().map(AccessCheck::item).toList());
        report(KEPT, left.stream().filter(AccessCheck::isDeny).map(this::kept).toList());
    }

    private static Skipped item(Map.Entry<String, String> topic) {
        return new Skipped(
                "topic",
                topic.getKey(),
                RefusalCode.WIDER_ACCESS.name(),
                "can be read on the destination by principals whom the source denies: " + topic.getValue());
    }

    private void report(String subject, List<Skipped> items) {
        new ReportWriter(calls.state(), subject)
                .skipped(calls.state().readOwn(view -> SyncReports.of(view, calls.mirror(), subject)), items);
    }

    /** Removing a DENY grants access, which only the ACL sync may do. Returns the outdated ACLs that stay. */
    private List<AclBinding> removeOutdated(TopicAccess access, MirrorFacts facts) {
        Set<AclBinding> present = access.local().answer().acls();
        if (present == null) {
            return List.of();
        }
        boolean syncs = MirrorSettings.usable(facts.definition().config())
                .filter(settings -> settings.acls().enabled())
                .isPresent();
        List<AclBinding> outdated = new ArrayList<>();
        access.records().acls().stream()
                .collect(Collectors.groupingBy(acl -> acl.pattern().name()))
                .forEach((topic, copied) -> Optional.ofNullable(access.readers().get(topic))
                        .ifPresent(readers -> outdated.addAll(Restriction.outdated(copied, readers))));
        // Without the sync nothing replaces them, and operators revoke WRITE on the source to prepare a move.
        outdated.removeIf(acl -> !syncs
                && !isDeny(acl)
                && !Objects.requireNonNull(access.readers().get(acl.pattern().name()))
                        .withholds(acl.entry()));
        List<AclBinding> removable = outdated.stream()
                .filter(acl -> access.local().mayAlter() && present.contains(acl))
                .filter(acl -> !isDeny(acl)
                        || (syncs && access.source().admin().acls().policy().allows(acl)))
                .toList();
        Set<AclBinding> left = new HashSet<>(outdated);
        left.retainAll(present);
        if (!removable.isEmpty()) {
            removable.forEach(left::remove);
            left.addAll(access.local().cluster().remove(removable).keySet());
            LOG.info("mirror {}: removed {} ACLs that the source no longer has", calls.mirror(), removable.size());
        }
        RestrictionRecords records = calls.state()
                .readOwn(view -> RestrictionRecords.read(
                        view, calls.mirror(), facts.definition().sinceGeneration()));
        Set<AclBinding> recorded = new HashSet<>(records.acls());
        outdated.stream().filter(acl -> !left.contains(acl)).forEach(recorded::remove);
        // The ACLs of a deleted topic stay, and would apply to the next topic of its name.
        recorded.removeIf(acl -> !facts.own().containsKey(acl.pattern().name()) && !present.contains(acl));
        calls.state().write(records.changes(recorded, calls.nowMs()));
        return AclTexts.sorted(left);
    }

    private static boolean isDeny(AclBinding acl) {
        return acl.entry().permissionType() == AclPermissionType.DENY;
    }

    private Skipped kept(AclBinding acl) {
        return new Skipped(
                "acl",
                AclTexts.of(acl),
                SyncReason.DENY_KEPT.name(),
                "was copied from the source, which no longer has it; to remove it, " + removal(acl));
    }

    private String removal(AclBinding acl) {
        return "run " + AclCommandLines.of("--remove --force", List.of(acl), TopicAccess.servers(calls));
    }
}
