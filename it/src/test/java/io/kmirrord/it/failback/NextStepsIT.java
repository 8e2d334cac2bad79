// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.failback;

import static io.kmirrord.it.failback.UnevenSites.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.it.fixture.Metrics;
import io.kmirrord.it.fixture.Records;
import io.kmirrord.it.fixture.TwoSites;
import io.kmirrord.testkit.cluster.KafkaCluster;
import io.kmirrord.testkit.junit.Clusters;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

/** From a disaster during a partial drill back to the original state, by operators who only follow the "Next" lines of a new {@code describe}. */
@Tag("failback")
final class NextStepsIT {
    @RegisterExtension
    static final Clusters CLUSTERS = new Clusters();

    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition TABLE = new TopicPartition("table", 0);
    private static final TopicPartition EMPTY = new TopicPartition("dead-letters", 0);
    private static final List<String> TOPICS = List.of(ORDERS.topic(), TABLE.topic(), EMPTY.topic());
    private static final int LOST = 5;
    private static final String DESCRIBE = "--cluster east describe west";
    private static final Pattern NEXT = Pattern.compile("(?m)^Next: .*?`mirrorctl ([^`]+)`");
    private static final Pattern AFTER_PLAN =
            Pattern.compile("(?m)^Next: .*run (\\w+) with (?:the same options|(.+) for the same topics)");

    private final TwoSites sites = TwoSites.start(CLUSTERS, KafkaCluster.builder(), KafkaCluster.builder());

    private JsonNode json(String line) throws IOException {
        return sites.run(line + " -o json").json();
    }

    /** Follows the first "Next" line, once the findings of a transition have ended. Returns the output of the command. */
    private String followNext(String stage, String verb) {
        AtomicReference<String> next = new AtomicReference<>("");
        eventually(() -> {
            String described = sites.run(ExitCode.OK, DESCRIBE);
            Matcher step = NEXT.matcher(described);
            assertThat(step.find()).as(described).isTrue();
            assertThat(step.group(1)).as(described).doesNotContain(" describe ");
            next.set(step.group(1));
            assertThat(described).contains(stage);
        });
        String command = String.valueOf(next.get());
        assertThat(command).contains(" " + verb + " ");
        String output = sites.run(ExitCode.OK, command + (verb.equals("end-drill") ? " --yes" : ""));
        if (command.contains(" plan ")) {
            Matcher move = AFTER_PLAN.matcher(output);
            assertThat(move.find()).as(output).isTrue();
            assertThat(move.group(1)).isEqualTo(verb);
            output = sites.run(
                    ExitCode.OK,
                    command.replace(" plan ", " ") + " --yes" + (move.group(2) == null ? "" : " " + move.group(2)));
        }
        return output;
    }

    /** Returns the mirror's definition, and the configs of the topics on both clusters. */
    private Map<String, String> definitions() throws Exception {
        Map<String, String> found = new TreeMap<>();
        JsonNode mirror = json(DESCRIBE).at("/mirrors/0");
        List.of("config", "includes", "excludes")
                .forEach(field -> found.put(field, mirror.path(field).toString()));
        List<ConfigResource> topics = TOPICS.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic))
                .toList();
        for (String cluster : List.of("west", "east")) {
            sites.site(cluster)
                    .offsets()
                    .admin()
                    .describeConfigs(topics)
                    .all()
                    .get()
                    .forEach((topic, config) -> {
                        for (ConfigEntry entry : config.entries()) {
                            found.put(cluster + " " + topic.name() + " " + entry.name(), String.valueOf(entry.value()));
                        }
                    });
        }
        return found;
    }

    /** Dismisses what clusters of one broker cannot have. */
    private void becomeReady() {
        List<String> open = new ArrayList<>();
        eventually(() -> {
            open.clear();
            JsonNode items = json("--cluster east check west").at("/readiness/items");
            items.forEach(item -> {
                if (!item.path("status").asText().equals("READY")) {
                    open.add(item.path("item").asText());
                }
            });
            assertThat(open)
                    .as(items.toString())
                    .isNotEmpty()
                    .doesNotContain("health", "source", "rehearsal", "configs", "failback");
        });
        sites.run(ExitCode.OK, "--cluster east config west --set check.dismissed=" + String.join(",", open));
    }

    private void awaitWithoutStandby(int topics) {
        eventually(() -> assertThat(Metrics.sum(
                        sites.site("east").daemons().byNode().values(),
                        "kmirrord_mirror_topics_without_standby{mirror=\"west\"}"))
                .isEqualTo(topics));
    }

    private void mirror() {
        KafkaCluster west = sites.cluster("west");
        Records.create(west, ORDERS.topic(), 1, 1);
        Records.create(west, EMPTY.topic(), 1, 1);
        Records.create(west, new NewTopic(TABLE.topic(), 1, (short) 1).configs(Map.of("cleanup.policy", "compact")));
        Records.write(west, ORDERS, 10, "replicated");
        sites.mirror(String.join(",", TOPICS));
        becomeReady();
    }

    private void loseWestDuringADrill() throws Exception {
        UnevenSites.write(sites.site("west"), TABLE, 0, "a", "b");
        UnevenSites.awaitEnd(sites.site("east"), TABLE, 2);
        UnevenSites.awaitEnd(sites.site("east"), ORDERS, 10);
        sites.run(ExitCode.OK, "--cluster east failover west --drill --topics orders,dead-letters --yes");
        Records.write(sites.cluster("east"), ORDERS, 3, "test");
        Records.write(sites.cluster("east"), EMPTY, 1, "test");
        Records.write(sites.cluster("west"), ORDERS, LOST, "lost");
        sites.cluster("west").node(1).kill();
        eventually(() -> assertThat(sites.run(ExitCode.OK, DESCRIBE + " -o json"))
                .contains("no response from the source since", "cannot list the source's topics"));
    }

    @Test
    @Timeout(value = 10, unit = TimeUnit.MINUTES)
    void theNextLinesLeadBackToTheOriginalState() throws Exception {
        mirror();
        Map<String, String> original = definitions();
        loseWestDuringADrill();

        assertThat(sites.run(ExitCode.UNREACHABLE, "--cluster west failover west"))
                .contains("no response yet", "`mirrorctl --cluster east failover west`")
                .doesNotContain("kmirrord --failover");
        followNext("drill; active: west", "end-drill");
        assertThat(followNext("mirroring; active: west", "failover"))
                .containsOnlyOnce("source: unreachable; group offsets were last synced at")
                .doesNotContain("SYNC_STALE", "DISCOVERY_STALE", "ROUND_FAILED");
        UnevenSites.write(sites.site("east"), TABLE, 1, "a", "c");
        Records.write(sites.cluster("east"), ORDERS, 2, "east");
        assertThat(sites.run(ExitCode.OK, DESCRIBE)).contains("standby: none (last known");
        awaitWithoutStandby(TOPICS.size());

        sites.cluster("west").node(1).restart();
        assertThat(sites.run(ExitCode.USAGE, "--cluster west failback west"))
                .contains("`mirrorctl --cluster east failback west`");
        // An operator would wait for the daemon on west too.
        eventually(() -> assertThat(
                        json("--cluster west describe").at("/daemons/0/problem").asText("unknown"))
                .isEmpty());
        assertThat(followNext("failed over; active: east", "failback")).doesNotContain("failback east:");
        awaitWithoutStandby(0);
        followNext("failed back; active: east", "switchover");
        assertThat(followNext("switched back; active: west", "replay")).contains("replayed " + LOST + " records");
        followNext("switched back; active: west", "check");

        eventually(() -> sites.run(ExitCode.OK, "--cluster east check west --strict"));
        assertThat(definitions()).isEqualTo(original);
        UnevenSites.awaitEnd(sites.site("west"), new TopicPartition("orders.recovered", 0), LOST);
        Records.write(sites.cluster("west"), ORDERS, 1, "back");
        eventually(() -> assertThat(sites.site("east").offsets().of(TOPICS))
                .isEqualTo(sites.site("west").offsets().of(TOPICS)));
        assertThat(Tables.of(sites.site("west"), TABLE))
                .isEqualTo(Map.of("a", "minute 1", "b", "minute 0", "c", "minute 1"));
        assertThat(Tables.of(sites.site("west"), EMPTY)).isEmpty();
    }
}
