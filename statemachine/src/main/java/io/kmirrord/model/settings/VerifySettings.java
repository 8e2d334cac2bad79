// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.model.settings;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Settings for comparing mirror partitions with the source during replication. Immutable.
 *
 * @param intervalMs age of a partition's last comparison at which the next one starts automatically; 0: never
 * @param bytesPerSecond the maximum rate at which a daemon reads from the source for comparisons
 */
public record VerifySettings(long intervalMs, long bytesPerSecond) {
    /** No comparison starts automatically. */
    public static final VerifySettings NEVER = new VerifySettings(0, 20_000_000);

    private static final long MINUTE_MS = 60_000;
    private static final Pattern DURATION = Pattern.compile("([1-9][0-9]{0,4})([mhd])");

    static VerifySettings from(SettingsReader reader) {
        return new VerifySettings(
                reader.get(MirrorSetting.VERIFY_INTERVAL), reader.get(MirrorSetting.VERIFY_BYTES_PER_SECOND));
    }

    static long interval(String text) {
        Matcher duration = DURATION.matcher(text);
        if (text.equals("never")) {
            return 0;
        }
        if (!duration.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "'; accepted: never, or 1 to 99999 with unit m, h or d, such as 7d");
        }
        long count = Long.parseLong(duration.group(1));
        return switch (duration.group(2)) {
            case "m" -> count * MINUTE_MS;
            case "h" -> count * 60 * MINUTE_MS;
            default -> count * 24 * 60 * MINUTE_MS;
        };
    }
}
