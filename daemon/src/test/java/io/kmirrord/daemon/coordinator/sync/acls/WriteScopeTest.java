// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.diff.AclComparison;
import io.kmirrord.daemon.fake.FakeAcls;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.model.diff.Difference;
import io.kmirrord.model.settings.AclSettings;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.stream.Collectors;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

/** Syncs and compares write permissions, against ACLs and a state topic in memory. */
final class WriteScopeTest {
    private static final AclBinding LITERAL = allow(AclOperation.WRITE, "orders-a", PatternType.LITERAL);
    private static final AclBinding PREFIX = allow(AclOperation.ALL, "orders-", PatternType.PREFIXED);
    private static final AclBinding WILDCARD = allow(AclOperation.WRITE, "*", PatternType.LITERAL);

    private final FakeStateTopic topic = new FakeStateTopic();
    private final FakeAcls source = new FakeAcls("source");
    private final FakeAcls destination = new FakeAcls("destination");
    private final MirrorState state = new MirrorState(topic, topic, "m", 1, () -> 1_000);
    private final SourceAcls sourceAcls = new SourceAcls(source, SourcePolicy.EVERYTHING);
    private final AclSync sync =
            new AclSync(state, () -> sourceAcls, destination, "__mirror_state", "__mirror_progress");

    private static AclBinding allow(AclOperation operation, String name, PatternType type) {
        return new AclBinding(
                new ResourcePattern(ResourceType.TOPIC, name, type),
                new AccessControlEntry("User:app", "*", operation, AclPermissionType.ALLOW));
    }

    private void mirror(String mirror, String sourceId, String name, String key, String value) {
        Map<String, String> config = Map.of(
                "source.bootstrap.servers",
                "source:9092",
                "acls.sync.enabled",
                "true",
                "acls.include",
                "topic;.*;*;*;*",
                key,
                value);
        topic.put(
                new RecordKey.Mirror(mirror, 1, "op"),
                new RecordValue.Mirror(config, List.of(name), List.of(), sourceId, 5, false, 0));
        topic.put(
                new RecordKey.MirrorTopic(mirror, name, 5, 0, "op"),
                StateValues.topic(UUID.randomUUID(), Desired.MIRRORING, false, false, 0));
        destination.topic(name);
    }

    private void restricted(String mirror, String sourceId, String name) {
        mirror(mirror, sourceId, name, AclSettings.WRITE_SCOPE, "mirrored");
    }

    private List<String> differences() {
        AclRound round =
                new AclReader(state, () -> sourceAcls, destination, "__mirror_state", "__mirror_progress").read();
        return AclComparison.of(round, true).differences().stream()
                .filter(difference -> !difference.intended())
                .map(Difference::name)
                .toList();
    }

    @Test
    void writesThatCoverOtherTopicsAreNamedAndAllOthersAreSynced() {
        restricted("m", "source", "orders-a");
        restricted("sibling", "source", "orders-b");
        restricted("foreign", "another source", "pay-b");
        destination.topic("audit", "ordinary");
        AclBinding readAll = allow(AclOperation.READ, "*", PatternType.LITERAL);
        List<AclBinding> broad = List.of(
                WILDCARD,
                allow(AclOperation.ALL, "ord", PatternType.PREFIXED),
                allow(AclOperation.WRITE, "pay-", PatternType.PREFIXED),
                allow(AclOperation.WRITE, "audit", PatternType.LITERAL));
        AclBinding ours = allow(AclOperation.WRITE, "_", PatternType.PREFIXED);
        source.put(LITERAL, PREFIX, readAll, ours);
        broad.forEach(source::put);

        Map<String, List<String>> skipped = sync.rounds().now().stream()
                .collect(
                        Collectors.groupingBy(Skipped::reason, Collectors.mapping(Skipped::name, Collectors.toList())));

        assertThat(destination.present()).containsExactlyInAnyOrder(LITERAL, PREFIX, readAll);
        assertThat(skipped.get("WRITES_OTHER_TOPICS"))
                .containsExactlyInAnyOrderElementsOf(
                        broad.stream().map(AclTexts::of).toList());
        assertThat(skipped.get("INTERNAL_TOPIC")).containsExactly(AclTexts.of(ours));
    }

    @Test
    void aTopicThatIsCreatedLaterRevokesNothing() {
        restricted("m", "source", "orders-a");
        source.put(PREFIX);
        sync.rounds().now();
        destination.topic("orders-local");

        assertThat(sync.rounds().now()).isEmpty();
        assertThat(destination.present()).containsExactly(PREFIX);
    }

    @Test
    void withoutTheSettingTheWildcardIsSynced() {
        mirror("m", "source", "orders-a", "acls.exclude", "");
        source.put(WILDCARD);
        sync.rounds().now();

        assertThat(destination.present()).containsExactly(WILDCARD);
    }

    @Test
    void aSkippedWriteDiffersUntilTheMirrorTopicsHaveIt() {
        restricted("m", "source", "orders-a");
        source.put(WILDCARD);
        assertThat(differences()).containsExactly(AclTexts.of(WILDCARD));

        destination.put(LITERAL);
        assertThat(differences()).isEmpty();
    }

    @Test
    void theExclusionOfAnEarlierMigrationHidesNoDifference() {
        mirror("m", "source", "orders-a", "acls.exclude", "topic;*;WRITE;ALLOW;*,topic;*;ALL;ALLOW;*,topic;tmp;*;*;*");
        source.put(LITERAL, PREFIX, allow(AclOperation.WRITE, "tmp", PatternType.LITERAL));

        assertThat(differences()).containsExactlyInAnyOrder(AclTexts.of(LITERAL), AclTexts.of(PREFIX));
    }
}
