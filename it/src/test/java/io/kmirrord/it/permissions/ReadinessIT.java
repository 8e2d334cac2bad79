// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.permissions;

import static io.kmirrord.it.permissions.PrintedAdvice.printed;
import static io.kmirrord.it.permissions.PrintedAdvice.tool;
import static io.kmirrord.it.permissions.PrintedAdvice.words;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Committed;
import io.kmirrord.it.fixture.Console;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.testkit.cluster.KafkaNode;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * An operator with the permissions of the security guide starts a default mirror, does only what {@code check} prints, and then loses the
 * source. The printed commands run through a shell's word splitting and Kafka's own tools.
 */
@Tag("applications")
final class ReadinessIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static SecuredDestination west;
    private static SecuredDestination east;
    private static Path named;

    private final List<String> lines = new ArrayList<>();

    @BeforeAll
    static void install() throws Exception {
        List<SecuredDestination> sites = CLUSTERS.both(
                () -> SecuredDestination.start(CLUSTERS, "west", Map.of()),
                () -> SecuredDestination.start(CLUSTERS, "east", Map.of("discovery.interval.ms", "5000")),
                List::of);
        west = sites.get(0);
        east = sites.get(1);
        Shop.admit(west.cluster());
        west.serveAsSourceOf(east);
        east.serveAsSourceOf(west);
        named = Files.writeString(
                CLUSTERS.dir().resolve("clusters.properties"),
                west.definition(SecuredDestination.OPERATOR) + east.definition(SecuredDestination.OPERATOR));
        Records.create(west.cluster(), Shop.LINES, 1, 1);
        Records.create(west.cluster(), Shop.COUNTS, 1, 1);
    }

    @Test
    void whatCheckPrintsIsEnoughForADisaster() throws Exception {
        try (Shop shop = new Shop(west)) {
            shop.copy(append());
            awaitEveryLineCounted(west);
            run("mirrorctl --cluster east create west --source west --topics 'orders-.*'");
            assertThat(run("mirrorctl --cluster east start west")).contains("mirrorctl --cluster east check west");
            prepare();

            // Connect's offsets and the counts get ahead of their input.
            run("mirrorctl --cluster east pause west --topics " + Shop.LINES);
            String position = "{\"position\":" + Files.size(append()) + "}";
            soon().untilAsserted(() -> {
                assertThat(values(east, Shop.OFFSETS)).contains(position);
                assertThat(values(east, Shop.COUNTS)).hasSameSizeAs(lines);
            });
        }
        west.cluster().brokers().forEach(KafkaNode::kill);
        west.daemon().close();
        Console outage = console("mirrorctl --cluster east check west");

        assertThat(run("mirrorctl --cluster east failover west --yes")).contains("truncated");
        CLUSTERS.manage(new Shop(east));
        append();
        awaitEveryLineCounted(east);
        assertThat(outage.exitCode()).isEqualTo(ExitCode.PARTIAL);
        assertThat(outage.out())
                .contains("the source cannot be read")
                .doesNotContain("Exception", "address map", "address.map", "config west");
    }

    private static void prepare() throws Exception {
        soon().until(() -> !values(east, Shop.COUNTS).isEmpty());
        String first = run("mirrorctl --cluster east check west");
        assertThat(first).contains("acls:", "users:", "auto-create:", "failback, switchover:", "drill:", "quotas:");
        assertThat(first.lines()).hasSizeLessThan(40);
        requireInTheGuide(first);
        soon().untilAsserted(() ->
                assertThat(run("mirrorctl --cluster east describe west")).contains("Not ready for a disaster"));
        soon().until(() -> openItems() == 7);
        // The drill's topic is the input of transactions.
        soon().untilAsserted(() -> assertThat(run("mirrorctl --cluster east plan failover west"))
                .contains("recovery point: ")
                .doesNotContain("would stay read-only"));
        follow(first);
        soon().untilAsserted(() -> requireInTheGuide(run("mirrorctl --cluster east check west --strict")));
        soon().untilAsserted(() ->
                assertThat(run("mirrorctl --cluster east describe west")).doesNotContain("Not ready for a disaster"));
        assertThat(openItems()).isZero();
    }

    private static void requireInTheGuide(String report) throws IOException {
        List<String> counts = printed(report, "(?m)^(.* for a disaster: .*|Ready: .*)");
        assertThat(Files.readAllLines(Path.of("..", "docs", "operate", "health.md")))
                .as(report)
                .containsAll(counts);
        assertThat(report).contains("ok: 7 topics, 1 broker");
    }

    private static void follow(String report) throws Exception {
        for (String command : printed(report, "(?m)^ +on the source: (.*)")) {
            tool(west, command);
        }
        for (String command : printed(report, "(?m)^ +on the destination: (.*)")) {
            tool(east, command);
        }
        for (String command : printed(report, "`(mirrorctl --cluster east plan .*?)`")) {
            run(command);
        }
        for (String command : printed(report, "`(mirrorctl --cluster east (?:failover|end-drill) .*?)`")) {
            run(command.replace("TOPIC", Shop.LINES) + " --yes");
        }
        for (String line : printed(report, "source profile on every host: (.*)")) {
            east.profiles()
                    .file(
                            "west.properties",
                            Files.readString(east.profiles().dir().resolve("west.properties")) + line + "\n");
        }
        for (String key : printed(report, "Set (\\S+)=false on these destination brokers")) {
            east.cluster()
                    .brokers()
                    .forEach(broker -> broker.reconfigure(options -> options.property(key, "false"))
                            .restart());
        }
        for (String command : printed(report, "(?m)^  (mirrorctl --cluster east config .*)")) {
            run(command);
        }
    }

    /** Keeps a transcript, from which docs/operate/health.md takes its output. */
    private static Console console(String command) throws Exception {
        List<String> words = words(command);
        assertThat(words.remove(0)).isEqualTo("mirrorctl");
        Console console = Console.in(Map.of("MIRRORCTL_CLUSTERS", named.toString()), words.toArray(String[]::new));
        Files.writeString(
                CLUSTERS.dir().resolveSibling("readiness-transcript.txt"),
                "$ " + command + "\n" + console.err() + console.out(),
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
        return console;
    }

    private static String run(String command) throws Exception {
        Console console = console(command);
        assertThat(console.exitCode()).as("%s: %s", command, console).isZero();
        return console.out() + console.err();
    }

    private static double openItems() {
        return Metrics.sum(List.of(east.daemon()), "kmirrord_mirror_readiness_items{mirror=\"west\",status=\"open\"}");
    }

    private Path append() throws IOException {
        List<String> more = IntStream.range(lines.size(), lines.size() + 20)
                .mapToObj(number -> "line " + number)
                .toList();
        lines.addAll(more);
        return Files.write(CLUSTERS.dir().resolve("input"), more, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
    }

    /** Connect may repeat a line, but Streams must count each record once. */
    private void awaitEveryLineCounted(SecuredDestination site) {
        soon().untilAsserted(() -> {
            List<String> records = values(site, Shop.LINES);
            assertThat(records).hasSameElementsAs(lines);
            assertThat(values(site, Shop.COUNTS))
                    .isEqualTo(IntStream.rangeClosed(1, records.size())
                            .mapToObj(Integer::toString)
                            .toList());
        });
    }

    private static List<String> values(SecuredDestination site, String topic) {
        return Committed.records(site.cluster(), topic).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofSeconds(150)).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(3));
    }
}
