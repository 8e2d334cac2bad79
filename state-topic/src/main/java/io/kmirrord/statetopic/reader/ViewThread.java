// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statetopic.reader;

import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.Health;
import io.kmirrord.statetopic.StateTopic.Listener;
import io.kmirrord.statetopic.StateTopicException;
import io.kmirrord.statetopic.StateTopicException.Reason;
import io.kmirrord.statetopic.cluster.Parallel;
import io.kmirrord.statetopic.kafka.ClientSettings;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.errors.AuthorizationException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the thread that owns the view of the state topic. Confined to it, except for {@link #execute} and {@link #health}. */
final class ViewThread {
    private static final Logger LOG = LoggerFactory.getLogger(ViewThread.class);
    private static final Duration POLL = Duration.ofMillis(250);
    private static final Duration AFTER_FAILURE = Duration.ofMillis(200);
    private static final long CHECK_EVERY_MS = 2_000;
    private static final long CHECK_AGAIN_MS = 300;
    private static final long ABORT_AGAIN_MS = 10_000;

    private final LogReader reader;
    private final TopicMonitor monitor;
    private final HealthRules judge;
    private final RecordIntake intake;
    private final boolean newestOnly;
    private final Optional<HangingTransactions> transactions;
    private final Inbox inbox = new Inbox();
    private final ReadBarriers barriers = new ReadBarriers();
    private final List<Listener> listeners = new ArrayList<>();
    private volatile Health health = Health.HEALTHY;
    private String lastFailure = "";
    private Optional<AuthorizationException> refusal = Optional.empty();
    private volatile Set<Integer> leaderless = Set.of();
    private boolean checking;
    private boolean vanished;
    private long nextCheckMs;
    private long nextAbortMs;

    /** @param transactions aborts the transactions that dead daemons left open; empty for clients that do not act on the topic */
    ViewThread(
            LogReader reader,
            TopicMonitor monitor,
            HealthRules judge,
            RecordIntake intake,
            boolean newestOnly,
            Optional<HangingTransactions> transactions) {
        this.reader = reader;
        this.monitor = monitor;
        this.judge = judge;
        this.intake = intake;
        this.newestOnly = newestOnly;
        this.transactions = transactions;
        this.nextCheckMs = nowMs() + CHECK_EVERY_MS;
        this.nextAbortMs = nowMs();
    }

    static long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
    }

    Health health() {
        return health;
    }

    /** Partitions that had no leader when last checked. */
    Set<Integer> leaderless() {
        return leaderless;
    }

    /** Schedules a task on the view's thread. */
    void execute(Runnable task) {
        inbox.add(task);
        reader.wakeup();
    }

    void listen(Listener listener) {
        listeners.add(listener);
        report(listener, it -> it.changed(intake.view(), List.of()));
        report(listener, it -> it.health(health));
    }

    void await(ReadBarrier barrier, Set<Integer> partitions) {
        if (health.state() == Health.State.LOST) {
            barrier.done(lost());
            return;
        }
        barriers.add(barrier, partitions);
        if (!leaderless.isEmpty()) {
            nextCheckMs = nowMs();
        }
    }

    /** Runs the queued tasks, polls briefly, and periodically checks the topic. */
    void turn() {
        inbox.drain();
        if (vanished || health.state() == Health.State.LOST) {
            inbox.await(POLL);
        } else {
            // Also before the poll, which would otherwise delay both the request and its response by its whole timeout.
            askForEnds();
            boolean awaited = !barriers.open().isEmpty();
            barriers.check(reader.read(), nowMs());
            // While the topic is being opened, this thread waits for the barrier itself, and an idle poll would delay
            // it.
            if (!awaited || !barriers.open().isEmpty()) {
                read();
                barriers.check(reader.read(), nowMs());
            }
        }
        if (!checking && nowMs() >= nextCheckMs && health.state() != Health.State.LOST) {
            check();
        }
    }

    private void read() {
        if (!reader.hasPartitions()) {
            inbox.await(POLL);
            return;
        }
        // Records and tasks end the poll, so only deadlines need a short one.
        long idleMs = barriers.open().isEmpty() ? nextCheckMs - nowMs() : 0;
        LogReader.Turn turn = reader.turn(Duration.ofMillis(Math.max(POLL.toMillis(), idleMs)));
        List<StateRecord> records = newestOnly ? intake.takeNewest(turn.records()) : intake.take(turn.records());
        reader.advance();
        if (!records.isEmpty()) {
            StateView view = intake.view();
            listeners.forEach(listener -> report(listener, it -> it.changed(view, records)));
        }
        turn.vanished().ifPresent(text -> {
            LOG.error("State topic: {}", text);
            judge.positionVanished(text);
            vanished = true;
            nextCheckMs = nowMs();
        });
        refusal =
                turn.failure().filter(AuthorizationException.class::isInstance).map(AuthorizationException.class::cast);
        turn.failure().map(monitor::unread).ifPresentOrElse(this::failed, () -> lastFailure = "");
    }

    /** Returns the authorization error of the last poll, if any. */
    Optional<AuthorizationException> refusal() {
        return refusal;
    }

    private void failed(String text) {
        if (!text.equals(lastFailure)) {
            LOG.warn("Failed to read the state topic; retrying: {}", text);
            lastFailure = text;
        }
        inbox.await(AFTER_FAILURE);
    }

    private void askForEnds() {
        Set<Integer> ask = barriers.toAsk();
        if (ask.isEmpty()) {
            return;
        }
        monitor.listOffsets(ask, OffsetSpec.latest()).forEach(this::whenAnswered);
    }

    private void whenAnswered(int partition, CompletableFuture<Long> answer) {
        var _ = answer.whenComplete((end, error) -> execute(() -> {
            if (error == null) {
                barriers.answered(partition, end);
            } else {
                barriers.refused(partition, monitor.problem(error));
            }
        }));
    }

    private void check() {
        checking = true;
        // Later barriers may wait for records that a new leader has accepted meanwhile.
        List<ReadBarrier> waiting = barriers.open();
        var _ = monitor.check(reader.read())
                .thenAccept(seen -> execute(() -> {
                    checking = false;
                    // Twice in a row: an election is over by then.
                    Set<Integer> lasting = new HashSet<>(seen.leaderless());
                    lasting.retainAll(leaderless);
                    leaderless = seen.leaderless();
                    barriers.leaderless(waiting, lasting);
                    judge(seen);
                    transactions.ifPresent(this::abortHidden);
                    nextCheckMs = nowMs() + (judge.inDoubt() ? CHECK_AGAIN_MS : CHECK_EVERY_MS);
                }));
    }

    private void abortHidden(HangingTransactions open) {
        long now = nowMs();
        Map<Integer, Long> hidden = judge.hidden(now, ClientSettings.HANGING_AFTER.toMillis());
        if (!hidden.isEmpty() && now >= nextAbortMs) {
            nextAbortMs = now + ABORT_AGAIN_MS;
            var _ = Parallel.start("kmirrord-abort", () -> open.abort(hidden));
        }
    }

    private void judge(TopicObservation seen) {
        Health before = health;
        health = judge.judge(seen, nowMs());
        if (health.equals(before)) {
            return;
        }
        if (health.isHealthy()) {
            LOG.info("The state topic is readable again");
        } else {
            LOG.warn("The state topic is {}: {}", health.state(), health.text());
        }
        if (health.state() == Health.State.LOST) {
            barriers.failAll(lost());
        }
        listeners.forEach(listener -> report(listener, it -> it.health(health)));
    }

    private StateTopicException lost() {
        return new StateTopicException(Reason.LOST, health.text());
    }

    private static void report(Listener listener, Consumer<Listener> call) {
        try {
            call.accept(listener);
        } catch (RuntimeException | Error e) {
            LOG.error("A listener of the state topic failed: {}", listener, e);
        }
    }

    /** Fails pending requests. Requests that are still in the inbox detect the failure when they run. */
    void end(StateTopicException why) {
        inbox.drain();
        barriers.failAll(why);
    }
}
