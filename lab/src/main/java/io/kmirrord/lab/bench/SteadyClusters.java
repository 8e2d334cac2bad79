// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.site.Cleanup;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.mirror.DaemonProcess;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Gives the clusters to one contender of {@link SteadyCost} at a time. Idle partitions make every replica fetch more expensive, and idle
 * daemons poll their brokers. The topics of the other contenders are therefore deleted, and unused daemons are suspended, which keeps
 * their compiled code. Not thread-safe.
 */
final class SteadyClusters {
    static final int REPLICAS = 3;

    private final Testbed testbed;
    private final Network network;
    private final Jvms jvms;
    private final Cleanup cleanup;
    private final Topics source;
    private final Topics destination;
    private final Topic neighbour;
    private int created;
    private @Nullable Setup current;

    /** @param replica the name of the topic on the destination */
    private record Setup(
            SteadyContender owner,
            Topic topic,
            String replica,
            @Nullable Copier copier) {}

    /**
     * The path of a contender's records.
     *
     * @param client settings of the load's producer
     * @param written returns the number of records in the topic
     * @param received returns the number at the end of the path
     * @param processes pids by their roles in {@link Copier}
     */
    record Flow(
            Map<String, Object> client,
            Topic topic,
            LongSupplier written,
            LongSupplier received,
            Map<String, Long> processes) {
        long lag() {
            long end = written.getAsLong();
            if (end < 0) {
                throw new IllegalStateException("cannot read the end offsets of " + topic.name());
            }
            return Math.max(0, end - received.getAsLong());
        }

        void awaitReceived() {
            Topics.await("all records of " + topic.name() + " have arrived", () -> lag() == 0);
        }
    }

    SteadyClusters(Network network, Jvms jvms, Cleanup cleanup) {
        this.network = network;
        this.jvms = jvms;
        this.cleanup = cleanup;
        testbed = Testbed.start(network, 1, REPLICAS, jvms, Map.of(), Run.folder(cleanup), cleanup);
        source = testbed.sourceTopics();
        destination = testbed.destinationTopics();
        neighbour = destination.spread("neighbour", REPLICAS, REPLICAS);
        testbed.daemons().byNode().values().forEach(daemon -> BridgedCluster.awaitPage(daemon, "/healthz"));
    }

    PacedProducer startNeighbour() {
        return PacedProducer.neighbour(testbed.direct(), neighbour);
    }

    /** Runs {@code work} while only this contender uses the clusters. */
    void with(SteadyContender contender, int partitions, Consumer<Flow> work) {
        Setup setup = prepare(contender.setup(), partitions);
        Topic topic = setup.topic();
        Map<String, Object> far = Map.copyOf(testbed.far());
        LongSupplier onSource = () -> source.records(topic.name(), partitions);
        LongSupplier onDestination = () -> destination.records(setup.replica(), partitions);
        Map<String, Long> sourceBroker =
                Map.of(Copier.SOURCE, testbed.source().node(Testbed.LEADER).pid());
        Copier copier = setup.copier();
        if (copier != null) {
            Flow flow = new Flow(far, topic, onSource, onDestination, copier.processes());
            if (contender == SteadyContender.INTERVAL_ZERO && copier instanceof Kmirrord mirror) {
                mirror.with("fetch.interval.ms", "0", () -> work.accept(flow));
            } else {
                work.accept(flow);
            }
        } else if (contender == SteadyContender.DIRECT) {
            Map<String, Long> brokers = testbed.destination().brokers().stream()
                    .collect(Collectors.toMap(
                            broker -> Copier.numbered(Copier.DESTINATION, broker.id()), KafkaNode::pid));
            work.accept(new Flow(testbed.direct(), topic, onDestination, onDestination, brokers));
        } else if (contender == SteadyContender.CONSUMER) {
            try (GroupConsumer consumer = new GroupConsumer(testbed.far(), topic)) {
                work.accept(new Flow(far, topic, onSource, consumer::records, sourceBroker));
            }
        } else {
            work.accept(new Flow(far, topic, onSource, onSource, sourceBroker));
        }
    }

    private Setup prepare(SteadyContender owner, int partitions) {
        Setup previous = current;
        if (previous != null) {
            if (previous.owner() == owner && previous.topic().partitions() == partitions) {
                return previous;
            }
            remove(previous);
        }
        testbed.daemons()
                .byNode()
                .values()
                .forEach(owner == SteadyContender.KMIRRORD ? DaemonProcess::resume : DaemonProcess::pause);
        Setup next = start(owner, source.create("load-" + ++created, partitions, Testbed.LEADER));
        current = next;
        Topics.await(next.replica() + " is served", () -> destination.records(next.replica(), partitions) == 0);
        destination.awaitInSync(next.replica());
        testbed.awaitDeletions();
        return next;
    }

    private Setup start(SteadyContender owner, Topic topic) {
        if (owner == SteadyContender.KMIRRORD) {
            Kmirrord mirror = Kmirrord.create(testbed, network);
            mirror.startAndWait(topic);
            return new Setup(owner, topic, topic.name(), mirror);
        }
        if (owner == SteadyContender.MIRROR_MAKER) {
            Map<String, String> settings = new HashMap<>(Map.of("replication.factor", Integer.toString(REPLICAS)));
            testbed.direct().forEach((key, value) -> settings.put("destination." + key, value.toString()));
            MirrorMaker maker = new MirrorMaker(testbed, "steady" + created, settings, jvms.brokers());
            maker.start(topic);
            cleanup.process(maker::stop);
            return new Setup(owner, topic, maker.nameOfCopy(topic), maker);
        }
        destination.spread(topic.name(), topic.partitions(), REPLICAS);
        return new Setup(owner, topic, topic.name(), null);
    }

    private void remove(Setup setup) {
        Copier copier = setup.copier();
        if (copier == null) {
            destination.delete(setup.replica()::equals);
        } else {
            copier.remove(setup.topic());
        }
        if (copier instanceof Kmirrord mirror) {
            mirror.delete();
        }
        source.delete(setup.topic().name()::equals);
    }
}
