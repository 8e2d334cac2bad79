// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.explain;

import io.kmirrord.cli.base.report.Report;
import io.kmirrord.cli.explain.Code.Fact;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Output of {@code explain CODE}. Immutable.
 *
 * @param name as the operator wrote it
 * @param codes every meaning of the name; not empty
 */
record CodeReport(String name, List<Code> codes, List<String> notes) implements Report {
    static final String STANDBY =
            "The remedies are for a standby. After a failover, do not delete or restart a topic that applications use.";

    private static final List<Fact> MOVES = List.of(Fact.FAILOVER, Fact.PROMOTE, Fact.SWITCHOVER, Fact.FAILBACK);

    static CodeReport of(String name, List<Code> codes) {
        boolean standby = codes.stream().anyMatch(code -> code.kind().advisesAStandby());
        return new CodeReport(name, codes, standby ? List.of(STANDBY) : List.of());
    }

    @Override
    public String print() {
        return Stream.concat(codes.stream().map(CodeReport::block), notes.stream())
                .collect(Collectors.joining(System.lineSeparator().repeat(2)));
    }

    private static String block(Code code) {
        List<String> lines = new ArrayList<>();
        lines.add(code.code() + " is " + code.kind().phrase() + ".");
        lines.add(line(meaningLabel(code.kind()), code.meaning()));
        code.text(Fact.CONDITION).ifPresent(text -> lines.add(line(Fact.CONDITION.label(), text)));
        lines.add(line("what to do", code.whatToDo()));
        for (Fact fact : code.facts().keySet()) {
            if (fact != Fact.CONDITION) {
                String label = MOVES.contains(fact) ? "effect on " + fact.label() : fact.label();
                lines.add(line(label, code.text(fact).orElseThrow()));
            }
        }
        return String.join(System.lineSeparator(), lines);
    }

    static String meaningLabel(Code.Kind kind) {
        return switch (kind) {
            case ERROR -> "message";
            case READINESS_ITEM -> "open if";
            case FINDING, FAILURE, START_REASON, SYNC_REASON, FINDING_REASON, COMPARISON_REASON -> "meaning";
        };
    }

    private static String line(String label, String text) {
        return "  %-21s  %s".formatted(label, text);
    }
}
