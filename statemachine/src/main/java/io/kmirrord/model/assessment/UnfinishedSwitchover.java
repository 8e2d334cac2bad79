// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.assessment;

import io.kmirrord.model.view.HeldTopics;
import io.kmirrord.model.view.RecordKey;
import io.kmirrord.model.view.RecordValue;
import io.kmirrord.model.view.Skipped;
import io.kmirrord.model.view.StateView;
import io.kmirrord.model.view.StoredVerb;
import io.kmirrord.statemachine.Desired;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A switchover that keeps topics of its source read-only, and has not started the reverse mirror. The source's daemons report
 * the holds in their heartbeats, and the mirror's coordinator reads them from the source's state topic. Immutable.
 *
 * @param command completes it; empty if it was not recorded
 */
public record UnfinishedSwitchover(HeldTopics held, String command) {
    /** The subject of the coordinator's report. */
    public static final String SUBJECT = "switchover";

    /** The verb of the operation that mirrorctl records on the source. */
    public static final String VERB = StoredVerb.SWITCHOVER.text();

    /** Key among the details of that operation's outcome: its command line. */
    public static final String COMMAND = "command";

    /** Reason of the finding: the source stays read-only until the command is run again. */
    public static final String COMMITTED = "SWITCHOVER_COMMITTED";

    /** Reason of the finding: the source reopens when the hold expires. */
    public static final String PENDING = "SWITCHOVER_PENDING";

    /** A heartbeat that is this much older than the newest one is that of a dead daemon. */
    private static final long DEAD_MS = 60_000;

    /** A report shortens longer texts. */
    private static final int MOST_COMMAND_CHARS = 1_500;

    /** Operators paste the command into a shell, and another cluster may have supplied it. */
    private static final String OPTIONS = "(?: (?:[\\w.,:=@/-]++|'[^']*+'))*+";

    private record Key(String mirror, String destination, boolean committed, String command) {}

    /** Reads the switchovers away from the cluster of a view, on the view's thread. */
    public static List<UnfinishedSwitchover> of(StateView view) {
        return of(view, reported(view));
    }

    /** Returns the holds in the heartbeats of the running daemons. */
    static List<HeldTopics> reported(StateView view) {
        Collection<RecordValue.Heartbeat> heartbeats = view.heartbeats().values();
        long newestMs =
                heartbeats.stream().mapToLong(RecordValue.Heartbeat::atMs).max().orElse(0);
        return heartbeats.stream()
                .filter(heartbeat -> newestMs - heartbeat.atMs() <= DEAD_MS)
                .flatMap(heartbeat -> heartbeat.holds().stream())
                .toList();
    }

    /** The same for the given holds. A heartbeat can be older than the start of the reverse mirror. */
    public static List<UnfinishedSwitchover> of(StateView view, List<HeldTopics> holds) {
        Map<String, Map<String, String>> commands = new HashMap<>();
        Map<Key, Set<String>> topics = new TreeMap<>(Comparator.comparing(Key::toString));
        for (HeldTopics held : holds) {
            if (held.failover()) {
                continue;
            }
            Map<String, String> byTopic = commands.computeIfAbsent(held.mirror(), mirror -> commands(view, mirror));
            for (String topic : held.topics()) {
                if (view.desiredByMirrors(topic).stream().allMatch(desired -> desired.state() == Desired.STOPPED)) {
                    Key key = new Key(
                            held.mirror(), held.destination(), held.committed(), byTopic.getOrDefault(topic, ""));
                    topics.computeIfAbsent(key, absent -> new TreeSet<>()).add(topic);
                }
            }
        }
        List<UnfinishedSwitchover> found = new ArrayList<>();
        topics.forEach((key, names) -> found.add(new UnfinishedSwitchover(
                new HeldTopics(key.mirror(), key.destination(), key.committed(), List.copyOf(names)), key.command())));
        return found;
    }

    /** Returns the command line of each topic's last switchover. */
    private static Map<String, String> commands(StateView view, String mirror) {
        Map<String, String> commands = new HashMap<>();
        view.operations(mirror).entrySet().stream()
                .filter(one -> one.getValue().verb().equals(VERB))
                .sorted(Comparator.comparingLong(one -> one.getValue().atMs()))
                .forEach(one -> view.get(new RecordKey.OperationOutcome(
                                mirror, one.getKey().operationId()))
                        .map(outcome ->
                                ((RecordValue.Outcome) outcome).details().get(COMMAND))
                        .map(command -> isSwitchover(command, mirror) ? command : "")
                        .ifPresent(command -> one.getValue().topics().forEach(topic -> commands.put(topic, command))));
        return commands;
    }

    private static boolean isSwitchover(String command, String mirror) {
        return command.length() <= MOST_COMMAND_CHARS
                && command.matches("mirrorctl --cluster [\\w.-]+ switchover " + Pattern.quote(mirror) + OPTIONS);
    }

    private String reason() {
        return held.committed() ? COMMITTED : PENDING;
    }

    /** Returns the remedy, as a clause. */
    public String remedy() {
        String run = command.isEmpty()
                ? "run `mirrorctl --cluster NAME switchover " + held.mirror()
                        + "` with the same options, where NAME is cluster " + held.destination()
                : "run `" + command + "`";
        return held.committed()
                ? "to complete the switchover, " + run
                : "the source reopens after the switchover's --timeout; to complete an interrupted switchover, " + run;
    }

    public Finding finding() {
        return new Finding(
                FindingCode.SWITCHOVER_UNFINISHED, reason(), held.topics().size(), held.topics(), -1);
    }

    /** Returns the items of a report, whose text is the remedy. */
    public List<Skipped> items() {
        String remedy = remedy();
        return held.topics().stream()
                .map(topic -> new Skipped("topic", topic, reason(), remedy))
                .toList();
    }
}
