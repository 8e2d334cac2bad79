// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import io.kmirrord.it.fixture.AdminAnswers;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.config.ConfigResource;

/** Lets a tombstone expire between the first stop and the move that ends it, if the scenario says so. Not thread-safe. */
final class Tombstones {
    private static final String RETENTION = "delete.retention.ms";

    /** A replication from scratch must catch up within this time. A topic is created with it, because the config sync delays a reduction. */
    static final Map<String, String> SHORT_LIVED = Map.of(RETENTION, "30000");

    private static final String DEFAULT_MS = "86400000";

    private final OutageScenario scenario;
    private final OutageFlow flow;
    private final Traffic traffic;
    private boolean returned;

    Tombstones(OutageScenario scenario, OutageFlow flow, Traffic traffic) {
        this.scenario = scenario;
        this.flow = flow;
        this.traffic = traffic;
    }

    boolean expire() {
        return !returned && scenario.expiry() != OutageScenario.Expiry.NONE;
    }

    String topic() {
        return scenario.name(OutageScenario.Topic.TABLE);
    }

    void beforeReturn() {
        if (expire()) {
            traffic.deleteWithoutTrace(flow.active(), scenario.first(OutageScenario.Topic.TABLE));
        }
        if (scenario.expiry() == OutageScenario.Expiry.RAISED_TOO_LATE) {
            raise();
        }
    }

    /** A later outage could otherwise outlast the tombstones too. */
    void afterReturn() {
        if (expire()) {
            raise();
        }
        returned = true;
    }

    private void raise() {
        AlterConfigOp change = new AlterConfigOp(new ConfigEntry(RETENTION, DEFAULT_MS), AlterConfigOp.OpType.SET);
        AdminAnswers.answer(flow.active()
                .admin()
                .incrementalAlterConfigs(Map.of(resource(), List.of(change)))
                .all());
        Brokers cluster = flow.active();
        cluster.await(
                RETENTION + " is raised",
                () -> AdminAnswers.answer(cluster.admin()
                                .describeConfigs(List.of(resource()))
                                .all())
                        .values()
                        .stream()
                        .allMatch(config -> config.get(RETENTION).value().equals(DEFAULT_MS)));
    }

    private ConfigResource resource() {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic());
    }
}
