// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.explain;

import static org.assertj.core.api.Assertions.assertThat;

import io.kmirrord.cli.explain.Code.Fact;
import io.kmirrord.cli.explain.Code.Kind;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.Move;
import io.kmirrord.model.assessment.MoveEffect;
import io.kmirrord.model.assessment.MoveRule;
import io.kmirrord.model.assessment.MoveTable;
import io.kmirrord.model.assessment.Reasons;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.decision.FailureCode;
import io.kmirrord.testkit.junit.Golden;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Generates the tables of the reference of codes from the catalogue that {@code mirrorctl explain} prints. */
final class CodeReferenceTest {
    private static final Path PAGE = Path.of("..", "docs", "reference", "codes.md");

    @ParameterizedTest
    @EnumSource(Kind.class)
    void thePageListsEveryCode(Kind kind) throws IOException {
        List<Fact> columns = columns(kind);
        StringBuilder table = new StringBuilder(header(
                Stream.of("code"),
                columns.stream().map(Fact::label),
                Stream.of(CodeReport.meaningLabel(kind), "what to do")));
        Codes.ALL.stream()
                .filter(code -> code.kind() == kind)
                .forEach(code -> table.append(row(
                        Stream.of(kind == Kind.READINESS_ITEM ? "`" + code.code() + "`" : code.code()),
                        columns.stream().map(fact -> cell(code, fact)),
                        Stream.of(meaning(code), remedy(code)))));
        check(kind.name().toLowerCase(Locale.ROOT), table.toString());
    }

    private static List<Fact> columns(Kind kind) {
        return switch (kind) {
            case ERROR -> List.of(Fact.EXIT_CODE);
            case FINDING -> List.of(Fact.SEVERITY, Fact.ALERTS);
            case FAILURE -> List.of(Fact.RETRIED);
            case SYNC_REASON -> List.of(Fact.SEVERITY);
            case FINDING_REASON -> List.of(Fact.FINDING);
            case START_REASON, COMPARISON_REASON, READINESS_ITEM -> List.of();
        };
    }

    /** Alerts become links, so LinksTest finds one that has no runbook. */
    private static String cell(Code code, Fact fact) {
        String text = code.text(fact).orElse("");
        return fact == Fact.ALERTS
                ? Stream.of(text.split(", ", -1))
                        .map(alert -> "[%s](../runbooks/alerts.md#%s)".formatted(alert, alert.toLowerCase(Locale.ROOT)))
                        .collect(Collectors.joining(", "))
                : text;
    }

    private static String meaning(Code code) {
        return code.meaning()
                + code.text(Fact.CONDITION).map(text -> " (" + text + ")").orElse("");
    }

    private static String remedy(Code code) {
        boolean inherited = code.text(Fact.FINDING)
                .filter(finding -> code.kind() == Kind.FINDING_REASON
                        && FindingCode.valueOf(finding).remedy(Codes.MIRROR).equals(code.whatToDo()))
                .isPresent();
        return (inherited ? "as for the finding" : code.whatToDo())
                + code.text(Fact.COST).map(text -> ". Cost: " + text).orElse("")
                + code.text(Fact.MANUAL)
                        .map(page -> " ([more](" + page.replaceFirst("docs", "..") + "))")
                        .orElse("");
    }

    @Test
    void thePageListsTheEffectsOnMoves() throws IOException {
        StringBuilder table = new StringBuilder(
                header(Stream.of("findings"), Stream.of(Move.values()).map(Move::command), Stream.of()));
        for (MoveRule rule : MoveRule.values()) {
            assertThat(members(rule)).as(rule.name()).isNotEmpty();
            table.append(row(
                    Stream.of(members(rule)),
                    Stream.of(Move.values()).map(move -> Code.effect(rule, move)),
                    Stream.of()));
        }
        check("moves", table.toString());
    }

    @Test
    void nothingBlocksAFailover() {
        assertThat(MoveRule.values()).noneMatch(rule -> rule.on(Move.FAILOVER) == MoveEffect.BLOCKS);
    }

    private static String members(MoveRule rule) {
        Stream<FindingCode> findings = Stream.of(FindingCode.values())
                .filter(code -> code != FindingCode.PARTITION_FAILED && MoveTable.of(code) == rule);
        Stream<FailureCode> failures = Stream.of(FailureCode.values()).filter(code -> MoveTable.of(code) == rule);
        Stream<String> reasons = Stream.concat(
                        Stream.of(SyncReason.values()).map(Enum::name).filter(SyncReason::isProblem),
                        Stream.of(RefusalCode.values())
                                .map(Enum::name)
                                .filter(reason -> Reasons.ofSkippedTopic(reason) == FindingCode.NOT_SYNCED))
                .filter(reason -> Reasons.of(FindingCode.NOT_SYNCED, reason).rule() == rule);
        return Stream.of(
                        names("", findings),
                        names("PARTITION_FAILED with ", failures),
                        names("NOT_SYNCED with ", reasons))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining("<br>"));
    }

    private static String names(String prefix, Stream<?> codes) {
        String names = codes.map(Object::toString).sorted().collect(Collectors.joining(", "));
        return names.isEmpty() ? "" : prefix + names;
    }

    private static String header(Stream<String> first, Stream<String> middle, Stream<String> last) {
        String row = row(first, middle, last);
        return row + row.replaceAll("[^|\n]+", "---");
    }

    private static String row(Stream<String> first, Stream<String> middle, Stream<String> last) {
        return Stream.of(first, middle, last)
                .flatMap(cells -> cells)
                .map(cell -> cell.replace("|", "\\|"))
                .collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    private static void check(String name, String table) throws IOException {
        Golden.checkPart(
                PAGE, "<!-- " + name + ": generated by CodeReferenceTest -->\n", "<!-- end of the table -->\n", table);
    }
}
