// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.daemon.coordinator.heartbeat.NodeHealth;
import io.kmirrord.daemon.fake.FakeDestination;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class DownNodesTest {
    /** Brokers 2 and 3 and controller 102 are down. */
    private static final DestinationAccess.Nodes NODES = new DestinationAccess.Nodes(
            FakeDestination.nodesOf(Set.of(1, 2, 3), Set.of()).addresses(),
            Set.of(101, 102),
            Map.of(),
            Set.of(2, 3),
            Set.of(102));

    private static Map<String, String> config(String ignored) {
        return Map.of("source.profile", "west", "nodes.ignored", ignored);
    }

    @Test
    void aBrokerThatIsDownIsExemptOnlyIfItsBridgeWorked() {
        StateView view = new StateView();
        view.apply(new StateRecord(
                new RecordKey.Mirror("west", 1, "op"),
                new RecordValue.Mirror(config("7"), List.of(), List.of(), "source", 0, false, 1)));
        view.apply(new StateRecord(new RecordKey.Heartbeat(1), new RecordValue.Heartbeat(1, "h", "1", true, 1, "")));
        view.apply(new StateRecord(new RecordKey.Heartbeat(2), new RecordValue.Heartbeat(1, "h", "1", false, 1, "")));
        view.apply(new StateRecord(
                new RecordKey.Heartbeat(3), new RecordValue.Heartbeat(1, "h", "1", false, 1, "not linked")));

        DownNodes down = DownNodes.read(view, view.mirror("west"));

        assertThat(down).isEqualTo(new DownNodes(Set.of(7), Set.of(1, 2), true));
        assertThat(down.toCheck(NODES).all()).containsExactly(1, 3, 101);
    }

    @Test
    void theRejectionOffersTheOverrideWhichNeverExemptsARunningNode() {
        DestinationAccess.Nodes unproven = new DownNodes(Set.of(), Set.of(2), false).toCheck(NODES);
        NodeCheck check = NodeCheck.of(
                unproven, node -> new NodeHealth(node == 1 ? NodeHealth.Kind.LIVE : NodeHealth.Kind.SILENT, -1));
        assertThat(((NodeCheck.Missing) check).refusal().text()).contains("broker 3 (", "nodes.ignored", "[3, 102]");

        DownNodes overridden = new DownNodes(Set.of(1, 2, 3, 101, 102), Set.of(), false);
        assertThat(overridden.toCheck(NODES).all()).containsExactly(1, 101);
        assertThat(overridden.toDrain(NODES, false).brokers()).containsExactly(1);
    }

    @Test
    void aFencedBrokerMustBeDrainedOncePerRange() {
        Set<Integer> all = Set.of(1, 2, 3);
        assertThat(new DownNodes(Set.of(), all, false).toDrain(NODES, true).brokers())
                .isEqualTo(all);
        assertThat(new DownNodes(Set.of(), all, true).toDrain(NODES, false).brokers())
                .isEqualTo(all);
        assertThat(new DownNodes(Set.of(), all, true).toDrain(NODES, true).brokers())
                .containsExactly(1);
    }

    @Test
    void invalidIdsAreRejected() {
        for (String ids : List.of("three", "3,", "-1", "2147483648")) {
            assertThatThrownBy(() -> MirrorSettings.parse(config(ids)))
                    .isInstanceOfSatisfying(
                            SettingsException.class,
                            rejected -> assertThat(rejected.problems())
                                    .singleElement()
                                    .asString()
                                    .contains(ids, "accepted: comma-separated node ids"));
        }
    }
}
