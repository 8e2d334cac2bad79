// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.start;

import io.kmirrord.cli.base.cluster.Destination;
import io.kmirrord.cli.base.facts.Heartbeats;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.operation.Invocation;
import io.kmirrord.cli.base.operation.Requests;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.base.progress.PartitionResult;
import io.kmirrord.cli.base.report.ChangeReport;
import io.kmirrord.cli.check.CheckPlan;
import io.kmirrord.cli.check.PermissionCheck;
import io.kmirrord.cli.check.PermissionReport;
import io.kmirrord.model.view.CheckOutcome;
import io.kmirrord.statemachine.RefusalCode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Adds to a rejected start what the site lacks for its topics, so that one cause does not follow another. For one thread; blocks. */
public record StartCauses(Invocation call, Destination destination, StartRequestPlan start) {
    /** The rejections of a topic that is new to the site. */
    private static final Set<RefusalCode> OF_NEW_TOPIC = EnumSet.of(
            RefusalCode.NO_TOPIC,
            RefusalCode.TOPIC_NOT_ALLOWED,
            RefusalCode.DESTINATION_UNAUTHORIZED,
            RefusalCode.EXISTS_AT_DESTINATION,
            RefusalCode.NODES_WITHOUT_BRIDGE,
            RefusalCode.WIDER_ACCESS,
            RefusalCode.NOT_CREATED);

    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /** Runs a start or its preview, and adds the further causes if topics were rejected. */
    public ChangeReport around(Supplier<ChangeReport> run) {
        ChangeReport report;
        try {
            report = run.get();
        } catch (CliException e) {
            boolean applies = Optional.ofNullable(e.reason())
                    .flatMap(RefusalCode::of)
                    .filter(OF_NEW_TOPIC::contains)
                    .isPresent();
            throw applies ? causes(List.of()).map(e::withAdvice).orElse(e) : e;
        }
        List<String> rejected = report.partitions().stream()
                .filter(one -> one.equals(PartitionResult.refused(one.topic())))
                .map(PartitionResult::topic)
                .toList();
        return rejected.isEmpty()
                ? report
                : report.with(causes(rejected).stream().toList(), Map.of());
    }

    private Optional<String> causes(List<String> rejected) {
        try {
            CheckPlan mirror = destination.read(view -> CheckPlan.of(view, call.mirror()));
            List<String> patterns = start.includes().isEmpty()
                    ? mirror.includes()
                    : start.includes().texts();
            List<String> topics = Stream.concat(Patterns.parse(patterns).literals().stream(), rejected.stream())
                    .distinct()
                    .toList();
            Heartbeats daemons = call.heartbeatsAtHand(destination);
            List<String> causes = new ArrayList<>();
            daemons.notAllowed(topics).ifPresent(problem -> causes.add(problem + ", which needs a rolling restart"));
            if (lacksPermissions(
                    new CheckPlan(mirror.mirror(), mirror.config(), patterns, mirror.excludes()), daemons)) {
                causes.add("permissions are missing, as listed above");
            }
            return causes.isEmpty()
                    ? Optional.empty()
                    : Optional.of(
                            "Before you retry: " + String.join("; ", causes)
                                    + ". If setup generated this site, run it again with these topics added to its --topics, and follow the steps that it prints");
        } catch (CliException e) {
            call.note("warning: the start was not checked for further causes: " + e.detail());
            return Optional.empty();
        }
    }

    /** Has one daemon test the permissions of its two roles, and prints the missing ones of all roles if a required one is among them. */
    private boolean lacksPermissions(CheckPlan plan, Heartbeats daemons) {
        Optional<Integer> node = destination.brokers().stream()
                .filter(one -> daemons.problem(one).isEmpty())
                .findFirst();
        if (node.isEmpty()) {
            return false;
        }
        PermissionCheck permissions = PermissionCheck.of(call, plan, List.of());
        new Requests(call, destination, call.mirror(), PATIENCE, true)
                .call(
                        expiresMs -> plan.request(node.get(), expiresMs, false),
                        Requests.Cleanup.PARTS,
                        "the start was rejected",
                        (_, outcome) -> List.of(CheckOutcome.of(outcome.details())))
                .ifPresent(permissions::add);
        boolean lacks = permissions.report().grants().anyMatch(one -> one.need() == PermissionReport.Need.REQUIRED);
        if (lacks) {
            permissions.print();
        }
        return lacks;
    }
}
