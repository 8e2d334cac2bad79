// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.failover;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.base.operation.Consent;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.cli.mirror.TakeoverPlan;
import io.kmirrord.cli.mirror.TakeoverPlan.Source;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Releases;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Rejects a failover beside a running source, records for the source which topics it is to close, and tells a stop whether the source is
 * lost. The evidence comes from the daemons, whose connections are open. For one thread; blocks.
 *
 * @param consents the values of {@code --accept}
 */
public record SourceGuard(Invocation call, Destination destination, Set<String> consents) {

    /** The longest delay of a failover whose source has just been lost. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

    /** A stop is less urgent, and outwaits the three seconds after which a daemon counts a silent source as lost. */
    private static final Duration STOP_PATIENCE = Duration.ofSeconds(5);

    /** Longer than the wait, because the daemons compare it with their own clocks. */
    private static final Duration VALID_FOR = Duration.ofSeconds(10);

    /** Keeps a request far below the size limit of a record. */
    private static final int MOST_NAMED = 5_000;

    /**
     * To be called before a failover that is neither a drill nor a dry run.
     *
     * @param selected the topics of the failover
     * @return the consent to run it with
     * @throws CliException SOURCE_RUNNING
     */
    public Consent admit(Predicate<String> selected, Consent consent) {
        if (!isUpgraded()) {
            return new Consent(consent.yes(), consent.terminal(), true, () -> {});
        }
        boolean accepted = consents.contains(TakeoverPlan.SOURCE_RUNNING);
        TakeoverPlan plan = destination.read(view -> TakeoverPlan.of(view, call.mirror(), selected));
        Source source = accepted && consent.yes() ? Source.UNKNOWN : probe(plan, PATIENCE);
        boolean needsConsent = plan.needsConsent(source);
        if (needsConsent && !accepted) {
            throw CliError.SOURCE_RUNNING.with(call.mirror(), Plural.of(plan.partitions(), "selected partition"));
        }
        Runnable record = () ->
                destination.write(plan.records(source, accepted, call.clock().millis()));
        if (consent.yes()) {
            record.run();
        }
        return new Consent(consent.yes(), consent.terminal(), source != Source.RUNNING, record);
    }

    /** Returns whether a daemon finds the source of the selected topics unreachable now. Its last report can be ten seconds old. */
    boolean isLost(Predicate<String> selected) {
        Source source = isUpgraded()
                ? probe(destination.read(view -> TakeoverPlan.of(view, call.mirror(), selected)), STOP_PATIENCE)
                : Source.UNKNOWN;
        return source == Source.UNREACHABLE || source == Source.PARTLY_REACHABLE;
    }

    private boolean isUpgraded() {
        long nowMs = call.clock().millis();
        return destination.readToEnd(view -> Releases.isUpgraded(view, nowMs));
    }

    private Source probe(TakeoverPlan plan, Duration patience) {
        Heartbeats heartbeats = call.heartbeatsAtHand(destination);
        Set<Integer> nodes = new TreeSet<>(heartbeats.byNode().keySet());
        // If this host's clock is wrong, every daemon looks silent.
        nodes.removeIf(
                node -> !heartbeats.inDoubt() && !heartbeats.problem(node).isEmpty());
        List<UUID> ids = plan.topics().stream()
                .flatMap(topic -> Stream.ofNullable(topic.topicId()))
                .toList();
        if (nodes.isEmpty() || ids.isEmpty()) {
            return Source.UNKNOWN;
        }
        Requests requests = new Requests(call, destination, call.mirror(), VALID_FOR, true);
        long expiresMs = requests.expiresMs();
        Map<Integer, RecordKey.Request> keys = requests.send(
                call.stamp().operationId(),
                nodes,
                node -> new DaemonRequest.LeaderProbe(node, ids.size() > MOST_NAMED ? List.of() : ids, expiresMs));
        Map<Integer, RecordValue.Outcome> outcomes = requests.await(
                call.waiter(destination, patience, "nothing was changed"), keys, _ -> false, Requests.Cleanup.OUTCOME);
        return plan.source(outcomes.values(), nodes.size());
    }
}
