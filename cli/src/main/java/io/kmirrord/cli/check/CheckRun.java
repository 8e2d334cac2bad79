// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.check;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.LiveSource;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.cli.base.operation.Snapshot;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.progress.Waiter;
import io.kmirrord.cli.base.report.MirrorReport;
import io.kmirrord.model.assessment.Finding;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.Health;
import io.kmirrord.model.assessment.PartitionEvidence;
import io.kmirrord.model.assessment.ReadinessItem;
import io.kmirrord.model.assessment.Risk;
import io.kmirrord.model.codec.ReadinessCodec;
import io.kmirrord.model.settings.Precaution;
import io.kmirrord.model.view.DaemonRequest;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.time.Duration;
import java.util.Collection;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Has the daemons test the source while the coordinator evaluates the readiness for a disaster. For one thread; blocks. */
public record CheckRun(Invocation call, Destination destination, Duration timeout) {
    /** With {@code strict}, an open or unknown item of the readiness report fails the check. */
    public CheckReport run(boolean strict) {
        CheckPlan plan = destination.readToEnd(view -> CheckPlan.of(view, call.mirror()));
        Collection<StateView.DesiredTopic> topics =
                destination.read(view -> view.topics(call.mirror()).values());
        PermissionCheck permissions = PermissionCheck.of(
                call, plan, topics.stream().map(StateView.DesiredTopic::topic).toList());
        return permissions.explaining(() -> run(plan, topics, permissions, strict));
    }

    private CheckReport run(
            CheckPlan plan, Collection<StateView.DesiredTopic> topics, PermissionCheck permissions, boolean strict) {
        boolean running = topics.stream().anyMatch(topic -> topic.state() != Desired.STOPPED);
        Optional<Risk> obstacle = running ? unserved() : Optional.of(Risk.NO_TOPICS);
        String id = call.stamp().operationId();
        Requests requests = new Requests(call, destination, call.mirror(), timeout, true);
        Waiter waiter = call.waiter(destination, timeout, "nothing was changed");
        Optional<RecordKey.Request> request = obstacle.isPresent()
                ? Optional.empty()
                : Optional.of(
                        requests.send(id + "-readiness", new DaemonRequest.ReadinessRequest(requests.expiresMs())));
        CheckReport source = new SourceCheckRequest(call, timeout, permissions, request.isEmpty())
                .run(destination, plan, id, topics.isEmpty());
        Optional<RecordValue.Outcome> outcome =
                request.map(key -> requests.await(waiter, Map.of(0, key), any -> true, Requests.Cleanup.PARTS)
                        .get(0));

        Map<Precaution, ReadinessItem> items = new EnumMap<>(Precaution.class);
        for (Precaution item : Precaution.ofCoordinator()) {
            items.put(
                    item,
                    outcome.map(done -> ReadinessCodec.decode(done.details(), item))
                            .orElse(ReadinessItem.of(obstacle.orElse(Risk.NO_COORDINATOR))));
        }
        items.put(Precaution.SOURCE, ReadinessItem.of(source.isOk() ? Risk.NONE : Risk.SOURCE_UNUSABLE));
        items.put(Precaution.PERMISSIONS, permissions(source.permissions()));
        items.put(
                Precaution.REHEARSAL,
                running
                        ? new RehearsalResults(call, destination).await(waiter, request)
                        : ReadinessItem.of(Risk.NO_TOPICS));
        Optional<MirrorReport> described = running ? describe() : Optional.empty();
        items.put(
                Precaution.HEALTH,
                described
                        .map(CheckRun::health)
                        .orElse(ReadinessItem.of(running ? Risk.HEALTH_UNKNOWN : Risk.NO_TOPICS)));
        boolean outage = items.values().stream().anyMatch(item -> item.risk() == Risk.SOURCE_UNAVAILABLE);
        Precaution.dismissed(plan.config()).forEach(item -> items.put(item, ReadinessItem.of(Risk.ACCEPTED)));
        ReadinessReport readiness =
                ReadinessReport.of(call.mirror(), items, outage).withDismissedKeys(plan.config());

        return new CheckReport(call.mirror(), source.results(), readiness, source.permissions(), strict);
    }

    private static ReadinessItem permissions(PermissionReport report) {
        // Candidates come with an untested role, or with a daemon that the rehearsal reports.
        List<String> roles = report.grants()
                .filter(grant -> grant.need() != PermissionReport.Need.CANDIDATE)
                .map(grant -> grant.role().text())
                .toList();
        return roles.isEmpty()
                ? ReadinessItem.ifAny(Risk.PERMISSIONS_UNTESTED, List.of(), report.untested())
                : ReadinessItem.of(Risk.PERMISSIONS_MISSING, List.of(), roles);
    }

    private Optional<Risk> unserved() {
        return new LiveSource(call).unserved(destination).map(why -> Risk.NO_COORDINATOR);
    }

    /** The source check needs fewer permissions than this, so a failure must not end the command. */
    private Optional<MirrorReport> describe() {
        try {
            return Snapshot.of(
                            destination,
                            Optional.of(call.mirror()),
                            Patterns.parse(List.of()),
                            call.heartbeats(destination))
                    .stream()
                    .findFirst();
        } catch (CliException e) {
            call.note("warning: the mirror's health cannot be read: " + e.detail());
            return Optional.empty();
        }
    }

    private static ReadinessItem health(MirrorReport mirror) {
        List<Finding> findings = mirror.assessment().findings().stream()
                .filter(finding -> finding.code().severity() != Health.UNKNOWN)
                .toList();
        if (findings.isEmpty()) {
            return ReadinessItem.of(mirror.assessment().health() == Health.HEALTHY ? Risk.NONE : Risk.HEALTH_UNKNOWN);
        }
        Set<String> scope =
                findings.stream().flatMap(finding -> finding.scope().stream()).collect(Collectors.toSet());
        Stream<String> damaged = mirror.evidence().partitions().stream()
                .filter(partition -> scope.contains(partition.topic())
                        || scope.contains(partition.topic() + "-" + partition.partition()))
                .map(PartitionEvidence::topic);
        Stream<String> missing = findings.stream()
                .filter(finding -> finding.code() == FindingCode.TOPIC_MISSING)
                .flatMap(finding -> finding.scope().stream());
        return ReadinessItem.of(
                Risk.UNHEALTHY,
                Stream.concat(damaged, missing).toList(),
                findings.stream().map(finding -> finding.code().name()).toList());
    }
}
