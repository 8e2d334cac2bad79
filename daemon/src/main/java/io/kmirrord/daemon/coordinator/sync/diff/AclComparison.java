// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.diff;

import io.kmirrord.daemon.coordinator.sync.acls.AclRefusal;
import io.kmirrord.daemon.coordinator.sync.acls.AclRound;
import io.kmirrord.daemon.coordinator.sync.acls.AclSituation;
import io.kmirrord.daemon.coordinator.sync.acls.AclTexts;
import io.kmirrord.daemon.coordinator.sync.acls.TopicGrants;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.diff.Side;
import io.kmirrord.model.diff.Subject;
import io.kmirrord.model.diff.Unread;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.statetopic.AclScope;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.acl.AclBinding;
import org.jspecify.annotations.Nullable;

/** Compares the ACLs in the declared scope by a dry run of their sync. Pure. */
public final class AclComparison {
    /** ACLs that are effective on the source, and that clients will lack on the destination. */
    private static final Set<String> LACKING =
            Set.of(SyncReason.ADDRESS_RANGE.name(), SyncReason.LIMITED_AT_SOURCE.name(), SyncReason.RECORD_FULL.name());

    private AclComparison() {}

    /**
     * Compares the ACLs.
     *
     * @param round of a sync that was planned but not applied
     * @param synced whether rounds are currently applied
     */
    public static Part of(AclRound round, boolean synced) {
        AclRefusal source = round.sides().source();
        AclRefusal here = round.sides().here();
        AclSituation compared = round.sides().compared();
        if (compared == null) {
            // Two clusters without an authorizer have the same ACLs.
            return isNone(source) && isNone(here) ? Part.of(List.of()) : Part.unread(unread(source, here));
        }
        List<Difference> found = new ArrayList<>();
        String add = synced ? "the next sync adds it" : "acls.sync.enabled=true would add it";
        String remove = synced ? "the next sync removes it" : "added by the sync, which would remove it";
        TopicGrants grants = new TopicGrants(compared.here());
        Map<String, String> blocked = new HashMap<>();
        round.plan().skipped().forEach(one -> blocked.put(one.name(), one.reason()));
        // Without rules, the operator has chosen no omission except those of acls.exclude.
        boolean follows = Optional.ofNullable(round.facts().settings())
                .filter(AclSettings::followsApplications)
                .isPresent();
        round.skipped().stream()
                .filter(one -> SyncReason.TOO_BROAD.is(one.reason()))
                .forEach(one -> found.add(Difference.of(
                        Subject.ACLS, one.name(), "set", null, "never synced (" + one.reason() + ")", false)));
        for (AclBinding acl : AclTexts.sorted(inScope(compared, compared.source(), compared.here()))) {
            boolean added = round.plan().added().contains(acl);
            String reason = blocked.getOrDefault(AclTexts.of(acl), "");
            boolean lacking = LACKING.contains(reason)
                    || (follows && !SyncReason.WITHOUT_EFFECT.is(reason))
                    || (reason.equals(SyncReason.WRITES_OTHER_TOPICS.name())
                            && !grants.lacking(acl, compared.writes().mirrored())
                                    .isEmpty());
            found.add(onlySource(acl, added ? add : "never synced (" + reason + ")", !added && !lacking));
        }
        hiddenByMigration(round, compared)
                .forEach(acl -> found.add(onlySource(
                        acl,
                        "hidden by the acls.exclude of an earlier migrate-mm2; `check` prints the repair",
                        false)));
        for (AclBinding acl : AclTexts.sorted(inScope(compared, compared.here(), compared.source()))) {
            boolean removed = round.plan().removed().contains(acl);
            if (removed || round.plan().vanished().containsKey(acl)) {
                found.add(onlyHere(acl, removed ? remove : "vanished on the source; kept by on.source.shrink", false));
            } else {
                found.add(onlyHere(acl, "created on the destination; the sync never removes it", true));
            }
        }
        return Part.of(found);
    }

    /** As {@link #of}, for a mirror with a topic prefix: equal ACLs would apply to different topics, so none are compared. */
    public static Part ofPrefixed(AclRound round) {
        return round.sides().compared() == null
                ? of(round, false)
                : Part.unread(List.of(new Unread(
                        Subject.ACLS,
                        Side.DESTINATION,
                        "ACLs are not compared for a mirror with a topic prefix",
                        "compare them with kafka-acls.sh, and select the other subjects with --only")));
    }

    /** The operator did not choose that exclusion, so its effect is a difference. */
    private static List<AclBinding> hiddenByMigration(AclRound round, AclSituation compared) {
        return Optional.ofNullable(round.facts().settings())
                .flatMap(AclSettings::withoutMigrationExcludes)
                .map(settings -> new AclScope(settings.declaredOrAll()))
                .map(repaired -> AclTexts.sorted(compared.source().stream()
                        .filter(acl -> repaired.means(acl)
                                && !compared.scope().means(acl)
                                && !compared.here().contains(acl))
                        .toList()))
                .orElse(List.of());
    }

    private static Set<AclBinding> inScope(AclSituation compared, Set<AclBinding> one, Set<AclBinding> other) {
        Set<AclBinding> left = new HashSet<>(one);
        left.removeAll(other);
        left.removeIf(acl -> !compared.scope().means(acl));
        return left;
    }

    private static Difference onlySource(AclBinding acl, String note, boolean intended) {
        return Difference.of(Subject.ACLS, AclTexts.of(acl), "set", null, note, intended);
    }

    private static Difference onlyHere(AclBinding acl, String note, boolean intended) {
        return Difference.of(Subject.ACLS, AclTexts.of(acl), null, "set", note, intended);
    }

    private static boolean isNone(@Nullable AclRefusal refusal) {
        return refusal != null && refusal.kind() == AclRefusal.Kind.NO_AUTHORIZER;
    }

    private static List<Unread> unread(@Nullable AclRefusal source, @Nullable AclRefusal here) {
        List<Unread> unread = new ArrayList<>();
        if (source != null) {
            unread.add(UnreadTexts.of(Side.SOURCE, source));
        }
        if (here != null) {
            unread.add(UnreadTexts.of(Side.DESTINATION, here));
        }
        return unread;
    }
}
