// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.cli.Mirrorctl;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.Console;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.testkit.cluster.KafkaNode;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A mirror that is managed with the operator's commands. */
record Kmirrord(Testbed testbed, String mirror) implements Copier {
    static final String NAME = "kmirrord";

    /** Up to eleven new JVMs compile their code on the same cores, which outlasts the default. */
    private static final String TIMEOUT = "--timeout=10m";

    /** Defines a separate mirror for each network, because daemons adapt to their measurements of a mirror's link. */
    static Kmirrord create(Testbed testbed, Network network) {
        var mirror = "bench-" + network.roundTripMs();
        testbed.daemons().profiles().write(mirror, testbed.client(network));
        var created = new Kmirrord(testbed, mirror);
        created.mirrorctl(
                "create",
                mirror,
                "--source",
                mirror,
                "--set",
                "replication.factor=" + testbed.destination().brokers().size());
        return created;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void start(Topic topic) {
        mirrorctl("start", mirror, "--topics", topic.name(), "--no-wait", TIMEOUT);
    }

    /** Changes a setting of the mirror, given as {@code KEY=VALUE}. */
    void set(String setting) {
        mirrorctl("config", mirror, "--set", setting);
    }

    /** Runs {@code work} with another value of a setting. Unsetting it afterwards would lose a value that {@code create} stored. */
    void with(String key, String value, Runnable work) {
        String stored;
        try {
            stored = new ObjectMapper()
                    .readTree(mirrorctl("config", mirror, "--output=json"))
                    .required("config")
                    .path(key)
                    .asText();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read the settings of mirror " + mirror, e);
        }
        set(key + "=" + value);
        try {
            work.run();
        } finally {
            mirrorctl("config", mirror, stored.isEmpty() ? "--unset=" + key : "--set=" + key + "=" + stored);
        }
    }

    /** Deletes the mirror, once its topics are removed. */
    void delete() {
        mirrorctl("delete", mirror, "--yes", TIMEOUT);
    }

    /** Starts mirroring, and waits until every partition is mirroring. */
    void startAndWait(Topic topic) {
        mirrorctl("start", mirror, "--topics", topic.name(), TIMEOUT);
    }

    @Override
    public double copied(Topic topic) {
        return (double) bytes(topic) / testbed.destination().brokers().size() / topic.bytes();
    }

    private long bytes(Topic topic) {
        // The same request as for a follower, so that polling costs both the same.
        List<Integer> brokers =
                testbed.destination().brokers().stream().map(KafkaNode::id).toList();
        return testbed.destinationTopics().bytes(topic.name(), brokers);
    }

    @Override
    public void remove(Topic topic) {
        mirrorctl("stop", mirror, "--topics", topic.name(), "--yes", TIMEOUT);
        testbed.destinationTopics().delete(topic.name()::equals);
        Topics.await("the mirror topic's logs are removed", () -> bytes(topic) == 0);
    }

    @Override
    public Map<String, Long> processes() {
        Map<String, Long> pids = new HashMap<>(
                Map.of(SOURCE, testbed.source().node(Testbed.LEADER).pid()));
        for (KafkaNode broker : testbed.destination().brokers()) {
            pids.put(
                    Copier.numbered(COPIER, broker.id()),
                    testbed.daemons().beside(broker.id()).process().pid());
            pids.put(Copier.numbered(DESTINATION, broker.id()), broker.pid());
        }
        return pids;
    }

    private String mirrorctl(String... arguments) {
        var all = new ArrayList<>(
                List.of("--bootstrap-server", testbed.destination().bootstrapServers()));
        all.addAll(List.of(arguments));
        var output = new StringWriter();
        StringWriter errors = new StringWriter();
        var code = Mirrorctl.run(
                new Console(new PrintWriter(output, true), new PrintWriter(errors, true)), all.toArray(String[]::new));
        if (code != ExitCode.OK) {
            throw new CliException(code, "mirrorctl " + String.join(" ", arguments) + " printed: " + errors + output);
        }
        return output.toString();
    }
}
