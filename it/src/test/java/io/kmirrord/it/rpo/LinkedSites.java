// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.rpo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.it.fixture.Clients;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.ToolRun;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.junit.Clusters;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.mirror.Release;
import io.kmirrord.testkit.process.Poll;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.producer.Producer;

/** West and east, where east's daemons reach west through relays with a round trip of 20 ms. Not thread-safe. */
record LinkedSites(TwoSites sites, List<FaultLink> links) {
    static final String ACCEPTED = "accepted";
    static final String CLOSED = "NotEnoughReplicasException";
    static final Duration SOON = Duration.ofMinutes(2);

    static LinkedSites start(Clusters clusters, KafkaClusterBuilder west, KafkaClusterBuilder east) {
        return link(clusters, TwoSites.start(clusters, west, east));
    }

    static LinkedSites link(Clusters clusters, TwoSites sites) {
        return link(clusters, sites, "west");
    }

    /** Adds relays that only the mirrors of one source profile use. */
    static LinkedSites link(Clusters clusters, TwoSites sites, String profile) {
        List<FaultLink> links = new ArrayList<>();
        List<String> addresses = new ArrayList<>();
        for (KafkaNode broker : sites.cluster("west").brokers()) {
            FaultLink link = clusters.manage(FaultLink.open(new InetSocketAddress(
                    InetAddress.getLoopbackAddress(), broker.plan().port())));
            link.change(good -> good.withDelay(Duration.ofMillis(10)));
            links.add(link);
            addresses.add(broker.address() + "=127.0.0.1:" + link.address().getPort());
        }
        sites.site("east")
                .daemons()
                .profiles()
                .write(
                        profile,
                        Map.of(
                                "bootstrap.servers",
                                sites.cluster("west").bootstrapServers(),
                                "address.map",
                                String.join(",", addresses)));
        return new LinkedSites(sites, links);
    }

    KafkaCluster west() {
        return sites.cluster("west");
    }

    void cut() {
        links.forEach(link -> link.admit(FaultLink.Admission.RESET));
        links.forEach(FaultLink::reset);
    }

    void heal() {
        links.forEach(link -> link.admit(FaultLink.Admission.ACCEPT));
    }

    /** Runs a command that must succeed, and returns its JSON. */
    JsonNode on(String cluster, String line) {
        return json(sites.run("--cluster " + cluster + " " + line + " -o json"), line);
    }

    static JsonNode json(Console run, String line) {
        assertThat(run.exitCode()).as(line + "\n" + run.out() + run.err()).isZero();
        try {
            return run.json();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    void mirror(String name, String topics, String options) {
        on("east", "create " + name + " --source west --topics " + topics + options);
        on("east", "start " + name + " --timeout 3m");
    }

    /** Returns {@link #ACCEPTED}, or the name of the error of one write without retries. */
    String write(String cluster, String topic) {
        try (Producer<String, String> producer = Clients.producer(
                sites.cluster(cluster).bootstrapServers(), "enable.idempotence", false, "retries", 0, "acks", "1")) {
            Clients.send(producer, topic, 0, "probe");
            return ACCEPTED;
        } catch (Exception e) {
            return e.getClass().getSimpleName();
        }
    }

    void awaitWrite(String cluster, String topic, String result) {
        await(
                cluster + ", " + topic + ": " + result,
                () -> write(cluster, topic).equals(result));
    }

    void awaitFinding(String cluster, String command, String code) {
        await(
                code + " on " + cluster,
                () -> on(cluster, command).findValuesAsText("code").contains(code));
    }

    /** Runs {@code kmirrord --release-rpo} on the host of west's first broker. */
    ToolRun releaseOnHost(String... arguments) throws Exception {
        DaemonProcess daemon = sites.site("west").daemons().beside(1);
        List<String> line = new ArrayList<>(List.of(DaemonProcess.MAIN_CLASS, "--release-rpo"));
        line.addAll(List.of(arguments));
        line.add(daemon.logFile().resolveSibling(daemon.name() + ".properties").toString());
        return ToolRun.main(Release.present().classPath(), "", line.toArray(String[]::new));
    }

    static void await(String what, BooleanSupplier condition) {
        assertThat(Poll.until(SOON, Duration.ofMillis(300), condition)).as(what).isTrue();
    }
}
