// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.base.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.cluster.Destinations;
import io.kmirrord.cli.base.cluster.TopicLookup;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.cli.base.operation.Requests.Cleanup;
import io.kmirrord.cli.base.plan.Operator;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.cli.fake.FakeStateTopic;
import io.kmirrord.cli.fake.Samples;
import io.kmirrord.cli.sync.SyncCommand;
import io.kmirrord.model.codec.OutcomeParts;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue.Outcome;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.ProgressReader;
import io.kmirrord.statetopic.StateTopicConfig;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Proxy;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

@Timeout(60)
final class RequestsTest {
    private static final Duration SHORT = Duration.ofMillis(20);
    private static final Duration ENDLESS = Duration.ofHours(1);
    private static final Outcome DONE = new Outcome(true, "done", 1, FakeCluster.NOW_MS, Map.of());
    private static final Outcome REJECTED = new Outcome(false, "rejected", 2, FakeCluster.NOW_MS, Map.of());

    private final Clock clock = Clock.fixed(Instant.ofEpochMilli(FakeCluster.NOW_MS), ZoneOffset.UTC);
    private final FakeStateTopic state = new FakeStateTopic();
    private final Destination destination = new Destination(
            state,
            state,
            unused(ProgressReader.class),
            unused(TopicLookup.class),
            StateTopicConfig.of("127.0.0.1:1"),
            clock);
    private final StringWriter printed = new StringWriter();
    private final ClusterVerb verb = new SyncCommand();

    @BeforeEach
    void attachVerb() {
        Console console = new Console(new PrintWriter(printed, true), new PrintWriter(printed, true));
        Context context = new Context(
                console,
                question -> Optional.empty(),
                Map.of(),
                unused(Destinations.class),
                new Operator("ada", "host", "1"),
                clock,
                () -> "r");
        new CommandLine(new Program(context)).addSubcommand(verb);
    }

    private static <T> T unused(Class<T> type) {
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                    throw new AssertionError("unexpected call of " + method);
                }));
    }

    private Requests requests(Duration timeout) {
        return new Requests(verb.invocation(), destination, "west", timeout);
    }

    private Waiter waiter(Duration timeout) {
        return verb.invocation().waiter(destination, timeout, "nothing was changed");
    }

    private static StateRecord outcome(String id, Outcome outcome) {
        return new StateRecord(new RecordKey.RequestOutcome("west", id), outcome);
    }

    /** Daemons write these records when they read the request with the id. */
    private void respond(String id, StateRecord... records) {
        state.react(record -> record.value() != null && record.key().equals(new RecordKey.Request("west", id))
                ? List.of(records)
                : List.of());
    }

    private static Optional<Outcome> call(Requests requests, Cleanup cleanup) {
        return requests.call(DaemonRequest.SyncRequest::new, cleanup, "", (key, outcome) -> outcome);
    }

    private Map<Integer, RecordKey.Request> sendToThreeNodes() {
        return requests(SHORT)
                .send("r", Set.of(3, 1, 2), node -> new DaemonRequest.SalvagePruneRequest(node, List.of(), 1));
    }

    /** Returns the tombstones in the order in which they were written: the id of a request, or "outcome:" and the id. */
    private String removed() {
        return state.written().stream()
                .filter(record -> record.value() == null)
                .map(record -> record.key() instanceof RecordKey.Request key
                        ? key.requestId()
                        : "outcome:" + ((RecordKey.RequestOutcome) record.key()).requestId())
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "ANSWERED, true, r", "ANSWERED, false, ''",
        "REQUEST, true, r", "REQUEST, false, r",
        "OUTCOME, true, r outcome:r", "OUTCOME, false, r outcome:r",
        "PARTS, true, r outcome:r", "PARTS, false, r"
    })
    void theCleanupRemovesARequestBeforeItsOutcome(Cleanup cleanup, boolean answered, String expected) {
        if (answered) {
            respond("r", outcome("r", DONE));
        }
        assertThat(call(requests(SHORT), cleanup)).isEqualTo(answered ? Optional.of(DONE) : Optional.empty());
        assertThat(removed()).isEqualTo(expected);
    }

    @Test
    void partsAreReadBeforeTheyAreRemovedAndThoseOfOtherRequestsStay() {
        StateRecord part = outcome(OutcomeParts.id("r", 0), DONE);
        List<StateRecord> others = List.of(outcome("r2", DONE), outcome(OutcomeParts.id("r2", 0), DONE));
        others.forEach(state::seed);
        respond("r", part, outcome("r", DONE));
        Optional<Boolean> hadPart = requests(ENDLESS)
                .call(
                        DaemonRequest.SyncRequest::new,
                        Cleanup.PARTS,
                        "",
                        (key, outcome) -> state.view().get(part.key()).isPresent());
        assertThat(hadPart).contains(true);
        assertThat(state.view().records()).containsExactlyInAnyOrderElementsOf(others);
    }

    @Test
    void aRequestExpiresByTheClockThatIsFurthestAhead() {
        state.seed(Samples.heartbeat(1, 3_000), Samples.heartbeat(2, -5_000));
        assertThat(call(requests(SHORT), Cleanup.ANSWERED)).isEmpty();
        assertThat(state.written())
                .extracting(StateRecord::value)
                .containsExactly(new DaemonRequest.SyncRequest(FakeCluster.NOW_MS + 5_020));
    }

    @Test
    void aRequestFollowsItsOperation() {
        StateRecord operation = verb.context().stamp().operation("west", "sync", List.of());
        RecordKey.Request key = requests(SHORT).send("r", new DaemonRequest.SyncRequest(1), operation);
        assertThat(state.written()).extracting(StateRecord::key).containsExactly(operation.key(), key);
    }

    @Test
    void eachNodeGetsItsOwnRequestAndASilentOneHasNoOutcome() {
        Map<Integer, RecordKey.Request> keys = sendToThreeNodes();
        assertThat(state.written()).extracting("value.nodeId").containsExactly(1, 2, 3);
        state.seed(outcome("r.1", DONE), outcome("r.3", REJECTED));
        assertThat(requests(SHORT).await(waiter(SHORT), keys, outcome -> false, Cleanup.PARTS))
                .isEqualTo(Map.of(1, DONE, 3, REJECTED));
        assertThat(removed()).isEqualTo("r.1 outcome:r.1 r.2 r.3 outcome:r.3");
    }

    @Test
    void onlyADecisiveOutcomeEndsTheWaitEarlyAndAllRequestsAreWithdrawn() {
        Map<Integer, RecordKey.Request> keys = sendToThreeNodes();
        Iterator<StateRecord> arriving =
                List.of(outcome("r.2", REJECTED), outcome("r.3", DONE)).iterator();
        state.beforeRead(view -> view.apply(arriving.next()));
        assertThat(requests(ENDLESS).await(waiter(ENDLESS), keys, Outcome::done, Cleanup.REQUEST))
                .isEqualTo(Map.of(2, REJECTED, 3, DONE));
        assertThat(removed()).isEqualTo("r.1 r.2 r.3");
    }

    @Test
    void aFailedCleanupHidesNoOutcome() {
        respond("r", outcome("r", DONE));
        state.lose(record -> record.value() == null);
        assertThat(call(requests(ENDLESS), Cleanup.REQUEST)).contains(DONE);
        assertThat(requests(ENDLESS).await(waiter(ENDLESS), new RecordKey.Request("west", "r")))
                .contains(DONE);
        assertThat(printed.toString()).startsWith("warning:");
    }

    @Test
    void aRequestThatCannotBeWithdrawnIsAnErrorUnlessThatIsTolerated() {
        Duration timeout = Duration.ofMillis(1);
        state.lose(record -> record.value() == null);
        assertThatThrownBy(() -> call(requests(timeout), Cleanup.REQUEST)).isInstanceOf(CliException.class);
        assertThat(call(new Requests(verb.invocation(), destination, "west", timeout, true), Cleanup.REQUEST))
                .isEmpty();
    }
}
