// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.view;

import io.kmirrord.model.settings.MirrorSettings;
import io.kmirrord.model.settings.Names;
import io.kmirrord.model.settings.TopicNames;
import java.util.List;
import java.util.Map;

/**
 * Defaults that depend on when a mirror was created, so that an upgrade changes no existing mirror. They are not settings, because older
 * daemons reject unknown ones, and {@code apply} removes those that its file lacks. Edition 0 is that of versions before 0.4.0, which also
 * reset the edition when they rewrite a definition. Pure.
 */
public final class Editions {
    /** The edition of a new mirror. */
    public static final int CURRENT = 2;

    /** The last edition whose default fetch interval is 0. */
    public static final int WITHOUT_ROUNDS = 1;

    private Editions() {}

    /** Returns the definition of a new mirror. */
    public static RecordValue.Mirror created(
            Map<String, String> config, List<String> includes, List<String> excludes, long sinceGeneration, long atMs) {
        return new RecordValue.Mirror(
                config, includes, excludes, List.of(), null, sinceGeneration, false, atMs, CURRENT);
    }

    /** Returns the edition of a new reverse mirror, which keeps the latency of the mirror that it reverses. */
    public static int ofReverse(RecordValue.Mirror forward) {
        return forward.edition() > WITHOUT_ROUNDS ? CURRENT : WITHOUT_ROUNDS;
    }

    /** Returns whether new topics get the source's replication factor if the destination's default is lower. */
    public static boolean followsReplicationFactor(RecordValue.Mirror mirror) {
        return mirror.edition() > 0 && !mirror.config().containsKey("replication.factor");
    }

    /** Returns the interval between rounds of fetches, in milliseconds. Mirrors from before 0.5.0 have none until it is set. */
    public static long fetchIntervalMs(RecordValue.Mirror mirror, MirrorSettings settings) {
        return mirror.edition() > WITHOUT_ROUNDS || mirror.config().containsKey(MirrorSettings.FETCH_INTERVAL)
                ? settings.fetchIntervalMs()
                : 0;
    }

    /** Returns whether no pattern selects a topic, because it belongs to a tool of the source cluster and is not named. */
    public static boolean skipsAsTooling(RecordValue.Mirror mirror, String topic) {
        return mirror.edition() > 0
                && TopicNames.of(mirror.config())
                        .source(topic)
                        .filter(Names::isTooling)
                        .isPresent()
                && !mirror.includes().contains(topic);
    }
}
