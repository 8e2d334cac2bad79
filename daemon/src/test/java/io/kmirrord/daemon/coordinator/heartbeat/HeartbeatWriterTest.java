// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.heartbeat;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.fake.FakeBridge;
import io.kmirrord.daemon.fake.FakeStateTopic;
import io.kmirrord.daemon.threads.EventQueue;
import io.kmirrord.model.codec.Decoded;
import io.kmirrord.model.codec.StateCodec;
import io.kmirrord.model.settings.AllowedAddresses;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rehearsal;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.testkit.process.Poll;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class HeartbeatWriterTest {
    private volatile Rehearsal rehearsal = Rehearsal.NONE;
    private final FakeBridge bridge = new FakeBridge();
    private final FakeStateTopic topic = new FakeStateTopic();
    private final FakeStateTopic ofStates = new FakeStateTopic();
    private final EventQueue queue = new EventQueue("kmirrord-coordinator");
    private final AtomicLong clock = new AtomicLong(1_000_000);

    @AfterEach
    void close() {
        queue.close();
    }

    private void start() {
        new HeartbeatWriter(
                        queue,
                        bridge,
                        topic,
                        topic,
                        ofStates,
                        new HeartbeatWriter.Self(3, "host", "1.0", AllowedAddresses.NONE, () -> -1),
                        Map::of,
                        List::of,
                        List::of,
                        List::of,
                        () -> rehearsal,
                        HeartbeatWriter.INTERVAL,
                        clock::get)
                .start();
    }

    private void awaitBeat(Predicate<RecordValue.Heartbeat> wanted) {
        assertThat(Poll.until(Duration.ofSeconds(10), () -> {
                    RecordValue.Heartbeat beat =
                            topic.ask(view -> view.heartbeats().get(3));
                    return beat != null && wanted.test(beat);
                }))
                .isTrue();
    }

    private static Response.Hello hello(@Nullable String adapter, boolean fence) {
        return new Response.Hello(
                1, "1.0", "4.4.0", "cluster", 3, Set.of(Response.Role.BROKER), adapter, List.of(), false, fence);
    }

    @Test
    void anUnsupportedBridgeIsReportedAndStaysLinkedForAFailover() {
        bridge.hello(new Response.Hello(
                1, "0.6.0", "4.4.0", "cluster", 3, Set.of(Response.Role.BROKER), "4.4", List.of(), false, true));
        start();
        awaitBeat(beat -> beat.bridge().version().equals("0.6.0")
                && beat.bridgeLinked()
                && beat.problem().isEmpty());
        bridge.hello(hello("4.4", true));
        awaitBeat(beat -> beat.bridge().version().equals("1.0"));
    }

    @Test
    void linkedMeansAnAdapterAndAnInstalledFence() {
        start();
        awaitBeat(beat -> !beat.bridgeLinked() && beat.host().equals("host"));
        bridge.hello(hello("4.4", true));
        awaitBeat(RecordValue.Heartbeat::bridgeLinked);
        bridge.hello(hello("4.4", false));
        awaitBeat(beat -> !beat.bridgeLinked());
        bridge.hello(hello("4.4", true));
        awaitBeat(RecordValue.Heartbeat::bridgeLinked);
        bridge.hello(hello(null, true));
        awaitBeat(beat -> !beat.bridgeLinked());
    }

    @Test
    void anUnlinkedBridgeIsReportedUntilALinkedOneResponds() {
        bridge.hello(hello(null, false));
        start();
        awaitBeat(beat -> beat.problem().contains("not linked with Kafka 4.4.0"));

        bridge.hello(null);
        clock.addAndGet(HeartbeatWriter.INTERVAL.toMillis());
        awaitBeat(beat -> beat.atMs() > 1_000_000 && !beat.problem().isEmpty());

        bridge.hello(hello("4.4", true));
        awaitBeat(beat -> beat.problem().isEmpty());
    }

    @Test
    void theCountIncreasesRegardlessOfTheClock() {
        start();
        awaitBeat(beat -> beat.beat() > 1_000_000);
        long first = topic.ask(view -> view.heartbeats().get(3)).beat();
        clock.addAndGet(-500_000);
        awaitBeat(beat -> beat.beat() > first);
        clock.addAndGet(HeartbeatWriter.INTERVAL.toMillis());
        awaitBeat(beat -> beat.beat() > first + 1);
        assertThat(topic.writes()).hasSize(3);
    }

    @Test
    void heartbeatsAreSeenAfterARestartWithAClockThatWasSetBack() {
        topic.put(
                new RecordKey.Heartbeat(3), new RecordValue.Heartbeat(9_000_000, "host", "1.0", false, 9_000_000, ""));
        start();
        awaitBeat(beat -> beat.beat() == 9_000_001 && beat.atMs() == 1_000_000);
    }

    @Test
    void aSecondDaemonOnTheNodeTriggersAWriteThatDetectsFencing() {
        start();
        awaitBeat(beat -> beat.beat() > 1_000_000);
        assertThat(ofStates.writes()).as("its own heartbeats trigger no write").isEmpty();
        topic.put(
                new RecordKey.Heartbeat(3), new RecordValue.Heartbeat(2_000_000, "host", "1.0", false, 2_000_000, ""));
        assertThat(Poll.until(Duration.ofSeconds(10), () -> ofStates.writes().size() == 1))
                .isTrue();
    }

    /** The response was lost or late, but the record was written. */
    @Test
    void anOwnHeartbeatWhoseWriteFailedIsNotMistakenForAnotherDaemons() {
        topic.refuse(new StateTopicException(StateTopicException.Reason.TIMEOUT, "no answer"));
        start();
        assertThat(Poll.until(Duration.ofSeconds(10), () -> topic.refused() > 0))
                .isTrue();
        topic.refuse(null);
        topic.put(
                new RecordKey.Heartbeat(3), new RecordValue.Heartbeat(1_000_001, "host", "1.0", false, 1_000_000, ""));
        clock.addAndGet(HeartbeatWriter.INTERVAL.toMillis());
        awaitBeat(beat -> beat.atMs() > 1_000_000);
        assertThat(ofStates.writes()).isEmpty();
    }

    @Test
    void aForgedHeartbeatIsOvertakenByTheNext() {
        start();
        awaitBeat(beat -> beat.beat() > 1_000_000);
        topic.put(new RecordKey.Heartbeat(3), new RecordValue.Heartbeat(80_000_000, "host", "1.0", false, 0, ""));
        clock.addAndGet(HeartbeatWriter.INTERVAL.toMillis());
        awaitBeat(beat -> beat.beat() == 80_000_001 && beat.atMs() > 0);
    }

    @Test
    void aFailedWriteIsFollowedByTheNextBeat() {
        topic.refuse(new StateTopicException(StateTopicException.Reason.LOST, "gone"));
        start();
        topic.refuse(null);
        clock.addAndGet(HeartbeatWriter.INTERVAL.toMillis());
        awaitBeat(beat -> beat.atMs() >= 1_000_000 + HeartbeatWriter.INTERVAL.toMillis());
    }

    @Test
    void theCountRestartsWhenTheClockIsSetBackByDays() {
        long wrongMs = clock.addAndGet(Duration.ofDays(2).toMillis());
        start();
        awaitBeat(beat -> beat.beat() > wrongMs);
        clock.set(1_000_000);
        awaitBeat(beat -> beat.beat() == 1_000_000);
    }

    @Test
    void theCountRestartsWhenThePreviousRunWasDaysAhead() {
        long wrongMs = Duration.ofDays(2).toMillis();
        topic.put(new RecordKey.Heartbeat(3), new RecordValue.Heartbeat(wrongMs, "host", "1.0", false, wrongMs, ""));
        start();
        awaitBeat(beat -> beat.beat() == 1_000_000);
    }

    @Test
    void aFailedRehearsalIsWrittenImmediatelyAndIsAValidRecord() {
        start();
        awaitBeat(beat -> beat.rehearsal().equals(Rehearsal.NONE));
        rehearsal = new Rehearsal(
                List.of("id-readiness"),
                List.of(
                        new Rehearsal.Fault("BROKER_UNREACHABLE", "", "of all mirrors", false),
                        new Rehearsal.Fault("DIRECTORY_UNUSABLE", "west", "of one", true)));
        awaitBeat(beat -> beat.rehearsal().equals(rehearsal));
        StateRecord written = new StateRecord(
                new RecordKey.Heartbeat(3), topic.ask(view -> view.heartbeats().get(3)));
        StateCodec codec = new StateCodec();
        assertThat(codec.decode(codec.encode(written.key()), codec.encode(written.value())))
                .isEqualTo(new Decoded.Known(written));
    }
}
