// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rescue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.BridgeException;
import io.kmirrord.bridge.wire.ErrorCode;
import io.kmirrord.bridge.wire.Fence;
import io.kmirrord.bridge.wire.Phase;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.bridge.wire.TopicIdPartition;
import io.kmirrord.daemon.controller.ControllerCalls;
import io.kmirrord.daemon.datapath.partition.FenceStop;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.protocol.Backoff;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests the cases in which a partition must stay fenced. StateTopicDownIT opens partitions on real brokers. */
final class LocalFailoverTest {
    private static final TopicIdPartition ORDERS = new TopicIdPartition(new UUID(1, 1), 0);
    private static final TopicIdPartition BILLS = new TopicIdPartition(new UUID(2, 2), 0);

    private final FakeBridge fake = new FakeBridge();
    private final List<String> lines = new ArrayList<>();
    private Map<TopicPartition, Boolean> transactional = Map.of(new TopicPartition("orders", 0), false);

    /** Reports both partitions as soon as they are watched. The local broker leads only orders-0. */
    private record Watched(FakeBridge fake) implements BridgeClient {
        @Override
        public <R extends Response> CompletableFuture<R> send(Request request, Class<R> answer, Runnable onReleased) {
            return fake.send(request, answer, onReleased);
        }

        @Override
        public void watch(WatchListener listener) {
            List<Response.LocalReplica> replicas = List.of(
                    new Response.LocalReplica(ORDERS, "orders", true, 1, 1),
                    new Response.LocalReplica(BILLS, "bills", false, 1, 1));
            listener.onUpdate(new Response.WatchUpdate(true, 1, -1, replicas, List.of()));
        }

        @Override
        public CompletableFuture<Response.Hello> hello() {
            return fake.hello();
        }

        @Override
        public long inFlightBytes() {
            return fake.inFlightBytes();
        }

        @Override
        public void close() {
            fake.close();
        }
    }

    @BeforeEach
    void fence() {
        fake.hello(hello("4.4"));
        fake.fence(ORDERS.topicId(), Fence.parse("v1;west;7;MIRRORING;-1;"));
        fake.fence(BILLS.topicId(), Fence.parse("v1;west;7;MIRRORING;-1;"));
    }

    private static Response.Hello hello(@Nullable String adapter) {
        return new Response.Hello(1, "1", "4.4.0", "c", 2, Set.of(), adapter, List.of(), true, adapter != null);
    }

    private int run(String commandLine) throws SettingsException {
        FailoverArguments arguments = FailoverArguments.parse(List.of(commandLine.split(" ", -1)));
        FenceStop stop =
                new FenceStop(fake, new ControllerCalls(fake, new Backoff(Duration.ofMillis(1), Duration.ofMillis(2))));
        return new LocalFailover(
                        arguments, new Watched(fake), stop, _ -> transactional, Duration.ofMillis(300), lines::add)
                .run(Path.of("/run/bridge.sock"));
    }

    private void requireNoChange() {
        assertThat(fake.requests())
                .hasOnlyElementsOfTypes(
                        Request.Describe.class, Request.DescribeLight.class, Request.DescribeCleanerLimits.class);
    }

    @Test
    void withoutConfirmationItOnlyLists() throws SettingsException {
        assertThat(run("--failover west f")).isEqualTo(LocalFailover.STILL_FENCED);
        assertThat(lines)
                .containsExactly(
                        "Offset gap: 1000000000, because this command cannot read failover.offset.gap. If the mirror sets it, pass --offset-gap.",
                        "2 topics of mirror west with a replica on node 2: 2 partitions are still fenced",
                        "  orders-0: not opened without --yes; opening cannot be undone",
                        "  bills-0: not led by node 2; run this command on its leader's host");
        requireNoChange();
    }

    @Test
    void aMirrorWithAJournalNeedsTheConsentToTornTransactions() throws SettingsException {
        fake.rule(request ->
                request instanceof Request.DescribeCleanerLimits ? new Response.CleanerLimits(List.of(7L)) : null);
        assertThat(run("--failover west --yes f")).isEqualTo(LocalFailover.REJECTED);
        assertThat(lines.getFirst()).contains("--accept TORN_TRANSACTIONS");
        requireNoChange();
        run("--failover west --accept TORN_TRANSACTIONS --yes f");
        assertThat(fake.requests(Request.AdvanceFence.class)).isNotEmpty();
    }

    @Test
    void withoutAJournalTransactionsNeedTheConsentAndSoDoesAnUnreportedPartition() throws SettingsException {
        transactional = Map.of(new TopicPartition("orders", 0), true);
        assertThat(run("--failover west --yes f")).isEqualTo(LocalFailover.REJECTED);
        transactional = Map.of();
        assertThat(run("--failover west --yes f")).isEqualTo(LocalFailover.REJECTED);
        assertThat(lines).hasSize(2).allMatch(line -> line.contains("--accept TORN_TRANSACTIONS"));
        requireNoChange();
    }

    @ParameterizedTest
    @CsvSource({"1000, true", "-1, false"})
    void aBridgeOfThePreviousReleaseCanReadTheMarkUnlessTheLogHasNoTimestamps(long timestampMs, boolean readable)
            throws SettingsException {
        fake.log(ORDERS).leaderEpoch(1 << 20);
        fake.log(ORDERS).end(1);
        MemoryRecords last = MemoryRecords.withRecords(Compression.NONE, new SimpleRecord(timestampMs, new byte[1]));
        fake.rule(request -> request instanceof Request.Read ? new Response.Records(1, 1, last.buffer()) : null);
        run("--failover west --yes f");
        assertThat(fake.requests(Request.MarkGap.class))
                .isNotEmpty()
                .allMatch(marks -> marks.withMaxTimestamp() == readable);
    }

    @Test
    void otherMirrorsAndTopicsAreNotChanged() throws SettingsException {
        assertThat(run("--failover north --yes f")).isEqualTo(LocalFailover.REJECTED);
        assertThat(lines.get(0)).contains("'north'", "[west]");
        assertThat(run("--failover west --topics bill.* --yes f")).isEqualTo(LocalFailover.STILL_FENCED);
        requireNoChange();
    }

    @Test
    void aPartitionWhoseMarkIsRejectedStaysFencedWithTheReason() throws SettingsException {
        fake.log(ORDERS).leaderEpoch(1 << 20);
        fake.rule(request -> request instanceof Request.MarkGap
                ? new BridgeException(ErrorCode.NOT_ENOUGH_REPLICAS, "needs min.insync.replicas")
                : null);
        assertThat(run("--failover west --yes f")).isEqualTo(LocalFailover.STILL_FENCED);
        assertThat(lines.get(1)).contains("orders-0", "needs min.insync.replicas");
        assertThat(fake.requests(Request.MarkGap.class)).isNotEmpty().allMatch(marks -> marks.gap() == 1_000_000_000);
        assertThat(fake.requests(Request.AdvanceFence.class))
                .isNotEmpty()
                .noneMatch(advance -> advance.phase() == Phase.STOPPED);
    }

    @Test
    void aTransactionThatMayBelongToALocalClientIsNotAborted() throws SettingsException {
        Response.PartitionDescription log = new Response.PartitionDescription(
                ORDERS,
                "orders",
                true,
                1,
                1,
                0,
                9,
                9,
                4,
                List.of(),
                List.of(),
                -1,
                1,
                1,
                false,
                false,
                false,
                List.of(new Response.OpenTransaction(1, (short) 0, 4, 0)));
        Map<UUID, Fence> preparing = Map.of(ORDERS.topicId(), Fence.parse("v1;west;7;PREPARING;-1;"));
        fake.rule(request -> request instanceof Request.DescribeCleanerLimits
                ? null
                : new Response.Description(1, preparing, List.of(log)));
        assertThat(run("--failover west --yes f")).isEqualTo(LocalFailover.STILL_FENCED);
        assertThat(lines.get(1)).contains("a transaction is open from offset 4");
        requireNoChange();
    }

    @Test
    void aBridgeThatIsUnlinkedOrUnreachableIsNamed() throws SettingsException {
        fake.hello(hello(null));
        assertThat(run("--failover west --yes f")).isEqualTo(LocalFailover.REJECTED);
        fake.hello(null);
        assertThat(run("--failover west --yes f")).isEqualTo(LocalFailover.UNREACHABLE);
        assertThat(lines.get(0)).contains("node 2 is not linked");
        assertThat(lines.get(1)).contains("/run/bridge.sock", "allowed.users");
    }

    @ParameterizedTest
    @CsvSource({
        "--failover --yes f, --failover needs a value",
        "--failover west, one properties file",
        "--failover west --force f, '--force'",
        "--failover west --topics ( f, Invalid --topics"
    })
    void invalidArgumentsAreNamed(String commandLine, String message) {
        assertThatThrownBy(() -> run(commandLine))
                .isInstanceOfSatisfying(
                        SettingsException.class,
                        rejected -> assertThat(rejected.problems().get(0)).contains(message, "accepted: "));
    }
}
