// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the log cleaner off the replicas that have records of a drill, so that these can be truncated (hazards.md#cut-after-compaction).
 * It is the dynamic config {@code kmirrord.drill.<topicId>}, stored like a fence, in the form {@code v1;<stop epoch>;<until>}. It ends
 * on a replica with that truncation, and expires, so that a topic without daemons is compacted again. Immutable.
 *
 * @param untilMs wall clock
 */
public record CompactionHold(int stopEpoch, long untilMs) {
    public static final String CONFIG_PREFIX = "kmirrord.drill.";

    private static final Pattern FORM = Pattern.compile("v1;([0-9]{1,10});([0-9]{1,18})");
    /** A stop starts a block of leader epochs (decision 0006). */
    private static final int BLOCK = 1 << 20;

    /** Returns empty for a missing or unreadable value. A truncation checks the cleaners in any case. */
    public static Optional<CompactionHold> parse(@Nullable String text) {
        return Optional.ofNullable(text)
                .map(FORM::matcher)
                .filter(Matcher::matches)
                .filter(fields -> Long.parseLong(fields.group(1)) <= Integer.MAX_VALUE)
                .map(fields -> new CompactionHold(Integer.parseInt(fields.group(1)), Long.parseLong(fields.group(2))));
    }

    public String toText() {
        return "v1;" + stopEpoch + ";" + untilMs;
    }

    boolean covers(int epoch, long nowMs) {
        return epoch >= stopEpoch && epoch - stopEpoch < BLOCK && nowMs < untilMs;
    }
}
