// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.journal;

import static io.kmirrord.daemon.coordinator.consistent.journal.SourceLogs.response;
import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.coordinator.consistent.plan.Outline;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.sync.groups.GroupScope;
import io.kmirrord.daemon.datapath.partition.SourceClients;
import io.kmirrord.daemon.datapath.partition.SourceConnection;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.daemon.threads.LeaseEnded;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.model.settings.Printable;
import io.kmirrord.protocol.Backoff;
import io.kmirrord.protocol.ChannelSecurity.Session;
import io.kmirrord.protocol.ClusterMetadata;
import io.kmirrord.protocol.OffsetSpec;
import io.kmirrord.protocol.TopicSelection;
import io.kmirrord.statetopic.cluster.Parallel;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.apache.kafka.common.TopicPartition;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes a mirror's journal on a thread of its own. After a failure it reconnects, and continues its {@link Recording} if it can.
 * The rounds of an earlier recording remain usable, except after an {@link UnreadableRecord}. Thread-safe.
 */
public final class Recorder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Recorder.class);
    private static final Duration ROUND = Duration.ofMillis(200);

    /** Each round lists every partition, so rounds are less frequent with many partitions. */
    private static final Duration ROUND_PER_PARTITION = Duration.ofNanos(100_000);

    private static final Duration REFRESH = Duration.ofSeconds(1);
    private static final Backoff BACKOFF = new Backoff(ROUND, Duration.ofSeconds(5));

    private final MirrorCalls calls;
    private final SourceClients sources;
    private final Journal journal;
    private final CleanerLimits limits;
    private final Runnable discoverSoon;
    private final Thread thread;
    private final AtomicBoolean news = new AtomicBoolean();
    private final AtomicReference<List<List<String>>> sets = new AtomicReference<>(List.of());

    /** Confined to the thread, like {@link #pages}. */
    private Optional<Outline> continued;

    private @Nullable Pages pages;

    /** Whether the mirror's first recording has yet to read its {@link EarlierInputs}. */
    private boolean needsInputs;

    /** Not the thread's interrupt status, which is cleared while a producer closes. */
    private volatile boolean closed;

    private volatile Optional<String> problem = Optional.of("it is starting");
    private volatile boolean refusing;
    private volatile long roundMs;
    private volatile long contactMs;

    /**
     * Starts recording.
     *
     * @param last the newest recording in the journal, of which only the newest base and the id of the last span are read
     */
    public Recorder(
            MirrorCalls calls,
            SourceClients sources,
            Journal journal,
            CleanerLimits limits,
            Runnable discoverSoon,
            Optional<Outline> last) {
        this.calls = calls;
        this.sources = sources;
        this.journal = journal;
        this.limits = limits;
        this.discoverSoon = discoverSoon;
        continued = last;
        needsInputs = last.isEmpty();
        thread = Threads.daemon("kmirrord-journal-" + calls.mirror(), this::run);
        thread.start();
    }

    /** Returns why the journal does not advance. */
    public Optional<String> problem() {
        return problem;
    }

    /** Returns whether the {@link #problem} is an unreadable record, which the journal also reports as its {@code Refusal}. */
    public boolean isRefusing() {
        return problem.isPresent() && refusing;
    }

    /** Returns the wall clock time of the last round, which is in the journal or equal to its last one; 0 before the first. */
    public long roundMs() {
        return roundMs;
    }

    /** Returns whether the journal has received an entry since the last call that should not wait for the next periodic search. */
    public boolean takeNews() {
        return news.getAndSet(false);
    }

    /** Returns the wall clock time at which the source last responded, which is later than {@link #roundMs} while it is idle. */
    public long contactMs() {
        return contactMs;
    }

    /** Returns the sets of topics that the latest transactions connect, once. The journal has them too. */
    public List<List<String>> takeSets() {
        return sets.getAndSet(List.of());
    }

    /** Does not block. */
    @Override
    public void close() {
        closed = true;
        thread.interrupt();
    }

    public boolean isClosed() {
        return closed;
    }

    /** After {@link #close}, waits for the thread; returns whether it has ended. */
    public boolean join(Duration time) {
        return Threads.join(thread, time);
    }

    private void run() {
        int failures = 0;
        try {
            while (!closed) {
                try {
                    recordOrRefuse();
                    failures = 0;
                } catch (LeaseEnded e) {
                    throw e;
                } catch (ProfileException | RuntimeException e) {
                    if (!(e instanceof NoAnswerException || e instanceof ProfileException)) {
                        pages = null;
                    }
                    failures = problem.isEmpty() ? 1 : failures + 1;
                    failed(e);
                    pauseUntil(System.nanoTime()
                            + BACKOFF.delay(failures, ThreadLocalRandom.current())
                                    .toNanos());
                }
            }
        } catch (LeaseEnded e) {
            LOG.debug("mirror {}: recording ends", calls.mirror());
        }
    }

    /** The next recording starts after an unreadable record, so only the journal remembers it. */
    private void recordOrRefuse() throws ProfileException {
        journal.storeRefusal();
        try {
            record(currentScope());
        } catch (UnreadableRecord e) {
            pages = null;
            journal.refuse(e.reason());
            news.set(true);
            journal.storeRefusal();
            throw new NoAnswerException(e.reason(), e);
        }
    }

    private void failed(Exception e) {
        Optional<String> now = Optional.of(Printable.line(String.valueOf(e.getMessage())));
        if (now.equals(problem)) {
            return;
        }
        if (e instanceof NoAnswerException || e instanceof Discontinuity || e instanceof ProfileException) {
            LOG.warn("mirror {}: the journal does not advance: {}; retrying", calls.mirror(), now.get());
        } else if (!Thread.currentThread().isInterrupted()) {
            LOG.error("mirror {}: the journal does not advance", calls.mirror(), e);
        }
        refusing = e.getCause() instanceof UnreadableRecord;
        problem = now;
    }

    private static void pauseUntil(long nanos) {
        for (long left = nanos - System.nanoTime(); left > 0; left = nanos - System.nanoTime()) {
            if (Thread.currentThread().isInterrupted()) {
                throw new LeaseEnded();
            }
            LockSupport.parkNanos(left);
        }
    }

    private Optional<Scope> scope() {
        return await(() -> calls.state().topic().read(view -> Scope.read(view, calls.mirror())))
                .filter(Scope::isRecorded);
    }

    /** Records until the mirror's source settings change, or another recording takes over. */
    private void record(Scope scope) throws ProfileException {
        try (SourceConnection source = sources.open(
                        calls.mirror(),
                        scope.settings().source(),
                        scope.definition().sourceClusterId());
                SourceAdmin admin =
                        source.admin(calls.mirror(), scope.settings().source())) {
            journal.create();
            Pages present = pages != null ? pages : start(scope, source, admin);
            pages = present;
            Recording recording = present.recording;
            ClusterMetadata metadata = response(source.client().metadata(recording.wanted(scope)));
            recording.update(scope, new SourceListing(metadata, source.profile().policy()));
            if (needsInputs) {
                addSets(EarlierInputs.read(source.client(), metadata, recording.coverage).stream()
                        .map(List::of)
                        .toList());
                needsInputs = false;
            }
            try (Recording.Session session = recording
                    .new Session(
                            source.client(),
                            metadata,
                            admin.groups(),
                            calls.parts().destination()::ends);
                    Journal.Writer writer = journal.writer()) {
                loop(scope, source, admin, present, session, writer);
            }
        }
    }

    private Pages start(Scope scope, SourceConnection source, SourceAdmin admin) {
        Optional<Outline> last = continued;
        continued = Optional.empty();
        return pages(
                scope,
                last.flatMap(outline -> Recording.continuing(scope, outline))
                        .orElseGet(() -> newRecording(scope, UUID.randomUUID().toString(), source, admin)));
    }

    private Recording newRecording(Scope scope, String series, SourceConnection source, SourceAdmin admin) {
        SourceListing all = new SourceListing(
                response(source.client().metadata(TopicSelection.all())),
                source.profile().policy());
        Recording started = Recording.starting(scope, series, all, source.client(), admin.groups());
        Map<TopicPartition, Long> ends = new LeaderOffsets(source.client(), OffsetSpec.latest())
                .request(started.coverage.led())
                .within(Duration.ofSeconds(5));
        limits.removeOutdated(scope, ends, () -> journal.trim(Journal.END));
        return started;
    }

    private Pages pages(Scope scope, Recording recording) {
        return new Pages(
                recording,
                calls.parts().groups(),
                new GroupScope(scope.settings().groups()));
    }

    private void loop(
            Scope first,
            SourceConnection source,
            SourceAdmin admin,
            Pages written,
            Recording.Session session,
            Journal.Writer writer) {
        Recording recording = written.recording;
        Scope scope = first;
        Set<String> limited = limits.place(scope);
        CompletableFuture<ClusterMetadata> metadata = null;
        long refreshedNanos = System.nanoTime();
        boolean idle = false;
        written.flush(writer);
        while (!closed) {
            long startNanos = System.nanoTime();
            // The metadata requests also update the client's leaders.
            if (metadata == null && (idle || startNanos - refreshedNanos >= REFRESH.toNanos())) {
                metadata = source.client().metadata(recording.wanted(scope));
                refreshedNanos = startNanos;
            }
            ClusterMetadata listed = metadata == null ? null : arrived(metadata, idle ? REFRESH : Duration.ZERO);
            if (listed != null) {
                metadata = null;
                scope = currentScope();
                if (!scope.settings().source().equals(first.settings().source())) {
                    return;
                }
                recording.update(
                        scope, new SourceListing(listed, source.profile().policy()));
                limited = limits.place(scope);
                addSets(written.takeSets(scope));
            }
            // The next recording takes its positions before this one's last round, so that no transaction is between
            // them.
            Pages next = recording.outdated().isEmpty()
                    ? written
                    : pages(scope, newRecording(scope, recording.series, source, admin));
            round(scope, limited, written, session, listed != null);
            written.flush(writer);
            if (recording.outdated().isPresent()) {
                LOG.info(
                        "mirror {}: a new recording starts, because {}",
                        calls.mirror(),
                        recording.outdated().get());
                pages = next;
                return;
            }
            problem = Optional.empty();
            roundMs = written.roundMs();
            contactMs = roundMs;
            news.compareAndSet(false, written.takeNews());
            int partitions = recording.coverage.partitions().size();
            pauseUntil(startNanos + Math.max(ROUND.toNanos(), ROUND_PER_PARTITION.toNanos() * partitions));
            idle = waitWhileIdle(scope, aligned(scope, limited), written, session);
        }
    }

    private void addSets(List<List<String>> more) {
        sets.updateAndGet(
                known -> Stream.concat(known.stream(), more.stream()).distinct().toList());
    }

    private Scope currentScope() {
        return scope().orElseThrow(() -> new NoAnswerException("no topic is replicated"));
    }

    private static @Nullable ClusterMetadata arrived(CompletableFuture<ClusterMetadata> metadata, Duration wait) {
        await(() -> Parallel.endsWithin(wait, metadata));
        return metadata.isDone() ? response(metadata) : null;
    }

    private static Predicate<TopicPartition> aligned(Scope scope, Set<String> limited) {
        return partition -> limited.contains(partition.topic()) && scope.isAligned(partition);
    }

    /**
     * A round lists every partition on the source several times, so an idle source is only polled for changes. Returns whether it has
     * stayed idle until the next round is due.
     */
    private boolean waitWhileIdle(
            Scope scope, Predicate<TopicPartition> aligned, Pages written, Recording.Session session) {
        Duration time = written.idleTime(Duration.ofMillis(scope.settings().consistentWindowMs()));
        long endNanos = System.nanoTime() + time.toNanos();
        // An order keeps a record only once a round has seen it.
        boolean ordered = !scope.settings().order().equals(OrderSetting.NONE);
        for (long poll = 0; System.nanoTime() - endNanos < 0; poll++) {
            boolean second = poll % REFRESH.dividedBy(ROUND) == 0;
            if (session.hasChanges(aligned, ordered || second)
                    || (second && currentScope().differsFrom(scope))) {
                written.wake();
                return false;
            }
            contactMs = calls.nowMs();
            pauseUntil(Math.min(endNanos, System.nanoTime() + ROUND.toNanos()));
        }
        return time.isPositive();
    }

    private void round(Scope scope, Set<String> limited, Pages written, Recording.Session session, boolean withStarts) {
        int partitions = written.recording.coverage.partitions().size();
        Duration window = Duration.ofMillis(scope.settings().consistentWindowMs());
        if (written.takeAuditDue(window)) {
            session.audit();
        }
        written.add(session.next(aligned(scope, limited), withStarts || written.isEmpty(), calls.nowMs()), window);
        if (written.recording.coverage.partitions().size() > partitions) {
            discoverSoon.run();
        }
    }
}
