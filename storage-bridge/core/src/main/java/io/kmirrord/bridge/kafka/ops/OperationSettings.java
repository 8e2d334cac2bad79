// SPDX-License-Identifier: Apache-2.0
package io.kmirrord.bridge.kafka.ops;

import io.kmirrord.bridge.kafka.MovableClients;
import io.kmirrord.bridge.server.PropertyReader;
import java.time.Duration;
import java.util.Map;
import java.util.Set;

/**
 * Settings of the operations. Immutable.
 *
 * @param diskFloorBytes free bytes of a log dir below which APPEND is rejected (hazards.md#full-disk); -1 for the larger of 10 GiB and 5 %
 *     of the disk
 * @param diskFloorPercent the floor as a share of the disk, if that is larger
 * @param metadataRecordsPerSecond rate limit of ENSURE_EPOCH, so that heartbeats get through (hazards.md#metadata-overload)
 * @param topics the topics that may be mirrored
 * @param moves the clients that a switchover may move
 * @param cleanupDelay how long the fence of a deleted topic is kept
 */
public record OperationSettings(
        long diskFloorBytes,
        int diskFloorPercent,
        int metadataRecordsPerSecond,
        AllowedTopics topics,
        MovableClients moves,
        Duration cleanupDelay) {
    /** Key of {@link #diskFloorBytes} in bridge.properties. */
    public static final String DISK_FLOOR_BYTES = "disk.floor.bytes";

    /** Key of {@link #metadataRecordsPerSecond} in bridge.properties. */
    public static final String METADATA_RECORDS_PER_SECOND = "metadata.records.per.second";

    /** Key of {@link #topics} in bridge.properties. */
    public static final String TOPICS_ALLOWED = "topics.allowed";

    /** Key of {@link #fencesRequired} in bridge.properties. */
    public static final String FENCES_REQUIRED = "fences.required";

    /** Key of {@link #cleanupDelay} in bridge.properties. */
    public static final String CLEANUP_DELAY_MS = "cleanup.delay.ms";
    /** Every key that {@link #of} reads. */
    public static final Set<String> KEYS = Set.of(
            DISK_FLOOR_BYTES,
            METADATA_RECORDS_PER_SECOND,
            TOPICS_ALLOWED,
            FENCES_REQUIRED,
            MovableClients.KEY,
            CLEANUP_DELAY_MS);

    public static final OperationSettings DEFAULT =
            new OperationSettings(-1, 0, 2_000, AllowedTopics.parse("*"), MovableClients.ALL, Duration.ofDays(1));

    private static final long DEFAULT_FLOOR_BYTES = 10L << 30;
    private static final int DEFAULT_FLOOR_DIVISOR = 20;

    /** Reads the {@link #KEYS}; an absent one has its default. Throws {@link IllegalArgumentException} with all problems. */
    public static OperationSettings of(Map<String, String> properties) {
        PropertyReader reader = new PropertyReader(properties);
        OperationSettings settings = read(reader);
        reader.throwProblems();
        return settings;
    }

    /** As {@link #of}, but leaves the problems in the reader. */
    public static OperationSettings read(PropertyReader reader) {
        // Validated on a linked node too, so that a typo is found before the setting is needed.
        boolean unused = reader.flag(FENCES_REQUIRED, true);
        String floor = reader.parsed(DISK_FLOOR_BYTES, "-1", OperationSettings::validFloor);
        boolean percent = floor.endsWith("%");
        return new OperationSettings(
                percent ? 0 : Long.parseLong(floor),
                percent ? Integer.parseInt(floor.replace("%", "")) : 0,
                (int) reader.number(
                        METADATA_RECORDS_PER_SECOND, DEFAULT.metadataRecordsPerSecond(), 1, Integer.MAX_VALUE),
                reader.parsed(TOPICS_ALLOWED, DEFAULT.topics(), AllowedTopics::parse),
                reader.parsed(MovableClients.KEY, DEFAULT.moves(), MovableClients::parse),
                Duration.ofMillis(reader.number(
                        CLEANUP_DELAY_MS, DEFAULT.cleanupDelay().toMillis(), 1_000, 999_999_999_999_999_999L)));
    }

    private static String validFloor(String text) {
        if (text.matches("-1|\\d{1,2}%") || (text.matches("\\+?\\d{1,19}") && Long.parseUnsignedLong(text) >= 0)) {
            return text;
        }
        throw new IllegalArgumentException(DISK_FLOOR_BYTES + "=" + text
                + "; accepted: 0 or more bytes, 0% to 99% of the volume, or -1 for the default");
    }

    /**
     * Returns whether a broker that cannot enforce existing fences must not start.
     *
     * @throws IllegalArgumentException if the value is not a boolean
     */
    public static boolean fencesRequired(Map<String, String> properties) {
        PropertyReader reader = new PropertyReader(properties);
        boolean required = reader.flag(FENCES_REQUIRED, true);
        reader.throwProblems();
        return required;
    }

    /** Returns the floor of a disk of this size in bytes. */
    long floorOf(long diskBytes) {
        return diskFloorBytes >= 0
                ? Math.max(diskFloorBytes, diskBytes / 100 * diskFloorPercent)
                : Math.max(DEFAULT_FLOOR_BYTES, diskBytes / DEFAULT_FLOOR_DIVISOR);
    }
}
