// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import static io.kmirrord.daemon.fake.FakeAcls.acl;
import static io.kmirrord.daemon.fake.FakeAcls.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.fake.FakeAcls;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import io.kmirrord.testkit.mirror.StateValues;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The source loses ACLs. Each round is the first of a coordinator, so it knows only what the state topic has. */
final class VanishedAclsTest {
    private static final AclBinding A = read("orders-a", "User:app");
    private static final AclBinding B = read("orders-b", "User:app");
    private static final AclBinding OUT_OF_SCOPE = read("pay", "User:app");
    private static final AclBinding DENY =
            acl(ResourceType.TOPIC, "orders-a", "User:bad", AclOperation.READ, AclPermissionType.DENY);

    private final FakeStateTopic topic = new FakeStateTopic();
    private final FakeAcls source = new FakeAcls("source");
    private final FakeAcls here = new FakeAcls("destination");
    private long nowMs = 1_000;

    @BeforeEach
    void mirrorATopic() {
        onShrink(1, "delay");
        topic.put(
                new RecordKey.MirrorTopic("m", "orders-a", 5, 0, "op"),
                StateValues.topic(new UUID(1, 1), Desired.MIRRORING, false, false, 0));
    }

    private void onShrink(int revision, String value) {
        Map<String, String> config = Map.of(
                "source.bootstrap.servers",
                "source:9092",
                "acls.sync.enabled",
                "true",
                "acls.include",
                "topic;orders-.*;*;*;*",
                "on.source.shrink",
                value);
        topic.put(
                new RecordKey.Mirror("m", revision, "op"),
                new RecordValue.Mirror(config, List.of("a"), List.of(), "source", 5, false, 0));
    }

    /** Returns the reasons that a round reports. */
    private List<String> round() {
        AclSync sync = new AclSync(
                new MirrorState(topic, topic, "m", 1, () -> nowMs),
                () -> new SourceAcls(source, SourcePolicy.EVERYTHING),
                here,
                "__mirror_state",
                "__mirror_progress");
        return sync.rounds().now().stream().map(Skipped::reason).toList();
    }

    @Test
    void aclsThatVanishTogetherStayForTheDelayAlsoUnderAnotherCoordinator() {
        source.put(A, B, DENY);
        round();
        source.take(A, B, DENY);
        assertThat(round()).hasSize(3).containsOnly("ACLS_VANISHED");
        int writes = topic.writes().size();
        round();
        assertThat(topic.writes()).hasSize(writes);

        source.put(A, DENY);
        assertThat(round()).containsExactly("ACLS_VANISHED");
        source.take(A);
        round();
        assertThat(here.present()).as("a revocation during the delay").containsExactlyInAnyOrder(B, DENY);

        nowMs += 86_400_000;
        onShrink(2, "keep");
        assertThat(round()).containsExactly("ACLS_VANISHED");
        onShrink(3, "delay");
        assertThat(round()).isEmpty();
        assertThat(here.present()).containsExactly(DENY);
    }

    @Test
    void onlyTheLossOfMostPrincipalsIsDelayed() {
        AclBinding[] ofOne = {A, B, read("orders-c", "User:app"), read("orders-d", "User:app")};
        AclBinding[] ofThree = {DENY, read("orders-a", "User:two"), read("orders-a", "User:three")};
        source.put(OUT_OF_SCOPE);
        source.put(ofOne);
        source.put(ofThree);
        round();
        source.take(ofOne);
        assertThat(round()).isEmpty();
        source.take(ofThree);
        round();
        assertThat(here.present()).containsExactlyInAnyOrder(ofThree);

        onShrink(2, "apply");
        assertThat(round()).isEmpty();
        assertThat(here.present()).isEmpty();
    }
}
