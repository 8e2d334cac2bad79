// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;

/**
 * Two secured clusters, and the people who follow docs/start/setup.md and the runbooks on them, with only the generated roles. They work
 * on east's first node. A run is long, so a command that fails or lacks a permission is reported at the end. Not thread-safe.
 */
final class SetupSite implements AutoCloseable {
    static final String OPERATOR = "export MIRRORCTL_CLUSTERS=site/clusters.properties; ";

    private static final String PAGE = "start/setup.md";
    private static final String RECOVERY = "MIRRORCTL_CLUSTERS=site/recovery-clusters.properties ";
    private static final String CHECK = "mirrorctl --cluster east check west --strict";
    private static final String JOURNAL = "journalctl --no-pager --unit kmirrord@main";

    /** The words of an authorization error, and of a check that is skipped. The report's closing "Not checked:" is neither. */
    private static final String DENIED = "(?i:authoriz|permission|not permitted|kafka-acls)|not checked|KM3\\d{3}";

    final List<KafkaHost> east = new ArrayList<>();
    final List<KafkaHost> west = new ArrayList<>();
    final SoftAssertions softly = new SoftAssertions();

    private final Path folder;

    SetupSite(Path folder) {
        this.folder = folder;
    }

    List<KafkaHost> nodes() {
        return Stream.concat(east.stream(), west.stream()).toList();
    }

    KafkaHost standby() {
        return east.getFirst();
    }

    KafkaHost origin() {
        return west.getFirst();
    }

    Host desk() {
        return standby().host();
    }

    /**
     * Follows the page to "Ready".
     *
     * @param options adds this site's options to the page's commands
     * @param started what happens once the mirror has started
     * @param drill the test of an application on east
     */
    void followThePage(UnaryOperator<String> options, Guide.Event started, Guide.Event drill) throws Exception {
        Path pages = folder.resolve("docs");
        Files.createDirectories(pages.resolve(PAGE).resolveSibling(""));
        Files.writeString(pages.resolve(PAGE), options.apply(Files.readString(Path.of("..", "docs", PAGE))));
        Guide administrator = new Guide(desk(), false, pages);
        for (KafkaHost node : nodes()) {
            new Guide(node.host(), false).follow(PAGE, "1. ", Map.of());
        }
        softly.assertThat(administrator.follow(PAGE, "2. ", Map.of())).doesNotContain("setup again");
        administrator.follow(PAGE, "3. ", Map.of());
        for (KafkaHost node : nodes()) {
            if (node != standby()) {
                copy(node, "site/" + node.name() + " site-secrets/" + node.name());
            }
            new Guide(node.host(), west.contains(node))
                    .follow(PAGE, "4. ", Map.of("systemctl enable --now kmirrord@main", Guide.ownPort(node)));
            node.awaitInSync();
        }
        softly.assertThat(administrator.follow(PAGE, "5. ", Map.of()))
                .doesNotContain("truncating")
                .doesNotContainPattern(DENIED);
        started.happen();
        softly.assertThat(administrator.follow(
                        PAGE, "6. ", Map.of("mirrorctl --cluster east end-drill west --yes", drill)))
                .doesNotContainPattern(DENIED);
        softly.check(() -> administrator.follow(PAGE, "7. ", Map.of(CHECK, this::awaitReady)));
    }

    void awaitReady() throws IOException, InterruptedException {
        standby().awaitPrinted(OPERATOR + CHECK, "\nReady for a disaster");
    }

    /** Copies files from the desk, under the same paths. */
    private void copy(KafkaHost to, String paths) throws IOException, InterruptedException {
        desk().ok("tar -cf copy.tar " + paths);
        Files.move(
                desk().path("/root/copy.tar"), to.host().path("/root/copy.tar"), StandardCopyOption.REPLACE_EXISTING);
        to.host().ok("tar -xf copy.tar && rm copy.tar");
    }

    /** Follows steps 1 to 3 of the failover runbook. A topic must be compacted. */
    void failOver() throws Exception {
        standby().awaitPrinted(OPERATOR + "mirrorctl --cluster east list", "no response from the source since");
        operate("mirrorctl --cluster east plan failover west");
        String command = printed("`(kafka-configs.sh [^`]+)`", operate("mirrorctl --cluster east failover west"));
        operate(
                command.contains("--command-config")
                        ? command
                        : command + " --command-config site-secrets/east-recovery.properties");
    }

    /** Follows step 5 of the failover runbook, and returns the screen. */
    String describeGroups() throws IOException, InterruptedException {
        return operate(
                "kafka-consumer-groups.sh --bootstrap-server " + standby().address()
                        + ":9094 --command-config site-secrets/east-operator.properties --describe --all-groups");
    }

    /** Starts west again, which accepts the straggler's writes until a daemon has learned of the failover. */
    void returnWest(Guide.Event straggler) throws Exception {
        origin().host().ok("systemctl stop kmirrord@main && systemctl start kafka");
        origin().awaitInSync();
        straggler.happen();
        origin().host().ok("systemctl start kmirrord@main");
        origin().awaitPrinted(JOURNAL, "so this cluster rejects writes");
    }

    /** Follows steps 1 to 3 of the failback runbook, and returns the plan. */
    String failBack() throws Exception {
        String plan = operate("mirrorctl --cluster east plan failback west");
        operate("mirrorctl --cluster east failback west "
                + printed("run failback with (.*?) for the same", plan.replaceAll("\\s+", " ")));
        copy(origin(), "site/recovery-clusters.properties site-secrets/*-recovery.*");
        // In another directory, the absolute paths in the role's files lead nowhere.
        origin().host()
                .ok("mkdir -p repair/site-secrets && mv site-secrets/*-recovery.* repair/site-secrets"
                        + " && cp -r site repair");
        run(origin(), "cd repair; " + RECOVERY + "mirrorctl --cluster west salvage replay east --peer east");
        origin().host().ok("rm -r repair");
        return plan;
    }

    /** Follows step 4 of the failback runbook. */
    void switchBack() throws IOException, InterruptedException {
        operate("mirrorctl --cluster west plan switchover east");
        operate("mirrorctl --cluster west switchover east");
    }

    void assertThatNoDaemonWasDenied() throws IOException, InterruptedException {
        for (KafkaHost node : nodes()) {
            softly.assertThat(node.host().ok(JOURNAL).lines())
                    .filteredOn(line -> line.matches(".*(AuthorizationException|AUTHORIZATION_FAILED).*"))
                    .as("the daemon of %s", node.name())
                    .isEmpty();
        }
    }

    /** Types an operator's command at the desk, and returns the screen. */
    String operate(String command) throws IOException, InterruptedException {
        return run(standby(), OPERATOR + command);
    }

    private String run(KafkaHost node, String command) throws IOException, InterruptedException {
        String screen = administer(node, command);
        softly.assertThat(screen.replaceAll("(?ms)^Ready: .*", "")).doesNotContainPattern(DENIED);
        return screen;
    }

    /** Types a command that may speak of permissions, and returns the screen. */
    String administer(KafkaHost node, String command) throws IOException, InterruptedException {
        Tool screen = node.host().type(command);
        System.out.println(Instant.now() + " $ " + command + "\n" + screen.output());
        softly.assertThat(screen.exitCode())
                .as("$ %s%n%s", command, screen.output())
                .isZero();
        return screen.output();
    }

    /** Returns the first group of the first match. */
    private static String printed(String pattern, String screen) {
        List<MatchResult> matches =
                Pattern.compile(pattern).matcher(screen).results().toList();
        assertThat(matches).as("%s in %s", pattern, screen).isNotEmpty();
        return matches.getFirst().group(1);
    }

    /** Keeps the journals in target/it, ends the hosts, and reports the collected failures. */
    @Override
    public void close() throws IOException {
        Path logs = Files.createDirectories(Path.of("target", "it", "setup-site"));
        try {
            for (KafkaHost node : nodes()) {
                Files.writeString(
                        logs.resolve(node.name() + "-" + nodes().indexOf(node) + ".log"),
                        node.host().run("journalctl --no-pager").output());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while the journals were read", e);
        } finally {
            for (KafkaHost node : nodes()) {
                node.close();
            }
        }
        softly.assertAll();
    }
}
