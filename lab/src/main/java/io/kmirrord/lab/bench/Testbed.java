// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.cluster.KafkaClusterBuilder;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.fault.FaultLink;
import io.kmirrord.testkit.mirror.Daemons;
import io.kmirrord.testkit.process.FreePorts;
import io.kmirrord.testkit.process.JavaCommand;
import io.kmirrord.testkit.security.CertificateAuthority;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/**
 * A destination with one broker and daemon per replica, and a source that by default has one more broker. All topics are led by broker
 * {@link #LEADER} of the source; every replicating program, including the other source brokers, uses a listener that is behind the network
 * to be measured.
 *
 * @param far settings of Kafka's clients for that listener
 * @param direct settings of a destination client, with TLS if the destination replicates over TLS
 * @param relay carries all traffic of that listener, if the network has one
 */
record Testbed(
        KafkaCluster source,
        KafkaCluster destination,
        Topics sourceTopics,
        Topics destinationTopics,
        Daemons daemons,
        Map<String, String> far,
        Map<String, Object> direct,
        Optional<FaultLink> relay) {
    static final int LEADER = 1;

    /**
     * The bytes in flight on a connection in each direction, out of the 4 MiB that net.ipv4.tcp_wmem allows by default for a round trip.
     */
    private static final long WINDOW_BYTES = 2 << 20;

    private static final String LISTENER = "FAR";

    static Testbed start(Network network, int replicas, Path dir, Cleanup cleanup) {
        return start(network, replicas, Jvms.SMALL, Map.of(), dir, cleanup);
    }

    /** @param properties for the brokers of both clusters */
    static Testbed start(
            Network network, int replicas, Jvms jvms, Map<String, String> properties, Path dir, Cleanup cleanup) {
        return start(network, 1 + replicas, replicas, jvms, properties, dir, cleanup);
    }

    static Testbed start(
            Network network,
            int sourceBrokers,
            int replicas,
            Jvms jvms,
            Map<String, String> properties,
            Path dir,
            Cleanup cleanup) {
        var ports = FreePorts.pick(sourceBrokers, new Random());
        var reachable = ports.get(0);
        Optional<FaultLink> relay = Optional.empty();
        if (network.relayed()) {
            var link = FaultLink.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), reachable));
            cleanup.process(link);
            link.change(good -> good.withWindowBytes(WINDOW_BYTES));
            reachable = link.address().getPort();
            relay = Optional.of(link);
        }
        var far = new HashMap<>(Map.of("bootstrap.servers", "127.0.0.1:" + reachable));
        KafkaClusterBuilder source = builder("source", dir, cleanup).brokers(sourceBrokers);
        replicateOver(
                source,
                network,
                ports,
                Stream.concat(Stream.of(reachable), ports.stream().skip(1)).toList());
        KafkaClusterBuilder brokers = builder("destination", dir, cleanup).brokers(replicas);
        Map<String, Object> direct = new HashMap<>();
        if (network.tls()) {
            var authority = CertificateAuthority.create(dir.resolve("certificates"));
            Path keyStore = authority.issue("broker", "ip:127.0.0.1").keyStore();
            encrypt(source, authority, keyStore);
            far.put("security.protocol", "SSL");
            far.put("ssl.truststore.type", "PEM");
            far.put("ssl.truststore.location", authority.trustPem().toString());
            if (replicas > 1) {
                // Each byte of a mirror must be encrypted as often as each byte of the followers.
                List<Integer> own = FreePorts.pick(replicas, new Random());
                replicateOver(brokers, network, own, own);
                encrypt(brokers, authority, keyStore);
                direct.putAll(far);
                direct.put("bootstrap.servers", "127.0.0.1:" + own.get(0));
            }
        }
        jvms.brokers().forEach(source::jvmOption);
        jvms.brokers().forEach(brokers::jvmOption);
        properties.forEach(source::property);
        properties.forEach(brokers::property);
        var runningSource = source.start();
        BridgedCluster destination = BridgedCluster.start(brokers, jvms.daemons(), dir, cleanup);
        Topics sourceTopics = new Topics(runningSource);
        cleanup.process(sourceTopics);
        Topics destinationTopics = new Topics(destination.cluster());
        cleanup.process(destinationTopics);
        return new Testbed(
                runningSource,
                destination.cluster(),
                sourceTopics,
                destinationTopics,
                destination.daemons().start(),
                far,
                direct.isEmpty() ? destination.cluster().client() : direct,
                relay);
    }

    /** Adds the inter-broker listener; both lists have a port for each broker. */
    private static void replicateOver(
            KafkaClusterBuilder cluster, Network network, List<Integer> ports, List<Integer> advertised) {
        cluster.property("inter.broker.listener.name", LISTENER)
                .property(
                        "listener.security.protocol.map",
                        "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT," + LISTENER
                                + (network.tls() ? ":SSL" : ":PLAINTEXT"));
        cluster.eachNode((node, options) -> {
            String near = "PLAINTEXT://127.0.0.1:" + node.port();
            String own = "," + LISTENER + "://127.0.0.1:";
            String controller = node.role().isController() ? ",CONTROLLER://127.0.0.1:" + node.controllerPort() : "";
            options.property("listeners", near + controller + own + ports.get(node.id() - 1));
            options.property("advertised.listeners", near + own + advertised.get(node.id() - 1));
        });
    }

    /** Returns the ids of the source's other brokers. */
    List<Integer> followers() {
        return source.brokers().stream()
                .map(KafkaNode::id)
                .filter(id -> id != LEADER)
                .toList();
    }

    /** Returns the settings of a source client on a network; one without a delay bypasses the relay. */
    Map<String, String> client(Network network) {
        return relay.isPresent() && !network.relayed() ? Map.of("bootstrap.servers", source.bootstrapServers()) : far;
    }

    /** Creates a source topic with {@code bytes} of records before compression. */
    Topic fill(String name, Data data, int partitions, long bytes) {
        sourceTopics.create(name, partitions, LEADER);
        long records = data.write(source.client(), name, partitions, bytes);
        // Otherwise Linux writes the logs to disk during some later round.
        for (int partition = 0; partition < partitions; partition++) {
            flush(source.node(LEADER).logDirs().get(0).resolve(name + "-" + partition));
        }
        return new Topic(name, partitions, records, sourceTopics.bytes(name, List.of(LEADER)));
    }

    private static void flush(Path partition) {
        try (DirectoryStream<Path> segments = Files.newDirectoryStream(partition, "*.log")) {
            for (Path segment : segments) {
                try (FileChannel channel = FileChannel.open(segment)) {
                    channel.force(false);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot flush the segments in " + partition, e);
        }
    }

    /** Times one catch-up, and removes the replica even if that fails. */
    Speed catchUp(Copier copier, Network network, Topic topic) {
        awaitDeletions();
        delay(network);
        Speed.Sample before = Speed.Sample.beforeStart(copier);
        copier.start(topic);
        try {
            return Speed.measure(copier, topic, before, copier.untimed(), Duration.ofSeconds(6));
        } finally {
            // A follower is only removed once it has everything. A daemon would take the short delay for the link's
            // round trip, and then read ahead less for five minutes.
            if (copier instanceof Follower) {
                delay(Network.RELAYED);
            }
            copier.remove(topic);
        }
    }

    /** Waits for the brokers to delete removed logs, which takes CPU time that belongs to no measurement. */
    void awaitDeletions() {
        Topics.await(
                "removed logs are deleted",
                () -> Stream.of(source, destination)
                        .flatMap(cluster -> cluster.brokers().stream())
                        .map(broker -> Objects.requireNonNull(
                                broker.logDirs().get(0).toFile().list()))
                        .flatMap(Stream::of)
                        .noneMatch(name -> name.endsWith("-delete")));
    }

    /** Changes the delay, also of connections that are open. */
    void delay(Network network) {
        var oneWay = Duration.ofMillis(network.roundTripMs()).dividedBy(2);
        relay.ifPresent(link -> link.change(conditions -> conditions.withDelay(oneWay)));
    }

    /** Returns brokers that use only the first JIT compiler. */
    static KafkaClusterBuilder plainBuilder(String name, Path dir, Cleanup cleanup) {
        return KafkaCluster.builder()
                .name(name)
                .heapMb(512)
                .baseDir(dir.resolve(name))
                .trackedBy(cleanup::process);
    }

    static KafkaClusterBuilder builder(String name, Path dir, Cleanup cleanup) {
        var builder = plainBuilder(name, dir, cleanup)
                // Keeps deleted data from being written to disk while the next replication is timed. With 0, a broker
                // wakes up every millisecond.
                .property("log.segment.delete.delay.ms", "100")
                .property("log.initial.task.delay.ms", "100");
        JavaCommand.BOTH_COMPILERS.forEach(builder::jvmOption);
        return builder;
    }

    private static void encrypt(KafkaClusterBuilder cluster, CertificateAuthority authority, Path keyStore) {
        cluster.property("ssl.keystore.type", "PKCS12")
                .property("ssl.keystore.location", keyStore.toString())
                .property("ssl.keystore.password", CertificateAuthority.PASSWORD)
                .property("ssl.truststore.type", "PKCS12")
                .property("ssl.truststore.location", authority.trustStore().toString())
                .property("ssl.truststore.password", CertificateAuthority.PASSWORD);
    }
}
