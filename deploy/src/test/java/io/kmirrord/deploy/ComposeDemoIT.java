// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static io.kmirrord.deploy.Eventually.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.kmirrord.deploy.DemoRecords.Entry;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Starts the Compose demo, follows the steps that it prints, and accounts for every record. */
@Tag("docker")
@Timeout(2400)
final class ComposeDemoIT {
    private static final String STEP = "    docker/demo ";
    private static final Pattern LOSS = Pattern.compile("--confirm-loss (\\d+)");
    private static final String EAST_DAEMONS = "east-1-kmirrord east-2-kmirrord east-3-kmirrord";

    private boolean started;
    private int plannedLoss;

    @BeforeEach
    void noDemoIsRunning() throws IOException, InterruptedException {
        Images.assumeEngine();
        assertThat(Tool.output("docker", "volume", "ls", "--quiet", "--filter", "name=kmirrord-demo_"))
                .as("volumes of a demo, which this test would remove; run docker/demo down first")
                .isEmpty();
        started = true;
    }

    @AfterEach
    void down() throws IOException, InterruptedException {
        if (started) {
            Path logs = Files.createDirectories(Path.of("target/it")).resolve("compose-demo.log");
            Files.writeString(logs, demo("compose --profile clients logs --no-color"));
            demo("down");
            assertThat(Tool.output("docker", "volume", "ls", "--quiet", "--filter", "name=kmirrord-demo_"))
                    .isEmpty();
        }
    }

    @Test
    void everyAcknowledgedRecordIsOnBothClustersOrSalvaged(@TempDir Path copies)
            throws IOException, InterruptedException {
        List<String> steps = demo("up --no-package")
                .lines()
                .filter(line -> line.startsWith(STEP))
                .map(line -> line.substring(STEP.length()))
                .toList();
        assertThat(steps).contains("kill east", "revive east");
        awaitTraffic();
        eventually(() -> assertThat(query("sum(up)")).isEqualTo(4));
        eventually(() -> assertThat(query("sum(kmirrord_appended_bytes_total)")).isPositive());

        assertThat(json(URI.create("http://127.0.0.1:8480/v1/mirrors")).findValuesAsText("mirror"))
                .containsExactly("west");

        for (String step : steps) {
            follow(step);
        }
        demo("up --no-package");
        demo("compose stop producer");
        Set<Entry> acknowledged = acknowledged();
        // West has the only replica of its logs, and each salvage is on one host.
        demo("compose up --detach --wait --no-deps --force-recreate west-1 " + EAST_DAEMONS);

        Set<Entry> west = DemoRecords.inCluster("localhost:19091");
        eventually(() -> assertThat(DemoRecords.inCluster("localhost:19092")).isEqualTo(west));
        eventually(() -> assertThat(consumed()).containsAll(west));
        for (String daemon : EAST_DAEMONS.split(" ", -1)) {
            demo("compose cp " + daemon + ":/var/lib/kmirrord " + copies.resolve(daemon));
        }
        Set<Entry> salvaged = DemoRecords.salvaged(copies);
        assertThat(salvaged).isNotEmpty().hasSize(plannedLoss).doesNotContainAnyElementsOf(west);
        Set<Entry> kept = new HashSet<>(west);
        kept.addAll(salvaged);
        assertThat(kept).containsAll(acknowledged).containsAll(consumed());

        Set<Entry> unread = new HashSet<>(acknowledged);
        unread.removeAll(consumed());
        assertThat(demo("records").lines().map(line -> line.replaceFirst(".*: ", "")))
                .startsWith(Integer.toString(acknowledged.size()))
                .endsWith(Integer.toString(unread.size()));
        System.out.printf(
                "%d acknowledged, %d on both clusters, %d salvaged%n",
                acknowledged.size(), west.size(), salvaged.size());
    }

    private void follow(String step) throws IOException, InterruptedException {
        boolean disaster = step.equals("kill east");
        if (disaster) {
            // Without a replication lag, the disaster might lose nothing.
            demo("compose stop west-1-kmirrord");
            awaitTraffic();
        }
        String output = demo(step.replaceFirst(" N$", " " + plannedLoss));
        System.out.println(output);
        if (disaster) {
            demo("compose up --detach --wait --no-deps --force-recreate west-1-kmirrord");
        } else if (step.contains(" switchover ") || step.contains(" failover ")) {
            awaitTraffic();
        } else if (step.contains(" plan failback ")) {
            Matcher loss = LOSS.matcher(output);
            assertThat(loss.find()).as(output).isTrue();
            plannedLoss = Integer.parseInt(loss.group(1));
        }
    }

    /** Waits until the consumer has read records that were acknowledged after this call. */
    private static void awaitTraffic() throws IOException, InterruptedException {
        Set<Entry> before = acknowledged();
        eventually(() -> {
            Set<Entry> fresh = acknowledged();
            fresh.removeAll(before);
            fresh.retainAll(consumed());
            assertThat(fresh).hasSizeGreaterThan(20);
        });
    }

    private static Set<Entry> acknowledged() throws IOException, InterruptedException {
        return DemoRecords.logged(clientLog("producer"), "producer_send_success");
    }

    private static Set<Entry> consumed() throws IOException, InterruptedException {
        return DemoRecords.logged(clientLog("consumer"), "record_data");
    }

    private static String clientLog(String client) throws IOException, InterruptedException {
        String log = "/var/lib/kafka/data/" + client + ".jsonl";
        return Tool.output("docker", "exec", "kmirrord-demo-consumer-1", "sh", "-c", "touch $0 && cat $0", log);
    }

    private static double query(String expression) throws IOException {
        URI page = URI.create(
                "http://127.0.0.1:9090/api/v1/query?query=" + URLEncoder.encode(expression, StandardCharsets.UTF_8));
        return json(page).requiredAt("/data/result/0/value/1").asDouble();
    }

    private static JsonNode json(URI page) throws IOException {
        try (InputStream body = page.toURL().openStream()) {
            return new ObjectMapper().readTree(body);
        }
    }

    private static String demo(String arguments) throws IOException, InterruptedException {
        List<String> command =
                new ArrayList<>(List.of(Compose.DOCKER.resolve("demo").toString()));
        command.addAll(List.of(arguments.split(" ", -1)));
        System.out.println(Instant.now() + " docker/demo " + arguments);
        Tool run = Tool.run(Map.of(), command, Duration.ofMinutes(15));
        assertThat(run.exitCode())
                .as("docker/demo %s: %s", arguments, run.output())
                .isZero();
        return run.output();
    }
}
