// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.cli.explain;

import io.kmirrord.cli.base.io.CliError;
import io.kmirrord.cli.explain.Code.Fact;
import io.kmirrord.cli.explain.Code.Kind;
import io.kmirrord.model.assessment.FindingCode;
import io.kmirrord.model.assessment.MoveTable;
import io.kmirrord.model.assessment.SyncReason;
import io.kmirrord.model.settings.Nearest;
import io.kmirrord.model.view.ComparisonCode;
import io.kmirrord.statemachine.RefusalCode;
import io.kmirrord.statemachine.decision.FailureCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The catalogue of all codes, with the texts that their enums declare. Pure. */
final class Codes {
    /** Stands for the mirror's name in a remedy. */
    static final String MIRROR = "MIRROR";

    /** In the order of the reference. */
    static final List<Code> ALL = Stream.of(
                    Stream.of(CliError.values()).map(Codes::of),
                    Stream.of(FindingCode.values()).map(Findings::of),
                    Stream.of(FailureCode.values()).map(Codes::of),
                    Stream.of(RefusalCode.values()).map(Codes::of),
                    Stream.of(SyncReason.values()).map(Codes::of),
                    Findings.reasons(),
                    Stream.of(ComparisonCode.values()).map(Codes::of),
                    ReadinessItems.all())
            .flatMap(codes -> codes)
            .toList();

    private static final Map<String, List<Code>> BY_KEY =
            ALL.stream().collect(Collectors.groupingBy(code -> key(code.code()), TreeMap::new, Collectors.toList()));

    private static final int SUGGESTIONS = 3;

    private Codes() {}

    /** Returns every meaning of a name, regardless of case; empty if it is no code. */
    static List<Code> named(String name) {
        return BY_KEY.getOrDefault(key(name), List.of());
    }

    /** Returns the codes that a name may stand for, the best first. Codes that contain the name precede those that resemble it. */
    static List<String> nearest(String name) {
        String key = key(name);
        List<String> remaining = new ArrayList<>(BY_KEY.keySet());
        List<String> nearest = new ArrayList<>();
        while (nearest.size() < SUGGESTIONS) {
            List<String> containing =
                    remaining.stream().filter(other -> other.contains(key)).toList();
            String next = Nearest.to(key, containing.isEmpty() ? remaining : containing);
            remaining.remove(next);
            nearest.add(Objects.requireNonNull(BY_KEY.get(next)).getFirst().code());
        }
        return nearest;
    }

    private static String key(String name) {
        return name.toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private static Code of(CliError error) {
        return new Code(error.number(), Kind.ERROR, error.text().replace("%s", "…"), error.remedy())
                .with(Fact.EXIT_CODE, error.exitCode());
    }

    private static Code of(FailureCode code) {
        return new Code(code.name(), Kind.FAILURE, code.meaning(), code.remedy())
                .with(Fact.RETRIED, code.retryable())
                .with(MoveTable.of(code));
    }

    private static Code of(RefusalCode code) {
        return new Code(code.name(), Kind.START_REASON, code.meaning(), code.remedy());
    }

    private static Code of(SyncReason reason) {
        Code code = new Code(reason.name(), Kind.SYNC_REASON, reason.meaning(), reason.remedy());
        return reason.rule()
                .map(rule -> code.with(Fact.FINDING, FindingCode.NOT_SYNCED.name())
                        .with(Fact.SEVERITY, Findings.severity(FindingCode.NOT_SYNCED))
                        .with(rule))
                .orElseGet(() -> code.with(Fact.SEVERITY, "note"));
    }

    private static Code of(ComparisonCode code) {
        String remedy = switch (code) {
            case LAG -> CliError.LAGGING.remedy();
            case NOT_MIRRORED, NOT_MIRRORING ->
                "follow the advice of `mirrorctl describe MIRROR`, or select the other topics with --topics";
            case UNREACHABLE, DENIED -> RefusalCode.SOURCE_UNREACHABLE.remedy();
            case OTHER_CLUSTER -> RefusalCode.SOURCE_OTHER_CLUSTER.remedy();
        };
        return new Code(code.name(), Kind.COMPARISON_REASON, code.meaning(), remedy);
    }
}
