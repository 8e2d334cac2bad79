// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.claims;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.testkit.cluster.KafkaCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Runs {@code mirrorctl} for one mirror, and enters each command and its output in the history. */
record Operator(KafkaCluster destination, String mirror, History history, Path clusters) {
    private static final int INTERNAL_ERROR = 1;
    private static final int USAGE_ERROR = 2;

    /** The command is one or two words, such as {@code plan failover}. */
    Console run(String command, String... options) {
        Console result = unrecorded(command, options);
        history.add("mirrorctl %s %s: exit %d%n%s%s"
                .formatted(command, String.join(" ", options), result.exitCode(), result.err(), result.out()));
        if (result.exitCode() == INTERNAL_ERROR || result.exitCode() == USAGE_ERROR) {
            history.violation(command + " exits with " + result.exitCode() + ": " + result.err());
        }
        return result;
    }

    /** For polling, which would flood the history. */
    Console unrecorded(String command, String... options) {
        List<String> arguments = new ArrayList<>(List.of(command.split(" ")));
        arguments.add(mirror);
        arguments.addAll(List.of(options));
        if (!command.endsWith("failback") && !command.equals("switchover")) {
            return Console.at(destination, arguments.toArray(String[]::new));
        }
        arguments.addAll(
                List.of("--cluster", "destination", "--peer", "source", "--source", destination.bootstrapServers()));
        return Console.in(Map.of("MIRRORCTL_CLUSTERS", clusters.toString()), arguments.toArray(String[]::new));
    }

    static JsonNode json(Console result) {
        try {
            return result.json();
        } catch (IOException e) {
            throw new UncheckedIOException("Not JSON: " + result.out(), e);
        }
    }
}
