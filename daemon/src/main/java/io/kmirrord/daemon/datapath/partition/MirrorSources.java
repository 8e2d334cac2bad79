// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.datapath.partition;

import io.kmirrord.daemon.source.OutageLog;
import io.kmirrord.daemon.source.SourceView;
import io.kmirrord.daemon.source.profile.ProfileException;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The connections to the sources of all mirrors. Confined to the node queue, except for {@link #of} and {@link #unlessLost}. */
final class MirrorSources implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MirrorSources.class);

    private final EngineParts parts;
    private final BiConsumer<String, SourceView> viewed;
    private final Runnable settled;
    private final OutageLog outages = new OutageLog();
    /** Completed once it is known how the source is reached, or that it cannot be. */
    private final Map<String, CompletableFuture<MirrorSource>> sources = new ConcurrentHashMap<>();

    private final Map<String, MirrorRuntime> runtimes = new ConcurrentHashMap<>();
    /** The error that {@link #of} reports, for each mirror without a usable profile. */
    private final Map<String, String> profileErrors = new HashMap<>();

    private boolean closed;

    /**
     * Creates an instance without connections.
     *
     * @param viewed receives each new view of a mirror's source, on the node queue
     * @param settled called on the node queue when {@link #isSettled} has changed
     */
    MirrorSources(EngineParts parts, BiConsumer<String, SourceView> viewed, Runnable settled) {
        this.parts = parts;
        this.viewed = viewed;
        this.settled = settled;
    }

    /** The source of a mirror; fails with {@link EffectFailure} for one whose settings cannot be used. */
    CompletableFuture<MirrorSource> of(String mirror) {
        return sources.getOrDefault(
                mirror,
                CompletableFuture.failedFuture(new EffectFailure(
                        FailureCode.SOURCE_UNREACHABLE, "mirror '" + mirror + "' is unknown to this daemon")));
    }

    /** As {@link #of}, but also fails as {@link MirrorRuntime#unlessLost} does. */
    CompletableFuture<MirrorSource> unlessLost(String mirror) {
        MirrorRuntime runtime = runtimes.get(mirror);
        return runtime == null ? of(mirror) : runtime.unlessLost();
    }

    boolean isKnown(String mirror) {
        return sources.containsKey(mirror);
    }

    /** Returns whether {@link #runtime} is final, until the mirror reconnects. */
    boolean isSettled(String mirror) {
        CompletableFuture<MirrorSource> source = sources.get(mirror);
        return source != null && source.isDone();
    }

    /** Returns a mirror's runtime; null if its settings or profile are unusable. */
    @Nullable
    MirrorRuntime runtime(String mirror) {
        return runtimes.get(mirror);
    }

    /** Connects to a mirror's source that has no connection yet. An unusable source fails with the reason. */
    @SuppressWarnings("ReferenceEquality") // A replaced source is another object.
    void connect(MirrorInfo info) {
        String name = info.name();
        MirrorSettings settings = info.settings();
        CompletableFuture<MirrorSource> source = new CompletableFuture<>();
        sources.put(name, source);
        if (settings == null) {
            refuse(name, source, FailureCode.SETTINGS_UNUSABLE, info.problem());
            return;
        }
        parts.node().then(open(info, settings), (connection, problem) -> {
            if (closed || sources.get(name) != source) {
                if (connection != null) {
                    connection.close();
                }
                return;
            }
            if (connection == null) {
                String why = String.valueOf(problem == null ? null : problem.getMessage());
                boolean ofHost = problem instanceof ProfileException;
                if (problem instanceof ProfileException unusable) {
                    profileErrors.put(name, unusable.problem());
                }
                refuse(name, source, ofHost ? FailureCode.SOURCE_PROFILE_UNUSABLE : FailureCode.SETTINGS_UNUSABLE, why);
            } else {
                MirrorRuntime runtime = new MirrorRuntime(
                        name, settings.source(), connection, parts, outages, view -> viewed.accept(name, view));
                runtimes.put(name, runtime);
                source.complete(runtime.source());
            }
            settled.run();
        });
    }

    private CompletableFuture<SourceConnection> open(MirrorInfo info, MirrorSettings settings) {
        return CompletableFuture.supplyAsync(
                () -> {
                    try {
                        return parts.sources().open(info.name(), settings.source(), info.sourceClusterId());
                    } catch (ProfileException e) {
                        throw new CompletionException(e);
                    }
                },
                parts.io());
    }

    private static void refuse(String name, CompletableFuture<MirrorSource> source, FailureCode code, String problem) {
        LOG.error(
                "mirror {}: cannot connect to the source; until this is corrected, the mirror can only be"
                        + " stopped: {}",
                name,
                problem);
        source.completeExceptionally(new EffectFailure(code, problem));
    }

    /** Closes the connection to a mirror's source, if there is one. */
    void end(String mirror) {
        CompletableFuture<MirrorSource> source = sources.remove(mirror);
        profileErrors.remove(mirror);
        if (source != null) {
            source.completeExceptionally(
                    new EffectFailure(FailureCode.SOURCE_UNREACHABLE, "reconnecting to the source"));
        }
        MirrorRuntime runtime = runtimes.remove(mirror);
        if (runtime != null) {
            runtime.close();
        }
    }

    /**
     * Finds the mirrors whose source profile on disk differs from the one in use: a password or certificate has changed, a missing file was
     * written, or an unusable profile has a different error.
     *
     * @param mirrors supplies all mirrors, on the node queue
     * @param outdated receives each outdated mirror, on the node queue
     * @return completes after that
     */
    CompletableFuture<Void> checkProfiles(Supplier<Collection<MirrorInfo>> mirrors, Consumer<MirrorInfo> outdated) {
        CompletableFuture<Void> checked = new CompletableFuture<>();
        CompletableFuture<Map<String, String>> read =
                CompletableFuture.supplyAsync(parts.sources()::digests, parts.io());
        parts.node().then(read, (digests, problem) -> {
            if (digests == null) {
                LOG.warn("failed to check the source profiles; retrying", problem);
            } else {
                List.copyOf(mirrors.get()).stream()
                        .filter(info -> isOutdated(info, digests))
                        .forEach(outdated);
            }
            checked.complete(null);
        });
        return checked;
    }

    private boolean isOutdated(MirrorInfo info, Map<String, String> digests) {
        MirrorSettings settings = info.settings();
        if (settings == null || !isSettled(info.name())) {
            return false;
        }
        String digest = digests.get(settings.source().profile());
        if (digest == null) {
            String reported = profileErrors.get(info.name());
            String current = parts.sources().problems().get(settings.source().profile());
            return reported != null && current != null && !reported.equals(current);
        }
        MirrorRuntime runtime = runtimes.get(info.name());
        return runtime == null || !runtime.profileDigest().equals(digest);
    }

    @Override
    public void close() {
        closed = true;
        runtimes.values().forEach(MirrorRuntime::close);
    }
}
