// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds the daemons and storage bridges of a cluster that run an earlier release. Pure. */
public final class Releases {
    /** The oldest release that runs together with this one. */
    public static final String OLDEST = "0.7.0";

    /** The release whose behaviour {@link #isUpgraded} starts. */
    public static final String CURRENT = "0.8.0";

    /** The last heartbeat of a removed node remains. Generous, because it compares the clocks of two hosts. */
    private static final long GONE_AFTER_MS = 3_600_000;

    private static final Pattern RELEASE = Pattern.compile("[0-9]{1,9}(\\.[0-9]{1,9}){2}");

    private Releases() {}

    /** Returns whether new behaviour may start: every daemon and bridge that has reported within the last hour runs this release. */
    public static boolean isUpgraded(StateView view, long nowMs) {
        return componentsBefore(view, CURRENT, nowMs).isEmpty();
    }

    /**
     * Names the components that have reported within the last hour and run a release before the given one, in the order of their nodes.
     * A daemon that is down counts too, because it reads the stored state when it returns.
     */
    public static List<String> componentsBefore(StateView view, String release, long nowMs) {
        List<String> components = new ArrayList<>();
        new TreeMap<>(view.heartbeats()).forEach((node, heartbeat) -> {
            if (isRecent(heartbeat, nowMs)) {
                if (isBefore(heartbeat.daemonVersion(), release)) {
                    components.add("daemon " + heartbeat.daemonVersion() + " on node " + node);
                }
                if (isBefore(heartbeat.bridge().version(), release)) {
                    components.add("storage bridge " + heartbeat.bridge().version() + " on node " + node);
                }
            }
        });
        return components;
    }

    /** Returns whether a heartbeat is from the last hour. Otherwise its node counts as removed. */
    public static boolean isRecent(RecordValue.Heartbeat heartbeat, long nowMs) {
        return nowMs < heartbeat.atMs() + GONE_AFTER_MS;
    }

    /** Compares a reported version with a release such as {@code 0.7.0}. False if it has no such number, which every release reports. */
    public static boolean isBefore(String version, String release) {
        Matcher number = RELEASE.matcher(version);
        return number.lookingAt() && Arrays.compare(numbers(number.group()), numbers(release)) < 0;
    }

    private static int[] numbers(String release) {
        return Arrays.stream(release.split("\\.", -1))
                .mapToInt(Integer::parseInt)
                .toArray();
    }
}
