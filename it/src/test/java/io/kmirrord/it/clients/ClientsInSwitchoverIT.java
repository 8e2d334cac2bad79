// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.clients;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.testkit.junit.Clusters;
import java.util.EnumSet;
import java.util.Set;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The switchover column of the table in docs/applications/clients.md. */
@Tag("clients")
final class ClientsInSwitchoverIT {
    /** A librdkafka consumer finds its new coordinator only after a failed commit, so an idle one would stall. */
    private static final Set<Client> RESTARTED = EnumSet.of(
            Client.JAVA_TRANSACTIONS,
            Client.LIBRDKAFKA_CLASSIC,
            Client.LIBRDKAFKA_CONSUMER,
            Client.KAFKAJS_PRODUCER,
            Client.KAFKAJS_IDEMPOTENT);

    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static Fleet fleet;

    @BeforeAll
    static void switchOver() throws Exception {
        fleet = new Fleet(CLUSTERS);
        assertThat(fleet.sites.moveTo("east")).contains("Lost: 0 records");
        fleet.resume(RESTARTED, client -> {});
    }

    @ParameterizedTest
    @EnumSource
    void worksOnEastAndNoRecordIsLostOrSkipped(Client client) {
        fleet.check(client, 0);
    }
}
