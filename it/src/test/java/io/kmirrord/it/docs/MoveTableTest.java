// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.it.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.assessment.FindingCode;
import io.kmirrord.statemachine.assessment.Move;
import io.kmirrord.statemachine.assessment.MoveEffect;
import io.kmirrord.statemachine.assessment.MoveRule;
import io.kmirrord.statemachine.assessment.MoveTable;
import io.kmirrord.statemachine.assessment.Reasons;
import io.kmirrord.statemachine.assessment.SyncReason;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Writes the reference page of the table, and checks the rules that its entries must follow. */
final class MoveTableTest {
    @Test
    void theReferenceListsEveryCode() throws IOException {
        StringBuilder rows = new StringBuilder(
                "| findings | failover | promote | switchover | failback | reason | listed under |\n|---|---|---|---|---|---|---|\n");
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
                            names(
                                    "NOT_SYNCED with ",
                                    notSynced()
                                            .filter(reason -> Reasons.of(FindingCode.NOT_SYNCED, reason)
                                                            .rule()
                                                    == rule)))
                    .filter(text -> !text.isEmpty())
                    .collect(Collectors.joining("<br>"));
            assertThat(members).as(rule.name()).isNotEmpty();
            String effects =
                    Stream.of(Move.values()).map(move -> effect(rule, move)).collect(Collectors.joining(" | "));
            rows.append("| %s | %s | %s | %s |%n"
                    .formatted(members, effects, rule.why(), rule.consequence().heading()));
        }
        Golden.checkPart(
                Path.of("..", "docs", "reference", "moves.md"),
                "<!-- generated from MoveTable.java: run MoveTableTest with -Dgolden.update=true -->\n",
                "<!-- end of the generated table -->\n",
                rows.toString());
    }

    @Test
    void theReferenceOfFindingsListsEveryCodeWithItsSeverity() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "reference", "findings.md"));

        assertThat(FindingCode.values())
                .allSatisfy(code -> assertThat(page)
                        .contains("| " + code + " | " + code.severity().name().toLowerCase(Locale.ROOT) + " |"));
    }

    private static String names(String prefix, Stream<?> codes) {
        String names = codes.map(Object::toString).sorted().collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : prefix + names;
    }

    @Test
    void nothingBlocksAFailover() {
        assertThat(MoveRule.values()).noneMatch(rule -> rule.on(Move.FAILOVER) == MoveEffect.BLOCKS);
    }

    private static Stream<String> notSynced() {
        return Stream.concat(
                Stream.of(SyncReason.values()).map(Enum::name).filter(SyncReason::isProblem),
                Stream.of(RefusalCode.values())
                        .map(Enum::name)
                        .filter(reason -> Reasons.ofSkippedTopic(reason) == FindingCode.NOT_SYNCED));
    }

    @Test
    void theReferenceExplainsEveryReasonOfASync() throws IOException {
        StringBuilder rows = new StringBuilder(
                "| reason | meaning | severity | listed under | promote and switchover | what to do |\n|---|---|---|---|---|---|\n");
        for (SyncReason reason : SyncReason.values()) {
            String effects = reason.rule()
                    .map(rule -> String.join(
                            " | ",
                            FindingCode.NOT_SYNCED.severity().name().toLowerCase(Locale.ROOT),
                            rule.consequence().heading(),
                            effect(rule, Move.PROMOTE)))
                    .orElse("note | | irrelevant");
            rows.append("| %s | %s | %s | %s |%n".formatted(reason, reason.meaning(), effects, reason.remedy()));
        }
        Golden.checkPart(
                Path.of("..", "docs", "reference", "reasons.md"),
                "<!-- generated from SyncReason.java: run MoveTableTest with -Dgolden.update=true -->\n",
                "<!-- end of the generated table -->\n",
                rows.toString());
    }

    private static String effect(MoveRule rule, Move move) {
        return rule.on(move) == MoveEffect.BLOCKS && rule.isTransient()
                ? "waits, then blocks"
                : rule.on(move).name().toLowerCase(Locale.ROOT);
    }
}
