// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.sync.acls;

import static io.kmirrord.daemon.fake.FakeAcls.read;
import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.coordinator.States;
import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.diff.AclComparison;
import io.kmirrord.daemon.fake.FakeAcls;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.source.profile.SourcePolicy;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.statemachine.Desired;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The sync without rules, for a mirror of the topic orders. */
final class FollowedApplicationsTest {
    private static final String APP = "User:CN=Müller,O=Acme\\, Inc.";

    private final FakeStateTopic topic = new FakeStateTopic();
    private final FakeAcls source = new FakeAcls("source");
    private final FakeAcls destination = new FakeAcls("destination");
    private final AclSync sync = new AclSync(
            new MirrorState(topic, topic, "m", 1, () -> 1_000),
            () -> new SourceAcls(source, SourcePolicy.EVERYTHING),
            destination,
            "__mirror_state",
            "__mirror_progress");

    private static AclBinding allow(ResourceType type, String name, String principal) {
        return FakeAcls.acl(type, name, principal, AclOperation.READ, AclPermissionType.ALLOW);
    }

    @BeforeEach
    void mirror() {
        States states = new States(topic);
        states.configure("m", "source", Map.of("acls.sync.enabled", "true"), List.of("orders"));
        states.desired("m", "orders", new UUID(1, 1), 5, 0, Desired.MIRRORING);
        destination.topic("orders", "local");
    }

    @Test
    void aLaterApplicationFollowsAndLeavesWithItsTopicAcl() {
        AclBinding group = allow(ResourceType.GROUP, "shop", APP);
        AclBinding id = allow(ResourceType.TRANSACTIONAL_ID, "shop-1", APP);
        source.put(
                group, id, read("clicks", APP), read("__mirror_state", "User:mirror"), read("orders", "User:mirror"));
        assertThat(sync.rounds().now()).isEmpty();
        assertThat(destination.present()).isEmpty();

        source.put(read("orders", APP));
        assertThat(sync.rounds().now()).isEmpty();
        assertThat(destination.present()).containsExactlyInAnyOrder(read("orders", APP), group, id);

        source.take(read("orders", APP));
        assertThat(sync.rounds().now()).isEmpty();
        assertThat(destination.present()).isEmpty();
    }

    @Test
    void aWildcardIsNarrowedOrNamedAsADifference() {
        source.put(read("*", APP), allow(ResourceType.TRANSACTIONAL_ID, "*", APP), allow(ResourceType.GROUP, "*", APP));

        assertThat(sync.rounds().now()).extracting(Skipped::reason).containsExactly("TOO_BROAD");

        assertThat(destination.present())
                .containsExactlyInAnyOrder(read("orders", APP), allow(ResourceType.GROUP, "*", APP));
        assertThat(AclComparison.of(sync.read(), true).differences())
                .singleElement()
                .satisfies(difference -> {
                    assertThat(difference.name()).contains("transactional-id *");
                    assertThat(difference.intended()).isFalse();
                });
    }

    @Test
    void aFirstAclFollowsTheDaemonsOwnWhereEveryoneIsAllowed() {
        destination.allowEveryone();
        source.put(read("orders", APP), allow(ResourceType.GROUP, "shop", APP), allow(ResourceType.GROUP, "*", APP));

        assertThat(sync.rounds().now()).extracting(Skipped::reason).containsExactly("TOO_BROAD");

        assertThat(destination.present())
                .contains(
                        read("orders", "User:kmirrord"),
                        allow(ResourceType.GROUP, "shop", "User:kmirrord"),
                        read("orders", APP))
                .noneMatch(acl -> acl.pattern().name().equals("*"));
        assertThat(destination.changes().lastIndexOf("+ ALLOW User:kmirrord"))
                .isLessThan(destination.changes().indexOf("+ ALLOW " + APP));
    }

    @Test
    void noFirstAclIsAddedIfTheDaemonsOwnIsRejected() {
        destination.allowEveryone();
        destination.refuseChange(read("orders", "User:kmirrord"), new AclRefusal(AclRefusal.Kind.INVALID, "no"));
        source.put(read("orders", APP));

        assertThat(sync.rounds().now()).extracting(Skipped::reason).contains("REFUSED");

        assertThat(destination.present()).doesNotContain(read("orders", APP));
    }
}
