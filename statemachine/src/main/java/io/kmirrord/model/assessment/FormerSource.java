// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.settings.Commands;
import io.kmirrord.model.view.HeldTopics;
import io.kmirrord.model.view.StateView;
import io.kmirrord.statemachine.Desired;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Topics of this cluster that another cluster has taken over with a failover, and that have not been failed back. The daemons report
 * them in their heartbeats. Immutable.
 */
public record FormerSource(HeldTopics held) {

    /** Reason of the finding: this cluster rejects writes. */
    public static final String CLOSED = "CLOSED_BY_FAILOVER";

    /** Reason of the finding: both clusters accept writes. */
    public static final String OPEN = "OPEN_AFTER_FAILOVER";

    /** Reads the failovers away from the cluster of a view, on the view's thread. */
    public static List<FormerSource> of(StateView view) {
        return of(view, UnfinishedSwitchover.reported(view));
    }

    /** The same for the given holds. A heartbeat can be older than the start of the reverse mirror. */
    public static List<FormerSource> of(StateView view, List<HeldTopics> holds) {
        Map<HeldTopics, Set<String>> topics = new TreeMap<>(Comparator.comparing(HeldTopics::toString));
        for (HeldTopics held : holds) {
            for (String topic : held.topics()) {
                if (held.failover()
                        && view.desiredByMirrors(topic).stream().allMatch(one -> one.state() == Desired.STOPPED)) {
                    topics.computeIfAbsent(with(held, Set.of()), _ -> new TreeSet<>())
                            .add(topic);
                }
            }
        }
        return topics.entrySet().stream()
                .map(one -> new FormerSource(with(one.getKey(), one.getValue())))
                .toList();
    }

    private static HeldTopics with(HeldTopics held, Set<String> topics) {
        return new HeldTopics(held.mirror(), held.destination(), held.committed(), List.copyOf(topics), true);
    }

    /** Returns the remedy, as a clause. */
    public String remedy() {
        String name = ", where NAME is cluster " + held.destination();
        return held.committed()
                ? "to make this cluster the standby, run `mirrorctl --cluster NAME plan failback " + held.mirror() + "`"
                        + name + ". Only if the applications are to stay on this cluster, run `mirrorctl reopen "
                        + held.mirror() + "`"
                : "if the applications have moved, close the topics with `mirrorctl --cluster NAME failover "
                        + held.mirror()
                        + Commands.topics(Commands.only(held.topics())) + " --accept SOURCE_RUNNING --yes`" + name
                        + ". If the failover was a test, preview the restart of the mirror with `mirrorctl --cluster NAME start "
                        + held.mirror() + " --dry-run`";
    }

    public Finding finding() {
        return new Finding(
                FindingCode.FORMER_SOURCE,
                held.committed() ? CLOSED : OPEN,
                held.topics().size(),
                held.topics(),
                -1);
    }
}
