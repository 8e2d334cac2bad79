// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.cli.Mirrorctl;
import io.kmirrord.cli.base.io.CliException;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.model.settings.Plural;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.mirror.Bridges;
import io.kmirrord.testkit.mirror.DaemonProcess;
import io.kmirrord.testkit.mirror.Daemons;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.security.CertificateAuthority;
import io.kmirrord.testkit.security.ClusterSecurity;
import io.kmirrord.testkit.security.SecretFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;

/**
 * Measures what a daemon with default settings costs while nothing is written. Stateless.
 *
 * <p>Method of {@code bench/run --only idle}: one daemon with default settings mirrors topics of one partition, to which nothing is
 * written. Each group has offsets in its own topics. The destination is one node with TLS and SCRAM, and a relay counts the
 * connections and bytes of a plaintext source with one broker. A round lasts three minutes, which is the interval of the rehearsal.
 * The rehearsal's share is the CPU time of its thread, and all figures exclude JIT compilation. A rehearsal connects to every broker,
 * so it costs more in a larger destination. {@code --case "10 topics"} omits the largest size.
 */
final class IdleDaemon implements Benchmark {
    private static final String CPU = "CPU, ms/s";
    private static final String REHEARSAL = "rehearsal, % of CPU";
    private static final String THREADS = "threads";
    private static final String CONNECTIONS = "source connections";
    private static final String TRAFFIC = "from the source, KB/s";
    private static final String USER = "kmirrord";

    /** The interval of the rehearsal, so that a round contains one. */
    private static final Duration ROUND = Duration.ofMinutes(3);

    /** Lets the work of the start end, including the first rehearsal. */
    private static final Duration SETTLING = Duration.ofSeconds(30);

    /** The thread name as Linux truncates it. */
    private static final String REHEARSAL_THREAD = "kmirrord-rehear";

    private record Size(int mirrors, int topics, int groups) {
        String text() {
            return Plural.of(mirrors, "mirror") + ", " + Plural.of(topics, "topic") + ", " + Plural.of(groups, "group");
        }
    }

    private record Destination(KafkaCluster cluster, DaemonProcess daemon, Path clientFile) {
        void mirrorctl(Run run, String line) {
            Stream<String> words =
                    Stream.concat(Stream.of("--command-config", clientFile.toString()), Stream.of(line.split(" ", -1)));
            int code = Mirrorctl.run(run.progress(), words.toArray(String[]::new));
            if (code != ExitCode.OK) {
                throw new CliException(code, "mirrorctl " + line + " failed; its error is printed above");
            }
        }
    }

    @Override
    public String name() {
        return "idle";
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(30);
    }

    @Override
    public String report(Samples samples) {
        return samples.table("size")
                .value(THREADS, 0)
                .value(CONNECTIONS, 0)
                .value(TRAFFIC, 1)
                .value(CPU, 1)
                .value(REHEARSAL, 1)
                .target(row -> "≤ 5")
                .toString();
    }

    @Override
    public void measure(Run run) {
        List<Size> sizes =
                List.of(new Size(1, 10, 10), new Size(10, 10, 10), new Size(1, run.scaled(2_000), run.scaled(1_000)));
        for (Size size : run.selected(sizes, Size::text)) {
            run.attemptWithCleanup(size.text(), cleanup -> measure(run, size, cleanup));
        }
    }

    private static void measure(Run run, Size size, Cleanup cleanup) {
        Path dir = Run.folder(cleanup);
        KafkaCluster source = Testbed.plainBuilder("source", dir, cleanup).start();
        FaultLink relay = FaultLink.open(new InetSocketAddress(
                InetAddress.getLoopbackAddress(), source.node(1).plan().port()));
        cleanup.process(relay);
        WideTopics topics = fill(source, size);
        Destination destination = destination(
                dir,
                cleanup,
                Map.of(
                        "bootstrap.servers",
                        source.bootstrapServers(),
                        "address.map",
                        source.node(1).address() + "=127.0.0.1:"
                                + relay.address().getPort()));
        for (int mirror = 0; mirror < size.mirrors(); mirror++) {
            String selected = size.mirrors() == 1 ? "wide-.*" : topics.topics().get(mirror);
            destination.mirrorctl(run, "create m" + mirror + " --source source --set replication.factor=1");
            destination.mirrorctl(run, "start m" + mirror + " --timeout 10m --topics " + selected);
        }
        try (Admin admin = destination.cluster().admin()) {
            topics.awaitEnds(admin, 1);
            Topics.await(
                    "every group is synced",
                    () -> Topics.result(admin.listGroups().all()).size() >= size.groups());
        }
        run.pause(SETTLING);
        for (int round = 0; round <= run.rounds(1) && run.hasTime(); round++) {
            run.record(size.text(), round(run, destination.daemon().process().pid(), relay), round, round > 0);
        }
    }

    private static WideTopics fill(KafkaCluster source, Size size) {
        try (Admin admin = source.admin()) {
            WideTopics topics = WideTopics.of(size.topics(), 1);
            topics.create(admin);
            topics.write(source, "record", 1);
            IntStream.range(0, size.topics())
                    .boxed()
                    .collect(Collectors.groupingBy(
                            index -> "group-" + index % size.groups(),
                            Collectors.toMap(topics.partitions()::get, index -> new OffsetAndMetadata(1))))
                    .forEach((group, offsets) -> Topics.result(
                            admin.alterConsumerGroupOffsets(group, offsets).all()));
            return topics;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The destination is secured, because each rehearsal repeats the TLS and SCRAM handshakes. */
    private static Destination destination(Path dir, Cleanup cleanup, Map<String, String> sourceProfile) {
        ClusterSecurity security =
                new ClusterSecurity("destination", CertificateAuthority.create(dir.resolve("certificates")));
        Bridges bridges = Bridges.ofThisBuild(dir);
        cleanup.folder(bridges.socketDir());
        KafkaCluster cluster = bridges.installIn(security.addTo(Testbed.plainBuilder("destination", dir, cleanup)))
                .start();
        security.admit(
                cluster,
                List.of(USER),
                Stream.of(ResourceType.CLUSTER, ResourceType.TOPIC, ResourceType.GROUP, ResourceType.TRANSACTIONAL_ID)
                        .map(type -> new AclBinding(
                                new ResourcePattern(
                                        type,
                                        type == ResourceType.CLUSTER ? "kafka-cluster" : "*",
                                        PatternType.LITERAL),
                                new AccessControlEntry("User:" + USER, "*", AclOperation.ALL, AclPermissionType.ALLOW)))
                        .toList());
        Map<String, String> settings = new HashMap<>();
        security.client(USER).forEach((key, value) -> settings.put("kafka." + key, value));
        Daemons daemons = new Daemons(cluster, bridges, dir.resolve("daemons"), JavaCommand.ownClassPath(), settings);
        cleanup.process(daemons);
        daemons.profiles().write("source", sourceProfile);
        BridgedCluster.awaitPage(daemons.start().beside(1), "/healthz");
        Map<String, Object> client = new HashMap<>(security.client(USER));
        client.put("bootstrap.servers", cluster.bootstrapServers());
        return new Destination(cluster, daemons.beside(1), SecretFile.write(dir.resolve("client.properties"), client));
    }

    private static Map<String, Double> round(Run run, long pid, FaultLink relay) {
        ThreadTimes before = ThreadTimes.of(pid);
        long bytesBefore = relay.bytesFromTarget();
        run.pause(ROUND);
        ThreadTimes after = ThreadTimes.of(pid);
        ThreadTimes.Profile profile = after.since(before);
        run.note(profile.text());
        double seconds = (after.atNanos() - before.atNanos()) / 1e9;
        double rehearsal = Objects.requireNonNull(
                profile.groups().get(REHEARSAL_THREAD), "the daemon has no thread " + REHEARSAL_THREAD);
        return Map.of(
                THREADS,
                (double) after.threads().size(),
                CONNECTIONS,
                (double) relay.connections().size(),
                TRAFFIC,
                (relay.bytesFromTarget() - bytesBefore) / 1e3 / seconds,
                CPU,
                profile.withoutCompiler(),
                REHEARSAL,
                100 * rehearsal / profile.withoutCompiler());
    }
}
