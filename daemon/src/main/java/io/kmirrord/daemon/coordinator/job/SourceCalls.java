// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.job;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.daemon.coordinator.sync.MirrorState;
import io.kmirrord.daemon.coordinator.sync.SourceClosedException;
import io.kmirrord.daemon.source.SourceAdmin;
import io.kmirrord.daemon.source.SourceListing;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.FormerMirror;
import io.kmirrord.model.view.Hop;
import io.kmirrord.model.view.RecordValue;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The source of one mirror, for the jobs of its coordinator. Calls block until the response arrives, and fail as {@link Calls} describes.
 * After a timeout, the source is not queried for a few seconds, because each job would otherwise wait for it in turn. Thread-safe.
 */
public final class SourceCalls {
    private static final Duration LONG = Duration.ofSeconds(1);
    private static final Duration AGAIN = Duration.ofSeconds(5);

    private final SourceAccess sources;
    private final MirrorState state;
    private final Supplier<SourceListing> listing;
    private final Supplier<SourceAdmin> client;
    private volatile @Nullable Silence silence;
    private long requestedNs = System.nanoTime();

    private record Silence(NoAnswerException problem, long sinceNs) {}

    public SourceCalls(SourceAccess sources, MirrorState state) {
        this(sources, state, () -> sources.allTopics(state.mirror()), () -> sources.admin(state.mirror()));
    }

    /** For a caller that has its own connection to the source. */
    public SourceCalls(
            SourceAccess sources, MirrorState state, Supplier<SourceListing> listing, Supplier<SourceAdmin> client) {
        this.listing = listing;
        this.client = client;
        this.sources = sources;
        this.state = state;
    }

    private <T> T ask(Supplier<T> question) {
        long sentNs = System.nanoTime();
        Silence last = silence;
        if (last != null && sentNs - last.sinceNs() < AGAIN.toNanos()) {
            throw new NoAnswerException(
                    String.valueOf(last.problem().getMessage()), last.problem().reason());
        }
        try {
            return question.get();
        } catch (NoAnswerException e) {
            unanswered(e, sentNs);
            throw e;
        }
    }

    private synchronized void unanswered(NoAnswerException problem, long sentNs) {
        long nowNs = System.nanoTime();
        boolean old = sentNs - requestedNs < 0 || problem.reason() instanceof SourceClosedException;
        silence = old || nowNs - sentNs < LONG.toNanos() ? null : new Silence(problem, nowNs);
    }

    /**
     * Forgets the last failure. An operator may have repaired the source before this request, so the next call goes to
     * the source.
     */
    public synchronized void requested() {
        requestedNs = System.nanoTime();
        silence = null;
    }

    /** Lists all topics that the mirror's principal may describe. */
    public SourceListing allTopics() {
        return ask(listing);
    }

    /**
     * Requests the chain of mirrors through which the source received each topic; topics that originate on the source are omitted. This is
     * slow if a partition of the source's state topic has no leader, which does not imply that other requests would be.
     */
    public Map<String, List<Hop>> upstream(Map<String, UUID> topics) {
        return sources.upstream(state.mirror(), topics);
    }

    /** Reads which of the topics the source has mirrored from this cluster. Can take as long as {@link #upstream}. */
    public Map<String, FormerMirror> formerMirrors(Map<String, UUID> topics) {
        return sources.formerMirrors(state.mirror(), topics);
    }

    public String clusterId(SourceAdmin admin) {
        return ask(() -> Calls.explained("the source is not responding", admin::clusterId));
    }

    /** Returns the source's admin interface without verifying the cluster id. */
    public SourceAdmin anyAdmin() {
        return client.get();
    }

    /**
     * Returns the source's admin interface, if it is the cluster that the mirror was created for. A bootstrap address that points to
     * another cluster with the same topic names must not change configs or offsets on the destination (hazards.md#wrong-source-cluster).
     * The brokers of a wrong cluster are forgotten, so that the next request reaches the right one once the address is fixed.
     *
     * @throws NoAnswerException naming both clusters, if it is another cluster
     */
    public SourceAdmin admin() {
        SourceAdmin admin = anyAdmin();
        String answered = clusterId(admin);
        String known = await(() -> state.topic().read(view -> view.mirror(state.mirror())))
                .map(RecordValue.Mirror::sourceClusterId)
                .orElse(answered);
        if (!known.equals(answered)) {
            admin.forget();
            throw new NoAnswerException("the source of mirror '" + state.mirror() + "' reports cluster id " + answered
                    + "; expected: " + known + ". Correct " + SourceSettings.WHERE);
        }
        return admin;
    }
}
