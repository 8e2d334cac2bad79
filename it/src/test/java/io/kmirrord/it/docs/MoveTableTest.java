// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.daemon.sync.acls.AclReason;
import io.kmirrord.daemon.sync.configs.ConfigReason;
import io.kmirrord.statemachine.assessment.FindingCode;
import io.kmirrord.statemachine.assessment.Move;
import io.kmirrord.statemachine.assessment.MoveEffect;
import io.kmirrord.statemachine.assessment.MoveRule;
import io.kmirrord.statemachine.assessment.MoveTable;
import io.kmirrord.statemachine.assessment.SkipReasons;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Writes the reference page of the table, and checks the rules that its entries must follow. */
final class MoveTableTest {
    @Test
    void theReferenceListsEveryCode() throws IOException {
        StringBuilder rows = new StringBuilder(
                "| findings | failover | promote | switchover | failback | reason |\n|---|---|---|---|---|---|\n");
        for (MoveRule rule : MoveRule.values()) {
            String members = Stream.of(
                            names(
                                    "",
                                    Stream.of(FindingCode.values())
                                            .filter(code -> code != FindingCode.PARTITION_FAILED
                                                    && MoveTable.of(code) == rule)),
                            names(
                                    "PARTITION_FAILED with ",
                                    Stream.of(FailureCode.values()).filter(code -> MoveTable.of(code) == rule)),
                            names("NOT_SYNCED with ", MoveTable.NOT_SYNCED.getOrDefault(rule, Set.of()).stream()))
                    .filter(text -> !text.isEmpty())
                    .collect(Collectors.joining("<br>"));
            assertThat(members).as(rule.name()).isNotEmpty();
            String effects = Stream.of(Move.values())
                    .map(rule::on)
                    .map(effect -> effect == MoveEffect.BLOCKS && rule.isTransient()
                            ? "waits, then blocks"
                            : effect.name().toLowerCase(Locale.ROOT))
                    .collect(Collectors.joining(" | "));
            rows.append("| %s | %s | %s |%n".formatted(members, effects, rule.why()));
        }
        Golden.checkPart(
                Path.of("..", "docs", "reference", "moves.md"),
                "<!-- generated from MoveTable.java: run MoveTableTest with -Dgolden.update=true -->\n",
                "<!-- end of the generated table -->\n",
                rows.toString());
    }

    private static String names(String prefix, Stream<?> codes) {
        String names = codes.map(Object::toString).sorted().collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : prefix + names;
    }

    @Test
    void nothingBlocksAFailover() {
        assertThat(MoveRule.values()).noneMatch(rule -> rule.on(Move.FAILOVER) == MoveEffect.BLOCKS);
    }

    @Test
    void everyReasonOfTheConfigAndAclSyncsHasOneRule() {
        assertThat(MoveTable.NOT_SYNCED.values().stream().flatMap(Set::stream))
                .doesNotHaveDuplicates()
                .containsAll(Stream.concat(Stream.of(ConfigReason.values()), Stream.of(AclReason.values()))
                        .map(Enum::name)
                        .filter(SkipReasons::isProblem)
                        .toList());
    }
}
