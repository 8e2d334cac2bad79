// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.daemon.datapath.partition.SourceConnection;
import io.kmirrord.daemon.fake.FakeBatch;
import io.kmirrord.daemon.fake.FakeSource;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.node.dispatch.NodeRequests;
import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.daemon.source.profile.SourceProfile;
import io.kmirrord.model.permission.AclList;
import io.kmirrord.model.permission.Grant;
import io.kmirrord.model.permission.Grantee;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.CheckOutcome;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.ErrorCategory;
import io.kmirrord.protocol.NoBrokerException;
import io.kmirrord.protocol.WireException;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.statetopic.StateTopicConfig;
import io.kmirrord.statetopic.permission.Authorizer;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.protocol.Errors;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Requests to check a source, served by one node. Permissions on a source are tested with real brokers. */
final class SourceChecksTest {
    private static final long NOW_MS = 1_000;

    private final FakeStateTopic topic = new FakeStateTopic();
    private final FakeSource source = new FakeSource();
    private final NodeRequests requests =
            new NodeRequests(topic, 3, new Backoff(Duration.ofMillis(1), Duration.ofMillis(1)), () -> NOW_MS);
    private final SourceChecks checks = new SourceChecks(
            new Sources(),
            (key, request, listing, admin) -> {
                throw new AssertionError("a start was checked although the source failed");
            },
            new DaemonPermissions(StateTopicConfig.of("east:9092"), new Destination()),
            _ -> CompletableFuture.failedFuture(new NoBrokerException("known to be lost", null)),
            () -> NOW_MS);

    private volatile @Nullable String expectedCluster;

    private volatile Predicate<Grant> isDenied = test -> false;

    private final class Destination implements Authorizer {
        @Override
        public Optional<Set<Grant>> denied(Map<String, Object> client, Set<Grant> tests) {
            return Optional.of(tests.stream().filter(isDenied).collect(Collectors.toSet()));
        }

        @Override
        public Optional<AclList> topicAcls(Map<String, Object> client) {
            return Optional.empty();
        }
    }

    /** West has no profile on this host; others are named by their address. */
    private final class Sources implements SourceClients {
        @Override
        public SourceConnection open(String mirror, SourceSettings settings, @Nullable String clusterId)
                throws ProfileException {
            expectedCluster = clusterId;
            if (!settings.profile().isEmpty()) {
                throw new ProfileException("there is no /sources/west.properties on host h");
            }
            return new SourceConnection(SourceProfile.unlisted(settings), source);
        }

        @Override
        public Map<String, String> digests() {
            return Map.of();
        }
    }

    @AfterEach
    void close() {
        requests.close();
    }

    private void listen() {
        checks.start(requests);
        topic.listen(requests);
    }

    private void ask(String id, int node, String key, String value, long expiresMs) {
        topic.put(
                new RecordKey.Request("m", id),
                new DaemonRequest.CheckRequest(
                        node, Map.of(key, value), List.of("orders"), List.of(), expiresMs, true));
    }

    private boolean isAnswered(String id) {
        return topic.ask(view -> view.get(new RecordKey.RequestOutcome("m", id)))
                .isPresent();
    }

    private RecordValue.Outcome answer(String id) {
        assertThat(Poll.until(Duration.ofSeconds(20), () -> isAnswered(id))).isTrue();
        return (RecordValue.Outcome) topic.ask(view -> view.get(new RecordKey.RequestOutcome("m", id)))
                .orElseThrow();
    }

    @Test
    void aLostSourceGetsNoRequestUnlessTheCheckNamesAnotherOne() {
        topic.put(
                new RecordKey.Mirror("m", 1, "op"),
                new RecordValue.Mirror(
                        Map.of("source.bootstrap.servers", "west:1"), List.of(), List.of(), "c", 1, false, 5));
        source.holdMetadata(CompletableFuture.failedFuture(new NoBrokerException("was requested", null)));
        listen();
        ask("own", 3, "source.bootstrap.servers", "west:1", 2_000);
        assertThat(answer("own").details().toString()).contains("known to be lost");
        assertThat(CheckOutcome.of(answer("own").details()).isSourceUnreachable())
                .isTrue();
        assertThat(source.askedWhatIsHeld()).isFalse();
        ask("other", 3, "source.bootstrap.servers", "north:1", 2_000);
        assertThat(answer("other").details().toString()).contains("was requested");
    }

    @Test
    void eachNodeRespondsForItselfIncludingToRequestsFromBeforeItsStart() {
        ask("before", 3, "source.profile", "west", 2_000);
        ask("late", 3, "source.profile", "west", 500);
        listen();
        ask("other", 4, "source.profile", "west", 2_000);
        ask("bad", 3, "source.profile", "../west", 2_000);
        RecordValue.Outcome missing = answer("before");
        assertThat(missing.done()).isFalse();
        assertThat(missing.nodeId()).isEqualTo(3);
        assertThat(missing.details())
                .isEqualTo(Map.of(
                        "source profile",
                        "there is no /sources/west.properties on host h\n"
                                + FailureCode.SOURCE_PROFILE_UNUSABLE.remedy()));
        assertThat(answer("bad").details().get("settings")).contains("profile name '../west'");
        assertThat(isAnswered("other")).isFalse();
        assertThat(isAnswered("late")).isFalse();
    }

    @Test
    void thePermissionsOnTheDestinationAreTestedEvenIfTheSourceIsUnusable() {
        isDenied = test -> test.resource().name().equals("orders");
        listen();
        ask("r", 3, "source.profile", "west", 2_000);
        CheckOutcome outcome = CheckOutcome.of(answer("r").details());
        assertThat(outcome.problems()).containsOnlyKeys("source profile");
        assertThat(outcome.permissions().missing())
                .extracting(missing -> missing.role() + " " + missing.principal() + ": "
                        + missing.grant().text())
                .containsExactly("DAEMON User:ANONYMOUS: READ, ALTER and ALTER_CONFIGS on topic orders");
    }

    @Test
    void anAuthenticationFailureIsReportedWithARemedy() {
        listen();
        source.refuseMetadata(new WireException(ErrorCategory.UNAUTHENTICATED, "refused the login of mirror", null));
        ask("r", 3, "source.bootstrap.servers", "127.0.0.1:1", 2_000);
        assertThat(answer("r").details())
                .isEqualTo(Map.of(
                        "connection", "refused the login of mirror\n" + FailureCode.SOURCE_UNAUTHENTICATED.remedy()));
        assertThat(source.closed()).isEqualTo(1);
    }

    @Test
    void theSourceMustBeTheClusterThatTheMirrorWasStartedWith() {
        topic.put(
                new RecordKey.Mirror("m", 1, "op"),
                new RecordValue.Mirror(Map.of(), List.of(), List.of(), List.of(), "first", 0, false, 0, 0));
        listen();
        ask("r", 3, "source.profile", "west", 2_000);
        assertThat(answer("r").done()).isFalse();
        assertThat(expectedCluster).isEqualTo("first");
    }

    @ParameterizedTest
    @CsvSource({"0, 0 topics", "1, 1 topic", "499, 499 topics", "500, the first 500 topics"})
    void onlyTheTopicsOfTheMirrorAreCounted(int topics, String expected) {
        Set<String> tried = new HashSet<>();
        IntStream.range(0, topics).forEach(index -> tried.add("orders-" + index));
        assertThat(SourceCheck.counted(tried, "__mirror_state")).isEqualTo(expected);

        tried.add("__mirror_state");
        assertThat(SourceCheck.counted(tried, "__mirror_state")).isEqualTo(expected);
    }

    /** A topic with one partition for each leader. */
    private static ClusterMetadata.Topic led(String name, Errors error, int epoch, int... leaders) {
        List<ClusterMetadata.Partition> partitions = new ArrayList<>();
        for (int leader : leaders) {
            partitions.add(
                    new ClusterMetadata.Partition(partitions.size(), leader, epoch, List.of(), List.of(), Errors.NONE));
        }
        return new ClusterMetadata.Topic(name, Uuid.ZERO_UUID, error, false, partitions);
    }

    @ParameterizedTest
    @CsvSource({
        "NONE, -1, leader epochs on orders, the source reports none",
        "NONE, 2000000000, leader epochs on orders, above the limit",
        "INVALID_TOPIC_EXCEPTION, 0, metadata on orders, INVALID_TOPIC_EXCEPTION"
    })
    void aTopicThatAStartRejectsIsNamed(Errors error, int epoch, String subject, String reason) {
        // Only the first request succeeds, so the check ends before it creates an Admin client.
        source.holdMetadata(CompletableFuture.completedFuture(
                new ClusterMetadata("source", Map.of(), List.of(led("orders", error, epoch, 1)))));
        source.refuseMetadata(new WireException(Errors.NETWORK_EXCEPTION, "disconnected"));
        listen();
        ask("r", 3, "source.bootstrap.servers", "127.0.0.1:1", 2_000);
        assertThat(answer("r").details().get(subject)).contains(reason);
    }

    @Test
    void everyLeaderIsTriedWithEveryRequest() {
        for (int partition = 0; partition < 2; partition++) {
            source.append(new TopicPartition("orders", partition), FakeBatch.of(0, 1, 0));
        }
        source.denyBelow(new TopicPartition("orders", 1), 1);
        source.refuseEpochs(Errors.CLUSTER_AUTHORIZATION_FAILED);
        Findings findings = new Findings();
        new BrokerCheck(source, new Grantee("User:mirror", true, "west:9092"), findings)
                .run(List.of(led("orders", Errors.NONE, 0, 1, 2)));
        assertThat(findings.response(Optional.empty()).details())
                .containsOnlyKeys("READ on orders", "OffsetsForLeaderEpoch on broker 1");
        assertThat(findings.response(Optional.empty()).details().get("OffsetsForLeaderEpoch on broker 1"))
                .contains("grant CLUSTER_ACTION");
    }

    @ParameterizedTest
    @CsvSource({"UNKNOWN_LEADER_EPOCH", "FENCED_LEADER_EPOCH", "NOT_LEADER_OR_FOLLOWER", "UNKNOWN_TOPIC_ID"})
    void aLeaderElectionIsNoProblem(Errors error) {
        assertThat(checkedDuringAnElection(error, 2)).isEmpty();
    }

    @Test
    void aMissingPermissionIsFoundOnTheNewLeader() {
        source.denyBelow(new TopicPartition("orders", 0), 1);
        assertThat(checkedDuringAnElection(Errors.FENCED_LEADER_EPOCH, 2).get("READ on orders"))
                .contains("grant READ");
    }

    @Test
    void anElectionThatDoesNotEndIsReported() {
        assertThat(checkedDuringAnElection(Errors.NOT_LEADER_OR_FOLLOWER, -1).get("READ on orders"))
                .contains("NOT_LEADER_OR_FOLLOWER");
    }

    private Map<String, String> checkedDuringAnElection(Errors error, int newLeader) {
        source.append(new TopicPartition("orders", 0), FakeBatch.of(0, 1, 0));
        source.rejectFetchesIn(0, error);
        source.metadata(new ClusterMetadata("source", Map.of(), List.of(led("orders", Errors.NONE, 1, newLeader))));
        Findings findings = new Findings();
        new BrokerCheck(source, new Grantee("User:mirror", true, "west:9092"), findings)
                .run(List.of(led("orders", Errors.NONE, 0, 1)));
        return findings.response(Optional.empty()).details();
    }
}
