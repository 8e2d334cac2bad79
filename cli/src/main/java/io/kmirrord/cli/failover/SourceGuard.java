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
 * Rejects a failover beside a running source, and records for the source which topics it is to close. The evidence comes from the
 * daemons, whose connections are open. For one thread; blocks.
 *
 * @param consents the values of {@code --accept}
 */
public record SourceGuard(Invocation call, Destination destination, Set<String> consents) {

    /** The longest delay of a failover whose source has just been lost. */
    private static final Duration PATIENCE = Duration.ofSeconds(1);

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
        long nowMs = call.clock().millis();
        if (!destination.readToEnd(view -> Releases.isUpgraded(view, nowMs))) {
            return new Consent(consent.yes(), consent.terminal(), true, () -> {});
        }
        boolean accepted = consents.contains(TakeoverPlan.SOURCE_RUNNING);
        TakeoverPlan plan = destination.read(view -> TakeoverPlan.of(view, call.mirror(), selected));
        Source source = plan.topics().isEmpty() || (accepted && consent.yes()) ? Source.UNKNOWN : probe(plan);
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

    private Source probe(TakeoverPlan plan) {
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
                call.waiter(destination, PATIENCE, "nothing was changed"), keys, _ -> false, Requests.Cleanup.OUTCOME);
        return plan.source(outcomes.values(), nodes.size());
    }
}
