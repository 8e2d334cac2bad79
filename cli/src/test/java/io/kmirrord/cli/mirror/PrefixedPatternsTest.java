// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.base.io.ExitCode;
import io.kmirrord.cli.base.plan.Patterns;
import io.kmirrord.cli.fake.FakeCluster;
import io.kmirrord.model.settings.OrderSetting;
import io.kmirrord.model.settings.TopicNames;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PrefixedPatternsTest {
    private static final TopicNames WEST = new TopicNames("", "west.");
    private static final List<String> TOPICS =
            List.of("orders", "orders-eu", "a.b", "axb", "a", "b", "replica", "x.replica", "eu", "west.a");

    private final FakeCluster cluster = new FakeCluster();

    private static void assertConverted(TopicNames names, String text, String expected) {
        assertThat(PrefixedPatterns.toLocal(names, text).orElse("unknown")).isEqualTo(expected);
        if (!expected.equals("unknown")) {
            assertThat(TOPICS)
                    .allSatisfy(topic -> assertThat(
                                    Patterns.parse(List.of(expected)).matches(names.localPrefix() + topic))
                            .isEqualTo(Patterns.parse(List.of(text)).matches(names.sourcePrefix() + topic)));
        }
    }

    @ParameterizedTest
    @CsvSource({
        "a.b, west.a.b",
        "orders.*, west\\.orders.*",
        "^orders.*, west\\.orders.*",
        "a|b, west\\.(?:a|b)",
        "[^a].*, west\\.[^a].*",
        "^a|^b, unknown"
    })
    void aPrefixIsAdded(String text, String expected) {
        assertConverted(WEST, text, expected);
    }

    @ParameterizedTest
    @CsvSource({
        "west.a.b, a.b",
        "west\\.orders.*, orders.*",
        "west.orders.*, orders.*",
        "^west[.]orders.*, orders.*",
        "west\\.a.b, (?:a.b)",
        "west\\.(?:a|b), (?:a|b)",
        ".*, .*",
        "west.*, .*",
        ".*-eu, .*-eu",
        ".*\\.replica, unknown",
        ".*-?eu, unknown",
        "west\\.a|west\\.b, unknown",
        "west\\.?a, unknown",
        "(west)\\.a, unknown"
    })
    void aPrefixIsRemoved(String text, String expected) {
        assertConverted(WEST.reversed(), text, expected);
    }

    private String rejected(String line) {
        var run = cluster.run(line.split(" ", -1));
        assertThat(run.exitCode()).as(run.out() + run.err()).isEqualTo(ExitCode.USAGE);
        return run.err();
    }

    private void create(String topics) {
        var run = cluster.run("create", "west", "--source", "west", "--set", "topic.prefix=west.", "--topics", topics);
        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    @Test
    void patternsForTheSourcesNamesAreRejected() {
        assertThat(rejected("create west --source west --set topic.prefix=west. --topics orders-.*"))
                .contains("names on the destination", "'west\\.orders-.*'");
        create(".*-eu,west.orders,(west|north)\\..*");

        assertThat(rejected("start west --topics orders")).contains("'west.orders'");
        assertThat(rejected("start west --exclude salaries")).contains("'west.salaries'");
        assertThat(rejected("config west --add-exclude salaries")).contains("'west.salaries'");
    }

    @Test
    void thePrefixCannotBeChanged() {
        create(".*");

        for (String edit : List.of("--set topic.prefix=dr.", "--unset topic.prefix", "--set source.topic.prefix=a.")) {
            assertThat(rejected("config west " + edit)).contains("it has topic.prefix=west., which cannot be changed");
        }
        assertThat(cluster.run("config", "west", "--set", "on.gap=fail").exitCode())
                .isZero();
    }

    @Test
    void anOrderKeepsItsStagesAndItsRest() {
        TopicNames names = new TopicNames("", "w-");

        assertThat(PrefixedPatterns.orderToLocal(names, OrderSetting.parse("a,b>.*>c;d>e")))
                .isEqualTo("w-a,w-b>.*>w-c;w-d>w-e");
        assertThat(PrefixedPatterns.orderToLocal(names.reversed(), OrderSetting.parse("w-a>w-db.*")))
                .isEqualTo("a>db.*");
    }
}
