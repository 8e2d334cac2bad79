// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.statemachine.decision.FailureCode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The response to a {@link DaemonRequest.CheckRequest}. Immutable.
 *
 * @param problems by the test that failed, as {@link SourceProbe} reads it
 * @param orderAdvice empty unless the mirror's declared order of topics is faulty
 * @param start empty if it was not requested, the source failed, or the daemon runs an earlier release
 */
public record CheckOutcome(
        Map<String, SourceProblem> problems, String orderAdvice, Optional<Start> start, PermissionOutcome permissions) {
    private static final String ORDER = "order";
    private static final String PERMISSIONS = "permissions";
    private static final String ACCEPTED = "start accepted";
    private static final String REJECTED = "start rejected";

    /** The result of testing a start on the destination. */
    public sealed interface Start {
        /** Returns the stored form. */
        Map<String, String> details();
    }

    /**
     * The start would succeed.
     *
     * @param untested says what could not be tested; otherwise empty
     * @param retention as in {@link PreviewOutcome}
     */
    public record Accepted(String untested, String retention) implements Start {
        @Override
        public Map<String, String> details() {
            Map<String, String> details = new HashMap<>(Map.of(ACCEPTED, untested));
            StartKey.RETENTION.putUnlessEmpty(details, retention);
            return details;
        }
    }

    /** The start would fail for at least one topic. */
    public record Rejected(@Nullable String code, String reason) implements Start {
        @Override
        public Map<String, String> details() {
            return new Rejection(code, Map.of(REJECTED, reason)).details();
        }
    }

    public CheckOutcome {
        problems = Map.copyOf(problems);
    }

    /** Reads the stored form; accepts any details. */
    public static CheckOutcome of(Map<String, String> details) {
        Optional<Start> start = Optional.ofNullable(details.get(REJECTED))
                .<Start>map(reason -> new Rejected(Rejection.of(details).code(), reason))
                .or(() -> Optional.ofNullable(details.get(ACCEPTED))
                        .map(untested -> new Accepted(untested, StartKey.RETENTION.text(details))));
        Map<String, SourceProblem> problems = new HashMap<>();
        details.forEach((test, text) -> problems.put(test, SourceProblem.parse(text)));
        problems.remove(ORDER);
        problems.remove(PERMISSIONS);
        start.ifPresent(result -> problems.keySet().removeAll(result.details().keySet()));
        return new CheckOutcome(
                problems,
                details.getOrDefault(ORDER, ""),
                start,
                Optional.ofNullable(details.get(PERMISSIONS))
                        .map(PermissionOutcome::parse)
                        .orElse(PermissionOutcome.NONE));
    }

    /** Returns whether no broker of the source responded to the daemon, not even with a rejection. */
    public boolean isSourceUnreachable() {
        return problems.entrySet().stream()
                .anyMatch(one -> SourceProbe.of(one.getKey()) == SourceProbe.CONNECTION
                        && one.getValue().remedy().equals(FailureCode.SOURCE_UNREACHABLE.remedy()));
    }

    /** Returns the stored form. */
    public Map<String, String> details() {
        Map<String, String> details = new TreeMap<>(start.map(Start::details).orElse(Map.of()));
        if (!orderAdvice.isEmpty()) {
            details.put(ORDER, orderAdvice);
        }
        if (!permissions.equals(PermissionOutcome.NONE)) {
            details.put(PERMISSIONS, permissions.stored());
        }
        problems.forEach((test, problem) -> details.put(test, problem.stored()));
        return details;
    }
}
