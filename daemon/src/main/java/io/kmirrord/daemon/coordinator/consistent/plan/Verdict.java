// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.daemon.coordinator.consistent.plan;

import io.kmirrord.model.view.RecoveryProblem;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.kafka.common.TopicPartition;

/** The result of a search for some sets of topics. Immutable, apart from the spans. */
public sealed interface Verdict {
    List<Links.TopicSet> sets();

    default List<String> topics() {
        return sets().stream().flatMap(set -> set.topics().stream()).toList();
    }

    /**
     * The sets have a recovery point.
     *
     * @param partitions by their number in the plan
     * @param deleted topics that the source deleted before the point, which the plan therefore lacks
     * @param needed the oldest span that the same plan needs
     * @param caveat why the operator must accept the point; empty if it is recent and loses no input
     */
    record Point(
            List<Links.TopicSet> sets,
            List<TopicPartition> partitions,
            RecoveryPlan plan,
            Set<String> deleted,
            Span needed,
            Optional<String> caveat)
            implements Verdict {}

    /**
     * The sets have no recovery point.
     *
     * @param undecided the search was inconclusive, so the evidence for an earlier point must be kept
     */
    record Blocked(List<Links.TopicSet> sets, RecoveryProblem problem, boolean undecided) implements Verdict {
        public String reason() {
            return problem.text();
        }

        /**
         * Joins the verdicts of one set. The newest recording shows why it has no recent point, and the next different reason shows why it
         * has no old point either. An undecided search takes precedence over the newer ones.
         *
         * @param newestFirst one verdict per recording; not empty
         */
        public static Blocked ofRecordings(List<Blocked> newestFirst) {
            int from = newestFirst.size() - 1;
            while (from > 0 && !newestFirst.get(from).undecided()) {
                from--;
            }
            Blocked first = newestFirst.get(from);
            return newestFirst.stream()
                    .skip(from)
                    .map(Blocked::reason)
                    .filter(older -> !older.equals(first.reason()))
                    .findFirst()
                    .map(older -> new Blocked(
                            first.sets(),
                            first.problem().withText(first.reason() + ". No earlier point remains: " + older),
                            first.undecided()))
                    .orElse(first);
        }
    }
}
