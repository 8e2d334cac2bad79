// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.topics;

import static io.kmirrord.daemon.threads.Calls.await;

import io.kmirrord.bridge.truncation.TruncationForecast;
import io.kmirrord.bridge.wire.Request.CreateTopic;
import io.kmirrord.daemon.coordinator.job.DestinationAccess;
import io.kmirrord.daemon.coordinator.job.DownWait;
import io.kmirrord.daemon.coordinator.job.MirrorCalls;
import io.kmirrord.daemon.coordinator.job.MirrorFacts;
import io.kmirrord.daemon.coordinator.job.NameConflicts;
import io.kmirrord.daemon.coordinator.job.NodeCheck;
import io.kmirrord.daemon.coordinator.job.Refusal;
import io.kmirrord.daemon.coordinator.job.SourceTopics;
import io.kmirrord.daemon.coordinator.sync.Denials;
import io.kmirrord.daemon.coordinator.sync.configs.ConfigAnswer;
import io.kmirrord.daemon.coordinator.sync.configs.RaisedRetention;
import io.kmirrord.daemon.source.SourceTopic;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.permission.Permission;
import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.NameList;
import io.kmirrord.model.settings.SettingsException;
import io.kmirrord.model.settings.SourceSettings;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.PreviewOutcome;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Rejection;
import io.kmirrord.model.view.StateRecord;
import io.kmirrord.model.view.StateView.DesiredTopic;
import io.kmirrord.statemachine.RefusalCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.apache.kafka.common.errors.AuthorizationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves requests to start topics, the oldest first. It runs the checks, writes all records at once, and then writes the outcome. Confined
 * to one thread; blocks.
 */
public final class StartJob {
    private static final Logger LOG = LoggerFactory.getLogger(StartJob.class);
    static final Duration CHECK_AGAIN = Duration.ofMillis(500);
    /** Time that a start needs for its last checks and writes. */
    private static final Duration TO_BEGIN = Duration.ofSeconds(30);

    private static final Set<RefusalCode> UNCONFIRMED = Set.of(RefusalCode.LOCAL_RECORDS, RefusalCode.ACTIVE_CONSUMERS);

    private final MirrorCalls calls;
    private final Claims claims;
    private final Runnable discovery;
    private final Set<RecordKey.Request> answered = new HashSet<>();
    private final DownWait downWait = new DownWait();

    /** @param discovery schedules topic discovery */
    public StartJob(MirrorCalls calls, Claims claims, Runnable discovery) {
        this.calls = calls;
        this.claims = claims;
        this.discovery = discovery;
    }

    /**
     * The request that is being served.
     *
     * @param ahead whether the clusters may still change their roles before the start
     */
    private record Start(
            RecordKey.Request key,
            DaemonRequest.StartRequest request,
            MirrorFacts facts,
            MirrorSettings settings,
            StartScope scope,
            boolean ahead) {

        /** Returns whether the request is a dry run. */
        boolean isPreview() {
            return facts.starts().get(key) instanceof DaemonRequest.StartPreview;
        }

        /**
         * Returns whether a predecessor wrote the desired states and died before writing the outcome. The request is then granted, even if
         * checks fail now.
         */
        boolean begun() {
            return facts.own().values().stream().anyMatch(own -> own.desired().generation() == request.generation());
        }
    }

    /** Signals that the request must wait, and has enough time left to do so. */
    private static final class NotYetException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** Serves one request; returns when to check for the next one, null if there is none. */
    @Nullable
    public Duration run() {
        MirrorFacts facts = calls.facts().orElse(null);
        if (facts != null) {
            answered.retainAll(facts.starts().keySet());
        }
        RecordKey.Request key = facts == null
                ? null
                : facts.starts().keySet().stream()
                        .filter(request -> !answered.contains(request))
                        .min(Comparator.comparing(RecordKey.Request::requestId))
                        .orElse(null);
        if (facts == null || key == null) {
            return null;
        }
        RecordValue.Outcome outcome = outcome(key, facts, false);
        if (outcome == null) {
            return CHECK_AGAIN;
        }
        answered.add(key);
        calls.answer(key, outcome);
        return Duration.ZERO;
    }

    /** Serves the preview of a check. That ignores the source's mirrors, because a reverse mirror is checked before they stop. */
    RecordValue.@Nullable Outcome outcome(RecordKey.Request key, MirrorFacts facts) {
        return outcome(key, facts, true);
    }

    /** Serves one of the requests in {@code facts}; returns null if it has to be repeated after {@link #CHECK_AGAIN}. */
    private RecordValue.@Nullable Outcome outcome(RecordKey.Request key, MirrorFacts facts, boolean ahead) {
        DaemonRequest.StartRequest request =
                Objects.requireNonNull(facts.starts().get(key)).start();
        long checkedMs = calls.nowMs();
        try {
            return serve(parse(key, request, facts, ahead));
        } catch (NotYetException e) {
            return null;
        } catch (RefusedException e) {
            if (downWait.repeats(key, e.refusal(), checkedMs, request.expiresMs() - calls.nowMs())) {
                return null;
            }
            // The log names no confirmation flag, because the daemon cannot tell which cluster is active.
            LOG.warn(
                    "mirror {}: start rejected: {}",
                    calls.mirror(),
                    UNCONFIRMED.contains(e.refusal().code())
                            ? "it would truncate partitions that clients use on the destination"
                            : e.getMessage());
            Rejection rejection = new Rejection(e.refusal().code().name(), e.details());
            return outcome(false, e.refusal().text(), rejection.details());
        }
    }

    private static RecordValue.Outcome outcome(boolean done, String message, Map<String, String> details) {
        return new RecordValue.Outcome(done, message, -1, 0, details);
    }

    private RecordValue.Outcome serve(Start start) {
        DaemonRequest.StartRequest request = start.request();
        MirrorFacts facts = start.facts();
        DestinationAccess.Nodes nodes = start.begun() ? null : checkNodes(request);
        Refusal untiered = start.begun() ? null : calls.checkTieredSupport(start.settings());
        if (untiered != null) {
            throw new RefusedException(untiered);
        }
        SourceTopics listed = NameConflicts.without(calls, facts, askSource(start), start.scope()::means);
        Set<String> names = new TreeSet<>();
        start.scope().topics(listed).forEach(topic -> names.add(topic.name()));
        DestinationAccess.Described there = Calls.explained(
                "cannot describe the destination's topics",
                () -> calls.parts().destination().describe(names));
        SourceTopics source = listed.mirroredAs(there.topics(), DestinationAccess.Topic::id);
        Set<String> replaced = new HashSet<>(there.topics().keySet());
        if (request.replaceEmpty()) {
            there = new TopicReplacement(calls).withoutEmpty(there, source);
        }
        replaced.removeAll(there.topics().keySet());
        StartPlan.Decision decision = StartPlan.of(
                facts,
                request,
                start.scope(),
                source,
                there.topics(),
                unfit(there, request),
                moved(start, source, there));
        if (decision.refusal() != null) {
            throw new RefusedException(StartAccess.withWiderAccess(decision.refusal(), calls, facts, request, there));
        }
        StartPlan plan = Objects.requireNonNull(decision.plan());
        CompletableFuture<Boolean> secured = StartAccess.mayHaveAcls(calls);
        StartConsent consent = consent(start, plan, source, there);
        StartAccess access = await(() -> secured)
                ? StartAccess.require(calls, facts, plan, request.acceptWiderAccess() || start.begun(), start.ahead())
                : StartAccess.NONE;
        Map<String, Map<Integer, Long>> chosen = ChosenStarts.read(calls, plan.start(), request.fromMs());
        Refusal loss = plan.start().isEmpty()
                ? MovedTopics.nothingElse(facts, plan)
                : consent.refusal(calls.mirror(), request);
        if (start.isPreview()) {
            LocalSurvey.requireTruncatable(calls, consent.local());
            if (nodes != null) {
                new ProducerIdJob(calls, nodes, request.expiresMs()).check(source.clusterId());
            }
            records(start, facts, source, plan, consent, chosen, Set.of()).forEach(Claims::requireFit);
            return preview(start, plan, loss, consent, replaced);
        }
        if (loss != null) {
            throw new RefusedException(loss, consent.effects().details());
        }
        if (nodes != null) {
            // This check runs last, because it is the only one with a lasting side effect.
            new ProducerIdJob(calls, nodes, request.expiresMs()).run(source.clusterId());
        }
        return write(start, source, plan, consent, chosen, replaced, access);
    }

    /**
     * Finds what the start would truncate, and rejects it if that is unknown. This precedes every fence, so that clients can keep writing
     * if the start was a mistake.
     */
    private StartConsent consent(Start start, StartPlan plan, SourceTopics source, DestinationAccess.Described there) {
        boolean decides = !start.ahead() && !start.begun();
        if (decides) {
            List<SourceTopic> selected = new ArrayList<>(plan.start());
            if (start.facts().isOver()) {
                // Skipping the moved topics would let the start of one other topic revive the whole mirror.
                plan.moved()
                        .forEach(topic -> selected.add(
                                Objects.requireNonNull(source.topics().get(topic))));
            }
            Loops.find(calls, selected).requireNone();
        }
        LocalSurvey survey = new LocalSurvey(calls, plan.start(), there.topics());
        LocalRecords local =
                survey.run(!expiresWithin(TO_BEGIN, start.request())).orElseThrow(NotYetException::new);
        if (decides) {
            survey.requireCounted();
        }
        TruncationForecast forecast = start.begun() ? new TruncationForecast(Map.of()) : survey.forecast(local);
        return StartConsent.read(calls, local, forecast, survey.emptied(forecast));
    }

    private Set<String> moved(Start start, SourceTopics source, DestinationAccess.Described there) {
        if (!start.request().includes().isEmpty()) {
            return Set.of();
        }
        boolean mayWait = !expiresWithin(TO_BEGIN, start.request());
        return MovedTopics.find(calls, start.facts(), start.scope().topics(source), there.topics(), mayWait)
                .orElseThrow(NotYetException::new);
    }

    private Start parse(RecordKey.Request key, DaemonRequest.StartRequest request, MirrorFacts facts, boolean ahead) {
        try {
            MirrorSettings settings = MirrorSettings.parse(facts.definition().config());
            StartScope scope = StartScope.of(facts.definition(), request);
            if (scope.isEmpty()) {
                throw new RefusedException(
                        RefusalCode.NO_PATTERN,
                        "mirror '" + calls.mirror()
                                + "' has no topics yet; specify topic names or a pattern such as 'orders-.*'");
            }
            return new Start(key, request, facts, settings, scope, ahead);
        } catch (SettingsException e) {
            throw new RefusedException(RefusalCode.BAD_SETTINGS, String.join("; ", e.problems()));
        } catch (IllegalArgumentException e) {
            throw new RefusedException(RefusalCode.BAD_PATTERN, String.valueOf(e.getMessage()));
        }
    }

    private boolean expiresWithin(Duration wait, DaemonRequest.StartRequest request) {
        return calls.nowMs() + wait.toMillis() >= request.expiresMs();
    }

    /** Returns the destination's nodes, once all required nodes are guarded. */
    private DestinationAccess.Nodes checkNodes(DaemonRequest.StartRequest request) {
        DestinationAccess.Nodes nodes;
        try {
            nodes = calls.nodes();
        } catch (NoAnswerException e) {
            if (e.reason() instanceof AuthorizationException) {
                throw new RefusedException(
                        RefusalCode.DESTINATION_UNAUTHORIZED,
                        "cannot list the destination's nodes: "
                                + Denials.refusal(e.reason(), Permission.DESCRIBE_CLUSTER.onCluster()));
            }
            throw e;
        }
        NodeCheck check = calls.check(nodes);
        if (check instanceof NodeCheck.Missing missing) {
            throw new RefusedException(missing.refusal());
        }
        if (check instanceof NodeCheck.NotYet) {
            throw expiresWithin(CHECK_AGAIN, request)
                    ? new RefusedException(
                            RefusalCode.NODES_UNKNOWN,
                            "the coordinator has not received a heartbeat from every daemon yet; retry in a few seconds")
                    : new NotYetException();
        }
        return nodes;
    }

    private SourceTopics askSource(Start start) {
        try {
            return SourceTopics.of(calls.source().allTopics());
        } catch (NoAnswerException e) {
            if (start.begun() && !expiresWithin(CHECK_AGAIN, start.request())) {
                LOG.warn("mirror {}: cannot list the source's topics: {}", calls.mirror(), e.getMessage());
                throw new NotYetException();
            }
            throw new RefusedException(
                    RefusalCode.SOURCE_UNREACHABLE,
                    "cannot list the source topics of mirror '" + calls.mirror() + "': " + e.getMessage() + "; check "
                            + SourceSettings.WHERE + ", the network and the credentials in the source profile");
        }
    }

    /** Returns the existing destination topics that cannot be started, for example because of configs that a mirror topic cannot have. */
    private Map<String, Refusal> unfit(DestinationAccess.Described there, DaemonRequest.StartRequest request) {
        Map<String, ConfigAnswer> configs = Calls.explained(
                "cannot read the destination's configs",
                () -> calls.parts().configs().read(there.topics().keySet()));
        Map<String, Refusal> unfit = new HashMap<>(TopicCheck.unreadable(there));
        unfit.putAll(SourceDrills.refusals(calls, there.topics()));
        List<Integer> oldNodes = calls.withoutTieredSupport();
        configs.forEach((topic, answer) -> {
            Refusal refusal = TopicCheck.of(topic, answer, oldNodes);
            if (refusal != null) {
                unfit.put(topic, refusal);
            }
        });
        if (request.fromMs() != DaemonRequest.StartRequest.EARLIEST) {
            there.topics().keySet().forEach(topic -> unfit.putIfAbsent(topic, TopicCheck.withoutHistory(topic)));
        }
        return unfit;
    }

    /** A missing confirmation is part of the result, because a dry run is how operators learn which confirmations are needed. */
    private RecordValue.Outcome preview(
            Start start, StartPlan plan, @Nullable Refusal loss, StartConsent consent, Set<String> replaced) {
        LocalRecords local = consent.local();
        SourceConfigs configs = configs(start, plan);
        // Existing topics too, because the bridge fences only those that it would create.
        List<CreateTopic> creations = plan.start().stream()
                .filter(topic -> !configs.failed().containsKey(topic.name()))
                .map(topic -> creation(start, topic, configs))
                .toList();
        TopicCreation.Validation validation =
                TopicCreation.validate(calls.parts().controller(), creations, replaced);
        Map<String, String> failed = new HashMap<>(configs.failed());
        failed.putAll(validation.failed());
        StartReport report = report(start, plan, failed);
        report.drops(new TopicReplacement(calls).droppedConfigs(creations, replaced));
        Set<String> takenOver = new HashSet<>(local.takenOver());
        takenOver.addAll(plan.moved());
        PreviewOutcome response = new PreviewOutcome(
                report.refused(),
                NameList.of(validation.untested()),
                Optional.of(NameList.of(takenOver)),
                loss == null ? "" : loss.code().name(),
                configs.retention(),
                consent.effects());
        String message =
                loss == null ? report.preview() + "; " + local.text() : "the start would be rejected: " + loss.text();
        return outcome(true, message, response.details());
    }

    /** @throws RefusedException if no topic can start */
    private static StartReport report(Start start, StartPlan plan, Map<String, String> failed) {
        StartReport report = new StartReport(start.request(), plan, failed);
        if (report.nothingStarts() && !report.done()) {
            throw new RefusedException(RefusalCode.NOT_CREATED, report.message());
        }
        return report;
    }

    private RecordValue.Outcome write(
            Start start,
            SourceTopics source,
            StartPlan plan,
            StartConsent consent,
            Map<String, Map<Integer, Long>> chosen,
            Set<String> replaced,
            StartAccess access) {
        SourceConfigs configs = configs(start, plan).failing(access.unknown());
        StartReport report = report(start, plan, configs.failed());
        Map<String, CreateTopic> retries = new HashMap<>();
        for (SourceTopic topic : plan.create()) {
            if (configs.configs().containsKey(topic.name())) {
                retries.put(topic.name(), creation(start, topic, configs));
            }
        }
        report.drops(new TopicReplacement(calls).droppedConfigs(retries.values(), replaced));
        raiseRetention(start, plan);
        List<StateRecord> records = records(
                start,
                newest(start),
                source,
                plan,
                consent,
                chosen,
                configs.failed().keySet());
        Claims.Result result = claims.write(records, retries, start.request().replaceEmpty(), access);
        result.lost().forEach((topic, refusal) -> report.lost(topic, refusal.text()));
        result.created().forEach(topic -> report.created(topic, null));
        result.failed().forEach(report::created);
        LOG.info("mirror {}: {}", calls.mirror(), report.message());
        if (!result.lost().isEmpty()) {
            discovery.run();
        }
        return outcome(
                report.done(),
                report.message(),
                report.details(configs.retention(), consent.effects().onlyGroups()));
    }

    private void raiseRetention(Start start, StartPlan plan) {
        Map<String, UUID> existing = new HashMap<>();
        plan.start().forEach(topic -> existing.put(topic.name(), topic.id()));
        plan.create().forEach(topic -> existing.remove(topic.name()));
        new RaisedRetention(
                        calls.mirror(),
                        () -> calls.source().admin().configs(),
                        calls.source()::formerMirrors,
                        calls.parts().configs())
                .apply(existing, start.settings().configs());
    }

    /** Returns the mirror's next definition, and the desired states of the topics that start. */
    private List<StateRecord> records(
            Start start,
            MirrorFacts facts,
            SourceTopics source,
            StartPlan plan,
            StartConsent consent,
            Map<String, Map<Integer, Long>> chosen,
            Set<String> omitted) {
        long now = calls.nowMs();
        String operation = start.key().requestId();
        List<StateRecord> records = new ArrayList<>();
        TopicWrites.definition(facts, start.request(), source.clusterId(), operation, now)
                .ifPresent(records::add);
        Set<String> created = plan.create().stream().map(SourceTopic::name).collect(Collectors.toSet());
        for (SourceTopic topic : plan.start()) {
            if (!omitted.contains(topic.name())) {
                Map<Integer, Long> starts = created.contains(topic.name())
                        ? chosen.getOrDefault(topic.name(), Map.of())
                        : keptStarts(start.facts().own().get(topic.name()), topic);
                records.add(TopicWrites.desired(
                        calls.mirror(), topic, operation, start.request(), consent.local(), starts, now));
            }
        }
        return records;
    }

    private SourceConfigs configs(Start start, StartPlan plan) {
        return SourceConfigs.read(calls, start.settings().configs(), plan.create())
                .withReplicas(calls, start.facts().definition());
    }

    private CreateTopic creation(Start start, SourceTopic topic, SourceConfigs configs) {
        return TopicWrites.creation(calls.mirror(), topic, start.request().generation(), start.settings(), configs);
    }

    /** Reads the mirror once more: a failover may have withdrawn the request since, or another command changed the mirror. */
    private MirrorFacts newest(Start start) {
        return calls.facts()
                .filter(newest -> start.begun() || newest.starts().containsKey(start.key()))
                .orElseThrow(() -> new RefusedException(
                        RefusalCode.WITHDRAWN, "the request expired or was cancelled by a stop; nothing was started"));
    }

    /** A topic whose replication continues keeps the start offsets that the operator chose. */
    private static Map<Integer, Long> keptStarts(@Nullable DesiredTopic before, SourceTopic topic) {
        return before == null || !topic.id().equals(before.topicId())
                ? Map.of()
                : before.desired().chosenStarts();
    }
}
