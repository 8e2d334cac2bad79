// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Figure;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.operation.ChangeMode;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.MoveCheck;
import io.kmirrord.cli.base.plan.DesiredStateVerb;
import io.kmirrord.cli.base.plan.OffsetGapPlan;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.plan.StopDetails;
import io.kmirrord.cli.base.plan.Texts;
import io.kmirrord.cli.base.progress.InterruptNotice;
import io.kmirrord.cli.base.progress.ProgressLines;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.base.report.ErrorReport;
import io.kmirrord.cli.base.report.RecoveryPointReport;
import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.failover.SiteReport.Member;
import io.kmirrord.cli.mirror.ConsistentPlan;
import io.kmirrord.cli.mirror.DrillMarks;
import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.StatePartitions;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statetopic.Consistency;
import io.kmirrord.statetopic.TopicPatterns;
import io.kmirrord.statetopic.kafka.Threads;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Runs the failovers or plans of several mirrors concurrently, over one set of clients. For one thread; blocks. */
public final class SiteRun {
    private static final TopicPatterns ALL = Patterns.parse(List.of());
    private static final long PROGRESS_MS = 1_000;

    private final Invocation call;
    private final Destination destination;
    private final SiteSelection selection;
    private final Options options;
    private final Set<Integer> unreadable;
    private final List<String> peers;

    /** Fixed, so that neither a new mirror nor a changed setting alters the selection that the operator has confirmed. */
    private final List<Selected> mirrors;

    private final Set<String> noted = ConcurrentHashMap.newKeySet();

    /** The options that apply to every mirror. The verb is FAILOVER or DRILL. */
    public record Options(
            DesiredStateVerb verb, boolean consistent, boolean awaitsLeaders, OffsetGapPlan gap, SetChoices choices) {}

    private record Selected(
            String name, String source, @Nullable String clusterId, boolean consistent) {}

    private interface Step {
        Report run(Invocation own, Destination state, boolean consistent);
    }

    /** Selects the mirrors; throws as {@link SiteSelection#mirrors} does. */
    public SiteRun(Invocation call, Destination destination, SiteSelection selection, Options options) {
        Set<Integer> leaderless = Set.copyOf(destination.unreadable());
        this.call = call;
        this.destination = destination;
        this.selection = selection;
        this.options = options;
        this.unreadable = leaderless;
        this.peers = call.cluster().name().isPresent() ? call.cluster().peers() : List.of();
        this.mirrors = destination.readToEnd(view -> selection.mirrors(view, leaderless).stream()
                .map(name -> select(view, name, options.consistent()))
                .toList());
    }

    private static Selected select(StateView view, String name, boolean consistent) {
        // The stored value counts even if another setting is unusable: that must not cause a plain failover.
        return view.mirror(name)
                .map(definition -> new Selected(
                        name,
                        SourceSettings.name(definition.config()),
                        definition.sourceClusterId(),
                        consistent
                                && (Consistency.isOn(view, name)
                                        || !new ConsistentPlan(name, ALL)
                                                .unfinished(view)
                                                .isEmpty())))
                .orElseGet(() -> new Selected(name, "", null, consistent));
    }

    /** Returns the plans, for which the coordinators query a source that is not known to be lost. */
    public SiteReport plan() {
        return each(
                true,
                (own, state, consistent) -> consistent
                        ? previewConsistent(own, state, MovePreview.SURVEY_TIMEOUT)
                        : new MovePreview(own, options.verb()).run(state, ALL, Set.of()));
    }

    /**
     * Prompts once, and fails over. The error of a mirror is part of the report.
     *
     * @param all whether the prompt has every detail
     * @throws CliException SITE_NOT_AGREED
     */
    public SiteReport carryOut(ChangeMode mode, Consent consent, boolean all) {
        if (mode.dryRun()) {
            return dryRun(mode.timeout());
        }
        if (consent.isOpen()) {
            // A coordinator that is down must not keep the other mirrors waiting for the whole timeout.
            confirm(consent, dryRun(Collections.min(List.of(mode.timeout(), MovePreview.SURVEY_TIMEOUT))), all);
        }
        Consent given = new Consent(true, consent.terminal());
        return each(false, (own, state, consistent) -> {
            Consent admitted = isDrill()
                    ? given
                    : new SourceGuard(own, state, options.choices().accepted()).admit(_ -> true, given);
            return consistent
                    ? failOverConsistently(own, state, mode, admitted)
                    : plainRun(own, mode).carryOut(state, admitted);
        });
    }

    private SiteReport dryRun(Duration timeout) {
        return each(true, (own, state, consistent) -> {
            if (consistent) {
                return previewConsistent(own, state, timeout);
            }
            MoveCheck check = MoveCheck.ofFailover(own, state, _ -> true);
            return plainRun(own, ChangeMode.dryRun(timeout))
                    .carryOut(state, new Consent(true, prompt -> Optional.empty()))
                    .withLoss(Figure.of(StopDetails.loss(check.evidence(check.observe()))), List.of());
        });
    }

    private void confirm(Consent consent, SiteReport plan, boolean all) {
        call.note(plan.prompt(all));
        if (plan.mirrors().stream().anyMatch(one -> one.exitCode() != ExitCode.OK)) {
            call.note("Blocked mirrors are retried in the same mode. The others do not wait for them.");
        }
        String word = selection.source().orElse("failover");
        Optional<String> typed =
                consent.terminal().ask("Type '" + word + "' to continue: ").map(String::trim);
        if (!typed.equals(Optional.of(word))) {
            throw CliError.SITE_NOT_AGREED.with(
                    Plural.of(mirrors.size(), "mirror"),
                    typed.map(text -> "'" + text + "' is not '" + word + "'")
                            .orElse("there is no terminal to prompt on"));
        }
    }

    private boolean isDrill() {
        return options.verb() == DesiredStateVerb.DRILL;
    }

    private DesiredStateRun plainRun(Invocation own, ChangeMode mode) {
        return new DesiredStateRun(
                own, options.verb(), ALL, mode, options.awaitsLeaders(), options.gap(), options.choices());
    }

    private ConsistentRun consistentRun(
            Invocation own, Destination state, Duration timeout, Optional<EndedDrill> ended) {
        List<String> excluded = ended.map(EndedDrill::topics).orElse(List.of());
        ConsistentPlan plan = new ConsistentPlan(
                own.mirror(), ALL, Patterns.parse(excluded), DaemonRequest.ScopedFailover.UNCONFIRMED, options.gap());
        return new ConsistentRun(own, state, plan, timeout, isDrill());
    }

    /** Returns the topics that an ended drill has left without a recovery point, if the mirror's other topics can fail over without them. */
    private Optional<EndedDrill> toExclude(Invocation own, Destination state, Duration timeout) {
        return Optional.of(consistentRun(own, state, timeout, Optional.empty()).blockedByDrill())
                .filter(ended -> !ended.topics().isEmpty() && ended.hasOthers());
    }

    private Report previewConsistent(Invocation own, Destination state, Duration timeout) {
        Optional<EndedDrill> ended = toExclude(own, state, timeout);
        RecoveryPointReport report = consistentRun(own, state, timeout, ended).preview();
        return ended.map(drill -> report.leavingOut(Texts.some(drill.topics()) + " would stay read-only; afterwards, "
                        + drill.plain(options.gap().option())))
                .orElse(report);
    }

    /** The operator decides on the plain failover of the excluded topics. */
    private Report failOverConsistently(Invocation own, Destination state, ChangeMode mode, Consent consent) {
        Optional<EndedDrill> ended = toExclude(own, state, mode.timeout());
        ChangeReport report = consistentRun(own, state, mode.timeout(), ended).carryOut(mode, consent);
        return ended.map(drill -> report.withShortfalls(Map.of(
                        ChangeReport.Shortfall.STILL_READ_ONLY,
                        Texts.some(drill.topics()) + "; "
                                + drill.plain(options.gap().option()))))
                .orElse(report);
    }

    private SiteReport each(boolean preview, Step step) {
        String notice =
                preview ? "nothing was changed" : "repeat the command to complete the failover and see its result";
        return InterruptNotice.during(() -> call.note("interrupted: " + notice), () -> concurrently(preview, step));
    }

    /** Each mirror has its own thread, because in a pool the blocked mirrors would delay the others. */
    private SiteReport concurrently(boolean preview, Step step) {
        Map<String, CompletableFuture<Member>> runs = new TreeMap<>();
        for (Selected mirror : mirrors) {
            Destination state = destination.sharedWith(mirror.name());
            runs.put(
                    mirror.name(),
                    CompletableFuture.supplyAsync(
                            () -> member(mirror, state, preview, step),
                            task -> Threads.daemon("mirrorctl-" + mirror.name(), task)
                                    .start()));
        }
        CompletableFuture<Boolean> finished = CompletableFuture.allOf(
                        runs.values().toArray(CompletableFuture<?>[]::new))
                .thenApply(nothing -> true);
        ProgressLines progress =
                call.progress((preview ? "plan" : options.verb().toString()) + ": waiting for ");
        while (!finished.copy()
                .completeOnTimeout(false, PROGRESS_MS, TimeUnit.MILLISECONDS)
                .join()) {
            progress.update(Texts.some(runs.entrySet().stream()
                    .filter(run -> !run.getValue().isDone())
                    .map(Map.Entry::getKey)
                    .toList()));
        }
        return new SiteReport(
                options.verb().toString(),
                selection.source().orElse(null),
                destination.clusterId(),
                preview,
                isDrill(),
                options.consistent(),
                runs.values().stream().map(CompletableFuture::join).toList(),
                selection.source().isPresent() ? unreadable.stream().sorted().toList() : List.of());
    }

    private Member member(Selected mirror, Destination state, boolean preview, Step step) {
        String name = mirror.name();
        Invocation own = new Invocation(
                name, call.cluster(), call.destinations(), call.clock(), call.stamps(), this::noteOnce, false, true);
        boolean drilled = false;
        try {
            if (unreadable.contains(StatePartitions.of(name))) {
                throw CliError.LEADERLESS.with(
                        name, StatePartitions.of(name), call.cluster().config().stateTopic());
            }
            drilled = state.read(view -> !view.drilled(name).isEmpty());
            boolean consistent = mirror.consistent() && (drilled || state.read(view -> needsRecoveryPoint(view, name)));
            Report result = step.run(own, state, consistent);
            drilled = state.read(view -> !view.drilled(name).isEmpty()
                    || (preview && DrillMarks.unfinished(view, name).isPresent()));
            boolean opened = !preview
                    && !drilled
                    && !isDrill()
                    && state.read(view -> !view.topics(name).isEmpty());
            return new Member(
                    name,
                    mirror.clusterId(),
                    consistent,
                    result.exitCode(),
                    result,
                    null,
                    drilled ? endDrill(name) : null,
                    opened ? failback(mirror) : null);
        } catch (RuntimeException e) {
            ErrorReport.Body error = (e instanceof CliException known
                            ? ErrorReport.of(call.cluster().naming(known))
                            : ErrorReport.of(ExitCode.INTERNAL, e.toString(), null))
                    .error();
            // After any error but a rejection, the drill may have become a real failover.
            boolean unchanged = preview || error.exitCode() == ExitCode.REFUSED;
            return new Member(
                    name,
                    mirror.clusterId(),
                    mirror.consistent(),
                    error.exitCode(),
                    null,
                    error,
                    drilled && unchanged ? endDrill(name) : null,
                    null);
        }
    }

    /** A mirror that is empty, or that another command has stopped, has nothing left to tear. A plain failover only confirms it. */
    private static boolean needsRecoveryPoint(StateView view, String mirror) {
        ConsistentPlan.Selection topics = new ConsistentPlan(mirror, ALL).select(view);
        return !topics.running().isEmpty() || !topics.rewound().isEmpty();
    }

    private void noteOnce(String line) {
        if (noted.add(line)) {
            call.note(line);
        }
    }

    private String endDrill(String mirror) {
        return "mirrorctl "
                + call.cluster()
                        .name()
                        .map(name -> "--cluster " + Commands.word(name) + " ")
                        .orElse("") + "end-drill " + Commands.word(mirror);
    }

    /** A failback needs the names of both clusters. One that is unknown becomes a placeholder. */
    private String failback(Selected mirror) {
        Stream<String> aliases = mirrors.stream()
                .filter(other ->
                        mirror.clusterId() != null && mirror.clusterId().equals(other.clusterId()))
                .map(Selected::source);
        String peer = Stream.concat(Stream.of(mirror.source()), aliases)
                .filter(peers::contains)
                .findFirst()
                .orElse("SOURCE");
        return "mirrorctl --cluster " + Commands.word(call.cluster().name().orElse("DESTINATION"))
                + " plan failback --peer " + Commands.word(peer) + " " + Commands.word(mirror.name());
    }
}
