// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.kmirrord.cli.apply.MirrorDefinition;
import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.statetopic.TopicPatterns;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs setup again on a site that has carried out its steps. */
final class RerunTest {
    @TempDir
    Path dir;

    private final SampleCluster east = new SampleCluster("east");
    private final SampleCluster west = new SampleCluster("west");
    private List<String> allowed = List.of();
    private String gap = "0";
    private Supplier<Optional<MirrorDefinition>> state = Optional::empty;

    private SetupOptions options(String... topics) {
        return new SetupOptions(
                "east",
                "west",
                TopicPatterns.parse(List.of(topics)),
                Map.of("failover.offset.gap", gap),
                allowed,
                Map.of(),
                "",
                false,
                false);
    }

    /** Adds the ACLs of west's script. */
    private void grant(String... topics) {
        Site.of(options(topics), east.facts(), west.facts())
                .grants(west.facts())
                .forEach((principal, grants) ->
                        grants.forEach(grant -> Site.bindings(principal, grant).forEach(west.acls::add)));
    }

    private SetupReport report(String... topics) {
        return new Setup(options(topics), Layout.of(dir.resolve("site"), Optional.empty()), Map.of())
                .write(east.facts(), west.facts(), state);
    }

    /** Gives the cluster's mirror the generated settings and further ones. */
    private void store(Map<String, String> more, String... topics) {
        Map<String, String> settings = new HashMap<>(Map.of("failover.offset.gap", gap, "acls.sync.enabled", "true"));
        settings.putAll(more);
        state = () -> Optional.of(new MirrorDefinition("west", "west", List.of(topics), List.of(), settings));
    }

    /** Returns the printed commands. */
    private List<String> setup(String... topics) {
        return report(topics).steps().stream()
                .flatMap(step -> step.commands().stream())
                .map(command -> command.replace(dir + "/", ""))
                .toList();
    }

    private void carryOut() {
        for (SampleCluster cluster : List.of(east, west)) {
            cluster.set("auto.create.topics.enable", "false");
            cluster.topics.add("__mirror_state");
        }
    }

    @Test
    void aTopicNeedsThreeMoreCommandsAndNoRestart() {
        List<String> all = setup("orders");
        assertThat(setup("orders")).as("before the steps were carried out").isEqualTo(all);
        carryOut();
        assertThat(setup("orders")).isEmpty();

        assertThat(setup("orders", "billing-.*"))
                .containsExactly(
                        "sh site/east/grants.sh ADMIN_CLIENT_FILE",
                        "sh site/west/grants.sh ADMIN_CLIENT_FILE",
                        "mirrorctl --cluster east start west --topics 'billing-.*'");
        assertThat(dir.resolve("site/README.md")).content().contains("systemctl restart kafka");
    }

    @Test
    void theStepsForATopicAreRepeatedUntilItIsMirrored() {
        setup("orders");
        carryOut();
        west.topics.add("payments");
        List<String> steps = setup("orders", "payments");
        assertThat(steps).hasSize(3);

        assertThat(setup("orders", "payments")).isEqualTo(steps);
        east.topics.add("payments");
        assertThat(setup("orders", "payments")).isEmpty();
    }

    @Test
    void theGrantsAreNotRepeatedWhereEveryoneMayBeAllowed() {
        west.set(ClusterFacts.ALLOW_EVERYONE, "");
        setup("orders");
        carryOut();
        grant("orders");
        assertThat(setup("orders")).isEmpty();

        west.topics.add("payments");
        assertThat(setup("orders", "payments")).contains("sh site/west/grants.sh ADMIN_CLIENT_FILE");
        grant("orders", "payments");
        east.topics.add("payments");
        assertThat(setup("orders", "payments")).isEmpty();
    }

    @Test
    void aChangedSettingOrARemovedTopicIsApplied() {
        String apply = "mirrorctl --cluster east apply -f site/mirrors.yaml";
        setup("orders", "billing-.*");
        carryOut();
        gap = "5000";
        assertThat(setup("orders", "billing-.*")).containsExactly(apply);
        assertThat(setup("orders")).endsWith(apply);
    }

    @Test
    void aKeyThatWasDismissedOnTheMirrorNeedsNoRestart() {
        setup("orders");
        east.topics.add("__mirror_state");
        store(Map.of(), "orders");
        assertThat(setup("orders")).contains("systemctl restart kafka");

        store(Map.of("check.dismissed", "auto-create"), "orders");
        assertThat(setup("orders")).isEmpty();
        assertThat(setup("orders", "billing-.*")).hasSize(3).doesNotContain("systemctl restart kafka");
        assertThat(dir.resolve("site/west/server.properties")).content().doesNotContain("auto.create");
    }

    @Test
    void applyIsRepeatedUntilTheMirrorHasTheSetting() {
        setup("orders");
        carryOut();
        store(Map.of(), "orders");
        gap = "5000";
        for (int run = 0; run < 2; run++) {
            assertThat(setup("orders")).containsExactly("mirrorctl --cluster east apply -f site/mirrors.yaml");
        }
        store(Map.of(), "orders");
        assertThat(report("orders").steps()).isEmpty();
        assertThat(report("orders").print()).contains("may still be open");
    }

    @Test
    void whatOnlyTheMirrorHasIsNamed() {
        setup("orders", "billing-.*");
        carryOut();
        store(Map.of("check.dismissed", "quotas"), "orders", "billing-.*");
        assertThat(report("orders").print())
                .contains("removes check.dismissed=quotas", "removes the pattern billing-.*");

        assertThat(setup("orders")).isEmpty();
        assertThat(report("orders").print())
                .containsSubsequence("remove it with", "apply -f", "the pattern billing-.*");
    }

    @Test
    void aRerunWorksWithoutAccessToTheStateTopic() {
        state = () -> {
            throw CliError.NOT_AUTHORIZED.with("no READ on the state topic");
        };
        assertThat(report("orders").print()).doesNotContain("could not be read", "may still be open");
        carryOut();

        assertThat(report("orders").print()).contains("could not be read", "no READ on the state topic");
        assertThat(setup("orders", "billing-.*")).hasSize(3);
    }

    @Test
    void anApplicationNeedsNoStep() {
        west.allow("User:shop", ResourceType.TOPIC, "orders", PatternType.LITERAL);
        setup("orders");
        carryOut();
        west.allow("User:audit", ResourceType.TOPIC, "orders", PatternType.LITERAL);

        assertThat(setup("orders")).isEmpty();
    }

    @Test
    void onlyTheOptionWidensAListOfAllowedTopics() {
        allowed = List.of("orders*");
        setup("orders");
        carryOut();
        allowed = List.of();
        assertThat(setup("orders", "orders-eu")).doesNotContain("systemctl restart kafka");
        assertThatThrownBy(() -> setup("orders", "billing-.*"))
                .hasMessageContainingAll("topics.allowed=orders*", "--topics-allowed 'orders*,billing-*'");
        assertThat(dir.resolve("site/west/bridge.properties")).content().contains("topics.allowed=orders*\n");
        assertThat(dir.resolve("site/mirrors.yaml")).content().doesNotContain("billing");

        allowed = List.of("*");
        assertThat(setup("orders", "billing-.*")).contains("systemctl restart kafka");
    }

    @Test
    void aListThatTheOperatorWroteForOneClusterStaysThatClusters() throws IOException {
        setup("orders");
        Path file = dir.resolve("site/west/bridge.properties");
        Files.writeString(file, Files.readString(file).replace("allowed=*", "allowed=orders"));
        carryOut();

        assertThat(setup("orders")).isEmpty();
        assertThat(file).content().contains("topics.allowed=orders\n");
        assertThat(dir.resolve("site/east/bridge.properties")).content().contains("topics.allowed=*\n");
        assertThatThrownBy(() -> setup("users")).hasMessageContaining("topics.allowed=orders");
    }
}
