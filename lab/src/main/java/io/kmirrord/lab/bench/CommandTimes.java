// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.lab.bench;

import io.kmirrord.lab.bench.ClusterPair.Side;
import io.kmirrord.lab.bench.PlainClient.Work;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.DoubleSupplier;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;

/**
 * Times the everyday operations through {@code mirrorctl} and the admin API, beside Kafka's own client. Stateless.
 *
 * <p>Method of {@code bench/run --only commands}: both clusters have one broker. Each partition has one record, and three groups have an
 * offset in each. Every figure is measured once. {@code mirrorctl} is a new process with the class archive. The API's server is already
 * running, and its requests follow the commands, so they find the daemon warmer. The baseline is a {@link PlainClient} in a new JVM with
 * default options; {@link Operation} names its work. {@code start} ends when every record is replicated, and the source runs during
 * the failover.
 *
 * <p>To keep the run short, the cases share the clusters, where the idle topics and the state records of earlier cases remain. The API's
 * {@code create}, {@code start}, {@code failover} and {@code delete} need a second mirror, so only the smallest case has them.
 */
final class CommandTimes implements Benchmark {
    static final String NAME = "commands";

    private static final String MIRRORCTL = "mirrorctl, s";
    private static final String API = "API, s";
    private static final String CLIENT = "client, s";
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private static final Shape SMALLEST = new Shape("20 partitions", "small", 1, 20);
    private static final List<Shape> SHAPES = List.of(
            SMALLEST, new Shape("2,000 partitions", "wide", 20, 100), new Shape("2,000 topics", "many", 2_000, 1));

    private record Shape(String name, String mirror, int topics, int partitionsPerTopic) {}

    /** The operations in the order in which they run. MIRROR stands for the mirror's name. */
    private enum Operation {
        CREATE(
                "create MIRROR --source west --topics MIRROR-.* --set replication.factor=1",
                "PUT /MIRROR",
                "\"source\": \"west\", \"topics\": [\"MIRROR-.*\"], \"set\": {\"replication.factor\": \"1\"},",
                Work.WRITE_ONE),
        START("start MIRROR", "POST /MIRROR/start", "", Work.CREATE_TOPICS),
        SYNC("sync MIRROR", "POST /MIRROR/sync", "", Work.COPY_OFFSETS),
        LIST("list", "GET ", "", Work.LIST_TOPICS),
        DESCRIBE("describe MIRROR", "GET /MIRROR", "", Work.DESCRIBE),
        CHECK("check MIRROR", "POST /MIRROR/check", "", Work.READ_METADATA),
        DIFF("diff MIRROR", "", "", Work.READ_METADATA),
        VERIFY("verify MIRROR", "POST /MIRROR/verify", "", Work.CONSUME),
        PLAN_FAILOVER("plan failover MIRROR", "GET /MIRROR/plans/failover", "", Work.READ_OFFSETS),
        PAUSE("pause MIRROR", "POST /MIRROR/pause", "", Work.WRITE_ONE),
        RESUME("resume MIRROR", "POST /MIRROR/resume", "", Work.WRITE_ONE),
        FAILOVER(
                "failover MIRROR --yes --accept SOURCE_RUNNING",
                "POST /MIRROR/failover",
                "\"yes\": true, \"accept\": [\"SOURCE_RUNNING\"],",
                Work.ALTER_AND_WRITE),
        DELETE("delete MIRROR --yes", "DELETE /MIRROR", "\"yes\": true,", Work.WRITE_ONE);

        private final String line;
        /** Empty if the API does not offer it. */
        private final String route;

        private final String fields;
        private final Work baseline;

        Operation(String line, String route, String fields, Work baseline) {
            this.line = line;
            this.route = route;
            this.fields = fields;
            this.baseline = baseline;
        }

        boolean hasTimeout() {
            return !route.startsWith("GET ");
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Duration budget() {
        return Duration.ofMinutes(15);
    }

    @Override
    public String report(Samples samples) {
        return samples.table("operation")
                .value(MIRRORCTL, 1)
                .value(API, 1)
                .value(CLIENT, 1)
                .ratio("mirrorctl ÷ client", MIRRORCTL, CLIENT)
                .toString();
    }

    @Override
    public void measure(Run run) {
        List<Shape> shapes = run.selected(SHAPES, Shape::name);
        try {
            Site site = Site.start(run);
            for (Shape shape : shapes) {
                measure(site, shape);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void measure(Site site, Shape shape) throws IOException {
        Set<Operation> repeatable = EnumSet.range(Operation.SYNC, Operation.RESUME);
        Trial trial = new Trial(site, shape, shape.mirror());
        trial.prepare();
        trial.commands(EnumSet.of(Operation.CREATE, Operation.START));
        trial.commands(repeatable);
        trial.requests(repeatable);
        trial.baselines();
        trial.commands(EnumSet.of(Operation.FAILOVER, Operation.DELETE));
        trial.deleteGroups();
        if (shape.equals(SMALLEST)) {
            Trial second = new Trial(site, shape, "second");
            second.prepare();
            second.requests(EnumSet.of(Operation.CREATE, Operation.START));
            // Keeps the first sync out of the failover, as above.
            second.request(Operation.SYNC);
            second.requests(EnumSet.of(Operation.FAILOVER, Operation.DELETE));
            second.deleteGroups();
        }
    }

    private record Site(
            Run run,
            Side west,
            Side east,
            InstalledMirrorctl mirrorctl,
            Map<String, String> environment,
            ServedApi api) {

        static Site start(Run run) throws IOException {
            ClusterPair pair = new ClusterPair(run, run.folder());
            Side west = pair.start("west", brokers -> brokers.heapMb(2_048));
            Side east = pair.start("east", brokers -> brokers.heapMb(2_048));
            pair.connect(west, east, east.cluster().bootstrapServers());
            ClusterPair.startDaemon(east);
            InstalledMirrorctl mirrorctl = InstalledMirrorctl.copyTo(
                            pair.dir().resolve("mirrorctl"), east.cluster().bootstrapServers())
                    .withArchive();
            // The first mirror also creates the state topic, which is no everyday work.
            mirrorctl.seconds("create", "first", "--source", "west");
            mirrorctl.seconds("delete", "first", "--yes");
            Topics.result(east.admin()
                    .createTopics(List.of(new NewTopic(PlainClient.OWN_TOPIC, 1, (short) 1)))
                    .all());
            Map<String, String> environment = Map.of(
                    "MIRRORCTL_CLUSTERS",
                    pair.dir().resolve("clusters.properties").toString());
            ServedApi api = ServedApi.start(mirrorctl, environment, east.name(), run.cleanup());
            return new Site(run, west, east, mirrorctl, environment, api);
        }
    }

    /** One mirror from its creation to its deletion. Not thread-safe. */
    private static final class Trial {
        private final Site site;
        private final Shape shape;
        private final String mirror;
        private final WideTopics wide;
        private final Map<Work, Double> clientSeconds = new EnumMap<>(Work.class);

        Trial(Site site, Shape shape, String mirror) throws IOException {
            this.site = site;
            this.shape = shape;
            this.mirror = mirror;
            wide = WideTopics.of(
                    mirror, site.run().scaled(shape.topics()), site.run().scaled(shape.partitionsPerTopic()));
        }

        /** Two of the baselines also create and fill the source's topics. */
        void prepare() {
            site.run().settle();
            client(Work.CREATE_TOPICS);
            client(Work.ALTER_AND_WRITE);
            Map<TopicPartition, OffsetAndMetadata> offsets = wide.partitions().stream()
                    .collect(Collectors.toMap(partition -> partition, _ -> new OffsetAndMetadata(1)));
            PlainClient.GROUPS.forEach(group -> Topics.result(site.west()
                    .admin()
                    .alterConsumerGroupOffsets(group, offsets)
                    .all()));
        }

        void commands(Set<Operation> operations) {
            site.run().settle();
            operations.forEach(operation -> record(operation, MIRRORCTL, () -> command(operation) + rest(operation)));
        }

        void requests(Set<Operation> operations) {
            site.run().settle();
            operations.stream()
                    .filter(operation -> !operation.route.isEmpty())
                    .forEach(operation -> record(operation, API, () -> request(operation) + rest(operation)));
        }

        void baselines() {
            site.run().settle();
            EnumSet.allOf(Operation.class)
                    .forEach(operation -> record(operation, CLIENT, () -> client(operation.baseline)));
        }

        /** The next mirror's syncs would read their offsets. */
        void deleteGroups() {
            for (Side side : List.of(site.west(), site.east())) {
                site.run()
                        .attempt(
                                "deleting the groups on " + side.name(),
                                () -> Topics.result(side.admin()
                                        .deleteConsumerGroups(PlainClient.GROUPS)
                                        .all()));
            }
        }

        private void record(Operation operation, String column, DoubleSupplier seconds) {
            String row = "`" + operation.name().toLowerCase(Locale.ROOT).replace('_', ' ') + "`, " + shape.name();
            site.run()
                    .attempt(
                            row + ", " + column, () -> site.run().record(row, column, 0, false, seconds.getAsDouble()));
        }

        private double command(Operation operation) {
            String[] arguments = ("--cluster " + site.east().name() + " " + named(operation.line)).split(" ", -1);
            return operation.hasTimeout()
                    ? site.mirrorctl().seconds(site.environment(), PATIENCE, arguments)
                    : site.mirrorctl().seconds(site.environment(), arguments);
        }

        double request(Operation operation) {
            String[] route = named(operation.route).split(" ", -1);
            String body = operation.hasTimeout()
                    ? "{" + named(operation.fields) + " \"timeout\": \"" + PATIENCE.toSeconds() + "s\"}"
                    : "";
            // Polls take CPU time from the operation, so a long one is polled less often.
            Duration pause = Duration.ofMillis(50 + wide.partitions().size() / 10);
            return site.api().seconds(route[0], "/v1/mirrors" + route[1], body, pause);
        }

        /** Returns the time from the response until the operation has had its effect. */
        private double rest(Operation operation) {
            return operation == Operation.START
                    ? site.run()
                            .seconds(
                                    "replication",
                                    () -> wide.awaitEnds(site.east().admin(), 1))
                    : 0;
        }

        private double client(Work work) {
            return clientSeconds.computeIfAbsent(
                    work,
                    _ -> site.mirrorctl()
                            .clientSeconds(
                                    PlainClient.class,
                                    work.name(),
                                    site.west().cluster().bootstrapServers(),
                                    site.east().cluster().bootstrapServers(),
                                    mirror,
                                    Integer.toString(wide.topics().size()),
                                    Integer.toString(wide.partitions().size()
                                            / wide.topics().size())));
        }

        private String named(String template) {
            return template.replace("MIRROR", mirror);
        }
    }
}
