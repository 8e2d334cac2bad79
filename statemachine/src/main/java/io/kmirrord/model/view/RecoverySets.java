// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.Printable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The sets of topics that transactions connect, with the recovery point of each. Immutable. Component names are those of the JSON.
 *
 * @param sets the most urgent first
 * @param omitted further sets that are not listed
 * @param blocked the topics of all blocked sets
 * @param confirmLoss the offsets that the other sets truncate, if one of them needs a confirmation; otherwise -1. If the request
 *     confirms a recent figure that only newly replicated records exceed, it is that figure
 */
public record RecoverySets(List<TopicSet> sets, int omitted, List<String> blocked, long confirmLoss) {
    /** No sets. */
    public static final RecoverySets NONE = new RecoverySets(List.of(), 0, List.of(), -1);

    private static final int MOST_SETS = 50;
    private static final int MOST_GROUPS = 50;
    private static final int MOST_TOPICS = 50;
    private static final String SET = "set.";

    /** Stored separately from the set, because earlier releases read all further lines of a set as groups. */
    private static final String CAUSE = "cause.";

    /** The state of a set, most urgent first. */
    public enum Status {
        BLOCKED,
        /** Its point is older than the window, or the input that follows it has expired. */
        NEEDS_CONFIRMATION,
        READY
    }

    /**
     * Topics that fail over to one point.
     *
     * @param groups whose offsets their transactions commit
     * @param atMs as in {@link RecoveryPoint}; -1 if it is blocked
     * @param problem why it is not ready
     */
    public record TopicSet(
            Status status,
            List<String> topics,
            List<String> groups,
            long atMs,
            long truncatedOffsets,
            RecoveryProblem problem) {
        public TopicSet {
            topics = List.copyOf(topics);
            groups =
                    groups.stream().limit(MOST_GROUPS).map(Printable::shortLine).toList();
            problem = problem.withText(Printable.line(problem.text()));
        }

        /** Creates a set whose cause follows from its status. */
        public TopicSet(
                Status status,
                List<String> topics,
                List<String> groups,
                long atMs,
                long truncatedOffsets,
                String reason) {
            this(status, topics, groups, atMs, truncatedOffsets, new RecoveryProblem(impliedBy(status), reason));
        }

        private static RecoveryCause impliedBy(Status status) {
            return switch (status) {
                case READY -> RecoveryCause.NONE;
                case NEEDS_CONFIRMATION -> RecoveryCause.OLD_POINT;
                case BLOCKED -> RecoveryCause.UNKNOWN;
            };
        }

        public static TopicSet blocked(List<String> topics, List<String> groups, RecoveryProblem problem) {
            return new TopicSet(Status.BLOCKED, topics, groups, -1, 0, problem);
        }

        /** Returns the same with only the first topics. */
        public TopicSet abridged() {
            return new TopicSet(
                    status, topics.stream().limit(MOST_TOPICS).toList(), groups, atMs, truncatedOffsets, problem);
        }

        public String reason() {
            return problem.text();
        }
    }

    public RecoverySets {
        sets = List.copyOf(sets);
        blocked = List.copyOf(blocked);
    }

    /** Summarizes all sets. */
    public static RecoverySets of(List<TopicSet> all) {
        boolean confirm = all.stream().anyMatch(set -> set.status() == Status.NEEDS_CONFIRMATION);
        return new RecoverySets(
                all.stream()
                        .sorted(Comparator.comparing(TopicSet::status)
                                .thenComparing(set -> set.topics().get(0)))
                        .limit(MOST_SETS)
                        .toList(),
                Math.max(0, all.size() - MOST_SETS),
                all.stream()
                        .filter(set -> set.status() == Status.BLOCKED)
                        .flatMap(set -> set.topics().stream())
                        .sorted()
                        .toList(),
                confirm ? all.stream().mapToLong(TopicSet::truncatedOffsets).sum() : -1);
    }

    /** Returns the first set with a status. */
    public Optional<TopicSet> first(Status status) {
        return sets.stream().filter(set -> set.status() == status).findFirst();
    }

    /** Returns why a failover without a confirmation is rejected. A set must be blocked, or need one. */
    public String refusal() {
        return blocked.isEmpty()
                ? "the recovery point needs --confirm-loss " + confirmLoss + ": "
                        + sets.get(0).reason()
                : sets.get(0).reason();
    }

    /** Returns the details of an outcome. */
    public Map<String, String> details() {
        Map<String, String> details = new HashMap<>(Map.of(
                "sets",
                Integer.toString(sets.size() + omitted),
                "blocked",
                String.join("\n", blocked),
                "confirmLoss",
                Long.toString(confirmLoss)));
        for (int number = 0; number < sets.size(); number++) {
            TopicSet set = sets.get(number);
            if (set.status() == Status.BLOCKED) {
                details.put(
                        CAUSE + number,
                        set.problem().cause() + "\n" + set.problem().topic());
            }
            Stream<String> fields = Stream.of(
                            set.status(),
                            set.atMs(),
                            set.truncatedOffsets(),
                            set.reason(),
                            String.join(",", set.topics()))
                    .map(String::valueOf);
            details.put(
                    SET + number, Stream.concat(fields, set.groups().stream()).collect(Collectors.joining("\n")));
        }
        return details;
    }

    /**
     * Reads the details of an outcome, from which sets may have been dropped for their size.
     *
     * @throws IllegalArgumentException if a value is malformed
     */
    public static RecoverySets of(Map<String, String> details) {
        if (!details.containsKey("sets")) {
            return NONE;
        }
        List<TopicSet> sets = new ArrayList<>();
        for (int number = 0; number < MOST_SETS; number++) {
            List<String> lines = details.getOrDefault(SET + number, "").lines().toList();
            if (lines.size() >= 5) {
                Status status = Status.valueOf(lines.get(0));
                String[] cause = details.getOrDefault(
                                CAUSE + number, TopicSet.impliedBy(status).name())
                        .split("\n", -1);
                sets.add(new TopicSet(
                        status,
                        List.of(lines.get(4).split(",", -1)),
                        lines.subList(5, lines.size()),
                        Long.parseLong(lines.get(1)),
                        Long.parseLong(lines.get(2)),
                        new RecoveryProblem(
                                RecoveryCause.of(cause[0]), cause.length > 1 ? cause[1] : "", lines.get(3))));
            }
        }
        return new RecoverySets(
                sets,
                Integer.parseInt(details.get("sets")) - sets.size(),
                details.getOrDefault("blocked", "").lines().toList(),
                Long.parseLong(details.getOrDefault("confirmLoss", "")));
    }
}
