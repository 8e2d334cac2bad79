// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Endpoint;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.statetopic.PartitionProgress;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A request that needs both clusters authenticates its caller on the peer, unless the peer is evidently down. */
final class LostPeerTest extends ApiFixture {
    private static final String WEST = "w:9092";

    private final FakeCluster west = new FakeCluster();
    private final List<String> logins = new CopyOnWriteArrayList<>();

    private record Named(Optional<String> name, StateTopicConfig config, List<String> peers) implements Endpoint {
        @Override
        public CliException naming(CliException failure) {
            return failure;
        }

        @Override
        public Endpoint peer(String other) {
            return new Named(Optional.of(other), StateTopicConfig.of(WEST), List.of());
        }
    }

    @BeforeEach
    void serveANamedCluster() {
        cluster.connectTo(WEST, west);
        Invocation unnamed = invocation("");
        Endpoint east = new Named(Optional.of("east"), unnamed.cluster().config(), List.of("west"));
        api.close();
        api = new AdminApi(
                new Invocation(
                        "", east, unnamed.destinations(), unnamed.clock(), unnamed.stamps(), log::add, false, false),
                (config, _) -> {
                    logins.add(config.bootstrapServers());
                    return new Granted(!config.bootstrapServers().equals(WEST), Set.of());
                },
                false,
                "sub");
    }

    private int plan() {
        return send("admin", "GET mirrors/west/plans/failback?peer=west").status();
    }

    @Test
    void aPeerThatRefusesConnectionsGetsNoLogin() {
        west.listens = false;

        assertThat(plan()).isEqualTo(503);
        assertThat(logins).doesNotContain(WEST);
    }

    @Test
    void aSilentPeerGetsALoginUnlessTheDaemonsHaveLostItToo() {
        west.responds = false;
        assertThat(plan()).isEqualTo(403);
        logins.clear();

        PartitionProgress report = Samples.withoutSource("west", "orders", 0);
        cluster.progress.put(report.partition(), report);
        assertThat(plan()).isEqualTo(503);
        assertThat(logins).doesNotContain(WEST);

        PartitionProgress reached = Samples.progress("west", "orders", 1, 5, 5);
        cluster.progress.put(reached.partition(), reached);
        assertThat(plan()).as("another daemon reaches it").isEqualTo(403);
        cluster.progress.remove(reached.partition());

        west.responds = true;
        assertThat(plan()).as("only the daemons cannot reach it").isEqualTo(403);
    }

    @Test
    void onlyALongWaitIsNamed() {
        Invocation call = invocation("west");

        call.awaiting("east", () -> true);
        call.awaiting("west", () -> Poll.until(Duration.ofMinutes(1), () -> !log.isEmpty()));

        assertThat(log).containsExactly("waiting for west");
    }
}
