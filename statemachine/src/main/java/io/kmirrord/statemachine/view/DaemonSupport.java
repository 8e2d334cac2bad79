// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.statemachine.view;

import io.kmirrord.statemachine.settings.Capability;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides whether daemons have a {@link Capability}, while several releases run together. Pure.
 *
 * <p>There are two rules for which daemons count. A request concerns only the daemons that are to serve it, so its sender calls
 * {@link #has} for their heartbeats. Stored state is also read by a daemon that is down and returns, so its writer calls
 * {@link #nodesWithout}.
 */
public final class DaemonSupport {
    /** The last heartbeat of a removed node remains. Generous, because it compares the clocks of two hosts. */
    private static final long GONE_AFTER_MS = 3_600_000;

    private static final Pattern RELEASE = Pattern.compile("[0-9]{1,9}(\\.[0-9]{1,9}){2}");

    private DaemonSupport() {}

    /**
     * Returns whether the daemon that wrote a heartbeat has a capability. This does not imply that the daemon is working. A daemon that
     * rejects the state topic lists nothing, so its version decides.
     */
    public static boolean has(RecordValue.Heartbeat heartbeat, Capability capability) {
        if (heartbeat.problem().isEmpty() || !heartbeat.requests().isEmpty()) {
            return heartbeat.requests().contains(capability.listed());
        }
        Matcher release = RELEASE.matcher(heartbeat.daemonVersion());
        return release.lookingAt() && Arrays.compare(numbers(release.group()), numbers(capability.release())) >= 0;
    }

    private static int[] numbers(String release) {
        return Arrays.stream(release.split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    /** Returns the nodes whose daemons lack a capability and have reported within the last hour, in ascending order. */
    public static List<Integer> nodesWithout(StateView view, Capability capability, long nowMs) {
        return view.heartbeats().entrySet().stream()
                .filter(node -> nowMs < goneAtMs(node.getValue()) && !has(node.getValue(), capability))
                .map(Map.Entry::getKey)
                .sorted()
                .toList();
    }

    /** Returns the wall-clock time from which the node counts as removed, unless it writes another heartbeat. */
    public static long goneAtMs(RecordValue.Heartbeat heartbeat) {
        return heartbeat.atMs() + GONE_AFTER_MS;
    }
}
