// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.node.rehearsal;

import io.kmirrord.bridge.client.BridgeClient;
import io.kmirrord.bridge.wire.Request;
import io.kmirrord.bridge.wire.Response;
import io.kmirrord.daemon.config.DestinationConfig;
import io.kmirrord.daemon.coordinator.sync.groups.Brokers;
import io.kmirrord.daemon.coordinator.sync.groups.NetworkBrokers;
import io.kmirrord.daemon.threads.Calls;
import io.kmirrord.daemon.threads.NoAnswerException;
import io.kmirrord.model.assessment.RehearsalReason;
import io.kmirrord.statetopic.kafka.ClientException;
import io.kmirrord.statetopic.kafka.LiveCredentials;
import io.kmirrord.statetopic.kafka.Login;
import io.kmirrord.statetopic.kafka.Problems;
import io.kmirrord.statetopic.kafka.TokenRequests;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.errors.AuthenticationException;

/** Carries out one rehearsal. Brokers and controllers that Kafka reports as down are left out. For one thread; blocks. */
record FailoverPath(DestinationConfig destination, int nodeId, BridgeClient bridge) {

    /** @param salvaging the mirrors whose failover can truncate */
    List<Failed> rehearse(List<String> salvaging) {
        List<Failed> failures = new ArrayList<>();
        List<Integer> voters = brokers(failures);
        if (!voters.isEmpty()) {
            failures.addAll(controllers(voters));
        }
        if (!salvaging.isEmpty()) {
            unwritable(destination.salvageDir())
                    .ifPresent(text -> salvaging.forEach(
                            mirror -> failures.add(new Failed(RehearsalReason.DIRECTORY_UNUSABLE, "", mirror, text))));
        }
        return failures;
    }

    private List<Integer> brokers(List<Failed> failures) {
        Brokers connections;
        try {
            connections =
                    new NetworkBrokers(destination.client(), "kmirrord-rehearsal-" + nodeId, List.of(Node.noNode()));
        } catch (ClientException e) {
            failures.add(unusable(e));
            return List.of();
        }
        try (connections) {
            return new BrokerSteps(destination.state(), nodeId, connections, failures).run();
        } catch (AuthenticationException e) {
            failures.add(TokenRequests.failure(destination.client())
                    .map(FailoverPath::unusable)
                    .orElseGet(() -> new Failed(
                            RehearsalReason.CREDENTIALS_UNUSABLE,
                            "",
                            Login.principal(LiveCredentials.current(destination.client()))
                                    + " cannot authenticate on a new connection: " + e.getMessage()
                                    + (e.getCause() == null
                                            ? ""
                                            : ": " + e.getCause().getMessage()))));
            return List.of();
        }
    }

    private static Failed unusable(ClientException failure) {
        return failure.kind() == ClientException.Kind.UNAVAILABLE
                ? new Failed(RehearsalReason.AUTHENTICATION_UNAVAILABLE, "", Problems.text(failure))
                : new Failed(
                        RehearsalReason.CREDENTIALS_UNUSABLE,
                        "",
                        "the daemon's credentials cannot be loaded: " + Problems.text(failure));
    }

    /** Bypasses {@code ControllerCalls}, whose limited calls in flight are for stops. */
    List<Failed> controllers(List<Integer> voters) {
        List<Failed> failures = new ArrayList<>();
        call(new Request.CheckControllers(voters), Response.ControllersChecked.class, failures)
                .ifPresent(checked -> new TreeMap<>(checked.problems())
                        .forEach((voter, why) -> failures.add(new Failed(
                                RehearsalReason.CONTROLLER_UNUSABLE,
                                voter.toString(),
                                "controller " + voter + ": " + why))));
        if (failures.isEmpty()) {
            // An empty write passes the channel, the event queue and the checks of a fence's change.
            call(new Request.PutRpoTimes(0, List.of()), Response.Written.class, failures);
        }
        return failures;
    }

    private <R extends Response> Optional<R> call(Request request, Class<R> form, List<Failed> failures) {
        try {
            return Optional.of(Calls.await(() -> bridge.send(request, form)));
        } catch (NoAnswerException e) {
            failures.add(new Failed(
                    RehearsalReason.CONTROLLER_UNUSABLE,
                    "active",
                    "a request to the controller failed: " + e.getMessage()));
            return Optional.empty();
        }
    }

    /** The directory is created with the first salvage, so its nearest existing ancestor is tested. */
    static Optional<String> unwritable(Path dir) {
        Path existing = dir.toAbsolutePath();
        while (!Files.exists(existing, LinkOption.NOFOLLOW_LINKS) && existing.getParent() != null) {
            existing = existing.getParent();
        }
        try {
            Files.write(
                    existing.resolve(".rehearsal-" + ProcessHandle.current().pid()),
                    new byte[1],
                    StandardOpenOption.CREATE,
                    StandardOpenOption.DELETE_ON_CLOSE);
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("salvage.dir " + dir + " is not writable: " + Problems.text(e));
        }
    }
}
